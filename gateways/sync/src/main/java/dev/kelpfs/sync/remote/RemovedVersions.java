package dev.kelpfs.sync.remote;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.wire.filer.Entry;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Cache of object versions that were recently deleted or replaced locally. Remote storage may still hold such a
 * version, and it must not be mistaken for an object written by another client. Thread-safe.
 */
final class RemovedVersions {
    private static final int MAX_ENTRIES = 10_000;

    /** A removed version with its S3 gateway and filer ETags, each empty if unknown. */
    private record Version(String object, long bytes, String gatewayTag, String filerTag) {
        boolean matches(String object, RemoteObject remote) {
            boolean hasTag = remote.etag().equals(gatewayTag) || remote.etag().equals(filerTag);
            return this.object.equals(object)
                    && bytes == remote.bytes()
                    && (hasTag || LatestVersions.hasOpaqueTag(remote));
        }
    }

    /** Evicted in insertion order; unlike in a cache, the most recent entries must all be present. */
    private final SequencedSet<Version> versions = new LinkedHashSet<>();

    synchronized void add(String object, Entry version) {
        // A retried delete carries only the path, so there is no old version to record.
        if (version.getName().isEmpty()) return;
        versions.add(new Version(
                object,
                EntryContent.size(version),
                LatestVersions.gatewayTag(version),
                EntryContent.etag(version).orElse("")));
        if (versions.size() > MAX_ENTRIES) versions.removeFirst();
    }

    synchronized boolean contains(String object, RemoteObject remote) {
        return versions.stream().anyMatch(version -> version.matches(object, remote));
    }
}
