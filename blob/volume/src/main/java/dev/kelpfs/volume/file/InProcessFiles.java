package dev.kelpfs.volume.file;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.content.gzip.SmallGzip;
import dev.kelpfs.content.upload.UploadBuffers;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.serving.RequestKind;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.ec.MissedDeletions;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ReplicaWrite;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Direct access to this server's files by id for components in the same process, such as a filer, avoiding the cost of
 * encoding and parsing HTTP requests. The HTTP semantics still apply: read-only and full volumes, cookies, replication,
 * limits and metrics. No tokens are required, because code in this process already has the signing keys. For files that
 * this server does not have or cannot serve, the caller falls back to the cluster. Thread-safe.
 */
public final class InProcessFiles {
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int ACCEPTED = 202;
    private static final int NOT_FOUND = 404;
    private static final int INTERNAL_ERROR = 500;

    private final Store store;
    private final MissedDeletions missedDeletions;
    private final RecordAppender appender;
    private final ReplicaSender replicas;
    private final RecordReads records;
    private final OpenRecords opened;
    private final ErasureCodedVolumes ecVolumes;
    private final InFlightLimiter uploads;
    private final InFlightLimiter downloads;
    private final long fileLimitBytes;
    private final InstantSource clock;
    private final Ticker ticker;
    private final VolumeMetrics metrics;

    InProcessFiles(
            FileServices services,
            RecordAppender appender,
            RecordReads records,
            InFlightLimiter uploads,
            InFlightLimiter downloads) {
        this.store = services.volumes().store();
        this.missedDeletions = services.volumes().missedDeletions();
        this.ecVolumes = services.volumes().ecVolumes();
        this.appender = appender;
        this.replicas = new ReplicaSender(services);
        this.records = records;
        this.opened = new OpenRecords(services);
        this.uploads = uploads;
        this.downloads = downloads;
        this.fileLimitBytes = services.limits().fileBytes();
        this.clock = services.environment().clock();
        this.ticker = services.environment().ticker();
        this.metrics = services.metrics();
    }

    /**
     * A file to store.
     *
     * @param data must not be modified until it has been stored
     * @param gzipped whether the data is gzip-compressed and must be decompressed for readers
     * @param synced whether all replicas must be synced to disk before the write is acknowledged
     * @param token the write token to send to the other replicas; empty for none
     */
    public record NewFile(FileId id, byte[] data, boolean gzipped, boolean synced, String token) {}

    /**
     * Stores a file locally and on its volume's other replicas. Intended for virtual threads.
     *
     * @throws IOException if any replica rejected the write or failed; other replicas may still have stored the file
     */
    public void store(NewFile file) throws IOException, InterruptedException {
        long startNanos = ticker.nanos();
        int status = INTERNAL_ERROR;
        boolean limited = uploads.isLimited();
        try {
            if (limited) uploads.acquire(file.data.length, () -> false);
            try {
                append(file);
                status = CREATED;
            } finally {
                if (limited) uploads.release(file.data.length);
            }
        } catch (HttpException e) {
            status = e.status();
            throw new IOException(e.reason(), e);
        } finally {
            metrics.finished(RequestKind.PUT, status, ticker.nanos() - startNanos);
        }
    }

    private void append(NewFile file) throws IOException {
        FileId id = file.id;
        Volume volume = store.volume(id.volume())
                .orElseThrow(() -> new HttpException(NOT_FOUND, "volume " + id.volume() + " is not on this server"));
        if (file.data.length > fileLimitBytes) throw UploadBuffers.overLimit(fileLimitBytes);
        NeedleDraft.Builder draft = NeedleDraft.of(id.key(), id.cookie())
                .data(file.data.length == 0 ? List.of() : List.of(ByteBuffer.wrap(file.data)))
                .lastModified(clock.instant().getEpochSecond())
                .compressed(file.gzipped)
                .keepingStoredTime();
        if (volume.placement().replicaCount() == 1) {
            appender.appendPreferInline(
                    volume, id, draft.build(), file.synced ? Durability.POWER_LOSS : Durability.PROCESS_DEATH);
            return;
        }
        // The other replicas store an empty name and type. Replicas are compared by record length, so store them here
        // too.
        NeedleDraft record = draft.name("").mime("").build();
        List<String> peers = replicas.peers(volume);
        // Skip the fsync here: with replication, all servers fsync in parallel after the write has been sent to the
        // peers.
        AppendResult stored = appender.appendPreferInline(volume, id, record, Durability.PROCESS_DEATH);
        replicas.sendAndWait(volume, id, replicaWrite(file, record), stored, peers);
    }

    /**
     * Makes all files in a local volume durable. See {@link Store#sync}.
     *
     * @throws IOException if the sync failed, after which the volume is read-only
     */
    public void sync(VolumeId id) throws IOException {
        store.sync(id);
    }

    /** Returns whether a volume is mounted on this server. */
    public boolean hosts(VolumeId volume) {
        return store.volume(volume).isPresent();
    }

    /**
     * Returns the {@code host:port} of the server whose shard holds a short range of an erasure-coded file, unless that
     * is this server. Reading the range from there is cheaper than {@link #open}. Never blocks.
     */
    public Optional<String> shardHolder(FileId id, long offset, long bytes) {
        if (hosts(id.volume())) return Optional.empty();
        return ecVolumes
                .volume(id.volume())
                .flatMap(volume ->
                        volume.findNow(id.key()).flatMap(needle -> HolderReads.holder(volume, needle, offset, bytes)));
    }

