/**
 * Looks up which servers host a volume, in order to replicate writes, redirect or proxy reads, and fetch chunks. Start
 * at {@link dev.kelpfs.volume.location.ReplicaLocator}. {@link dev.kelpfs.volume.location.CachedLocations} caches
 * master lookups, and {@link dev.kelpfs.volume.location.LocationCache} holds them until they expire.
 */
@NullMarked
package dev.kelpfs.volume.location;

import org.jspecify.annotations.NullMarked;
