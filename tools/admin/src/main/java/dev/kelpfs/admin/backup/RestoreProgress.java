package dev.kelpfs.admin.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.PastChanges;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A restore checkpoint, stored in the filer for the duration of the restore. It keeps a resumed restore from recreating
 * files that users have deleted in the meantime, whose data no longer exists.
 *
 * @param backup digest of the metadata being restored
 * @param entries number of entries restored, in backup order; up to {@link #CHECKPOINT_INTERVAL} further entries may
 *     have been restored as well
 * @param changeNanos the value of {@link FilerClient#latestChangeNanos} when the checkpoint was stored
 */
record RestoreProgress(ByteString backup, long entries, long changeNanos) {
    /** Number of entries between checkpoints. */
    static final int CHECKPOINT_INTERVAL = 1000;

    private static final ByteString KEY = ByteString.copyFromUtf8("cluster.restore");

    /** Loads the checkpoint, or returns empty if no restore has started. */
    static Optional<RestoreProgress> load(FilerClient filer) throws IOException {
        ByteString value = filer.value(KEY);
        if (value.isEmpty()) return Optional.empty();
        int numbers = value.size() - 2 * Long.BYTES;
        if (numbers < 0) throw new IOException("the restore checkpoint in the filer is corrupt; use a new cluster");
        ByteBuffer end = value.substring(numbers).asReadOnlyByteBuffer();
        return Optional.of(new RestoreProgress(value.substring(0, numbers), end.getLong(), end.getLong()));
    }

    static void store(FilerClient filer, ByteString backup, long entries) throws IOException {
        ByteBuffer numbers = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(entries)
                .putLong(filer.latestChangeNanos())
                .flip();
        filer.putValue(KEY, backup.concat(ByteString.copyFrom(numbers)));
    }

    static void clear(FilerClient filer) throws IOException {
        filer.putValue(KEY, ByteString.EMPTY);
    }

    /**
     * Returns the paths that were restored after the checkpoint and have since been modified, renamed or deleted by a
     * client.
     */
    Set<String> modifiedPaths(SavedMetadata saved, FilerClient filer) throws IOException {
        Map<String, Entry> next = new HashMap<>();
        long[] number = new long[1];
        saved.read(record -> {
            if (number[0] >= entries && number[0] < entries + CHECKPOINT_INTERVAL) {
                next.put(EntryWalk.join(record.getDir(), record.getEntry().getName()), record.getEntry());
            }
            number[0]++;
        });
        Set<String> modifiedPaths = new HashSet<>();
        PastChanges.visit(filer, changeNanos, change -> {
            if (change.before().isEmpty()) return;
            String path = change.before().get().path();
            Entry before = change.before().get().entry();
            boolean isReplaced = change.isRename()
                    || change.after().isEmpty()
                    || !hasSameData(before, change.after().get().entry());
            // Require matching data: otherwise the change removed an unrelated entry at that path, not one that was
            // restored.
            if (isReplaced && next.containsKey(path) && hasSameData(before, next.get(path))) modifiedPaths.add(path);
        });
        return modifiedPaths;
    }

    private static boolean hasSameData(Entry one, Entry other) {
        return one.getIsDirectory() == other.getIsDirectory()
                && SavedMetadata.ids(one).equals(SavedMetadata.ids(other));
    }
}
