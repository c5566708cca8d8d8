package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.DirtySegments.Segment;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores many small writes as few chunks, with the gaps between them filled from the file. Such chunks are valid only
 * while no other client changes the file. Not thread-safe.
 *
 * <p>Source: docs/design/files.md, Open files.
 */
final class ScatteredWrites {
    /** Rewriting a gap of this size costs about as much as the requests for another chunk. */
    private static final int MAX_GAP_BYTES = 64 << 10;

    /** The number of chunks that merging must save to be worth reading the gaps. */
    private static final int MIN_SAVED_CHUNKS = 16;

    private final OpenFile.Settings settings;
    private final int segments;

    /** Nearby segments in file order. Each group spans at most the chunk size. */
    private final List<List<Segment>> groups = new ArrayList<>();

    ScatteredWrites(DirtySegments dirty, OpenFile.Settings settings) {
        this.settings = settings;
        this.segments = dirty.count();
        List<Segment> group = List.of();
        for (Segment segment : dirty.all()) {
            if (group.isEmpty()
                    || segment.start - group.get(group.size() - 1).end() > MAX_GAP_BYTES
                    || segment.end() - group.get(0).start > settings.data().chunkBytes()) {
                group = new ArrayList<>();
                groups.add(group);
            }
            group.add(segment);
        }
    }

    boolean isWorthMerging() {
        return segments - groups.size() >= MIN_SAVED_CHUNKS;
    }

    /**
     * Uploads one chunk for each group.
     *
     * @param base the content under the writes
     * @return no chunks after a failure, which may only mean that another client has replaced that content
     */
    List<FileChunk> store(FileApi files, EntryPath path, StoredBytes stored, Entry base) throws IOException {
        Uploads merged = new Uploads(files, settings, () -> path);
        try {
            for (List<Segment> group : groups) {
                if (merged.bytesInFlight()
                        >= (long) settings.maxUploads() * settings.data().chunkBytes()) merged.awaitAll();
                merged.start(List.of(group.size() == 1 ? group.get(0) : merge(group, stored, base)));
            }
            merged.awaitAll();
            return merged.takeAll();
        } catch (IOException e) {
            List<FileChunk> unused = merged.takeAll();
            if (!unused.isEmpty()) files.discard(unused);
            return List.of();
        }
    }

    private static Segment merge(List<Segment> group, StoredBytes stored, Entry base) throws IOException {
        long start = group.get(0).start;
        ByteBuffer content =
                ByteBuffer.allocate((int) (group.get(group.size() - 1).end() - start));
        stored.read(base, start, content);
        for (Segment segment : group) segment.copyTo(content, start);
        return new Segment(start, content.array(), content.capacity());
    }
}
