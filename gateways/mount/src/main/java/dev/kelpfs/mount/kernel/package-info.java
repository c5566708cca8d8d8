/**
 * The FUSE protocol between the Linux kernel and a user-space file system, over {@code /dev/fuse}. Independent of the
 * filer. Start at {@link dev.kelpfs.mount.kernel.KernelConnection}; {@link dev.kelpfs.mount.kernel.FuseRequest} and
 * {@link dev.kelpfs.mount.kernel.FuseResponse} are the codec.
 *
 * <p>Source: https://docs.kernel.org/filesystems/fuse/fuse.html; structures are in the Linux header
 * {@code linux/fuse.h}.
 */
@NullMarked
package dev.kelpfs.mount.kernel;

import org.jspecify.annotations.NullMarked;
