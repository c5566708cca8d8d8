/** WebDAV write locks. Start at {@link dev.kelpfs.webdav.lock.StoredLocks}. */
@NullMarked
package dev.kelpfs.webdav.lock;

import org.jspecify.annotations.NullMarked;
