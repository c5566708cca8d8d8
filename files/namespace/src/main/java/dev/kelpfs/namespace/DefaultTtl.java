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
 * The TTL of files that come without one, by the path rules. Their data is stored before their entry is written, and an entry must not
 * outlive its data: so this class decides about both.
 *
 * <p>Source: docs/protocol/filer.md, Time to live.
 */
record DefaultTtl(PathGuard guard, BucketPaths buckets) {
    /** Between storing the data of an ordinary upload and writing its entry. */
    private static final long MOST_DELAY_SECONDS = 60;

    /** The TTL of data for a path whose entry is not written yet. */
    Ttl ofData(EntryPath path, Entries entries) throws IOException {
        Ttl ofNewFile = ofNewFile(path, entries);
        Optional<Entry> current = ofNewFile.isNone() ? Optional.empty() : entries.find(path);
        if (current.isEmpty()) return ofNewFile;
        // Nobody knows yet whether the file gets more data, and keeps its TTL, or is replaced.
        Ttl before = Ttl.covering(Math.max(0, current.get().getAttributes().getTtlSec()));
        return before.isNone() || before.duration().compareTo(ofNewFile.duration()) > 0 ? before : ofNewFile;
    }

    /** The TTL of a file that is written as a whole, if its writer names none. */
    Ttl ofWholeFile(EntryPath path, Entries entries) throws IOException {
        Ttl ofNewFile = ofNewFile(path, entries);
        boolean lasts = !ofNewFile.isNone()
                && entries.find(path).filter(current -> current.getAttributes().getTtlSec() == 0).isPresent();
        return lasts ? Ttl.NONE : ofNewFile;
    }

    /** The TTL of an entry in seconds; 0 for none. @param sent as its writer wants it */
    int ofEntry(EntryPath path, Entry sent, Optional<Entry> current, Entries entries) throws IOException {
        if (EntryMode.isDirectory(sent) || (sent.hasRemoteEntry() && sent.getChunksCount() == 0)) return 0;
        int asked = sent.getAttributes().getTtlSec();
        if (asked != 0) return asked;
        int before = current.map(entry -> entry.getAttributes().getTtlSec()).orElse(0);
        if (current.isPresent() && (before == 0 || EntryRules.sharesData(current.get(), sent))) return before;
        Ttl ofNewFile = ofNewFile(path, entries);
        if (ofNewFile.isNone()) return 0;
        return Math.clamp(ofNewFile.duration().toSeconds() - delaySeconds(sent, beginSeconds(sent, entries)), 1, Integer.MAX_VALUE);
    }

    /** In buckets with versions, rules and locks say when one goes. Without its delete marker, a deleted object would come back. */
    Ttl ofNewFile(EntryPath path, Entries entries) throws IOException {
        Ttl ofRule = Ttl.parse(guard.rule(path).getTtl());
        Optional<String> bucket = ofRule.isNone() ? Optional.empty() : buckets.of(path);
        boolean hasVersions = bucket.isPresent()
                && entries.find(buckets.directory().child(bucket.get())).filter(BucketPaths::hasVersions).isPresent();
        return hasVersions ? Ttl.NONE : ofRule;
    }

    /** From when on the TTL of an entry counts. A file that was copied with its times can be older than its data here. */
    private static long beginSeconds(Entry sent, Entries entries) {
        long created = sent.getAttributes().getCrtime();
        long begin = EntryRules.isGatewayObject(sent) ? Math.max(created, sent.getAttributes().getMtime()) : created;
        return begin == 0 ? entries.nowSeconds() : begin;
    }

    /** How old the oldest data of an upload in parts is then, which can take hours; 0 for others. */
    private static long delaySeconds(Entry sent, long beginSeconds) {
        long oldest = sent.getChunksList().stream().mapToLong(FileChunk::getModifiedTsNs).filter(nanos -> nanos > 0).min()
                .orElse(Long.MAX_VALUE) / EpochNanos.PER_SECOND;
        long age = beginSeconds - oldest;
        return age > MOST_DELAY_SECONDS ? age : 0;
    }
}
