/**
 * Synchronous replication: writes and deletes are sent to all other replicas of the volume and acknowledged once all
 * have applied them. Start at {@link dev.kelpfs.volume.replication.Replicator};
 * {@link dev.kelpfs.volume.replication.PeerResponses} decides which responses count as success. Small files are sent to
 * other Kelp servers as a {@link dev.kelpfs.volume.replication.ReplicaWriteMessage}, and everything else as
 * SeaweedFS-style multipart forms.
 *
 * <p>Source: docs/protocol/volume-server.md, Replication.
 */
@NullMarked
package dev.kelpfs.volume.replication;

import org.jspecify.annotations.NullMarked;
