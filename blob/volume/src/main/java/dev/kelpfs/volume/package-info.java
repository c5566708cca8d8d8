/**
 * The volume server: stores files in the volumes of one machine and serves them over HTTP and gRPC.
 *
 * <p>Start at {@link dev.kelpfs.volume.VolumeServer}, which starts a server. Its settings are in
 * {@link dev.kelpfs.volume.VolumeServerConfig}; clocks, disk and threads are injected through
 * {@link dev.kelpfs.serving.ServerEnvironment}. The subpackages are {@code file} (reads, writes and deletes over HTTP),
 * {@code replication} (sends writes to the other replicas), {@code location} (finds volumes on other servers),
 * {@code manifest} (chunked files), {@code heartbeat} (reports to the master), {@code admin} and {@code copy} (gRPC),
 * {@code ec} (erasure coding), {@code status} and {@code metrics}.
 *
 * <p>This module builds on HTTP, gRPC and the store; the on-disk formats are in the {@code storage} module.
 *
 * <p>Terms are explained in docs/glossary.md.
 */
@NullMarked
package dev.kelpfs.volume;

import org.jspecify.annotations.NullMarked;
