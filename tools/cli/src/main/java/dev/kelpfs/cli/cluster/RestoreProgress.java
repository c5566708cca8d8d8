package dev.kelpfs.cli.cluster;

import com.google.protobuf.ByteString;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.fs.EntryWalk;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How far a restore has come. It is kept in the filer, from the first change to the last, because users may delete restored files before
 * the restore goes on: these must not come back, as their data is gone.
 *
 * @param backup digest of the names that are being restored
 * @param names how many of them are done, in the order of the backup. Some of the next {@link #STEP} may be there, too
 * @param changeNanos {@link FilerClient#latestChangeNanos} before the first of these
 */
record RestoreProgress(ByteString backup, long names, long changeNanos) {
    /** Progress is stored before each of so many names. */
    static final int STEP = 1000;
    private static final ByteString KEY = ByteString.copyFromUtf8("cluster.restore");

    /** @return empty if no restore has begun */
    static Optional<RestoreProgress> load(FilerClient filer) throws IOException {
        ByteString value = filer.value(KEY);
        if (value.isEmpty()) return Optional.empty();
        int numbers = value.size() - 2 * Long.BYTES;
        if (numbers < 0) throw new IOException("the restore checkpoint in the filer is corrupt; use a new cluster");
        ByteBuffer end = value.substring(numbers).asReadOnlyByteBuffer();
        return Optional.of(new RestoreProgress(value.substring(0, numbers), end.getLong(), end.getLong()));
    }

    static void store(FilerClient filer, ByteString backup, long names) throws IOException {
        ByteBuffer numbers = ByteBuffer.allocate(2 * Long.BYTES).putLong(names).putLong(filer.latestChangeNanos()).flip();
        filer.putValue(KEY, backup.concat(ByteString.copyFrom(numbers)));
    }

    static void clear(FilerClient filer) throws IOException {
        filer.putValue(KEY, ByteString.EMPTY);
    }

    /** Paths that were restored after the stored number of names, and that somebody has changed, renamed or deleted since. */
    Set<String> touched(SavedNames saved, FilerClient filer) throws IOException {
        Map<String, Entry> next = new HashMap<>();
        long[] number = new long[1];
        saved.read(record -> {
            if (number[0] >= names && number[0] < names + STEP) {
                next.put(EntryWalk.join(record.getDir(), record.getEntry().getName()), record.getEntry());
            }
            number[0]++;
        });
        Set<String> touched = new HashSet<>();
        PastChanges.visit(filer, changeNanos, change -> {
            if (change.before().isEmpty()) return;
            String path = change.before().get().path();
            Entry before = change.before().get().entry();
            boolean isLeft = change.isRename() || change.after().isEmpty() || !hasSameData(before, change.after().get().entry());
            // Something else may have been in the way of the restore.
            if (isLeft && next.containsKey(path) && hasSameData(before, next.get(path))) touched.add(path);
        });
        return touched;
    }

    private static boolean hasSameData(Entry one, Entry other) {
        return one.getIsDirectory() == other.getIsDirectory() && SavedNames.ids(one).equals(SavedNames.ids(other));
    }
}
