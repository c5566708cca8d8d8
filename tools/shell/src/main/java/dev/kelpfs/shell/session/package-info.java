/** Session commands, one per file: locking and sleeping. Source: docs/protocol/shell.md, Lock and sleep. */
@NullMarked
package dev.kelpfs.shell.session;

import org.jspecify.annotations.NullMarked;
