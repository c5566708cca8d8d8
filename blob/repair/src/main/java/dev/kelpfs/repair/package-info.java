/**
 * Repairs volume replication: finds missing, misplaced and surplus replicas, then plans and runs the steps to fix them.
 * Used by the master leader for automatic repair, and by the admin shell.
 *
 * <p>{@link dev.kelpfs.repair.cluster.ClusterView} holds the cluster state. {@code plan} contains the side-effect-free
 * planning rules; {@code step} runs the steps using gRPC calls that SeaweedFS servers also support.
 */
@NullMarked
package dev.kelpfs.repair;

import org.jspecify.annotations.NullMarked;
