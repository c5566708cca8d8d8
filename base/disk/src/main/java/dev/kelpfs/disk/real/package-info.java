/**
 * The local file system. Start with {@link dev.kelpfs.disk.real.RealDisk}.
 *
 * <p>On 64-bit Linux, files are raw descriptors accessed through the foreign function interface, for two reasons:
 * cached data can be read without blocking ({@code preadv2} with {@code RWF_NOWAIT}), and interrupting one thread does
 * not close the file for all others. On other platforms, or if native access is not allowed, JDK channels implement the
 * same contract without non-blocking reads. No downcall is marked {@code critical}, because any of them may block.
 */
@NullMarked
package dev.kelpfs.disk.real;

import org.jspecify.annotations.NullMarked;
