package dev.kelpfs.namespace;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.Optional;

/**
 * Derives the TTL from the path rules for files that do not specify one. Data is stored before its entry is written,
 * and an entry must not outlive its data, so this class determines both TTLs.
 *
 * <p>Source: docs/protocol/filer.md, TTL.
 */
record DefaultTtl(PathGuard guard, BucketPaths buckets) {
    /** Maximum expected delay between storing a regular upload's data and writing its entry. */
    private static final long MAX_DELAY_SECONDS = 60;

    /** Returns the TTL for chunks that are uploaded before the entry at this path is written. */
    Ttl ofData(EntryPath path, Entries entries) throws IOException {
        Ttl ofNewFile = ofNewFile(path, entries);
        Optional<Entry> current = ofNewFile.isNone() ? Optional.empty() : entries.find(path);
        if (current.isEmpty()) return ofNewFile;
        // Use the longer TTL, since we do not know yet whether the file will be appended to (keeping its TTL) or
        // replaced.
        Ttl before = Ttl.covering(Math.max(0, current.get().getAttributes().getTtlSec()));
        return before.isNone() || before.duration().compareTo(ofNewFile.duration()) > 0 ? before : ofNewFile;
    }

    /** Returns the TTL for a whole-file write that does not specify one. */
    Ttl ofWholeFile(EntryPath path, Entries entries) throws IOException {
        Ttl ofNewFile = ofNewFile(path, entries);
        boolean neverExpires = !ofNewFile.isNone()
                && entries.find(path)
                        .filter(current -> current.getAttributes().getTtlSec() == 0)
                        .isPresent();
        return neverExpires ? Ttl.NONE : ofNewFile;
    }

    /**
     * Returns an entry's TTL in seconds, or 0 for none.
     *
     * @param sent the entry as sent by the writer
     */
    int ofEntry(EntryPath path, Entry sent, Optional<Entry> current, Entries entries) throws IOException {
        if (EntryMode.isDirectory(sent) || (sent.hasRemoteEntry() && sent.getChunksCount() == 0)) return 0;
        int requested = sent.getAttributes().getTtlSec();
        if (requested != 0) return requested;
        int before = current.map(entry -> entry.getAttributes().getTtlSec()).orElse(0);
        if (current.isPresent() && (before == 0 || EntryRules.sharesData(current.get(), sent))) return before;
        Ttl ofNewFile = ofNewFile(path, entries);
        if (ofNewFile.isNone()) return 0;
        return Math.clamp(
                ofNewFile.duration().toSeconds() - delaySeconds(sent, beginSeconds(sent, entries)),
                1,
                Integer.MAX_VALUE);
    }

    /**
     * Returns the TTL for a new file. Files in versioned buckets get no TTL, because lifecycle rules and Object Lock
     * control expiry there, and an expired delete marker would resurrect the object.
     */
    Ttl ofNewFile(EntryPath path, Entries entries) throws IOException {
        Ttl ruleTtl = Ttl.parse(guard.rule(path).getTtl());
        Optional<String> bucket = ruleTtl.isNone() ? Optional.empty() : buckets.of(path);
        boolean hasVersions = bucket.isPresent()
                && entries.find(buckets.directory().child(bucket.get()))
                        .filter(BucketPaths::hasVersions)
                        .isPresent();
        return hasVersions ? Ttl.NONE : ruleTtl;
    }

    /**
     * Returns the start of an entry's TTL period, in epoch seconds. For a file copied with its timestamps preserved,
     * this can predate the upload of its data.
     */
    private static long beginSeconds(Entry sent, Entries entries) {
        long created = sent.getAttributes().getCrtime();
        long begin = EntryRules.isGatewayObject(sent)
                ? Math.max(created, sent.getAttributes().getMtime())
                : created;
        return begin == 0 ? entries.nowSeconds() : begin;
    }

    /**
     * Returns how many seconds the entry's oldest chunk predates {@code beginSeconds}, which can be hours for a
     * multipart upload. Returns 0 for regular uploads.
     */
    private static long delaySeconds(Entry sent, long beginSeconds) {
        long oldest = sent.getChunksList().stream()
                        .mapToLong(FileChunk::getModifiedTsNs)
                        .filter(nanos -> nanos > 0)
                        .min()
                        .orElse(Long.MAX_VALUE)
                / EpochNanos.PER_SECOND;
        long age = beginSeconds - oldest;
        return age > MAX_DELAY_SECONDS ? age : 0;
    }
}
