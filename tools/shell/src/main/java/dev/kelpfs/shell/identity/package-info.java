/** Commands for gateway users, access keys and policies. Start at {@link dev.kelpfs.admin.iam.IdentityFiles}. */
@NullMarked
package dev.kelpfs.shell.identity;

import org.jspecify.annotations.NullMarked;
