/** Commands for gateway users, access keys and policies. Start at {@link dev.kelpfs.shell.identity.IdentityFiles}. */
@NullMarked
package dev.kelpfs.shell.identity;

import org.jspecify.annotations.NullMarked;
