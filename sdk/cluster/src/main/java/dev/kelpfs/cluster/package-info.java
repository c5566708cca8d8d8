/**
 * Small in-process clusters for an application's tests. Start at {@link dev.kelpfs.cluster.ClusterControl}, the only
 * class that is accessible to the application.
 */
@NullMarked
package dev.kelpfs.cluster;

import org.jspecify.annotations.NullMarked;
