/** Commands for gateway users, access keys, policies and console sessions. Start at {@link dev.kelpfs.admin.iam.IdentityFiles}. */
@NullMarked
package dev.kelpfs.shell.identity;

import org.jspecify.annotations.NullMarked;
