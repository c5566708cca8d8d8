package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the paths that have held the data of renamed files. A file that is renamed on one filer and concurrently
 * modified on another ends up at both paths with the same data, so the data can be deleted only when none of these
 * paths references it. Recorded only while other filers share the namespace.
 */
public final class RenamedData {
    /** Marker meaning that a chunk has had too many paths to track, so its data must be kept. */
    public static final String MORE = "";

    private static final ByteString PREFIX = ByteString.copyFromUtf8("kelp.d.");
    private static final int ID_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;
    private static final int MAX_PATHS = 64;
    /** Separates stored paths. NUL cannot occur in a path. */
    private static final String SEPARATOR = "\0";

    private final EntryStore store;
    /** Updates made by the batch being written, which are not in the store yet. Confined to the writer thread. */
    private final Map<ByteString, Set<String>> writing = new HashMap<>();

    RenamedData(EntryStore store) {
        this.store = store;
    }

    /**
     * Returns all paths that have held any of these chunks, or an empty set if none was renamed. May contain
     * {@link #MORE}.
     */
    public Set<String> pathsOf(List<FileChunk> chunks) throws IOException {
        Set<String> paths = new LinkedHashSet<>();
        for (FileChunk chunk : chunks) {
            ByteString key = key(chunk);
            if (!key.isEmpty()) paths.addAll(read(key));
        }
        return paths;
    }

    /** Removes the rename records of chunks that have been deleted. */
    public void forget(List<FileChunk> chunks, StoreTransaction transaction) throws IOException {
        for (FileChunk chunk : chunks) {
            ByteString key = key(chunk);
            if (!key.isEmpty() && store.value(key).isPresent()) transaction.putValue(key, ByteString.EMPTY);
        }
    }

    void beginGroup() {
        writing.clear();
    }

    /** Records the old and new paths of the chunks that this transaction moves. */
    void add(StoreTransaction transaction, List<StoreChange> changes) throws IOException {
        Map<ByteString, Set<String>> moved = new LinkedHashMap<>();
        for (FileChunk chunk : transaction.renamedChunks) add(key(chunk), transaction.renamedPaths, moved);
        Map<ByteString, String> oldPaths = new HashMap<>();
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            EventNotification change = event.getEventNotification();
            String old = EntryPath.of(event.getDirectory(), change.getOldEntry().getName())
                    .toString();
            // An in-place replacement cannot move chunks to another path.
            if (transaction.events.size() == 1 && old.equals(newPath(change))) continue;
            for (FileChunk chunk : change.getOldEntry().getChunksList()) oldPaths.put(key(chunk), old);
        }
        if (!oldPaths.isEmpty()) {
            for (SubscribeMetadataResponse.Builder event : transaction.events) {
                EventNotification change = event.getEventNotification();
                for (FileChunk chunk : change.getNewEntry().getChunksList()) {
                    String old = oldPaths.get(key(chunk));
                    if (old != null && !old.equals(newPath(change)))
                        add(key(chunk), List.of(old, newPath(change)), moved);
                }
            }
        }
        for (Map.Entry<ByteString, Set<String>> each : moved.entrySet())
            record(each.getKey(), each.getValue(), changes);
    }

    private static void add(ByteString key, List<String> paths, Map<ByteString, Set<String>> moved) {
        if (!key.isEmpty())
            moved.computeIfAbsent(key, first -> new LinkedHashSet<>()).addAll(paths);
    }

    private void record(ByteString key, Set<String> paths, List<StoreChange> changes) throws IOException {
        Set<String> before = writing.get(key);
        Set<String> known = before == null ? read(key) : before;
        if (known.contains(MORE) || !known.addAll(paths)) return;
        if (known.size() > MAX_PATHS) {
            known.clear();
            known.add(MORE);
        }
        writing.put(key, known);
        // The leading separator distinguishes an empty path from an absent value.
        changes.add(new StoreChange.PutValue(key, ByteString.copyFromUtf8(SEPARATOR + String.join(SEPARATOR, known))));
    }

    private Set<String> read(ByteString key) throws IOException {
        ByteString value = store.value(key).orElse(ByteString.EMPTY);
        if (value.isEmpty()) return new LinkedHashSet<>();
        String text = value.toString(StandardCharsets.UTF_8);
        return new LinkedHashSet<>(Arrays.asList(text.substring(1).split(SEPARATOR, -1)));
    }

    private static String newPath(EventNotification change) {
        return change.hasNewEntry()
                ? EntryPath.of(change.getNewParentPath(), change.getNewEntry().getName())
                        .toString()
                : "";
    }

    /**
     * Returns the key: the prefix followed by 16 bytes (volume u32, key u64, cookie u32, big-endian). Empty for a chunk
     * without a valid id.
     */
    private static ByteString key(FileChunk chunk) {
        return ChunkIds.of(chunk).map(RenamedData::key).orElse(ByteString.EMPTY);
    }

    private static ByteString key(FileId id) {
        ByteBuffer bytes = ByteBuffer.allocate(ID_BYTES)
                .putInt(id.volume().bits())
                .putLong(id.key().bits())
                .putInt(id.cookie().bits());
        return PREFIX.concat(ByteString.copyFrom(bytes.flip()));
    }
}
