/** Splits shell input into commands and words. Has no side effects. Source: docs/protocol/shell.md, Command syntax. */
@NullMarked
package dev.kelpfs.shell.parser;

import org.jspecify.annotations.NullMarked;
