package dev.kelpfs.chunks;

import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SSEType;
import java.util.Optional;

/**
 * The options requested by the writer of a file. Anything left unspecified is determined by the path rules. Immutable;
 * each {@code with} method returns a modified copy.
 *
 * @param mime the media type, which determines compression; empty if unknown
 * @param expectedBytes the maximum content length, or -1 if unknown
 * @param offset offset of the content in the file
 * @param modifiedNanos write time in nanoseconds since the epoch, later than that of any chunk it overwrites; 0 for the
 *     current time
 * @param place where to store the data
 * @param ttl TTL of the file that will hold the content
 * @param synced whether the data must be on disk on all replicas before the file is acknowledged
 * @param chunkBytes the maximum chunk size, or 0 if unspecified
 * @param inlining whether the content may be stored in the entry
 * @param encrypted whether each chunk gets a key of its own, even if the settings do not call for that
 * @param runningDigests see {@link WritePlan#runningDigests}
 */
public record WriteSpec(
        String mime,
        long expectedBytes,
        long offset,
        long modifiedNanos,
        Place place,
        Optional<Ttl> ttl,
        Optional<Boolean> synced,
        int chunkBytes,
        Inlining inlining,
        boolean encrypted,
        boolean runningDigests) {
    /** Media type for data that must never be compressed, because it may be read in ranges or is encrypted. */
    public static final String NOT_COMPRESSED = "application/x-uncompressed";
    /** Maximum size of inline content. Kept small because an entry is always read and written in full. */
    public static final int MAX_INLINE_BYTES = 1 << 20;

    /**
     * Where to store data. An empty string means unspecified.
     *
     * @param dataNode the volume server, as {@code host:port}
     */
    public record Place(
            String collection, String replication, String diskType, String dataCenter, String rack, String dataNode) {
        public static final Place ANY = new Place("", "", "", "", "", "");

        /** Creates a {@code Place} with the same constraints as the given placement. */
        public static Place of(Placement placement) {
            return new Place(
                    placement.collection().text(),
                    placement.replication(),
                    placement.diskType().tag(),
                    placement.dataCenter(),
                    placement.rack(),
                    placement.node());
        }
    }

    /** Controls whether content is stored inline in the entry. */
    public enum Inlining {
        /** Never inline, because readers or later writers expect chunks. */
        NONE,
        /** Inline if the settings or path rules call for it. */
        ALLOWED,
        /** Inline if the content is shorter than {@link #MAX_INLINE_BYTES}. */
        WANTED
    }

    /**
     * Returns options for a whole file with everything else unspecified.
     *
     * @param expectedBytes -1 if the length is unknown
     */
    public static WriteSpec of(String mime, long expectedBytes) {
        return new WriteSpec(
                mime,
                expectedBytes,
                0,
                0,
                Place.ANY,
                Optional.empty(),
                Optional.empty(),
                0,
                Inlining.NONE,
                false,
                false);
    }

    /** Returns a copy for content that starts at the given file offset. */
    public WriteSpec at(long start) {
        return new WriteSpec(
                mime,
                expectedBytes,
                start,
                modifiedNanos,
                place,
                ttl,
                synced,
                chunkBytes,
                inlining,
                encrypted,
                runningDigests);
    }

    public WriteSpec modified(long nanos) {
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                nanos,
                place,
                ttl,
                synced,
                chunkBytes,
                inlining,
                encrypted,
                runningDigests);
    }

    public WriteSpec placed(Place value) {
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                modifiedNanos,
                value,
                ttl,
                synced,
                chunkBytes,
                inlining,
                encrypted,
                runningDigests);
    }

    public WriteSpec withTtl(Ttl time) {
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                modifiedNanos,
                place,
                Optional.of(time),
                synced,
                chunkBytes,
                inlining,
                encrypted,
                runningDigests);
    }

    public WriteSpec withSync(Optional<Boolean> value) {
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                modifiedNanos,
                place,
                ttl,
                value,
                chunkBytes,
                inlining,
                encrypted,
                runningDigests);
    }

    public WriteSpec withChunksOf(int bytes) {
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                modifiedNanos,
                place,
                ttl,
                synced,
                bytes,
                inlining,
                encrypted,
                runningDigests);
    }

    public WriteSpec withRunningDigests() {
        return new WriteSpec(
                mime, expectedBytes, offset, modifiedNanos, place, ttl, synced, chunkBytes, inlining, encrypted, true);
    }

    public WriteSpec with(Inlining value) {
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                modifiedNanos,
                place,
                ttl,
                synced,
                chunkBytes,
                value,
                encrypted,
                runningDigests);
    }

    /** Returns a copy for new data in a file, which must not reach a volume server in the clear if the file is encrypted. */
    public WriteSpec within(Entry file) {
        // An empty object has no encrypted content yet, but what is added to it gets its encryption.
        if (!EntryContent.isConfidential(file) && ContentAttributes.encryption(file) == SSEType.NONE) return this;
        return new WriteSpec(
                mime,
                expectedBytes,
                offset,
                modifiedNanos,
                place,
                ttl,
                synced,
                chunkBytes,
                inlining,
                true,
                runningDigests);
    }
}
