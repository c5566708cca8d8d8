/**
 * Propagates heartbeat reports to the replicated registry as batched deltas. Start at
 * {@link dev.kelpfs.master.registry.RegistryUpdater}.
 *
 *
 * <p>After a leader change, {@code NodeRecovery} presumes that the registered servers are up, pings them concurrently and removes those that are down.
 */
@NullMarked
package dev.kelpfs.master.registry;

import org.jspecify.annotations.NullMarked;
