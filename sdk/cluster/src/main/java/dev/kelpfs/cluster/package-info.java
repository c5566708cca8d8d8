/**
 * Small clusters that run inside an application's JVM, for its tests. Start at
 * {@link dev.kelpfs.cluster.ClusterControl}, the only class that the application can reach.
 */
@NullMarked
package dev.kelpfs.cluster;

import org.jspecify.annotations.NullMarked;
