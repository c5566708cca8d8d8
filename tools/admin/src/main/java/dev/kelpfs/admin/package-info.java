/** The admin API, on which the shell, the console and the {@code weed} tools are built. It returns values and prints nothing. Start at {@link dev.kelpfs.admin.Admin}. */
@NullMarked
package dev.kelpfs.admin;

import org.jspecify.annotations.NullMarked;
