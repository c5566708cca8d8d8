package dev.kelpfs.volume.ec;

import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.storage.ec.StripedFile;
import dev.kelpfs.storage.ec.WindowedFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Reads every file of an erasure-coded volume from its shards and verifies its checksum. Thread-safe. */
final class EcScrub {
    private static final int MAX_DETAILS = 100;
    private static final int MAX_KEYS = 10_000;

    private EcScrub() {}

    /**
     * The result of a scrub.
     *
     * @param files number of files checked
     * @param broken number of corrupt files
     * @param details descriptions of the first few corrupt files
     * @param corruptKeys the first keys whose records were read but failed verification
     */
    record Result(long files, long broken, List<String> details, List<Long> corruptKeys) {}

    /**
     * Checks that the index rows are sorted and fit within the shards.
     *
     * @return the problems found; empty if there are none
     */
    static List<String> index(EcVolume volume) throws IOException {
        List<String> problems = new ArrayList<>();
        long end = volume.layout().shardBytes() * volume.parameters().ratio().data();
        long[] last = {0};
        long[] rows = {0};
        volume.forEachRow((_, key, entry) -> {
            boolean ordered = rows[0]++ == 0 || Long.compareUnsigned(key, last[0]) > 0;
            last[0] = key;
            int bodyBytes = IndexEntry.bodyBytes(entry);
            boolean inside = bodyBytes <= 0
                    || IndexEntry.offset(entry) + volume.parameters().version().recordBytes(bodyBytes) <= end;
            if ((ordered && inside) || problems.size() == MAX_DETAILS) return;
            problems.add("key " + Long.toHexString(key)
                    + (ordered ? " extends past the end of the shards" : " is out of order in the index"));
        });
        return problems;
    }

    /**
     * Verifies all live files.
     *
     * @param source reads the shards; a file that is partly stored in a missing shard counts as corrupt
     * @throws IOException if the index cannot be read or the scrub was cancelled
     */
    static Result run(EcVolume volume, ShardSource source, BooleanSupplier cancelled) throws IOException {
        WindowedFile data = new WindowedFile(new StripedFile(volume, source));
        Path path = Path.of("shards of volume " + volume.name());
        long[] counts = new long[2];
        List<Long> corruptKeys = new ArrayList<>();
        List<String> details = new ArrayList<>();
        volume.forEachRow((_, key, entry) -> {
            if (cancelled.getAsBoolean()) throw new IOException("scrub of " + volume + " was cancelled");
            if (!IndexEntry.isLive(volume.find(key))) return;
            counts[0]++;
            // An empty file has no record to verify, only an index row.
            if (IndexEntry.bodyBytes(entry) == 0) return;
            try {
                RecordReader.verify(
                        data,
                        path,
                        volume.parameters().version(),
                        IndexEntry.offset(entry),
                        key,
                        IndexEntry.bodyBytes(entry));
            } catch (IOException e) {
                counts[1]++;
                if (e instanceof CorruptRecordException && corruptKeys.size() < MAX_KEYS) corruptKeys.add(key);
                if (details.size() < MAX_DETAILS) details.add("key " + Long.toHexString(key) + ": " + e.getMessage());
            }
        });
        return new Result(counts[0], counts[1], List.copyOf(details), List.copyOf(corruptKeys));
    }
}