    /** Returns whether no mounted volume has an intact record of the file, live or deleted. Reads the record. */
    public boolean hasLost(FileId id) throws IOException {
        Optional<Volume> volume = store.volume(id.volume());
        if (volume.isEmpty()) return true;
        FindResult found = volume.get().findIncludingDeleted(id.key());
        if (!(found instanceof FindResult.Hit(var needle))) return true;
        try (needle) {
            return !needle.verify().hasCookie(id.cookie());
        } catch (CorruptRecordException e) {
            return true;
        }
    }

    private static ReplicaWrite replicaWrite(NewFile file, NeedleDraft record) {
        return new ReplicaWrite(
                "/" + file.id,
                record.data(),
                record.checksum(),
                file.gzipped,
                false,
                "",
                "",
                Map.of(),
                record.lastModifiedEpochSeconds(),
                Ttl.NONE,
                file.synced,
                file.token);
    }

    /**
     * Reads a small file on a request's event loop.
     *
     * @param responder takes ownership of the data and builds the response, or returns empty to defer to
     *     {@code fallback}
     * @param fallback handles the request if the data is not readily available locally
     */
    public void read(
            Exchange exchange, FileId id, Function<ByteBuf, Optional<Response>> responder, BlockingHandler fallback) {
        Optional<Volume> volume = downloads.isLimited()
                ? Optional.empty()
                : store.volume(id.volume()).filter(missedDeletions::isCurrent);
        if (volume.isEmpty() || !(volume.get().find(id.key()) instanceof FindResult.Hit(var needle))) {
            exchange.offload(fallback);
            return;
        }
        if (needle.isEmpty() || needle.recordBytes() > NeedleReads.MAX_BUFFERED_RECORD_BYTES) {
            needle.close();
            exchange.offload(fallback);
            return;
        }
        long startNanos = ticker.nanos();
        records.read(exchange, volume.get(), needle, new RecordReads.Receiver() {
            @Override
            public void read(NeedleMetadata record, ByteBuf data) {
                Optional<ByteBuf> plain =
                        opened.isServable(record, id) ? plain(exchange, record, data) : Optional.empty();
                if (plain.isEmpty()) data.release();
                metrics.finished(RequestKind.GET, plain.isPresent() ? OK : NOT_FOUND, ticker.nanos() - startNanos);
                plain.flatMap(responder).ifPresentOrElse(exchange::respond, () -> exchange.offload(fallback));
            }

            @Override
            public void failed(IOException reason) {
                opened.failed(id, reason);
                metrics.finished(RequestKind.GET, INTERNAL_ERROR, ticker.nanos() - startNanos);
                exchange.offload(fallback);
            }
        });
    }

    /** Returns the decompressed data, or empty if it is too large to decompress on the event loop. */
    private static Optional<ByteBuf> plain(Exchange exchange, NeedleMetadata record, ByteBuf data) {
        if (!record.isCompressed() || !Gzip.hasMagic(data.nioBuffer())) return Optional.of(data);
        Optional<ByteBuf> plain = SmallGzip.inflate(data, exchange.allocator());
        if (plain.isPresent()) data.release();
        return plain;
    }

    /**
     * Opens a file; may block. Returns empty if this server cannot serve the file, for example because too many
     * downloads are in flight.
     *
     * @param bytes how many bytes will be read, counted against the concurrent download limit
     */
    public Optional<UncompressedContent> open(FileId id, ExpectedChunk expected, long bytes)
            throws InterruptedException {
        long startNanos = ticker.nanos();
        boolean limited = downloads.isLimited();
        try {
            if (limited) downloads.acquire(bytes, () -> false);
        } catch (HttpException e) {
            metrics.finished(RequestKind.GET, e.status(), ticker.nanos() - startNanos);
            return Optional.empty();
        }
        AtomicInteger status = new AtomicInteger(NOT_FOUND);
        Optional<UncompressedContent> content = opened.open(id, expected, () -> {
            if (limited) downloads.release(bytes);
            metrics.finished(RequestKind.GET, status.get(), ticker.nanos() - startNanos);
        });
        if (content.isPresent()) status.set(OK);
        return content;
    }

    /**
     * Deletes a file. Intended for virtual threads.
     *
     * @return false if nothing was deleted and the caller must go through the cluster, because this server does not
     *     have the file or the volume is replicated
     */
    public boolean delete(FileId id) throws IOException {
        Optional<Volume> volume = store.volume(id.volume());
        if (volume.isEmpty() || volume.get().placement().replicaCount() > 1) return false;
        long startNanos = ticker.nanos();
        if (!opened.isDeletable(volume.get(), id)) return false;
        DeleteResult result = appender.writesInline()
                ? volume.get().tryDelete(id.key(), Optional.of(id.cookie()))
                : new DeleteResult.Busy();
        if (result instanceof DeleteResult.Busy) {
            result = volume.get().delete(id.key(), Optional.of(id.cookie()), Durability.PROCESS_DEATH);
        }
        boolean isDeleted = result instanceof DeleteResult.Deleted;
        if (isDeleted) metrics.finished(RequestKind.DELETE, ACCEPTED, ticker.nanos() - startNanos);
        return isDeleted;
    }
}
