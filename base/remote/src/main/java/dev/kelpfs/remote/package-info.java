/**
 * Access to remote object storage that can be mounted in a filer. {@link dev.kelpfs.remote.RemoteStorage} is the
 * interface, {@link dev.kelpfs.remote.RemoteStorages} opens one, and {@link dev.kelpfs.remote.RemoteMounts} maps files
 * to objects. The client library is loaded when the first storage is opened.
 */
@NullMarked
package dev.kelpfs.remote;

import org.jspecify.annotations.NullMarked;
