/**
 * Files whose content is in mounted remote storage. Start at {@link dev.kelpfs.filesystem.remote.RemoteFiles}; the
 * first read of a file fetches it into the cluster.
 */
@NullMarked
package dev.kelpfs.filesystem.remote;

import org.jspecify.annotations.NullMarked;
