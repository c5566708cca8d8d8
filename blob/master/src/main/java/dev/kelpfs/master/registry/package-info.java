/**
 * Propagates heartbeat reports to the replicated registry as batched deltas. Start at
 * {@link dev.kelpfs.master.registry.RegistryUpdater}.
 */
@NullMarked
package dev.kelpfs.master.registry;

import org.jspecify.annotations.NullMarked;
