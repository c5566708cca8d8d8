package dev.kelpfs.iceberg.table;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.iceberg.io.PositionOutputStream;

/** Feeds an upload that reads a stream, on a separate thread. The file is stored once {@link #close} returns. Not thread-safe. */
final class StreamingUpload extends PositionOutputStream {
    private static final int BUFFER_BYTES = 64 << 10;

    private final OutputStream out;
    private final FutureTask<Boolean> upload;
    private long position;

    /** Stores a stream. */
    @FunctionalInterface
    interface Store {
        void store(InputStream in) throws IOException;
    }

    StreamingUpload(Store store) throws IOException {
        Pipe pipe = Pipe.open();
        out = new BufferedOutputStream(Channels.newOutputStream(pipe.sink()), BUFFER_BYTES);
        upload = new FutureTask<>(() -> {
            // After a failure, closing the pipe fails the writer too.
            try (InputStream in = Channels.newInputStream(pipe.source())) {
                store.store(in);
                return true;
            }
        });
        Thread.ofVirtual().name("kelp-s3-table-upload").start(upload);
    }

    @Override
    public long getPos() {
        return position;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            // That reports why the upload has stopped reading.
            close();
            throw e;
        }
        position += length;
    }

    @Override
    public void close() throws IOException {
        try {
            out.close();
        } catch (IOException e) {
            awaitUpload();
            throw e;
        }
        awaitUpload();
    }

    private void awaitUpload() throws IOException {
        try {
            upload.get();
        } catch (ExecutionException e) {
            throw new IOException("cannot store a file: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while storing a file");
        }
    }
}
