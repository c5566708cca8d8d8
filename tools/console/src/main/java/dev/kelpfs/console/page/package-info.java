/**
 * Shared page infrastructure. {@link dev.kelpfs.console.page.PageContext} represents one user request, and
 * {@link dev.kelpfs.console.page.PageLayout} renders the layout.
 *
 *
 * <p>{@code Html} escapes text, and {@code Amounts} formats numbers for display.
 */
@NullMarked
package dev.kelpfs.console.page;

import org.jspecify.annotations.NullMarked;
