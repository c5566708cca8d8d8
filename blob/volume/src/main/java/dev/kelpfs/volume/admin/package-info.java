/**
 * The volume server's gRPC service, through which masters and operators create, mount, mark and delete volumes. Start
 * at {@link dev.kelpfs.volume.admin.AdministrationService}. Calls that Kelp does not yet support fail with
 * UNIMPLEMENTED.
 *
 * <p>Source: docs/protocol/volume-server.md, gRPC interface.
 *
 *
 * <p>{@code QueryService} serves bulk file reads.
 */
@NullMarked
package dev.kelpfs.volume.admin;

import org.jspecify.annotations.NullMarked;
