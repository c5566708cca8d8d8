/** The {@code collection.} commands, one per file. Source: docs/protocol/shell.md, Collection commands. */
@NullMarked
package dev.kelpfs.shell.collection;

import org.jspecify.annotations.NullMarked;
