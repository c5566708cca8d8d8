/**
 * HTML rendering. {@link dev.kelpfs.console.html.Html} escapes text, and {@link dev.kelpfs.console.html.Amounts}
 * formats numbers for display.
 */
@NullMarked
package dev.kelpfs.console.html;

import org.jspecify.annotations.NullMarked;
