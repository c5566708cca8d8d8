/**
 * Mounts a filer's files as a local directory. Start at {@link dev.kelpfs.mount.Mount}.
 *
 * <p>Each group of operations has its own class, such as {@link dev.kelpfs.mount.NamespaceCalls}. Permissions are
 * checked by the kernel.
 *
 * <p>Source: docs/mount.md, Guarantees.
 */
@NullMarked
package dev.kelpfs.mount;

import org.jspecify.annotations.NullMarked;
