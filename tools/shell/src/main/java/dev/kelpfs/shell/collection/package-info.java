/** The {@code collection.} commands. Source: docs/protocol/shell.md, Collection commands. */
@NullMarked
package dev.kelpfs.shell.collection;

import org.jspecify.annotations.NullMarked;
