package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.DirtySegments.Segment;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * A file's uncommitted chunks in write order: first those that are stored, then those in flight. A segment stays in
 * memory until its upload succeeds. Not thread-safe.
 */
final class Uploads {
    /** Maximum concurrent requests per file. Only scattered writes reach it. */
    private static final int MAX_REQUESTS = 16;

    private record Upload(Segment segment, CompletableFuture<FileChunk> chunk) {}

    private final FileApi files;
    private final OpenFile.Settings settings;
    private final Supplier<EntryPath> path;
    private final List<FileChunk> stored = new ArrayList<>();
    private final List<Upload> inFlight = new ArrayList<>();
    private long bytesInFlight;

    Uploads(FileApi files, OpenFile.Settings settings, Supplier<EntryPath> path) {
        this.files = files;
        this.settings = settings;
        this.path = path;
    }

    int count() {
        return stored.size() + inFlight.size();
    }

    long bytesInFlight() {
        return bytesInFlight;
    }

    /** Returns the chunks that were stored as of the last call to another method. */
    List<FileChunk> stored() {
        return stored;
    }

    /** Returns a new list of the segments that follow {@link #stored}. */
    List<Segment> inFlight() {
        collect();
        List<Segment> segments = new ArrayList<>();
        for (Upload upload : inFlight) segments.add(upload.segment);
        return segments;
    }

    private void collect() {
        int done = 0;
        for (Upload upload : inFlight) {
            if (!upload.chunk.isDone() || upload.chunk.isCompletedExceptionally()) break;
            stored.add(upload.chunk.join());
            bytesInFlight -= upload.segment.length;
            done++;
        }
        if (done > 0) inFlight.subList(0, done).clear();
    }

    /** Starts uploads without blocking. */
    void start(List<Segment> segments) {
        for (Segment segment : segments) {
            inFlight.add(upload(segment, inFlight.size()));
            bytesInFlight += segment.length;
        }
    }

    /** Queues an upload behind an earlier one. If that one fails, so does this one, without waiting for a timeout. */
    private Upload upload(Segment segment, int index) {
        EntryPath at = path.get();
        CompletableFuture<?> turn =
                index < MAX_REQUESTS ? CompletableFuture.completedFuture(at) : inFlight.get(index - MAX_REQUESTS).chunk;
        return new Upload(segment, turn.thenApplyAsync(ready -> store(at, segment), settings.threads()));
    }

    private FileChunk store(EntryPath at, Segment segment) {
        byte[] content = segment.content.length == segment.length
                ? segment.content
                : Arrays.copyOf(segment.content, segment.length);
        try {
            return files.storeChunk(at, content, settings.data().at(segment.start));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Applies backpressure before a write.
     *
     * @throws IOException if an upload has failed. The commit retries it, but many applications ignore errors from
     *     close
     */
    void awaitCapacity() throws IOException {
        for (collect(); inFlight.size() >= settings.maxUploads(); collect()) {
            files.beforeBlocking();
            await(inFlight.get(0).chunk);
        }
        for (Upload upload : inFlight) {
            if (upload.chunk.isCompletedExceptionally()) await(upload.chunk);
        }
    }

    /** Retries the uploads that have failed, and waits until all are stored. */
    void awaitAll() throws IOException {
        for (int i = 0; i < inFlight.size(); i++) {
            if (inFlight.get(i).chunk.isCompletedExceptionally()) inFlight.set(i, upload(inFlight.get(i).segment, i));
        }
        for (Upload upload : inFlight) await(upload.chunk);
        collect();
    }

    /**
     * Drops the data past a new end of the file.
     *
     * @return the chunks that are no longer needed
     */
    List<FileChunk> truncate(long size) throws IOException {
        if (count() > 0) files.beforeBlocking();
        if (size == 0) return takeAll();
        awaitAll();
        List<FileChunk> unused =
                stored.stream().filter(chunk -> chunk.getOffset() >= size).toList();
        List<FileChunk> kept = ModifiedEntry.truncate(stored, size);
        stored.clear();
        stored.addAll(kept);
        return unused;
    }

    /** Waits for the uploads in flight, ignoring failures, then removes and returns all chunks. */
    List<FileChunk> takeAll() {
        List<FileChunk> all = new ArrayList<>(stored);
        for (Upload upload : inFlight)
            upload.chunk
                    .handle((chunk, failure) -> failure == null && all.add(chunk))
                    .join();
        stored.clear();
        inFlight.clear();
        bytesInFlight = 0;
        return all;
    }

    /** Waits for a background request, and throws its failure. */
    static <T> T await(CompletableFuture<T> request) throws IOException {
        try {
            return request.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) throw failure.getCause();
            throw e;
        }
    }
}
