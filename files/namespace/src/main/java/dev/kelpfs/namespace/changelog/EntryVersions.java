package dev.kelpfs.namespace.changelog;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Stores the version of each changed path, including deleted paths. Recording starts once another filer follows this
 * one. Versions are retained as long as the corresponding events.
 */
final class EntryVersions {
    private static final ByteString RECORDING_KEY = ByteString.copyFromUtf8("kelp.replicated");
    private static final ByteString PREFIX = ByteString.copyFromUtf8("kelp.v.");
    /** Length of the path hash in bytes, kept short so that keys fit in every supported database. */
    private static final int HASH_BYTES = 16;

    private final EntryStore store;
    private final int signature;
    private volatile boolean isRecording;

    private EntryVersions(EntryStore store, int signature, boolean isRecording) {
        this.store = store;
        this.signature = signature;
        this.isRecording = isRecording;
    }

    static EntryVersions open(EntryStore store, int signature) throws IOException {
        return new EntryVersions(store, signature, store.value(RECORDING_KEY).isPresent());
    }

    boolean isRecording() {
        return isRecording;
    }

    /**
     * Enables versioning for every change committed from now on.
     *
     * @return the change that persists this setting
     */
    StoreChange record() {
        isRecording = true;
        return new StoreChange.PutValue(RECORDING_KEY, ByteString.copyFromUtf8("true"));
    }

    EntryVersion of(EntryPath path) throws IOException {
        return store.value(key(path)).map(EntryVersion::decode).orElse(EntryVersion.NONE);
    }

    EntryVersion ofLink(ByteString linkId) throws IOException {
        return store.value(linkKey(linkId)).map(EntryVersion::decode).orElse(EntryVersion.NONE);
    }

    /** Appends to {@code changes} the version updates for the paths in an event. */
    void add(SubscribeMetadataResponse event, StoreTransaction transaction, List<StoreChange> changes)
            throws IOException {
        if (!isRecording) return;
        EntryVersion local = new EntryVersion(event.getTsNs(), signature);
        for (EntryPath path : EventPaths.of(event)) {
            if (transaction.unversioned.contains(path)) continue;
            EntryVersion version =
                    transaction.replicated.isEmpty() ? local : replicated(transaction.replicated.get(), path, local);
            if (version.equals(EntryVersion.NONE)) continue;
            changes.add(new StoreChange.PutValue(key(path), version.encode()));
            addLink(event.getEventNotification().getOldEntry().getHardLinkId(), version, changes);
            addLink(event.getEventNotification().getNewEntry().getHardLinkId(), version, changes);
        }
    }

    private void addLink(ByteString linkId, EntryVersion version, List<StoreChange> changes) throws IOException {
        if (linkId.isEmpty() || ofLink(linkId).compareTo(version) >= 0) return;
        changes.add(new StoreChange.PutValue(linkKey(linkId), version.encode()));
    }

    /**
     * Returns the version of a path in a replicated change. A parent directory created implicitly for a replicated
     * entry gets no version, so that it cannot override the same directory on another filer.
     */
    private EntryVersion replicated(StoreTransaction.Replicated change, EntryPath path, EntryVersion local)
            throws IOException {
        if (path.equals(change.path())) return change.version();
        return of(path).equals(EntryVersion.NONE) ? EntryVersion.NONE : local;
    }

    /** Returns the changes that remove these events' versions, except for paths changed after the given time. */
    List<StoreChange> outdated(List<SubscribeMetadataResponse> events, long untilNanos) throws IOException {
        List<StoreChange> removals = new ArrayList<>();
        Set<EntryPath> seen = new HashSet<>();
        for (SubscribeMetadataResponse event : events) {
            for (EntryPath path : EventPaths.of(event)) {
                if (!seen.add(path)) continue;
                EntryVersion version = of(path);
                if (!version.equals(EntryVersion.NONE) && version.nanos() <= untilNanos) {
                    removals.add(new StoreChange.PutValue(key(path), ByteString.EMPTY));
                }
            }
        }
        return removals;
    }

    private static ByteString key(EntryPath path) {
        return key(path.toString().getBytes(UTF_8));
    }

    /** Returns the key for a hard link, using a prefix that no path can start with. */
    private static ByteString linkKey(ByteString linkId) {
        return key(ByteString.copyFromUtf8("link ").concat(linkId).toByteArray());
    }

    private static ByteString key(byte[] named) {
        try {
            return PREFIX.concat(
                    ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(named), 0, HASH_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
