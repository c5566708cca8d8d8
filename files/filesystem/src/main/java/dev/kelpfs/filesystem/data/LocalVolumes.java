package dev.kelpfs.filesystem.data;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.serving.Server;
import dev.kelpfs.volume.file.InProcessFiles;
import dev.kelpfs.volume.file.UncompressedContent;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Direct access to the in-process volume server. If the server does not have a file or rejects a request, the caller
 * falls back to the cluster. Thread-safe.
 */
public final class LocalVolumes {
    private static final int NOT_FOUND = 404;
    private static final int INTERNAL_ERROR = 500;
    private static final int MAX_CORRUPT = 10_000;
    private static final Duration CORRUPT_TTL = Duration.ofMinutes(10);

    private final Server server;
    private final String url;
    private final InProcessFiles files;
    /**
     * Files whose local read failed midway. Until their entries expire, they are read through the cluster, which may
     * have a healthy replica.
     */
    private final Cache<FileId, Boolean> corrupt = Caffeine.newBuilder()
            .maximumSize(MAX_CORRUPT)
            .expireAfterWrite(CORRUPT_TTL)
            .executor(Runnable::run)
            .build();

    private LocalVolumes(Server server, InProcessFiles files) {
        this.server = server;
        // The address under which the masters list the volume server.
        this.url = server.address().http();
        this.files = files;
    }

    /** Returns the volumes of an in-process server, or empty if it is not a volume server. */
    public static Optional<LocalVolumes> of(Server server) {
        return server.offered(InProcessFiles.class).map(files -> new LocalVolumes(server, files));
    }

    /** Returns whether a volume is mounted on this server. */
    public boolean hosts(VolumeId volume) {
        return files.hosts(volume);
    }

    /**
     * Reads a small file on the request's event loop.
     *
     * @param responder builds the response and takes ownership of the data; returning empty defers to {@code fallback}
     * @param fallback handles the request if the data is not available locally
     */
    public void read(
            Exchange exchange, FileId id, Function<ByteBuf, Optional<Response>> responder, BlockingHandler fallback) {
        files.read(exchange, id, responder, fallback);
    }

    /**
     * Sends a byte range of a file.
     *
     * @return the number of bytes sent: {@code length}, or 0 if the file cannot be read locally or another server holds the range
     * @throws IOException if the sink failed or the read failed partway
     */
    public long send(FileId id, ExpectedChunk expected, long offset, long length, BodySink sink)
            throws IOException, InterruptedException {
        if (isCorrupt(id) || shardHolder(id, offset, length).isPresent()) return 0;
        Optional<UncompressedContent> found = files.open(id, expected, length);
        if (found.isEmpty()) return 0;
        CountingSink counting = new CountingSink(sink);
        try (UncompressedContent content = found.get()) {
            content.writeTo(counting, offset, length);
        } catch (IOException e) {
            if (counting.isUsed() && !counting.hasFailed()) corrupt.put(id, true);
            // Some bytes were already sent, and a transfer resumed from another source could not be verified, so fail.
            if (counting.isUsed()) throw e;
        }
        if (counting.bytes() != 0 && counting.bytes() != length) {
            throw new IOException("chunk " + id + " has " + counting.bytes() + " bytes from offset " + offset
                    + ", expected " + length);
        }
        return counting.bytes();
    }

    /** See {@link InProcessFiles#shardHolder}. */
    Optional<String> shardHolder(FileId id, long offset, long length) {
        return files.shardHolder(id, offset, length);
    }

    /** Opens a byte range of a file, or returns empty if it cannot be read locally. */
    Optional<InputStream> open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException {
        if (isCorrupt(id)) return Optional.empty();
        Optional<UncompressedContent> content;
        try {
            content = files.open(id, expected, length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + id);
        }
        try {
            return content.isPresent()
                    ? Optional.of(new RangeStream(id, content.get(), offset, length))
                    : Optional.empty();
        } catch (IOException e) {
            // Seeking in compressed data failed. Nothing has been sent yet, so another replica can serve the whole
            // range.
            corrupt.put(id, true);
            return Optional.empty();
        }
    }

    private boolean isCorrupt(FileId id) {
        return corrupt.getIfPresent(id) != null;
    }

    /** A byte range of an open file. A read failure marks the file as corrupt. */
    private final class RangeStream extends BulkFilterStream {
        private final FileId id;
        private final UncompressedContent content;
        private long remaining;

        RangeStream(FileId id, UncompressedContent content, long offset, long length) throws IOException {
            super(opened(content, offset));
            this.id = id;
            this.content = content;
            this.remaining = length;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (remaining == 0) return -1;
            try {
                int bytesRead = in.read(to, offset, (int) Math.min(length, remaining));
                if (bytesRead > 0) remaining -= bytesRead;
                return bytesRead;
            } catch (IOException e) {
                corrupt.put(id, true);
                throw e;
            }
        }

        @Override
        public void close() throws IOException {
            try {
                super.close();
            } finally {
                content.close();
            }
        }
    }

    private static InputStream opened(UncompressedContent content, long offset) throws IOException {
        boolean isOpen = false;
        try {
            InputStream in = content.open(offset);
            isOpen = true;
            return in;
        } finally {
            if (!isOpen) content.close();
        }
    }

    /** Returns whether this server is among the given locations of a volume. */
    boolean isAt(List<Location> servers) {
        // After a restart, another instance serves this address.
        if (server.isClosed()) return false;
        for (Location server : servers) {
            if (server.url().equals(url)) return true;
        }
        return false;
    }

    /**
     * Stores a file locally and on the other replicas of its volume.
     *
     * @throws KelpException if any replica rejected the write
     */
    void store(Assignment id, ChunkStore.StoredForm chunk) throws KelpException {
        try {
            files.store(
                    new InProcessFiles.NewFile(id.id(), chunk.bytes(), chunk.gzipped(), chunk.synced(), id.token()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KelpException("upload of " + id.id() + " was interrupted", e);
        } catch (IOException e) {
            // A volume that has left this server is no reason to give up on other volumes.
            int status = e.getCause() instanceof HttpException rejected && rejected.status() != NOT_FOUND
                    ? rejected.status()
                    : INTERNAL_ERROR;
            throw new KelpException(
                    "upload of " + id.id() + " to " + url + " returned " + status + ": " + e.getMessage(), status);
        }
    }

    /** Returns the volumes as the undo log sees them. */
    UndoLog.Volumes unsyncedData() {
        return new UndoLog.Volumes() {
            @Override
            public void sync(VolumeId volume) throws IOException {
                files.sync(volume);
            }

            @Override
            public boolean hasLost(FileId chunk) throws IOException {
                return files.hasLost(chunk);
            }
        };
    }

    /**
     * Deletes files locally.
     *
     * @return the files that must be deleted through the cluster
     */
    List<FileId> delete(Collection<FileId> ids) {
        List<FileId> remaining = new ArrayList<>();
        for (FileId id : ids) {
            try {
                if (!files.delete(id)) remaining.add(id);
            } catch (IOException | HttpException e) {
                // Leave it to the client library, which retries and reports the error if it also fails.
                remaining.add(id);
            }
        }
        return remaining;
    }
}
