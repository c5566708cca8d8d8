/** Users and their permissions. Start at {@link dev.kelpfs.sftp.user.SftpUsers}. */
@NullMarked
package dev.kelpfs.sftp.user;

import org.jspecify.annotations.NullMarked;
