/** Filer tools, such as {@code filer.copy} and {@code filer.cat}. They use the filer client library. */
@NullMarked
package dev.kelpfs.cli.filer;

import org.jspecify.annotations.NullMarked;
