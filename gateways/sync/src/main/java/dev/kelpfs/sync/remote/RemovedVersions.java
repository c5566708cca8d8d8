package dev.kelpfs.sync.remote;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.wire.filer.Entry;
import java.util.LinkedHashMap;
import java.util.Map;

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

    private final Map<Version, Boolean> versions = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Version, Boolean> eldest) {
            return size() > MAX_ENTRIES;
        }
    };

    synchronized void add(String object, Entry version) {
        // A retried delete carries only the path, so there is no old version to record.
        if (version.getName().isEmpty()) return;
        versions.put(
                new Version(
                        object,
                        EntryContent.size(version),
                        LatestVersions.gatewayTag(version),
                        EntryContent.etag(version).orElse("")),
                true);
    }

    synchronized boolean contains(String object, RemoteObject remote) {
        return versions.keySet().stream().anyMatch(version -> version.matches(object, remote));
    }
}
