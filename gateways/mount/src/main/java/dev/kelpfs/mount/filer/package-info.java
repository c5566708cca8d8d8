/**
 * The mount's view of the cluster: all calls to filers and volume servers, and the translation of entries and errors.
 * Start at {@link dev.kelpfs.mount.filer.ClusterFiles}.
 */
@NullMarked
package dev.kelpfs.mount.filer;

import org.jspecify.annotations.NullMarked;
