/**
 * The master: tracks volume locations, assigns file ids and triggers volume creation. Start at
 * {@link dev.kelpfs.master.MasterServer}, which creates and wires all components.
 *
 * <p>The state replicated between masters lives in the {@code consensus} module. The packages below are listed in
 * dependency order; each depends only on earlier ones:
 *
 * <ul>
 *   <li>{@code placement}: a pure function that chooses the servers for a volume's replicas;
 *   <li>{@code topology}: the current servers and volumes, as reported by heartbeats;
 *   <li>{@code growth}: decides when and how many volumes to create, and creates them;
 *   <li>{@code assign}: assigns file ids (key, cookie and volume);
 *   <li>{@code volumeserver}: RPCs to volume servers; {@code collection}, {@code vacuum}, {@code lock}: on-demand and
 *       periodic volume maintenance;
 *   <li>{@code heartbeat}, {@code watch}: streams from volume servers and to clients;
 *   <li>{@code rpc}, {@code http}: the gRPC services and HTTP routes, which parse requests, delegate to the other
 *       packages and render responses.
 * </ul>
 *
 * <p>Terms are explained in docs/glossary.md.
 */
@NullMarked
package dev.kelpfs.master;

import org.jspecify.annotations.NullMarked;
