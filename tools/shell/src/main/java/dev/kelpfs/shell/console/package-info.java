/**
 * Console login sessions. {@link dev.kelpfs.admin.audit.ConsoleSession} is the record that the filer stores for all
 * consoles.
 */
@NullMarked
package dev.kelpfs.shell.console;

import org.jspecify.annotations.NullMarked;
