package dev.kelpfs.hadoop;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.apache.hadoop.fs.FileRange;

/** Reads file ranges in the background, combining adjacent ones into a single request. */
final class VectoredRead {
    private VectoredRead() {}

    /** Throws if the stream was closed. */
    @FunctionalInterface
    interface OpenCheck {
        void run() throws IOException;
    }

    /**
     * Sets each range's future and starts reading.
     *
     * @param ranges must lie within the file
     * @param allocate allocates the buffer for one range
     * @param requireOpen runs before each request
     * @return the number of bytes that will be read
     */
    static long start(
            OpenedFile file,
            List<? extends FileRange> ranges,
            IntFunction<ByteBuffer> allocate,
            OpenCheck requireOpen) {
        List<MergedRange> merged = MergedRange.of(ranges);
        for (FileRange range : ranges) range.setData(new CompletableFuture<>());
        for (MergedRange part : merged) file.runAsync(() -> read(file, part, allocate, requireOpen));
        return merged.stream().mapToLong(MergedRange::length).sum();
    }

    private static void read(
            OpenedFile file, MergedRange merged, IntFunction<ByteBuffer> allocate, OpenCheck requireOpen) {
        try {
            requireOpen.run();
            byte[] bytes = new byte[merged.length()];
            file.readFully(merged.offset(), bytes, 0, bytes.length);
            for (FileRange range : merged.ranges()) {
                ByteBuffer data = allocate.apply(range.getLength());
                data.put(bytes, (int) (range.getOffset() - merged.offset()), range.getLength())
                        .flip();
                range.getData().complete(data);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // Fail the futures so that the caller does not wait forever, even if buffer allocation runs out of memory.
            merged.ranges().forEach(range -> range.getData().completeExceptionally(e));
        }
    }
}
