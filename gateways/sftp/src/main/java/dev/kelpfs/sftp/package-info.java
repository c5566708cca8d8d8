/** Serves a cluster's files over SFTP and SCP. Start at {@link dev.kelpfs.sftp.SftpServer}. */
@NullMarked
package dev.kelpfs.sftp;

import org.jspecify.annotations.NullMarked;
