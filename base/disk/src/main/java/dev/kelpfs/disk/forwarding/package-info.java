/**
 * Forwarding wrappers for disks and files. Tests and benchmarks override individual methods of
 * {@link dev.kelpfs.disk.forwarding.ForwardingDisk} or {@link dev.kelpfs.disk.forwarding.ForwardingFile}, and keep
 * working when the interfaces gain methods.
 */
@NullMarked
package dev.kelpfs.disk.forwarding;

import org.jspecify.annotations.NullMarked;
