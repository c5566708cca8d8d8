package dev.kelpfs.filesystem.data;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.Location;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.serving.Server;
import dev.kelpfs.volume.file.InProcessFiles;
import dev.kelpfs.volume.file.UncompressedContent;
import io.netty.buffer.ByteBuf;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volume server in the same process. What it does not have or refuses is left to the caller, who asks the cluster. Safe for all
 * threads.
 */
public final class LocalVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(LocalVolumes.class);
    private static final int MAX_DAMAGED = 10_000;
    private static final Duration DAMAGED_FOR = Duration.ofMinutes(10);

    private final String url;
    private final InProcessFiles files;
    /** Files that broke off while they were read. They are read from the cluster for a while, which may have another copy. */
    private final Cache<FileId, Boolean> damaged =
            Caffeine.newBuilder().maximumSize(MAX_DAMAGED).expireAfterWrite(DAMAGED_FOR).executor(Runnable::run).build();

    /** @param url {@code host:port} under which the masters list the volume server */
    private LocalVolumes(String url, InProcessFiles files) {
        this.url = url;
        this.files = files;
    }

    /** The volumes of a server in this process; empty if it is no volume server. */
    public static Optional<LocalVolumes> of(Server server) {
        return server.offered(InProcessFiles.class).map(files -> new LocalVolumes(server.address().http(), files));
    }

    /**
     * Reads a small file on the event loop of a request.
     *
     * @param then makes the reply from the data, which it owns; empty leaves the reply to {@code otherwise}
     * @param otherwise answers the request if the data is not here
     */
    public void read(Exchange exchange, FileId id, Function<ByteBuf, Optional<Response>> then, BlockingHandler otherwise) {
        files.read(exchange, id, then, otherwise);
    }

    /**
     * Sends a part of a file.
     *
     * @return the number of bytes sent: {@code length}, or 0 if the file cannot be read here
     * @throws IOException if the sink failed, or the file in the middle
     */
    public long send(FileId id, long offset, long length, BodySink sink) throws IOException, InterruptedException {
        if (isDamaged(id)) return 0;
        Optional<UncompressedContent> found = files.open(id, length);
        if (found.isEmpty()) return 0;
        CountingSink counting = new CountingSink(sink);
        try (UncompressedContent content = found.get()) {
            content.writeTo(counting, offset, length);
        } catch (IOException failed) {
            if (counting.isUsed() && !counting.hasFailed()) damaged.put(id, true);
            // Later parts of the file cannot be checked, so nobody else may continue here.
            if (counting.isUsed()) throw failed;
        }
        if (counting.bytes() != 0 && counting.bytes() != length) {
            throw new IOException("chunk " + id + " has " + counting.bytes() + " bytes from offset " + offset + ", expected " + length);
        }
        return counting.bytes();
    }

    /** Opens a part of a file; empty if it cannot be read here. */
    Optional<InputStream> open(FileId id, long offset, long length) throws IOException {
        if (isDamaged(id)) return Optional.empty();
        Optional<UncompressedContent> content;
        try {
            content = files.open(id, length);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + id);
        }
        try {
            return content.isPresent() ? Optional.of(new Part(id, content.get(), offset, length)) : Optional.empty();
        } catch (IOException unreadable) {
            // Compressed data is read up to the offset. Nobody has got any of it yet, so another copy can serve the whole part.
            damaged.put(id, true);
            return Optional.empty();
        }
    }

    private boolean isDamaged(FileId id) {
        return damaged.getIfPresent(id) != null;
    }

    /** A part of an open file. If it breaks off, the file counts as damaged. */
    private final class Part extends FilterInputStream {
        private final FileId id;
        private final UncompressedContent content;
        private long left;

        Part(FileId id, UncompressedContent content, long offset, long length) throws IOException {
            super(opened(content, offset));
            this.id = id;
            this.content = content;
            this.left = length;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (left == 0) return -1;
            try {
                int got = in.read(to, offset, (int) Math.min(length, left));
                if (got > 0) left -= got;
                return got;
            } catch (IOException failed) {
                damaged.put(id, true);
                throw failed;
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

    /** Whether this server is among those that have a volume. */
    boolean isAt(List<Location> servers) {
        for (Location server : servers) {
            if (server.url().equals(url)) return true;
        }
        return false;
    }

    /** Stores a file here and at the other servers of its volume. @return false if one of them refused it */
    boolean store(Assignment id, ChunkStore.StoredForm chunk) throws InterruptedIOException {
        try {
            files.store(new InProcessFiles.NewFile(id.id(), chunk.bytes(), chunk.gzipped(), chunk.synced(), id.token()));
            return true;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while uploading " + id.id());
        } catch (IOException refused) {
            LOG.debug("local write of {} failed, falling back to the cluster: {}", id.id(), refused.getMessage());
            return false;
        }
    }

    /** Deletes files. @return those that the cluster has to delete */
    List<FileId> delete(Collection<FileId> ids) {
        List<FileId> left = new ArrayList<>();
        for (FileId id : ids) {
            try {
                if (!files.delete(id)) left.add(id);
            } catch (IOException | HttpException failed) {
                // The client library tries again, and says why if it cannot.
                left.add(id);
            }
        }
        return left;
    }
}
