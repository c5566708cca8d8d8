/** Writes changes in mounted directories back to remote storage. Start at {@link dev.kelpfs.sync.remote.WriteBack}. */
@NullMarked
package dev.kelpfs.sync.remote;

import org.jspecify.annotations.NullMarked;
