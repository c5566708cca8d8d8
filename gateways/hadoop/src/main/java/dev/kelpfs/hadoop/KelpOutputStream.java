package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.ModifiedEntry;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.wire.filer.Entry;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.Syncable;
import org.apache.hadoop.fs.statistics.IOStatistics;
import org.apache.hadoop.fs.statistics.IOStatisticsSource;
import org.jspecify.annotations.Nullable;

/**
 * Writes one file. Full blocks are uploaded in the background while the next one fills, and readers see the bytes after
 * a flush. The buffer grows as needed.
 *
 * <p>This stream is the file's exclusive writer: if another client opens the file for writing, renames or deletes it,
 * or recovers its lease, the next flush fails and nothing is written to the old path. Thread-safe.
 */
final class KelpOutputStream extends OutputStream implements Syncable, StreamCapabilities, IOStatisticsSource {
    private static final int INITIAL_BYTES = 4 << 10;

    private final EntryPath path;
    private final OpenFile file;
    private final StreamStatistics statistics;
    private final int blockBytes;
    private final FlushedPieces flushed = new FlushedPieces();

    /** The bytes since the last full block. They are kept after a flush, so that later flushes can merge with them. */
    private byte[] block = new byte[0];

    private int length;
    private long blockStart;

    /** Set by the first {@link #hsync}, after which closing is durable too. */
    private boolean synced;

    private @Nullable IOException failure;
    private boolean closed;

    /**
     * Creates a stream that appends to a file.
     *
     * @param writer the value of the file's {@link ModifiedEntry#WRITER_KEY} extended attribute
     */
    KelpOutputStream(Filer filer, EntryPath path, Entry entry, ByteString writer, StreamStatistics statistics) {
        this.path = path;
        this.file = filer.open(path, entry, BlockPool.none());
        this.statistics = statistics;
        this.blockBytes = filer.writes().data().chunkBytes();
        this.blockStart = file.size();
        file.requireWriter(writer);
    }

    @Override
    public synchronized void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] from, int offset, int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, from.length);
        requireOpen();
        int done = 0;
        while (done < count) {
            int part = Math.min(count - done, blockBytes - length);
            if (length + part > block.length)
                block = Arrays.copyOf(
                        block,
                        Math.min(blockBytes, Math.max(length + part, Math.max(INITIAL_BYTES, 2 * block.length))));
            System.arraycopy(from, offset + done, block, length, part);
            length += part;
            done += part;
            if (length == blockBytes) attempt(this::storeBlock);
        }
        statistics.add(count);
    }

    /** Does nothing, because each flush would cost a request. Use {@link #hflush} to make data visible to readers. */
    @Override
    public void flush() {}

    /** Uploads the full block in the background, as one chunk that supersedes the flushed pieces. */
    private void storeBlock() throws IOException {
        file.write(blockStart, ByteBuffer.wrap(block));
        blockStart += length;
        length = 0;
        flushed.clear();
        if (file.isCommitDue()) file.commit(path, false);
    }

    /** Hands the bytes of the block that are not flushed yet to the file. */
    private OpenFile withPartialBlock() throws IOException {
        if (length > flushed.end()) {
            int from = flushed.flush(length);
            file.write(blockStart + from, ByteBuffer.wrap(block, from, length - from));
        }
        return file;
    }

    @Override
    public synchronized void hflush() throws IOException {
        requireOpen();
        attempt(() -> withPartialBlock().commit(path, false));
    }

    @Override
    public synchronized void hsync() throws IOException {
        requireOpen();
        synced = true;
        attempt(() -> withPartialBlock().commit(path, true));
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        closed = true;
        try {
            if (failure != null) throw earlierFailure(failure);
            attempt(() -> withPartialBlock().complete(path, synced));
        } finally {
            block = new byte[0];
        }
    }

    @Override
    public boolean hasCapability(String capability) {
        return switch (capability.toLowerCase(Locale.ROOT)) {
            case "hflush", StreamCapabilities.HSYNC, StreamCapabilities.IOSTATISTICS -> true;
            default -> false;
        };
    }

    @Override
    public IOStatistics getIOStatistics() {
        return statistics.own();
    }

    private void requireOpen() throws IOException {
        if (closed) throw new IOException(path + ": stream is closed");
        if (failure != null) throw earlierFailure(failure);
    }

    /** A write operation. If it fails, the stream becomes unusable, because bytes may be missing from the file. */
    @FunctionalInterface
    private interface Attempt {
        void run() throws IOException;
    }

    private void attempt(Attempt attempt) throws IOException {
        boolean isDone = false;
        try {
            attempt.run();
            isDone = true;
        } catch (IOException e) {
            failure = e instanceof FilerException rejected ? Filer.translate(rejected, path) : e;
            throw failure;
        } finally {
            if (!isDone) {
                // Record unchecked exceptions too, so that a later close cannot report success after data was lost.
                if (failure == null)
                    failure = new IOException("unexpected error; see the exception thrown by the earlier call");
                statistics.addFailure();
                file.close();
            }
        }
    }

    private IOException earlierFailure(IOException first) {
        String reason = path + ": an earlier write failed: " + first.getMessage();
        IOException repeated =
                first instanceof FileNotFoundException ? new FileNotFoundException(reason) : new IOException(reason);
        repeated.initCause(first);
        return repeated;
    }
}
