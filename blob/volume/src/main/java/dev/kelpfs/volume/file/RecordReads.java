package dev.kelpfs.volume.file;

import dev.kelpfs.http.Exchange;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * Reads small records into a single buffer on behalf of event loops: inline if the record is in the page cache,
 * otherwise on a disk thread. May be called from any event loop.
 */
final class RecordReads {
    private final Store store;
    private final DiskReads diskReads = new DiskReads();

    RecordReads(Store store) {
        this.store = store;
    }

    /** Receives the result of a read on the request's event loop. Exactly one method is called, exactly once. */
    interface Receiver {
        /**
         * Called when the read succeeds.
         *
         * @param data the checksum-verified record data; this method takes ownership
         */
        void read(NeedleMetadata record, ByteBuf data);

        /** Called if the record is corrupt or the disk failed. */
        void failed(IOException reason);
    }

    /**
     * Reads a record.
     *
     * @param needle closed by this method
     */
    void read(Exchange exchange, Volume volume, FoundNeedle needle, Receiver receiver) {
        int bytes = (int) needle.recordBytes();
        ByteBuf record = buffer(exchange, needle, bytes);
        ByteBuffer target = record.nioBuffer(0, bytes);
        boolean complete;
        try {
            complete = needle.readNow(target);
        } catch (IOException e) {
            release(needle, record);
            receiver.failed(e);
            return;
        }
        if (complete) {
            parse(needle, record, target, receiver);
            return;
        }
        Executor disk = store.diskExecutor(volume);
        diskReads.fetch(new DiskReads.PendingRead(exchange, disk, needle, record, target, failure -> {
            if (failure == null) {
                parse(needle, record, target, receiver);
            } else {
                release(needle, record);
                receiver.failed(failure);
            }
        }));
    }

    /** Allocates the record buffer. Closes the needle if allocation fails, since the data file would otherwise leak. */
    private static ByteBuf buffer(Exchange exchange, FoundNeedle needle, int bytes) {
        try {
            return exchange.allocator().directBuffer(bytes, bytes);
        } catch (OutOfMemoryError e) {
            needle.close();
            throw e;
        }
    }

    private static void parse(FoundNeedle needle, ByteBuf record, ByteBuffer target, Receiver receiver) {
        NeedleRecord parsed = null;
        IOException corruption = null;
        try {
            parsed = needle.parse(target);
        } catch (IOException e) {
            corruption = e;
        } finally {
            needle.close();
            if (parsed == null) record.release();
        }
        if (parsed == null) receiver.failed(Objects.requireNonNull(corruption));
        else receiver.read(parsed.metadata(), record.slice(parsed.dataAt(), parsed.dataBytes()));
    }

    /** Reads a whole record on a thread that may block. Closes the needle on success. */
    static BufferedData readFully(FoundNeedle needle, DiskThreadPool disk, ByteBufAllocator buffers, Runnable onClose)
            throws IOException {
        int bytes = (int) needle.recordBytes();
        ByteBuf record = buffers.directBuffer(bytes, bytes);
        boolean retained = false;
        try {
            ByteBuffer target = record.nioBuffer(0, bytes);
            if (!needle.readNow(target)) {
                disk.call(() -> {
                    needle.read(target);
                    return true;
                });
            }
            NeedleRecord parsed = needle.parse(target);
            retained = true;
            needle.close();
            return new BufferedData(parsed.metadata(), record.slice(parsed.dataAt(), parsed.dataBytes()), onClose);
        } finally {
            if (!retained) record.release();
        }
    }

    private static void release(FoundNeedle needle, ByteBuf record) {
        needle.close();
        record.release();
    }
}
