/** Host and user keys. */
@NullMarked
package dev.kelpfs.sftp.key;

import org.jspecify.annotations.NullMarked;
