/** The admin API, on which the shell, the console and the {@code weed} tools are built. It returns values and prints nothing. Start at {@link dev.kelpfs.admin.Admin}.
 *
 * <p>This package has the clients for the leader, the other servers, the filer and the admin lock, and the audit records: {@code Event} and {@code ConsoleSession}.
 */
@NullMarked
package dev.kelpfs.admin;

import org.jspecify.annotations.NullMarked;
