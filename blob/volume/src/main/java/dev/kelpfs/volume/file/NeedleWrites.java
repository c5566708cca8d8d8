package dev.kelpfs.volume.file;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.content.JsonResponses;
import dev.kelpfs.content.upload.UploadBuffers;
import dev.kelpfs.content.upload.UploadFormat;
import dev.kelpfs.content.upload.UploadMemory;
import dev.kelpfs.content.upload.UploadParser;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.WhiteList;
import dev.kelpfs.image.UploadRotation;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ForwardedRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Handles file POST and PUT requests, each represented by a {@link NeedleUpload}. Small files are parsed, prepared and
 * stored on the event loop, with a handoff to a virtual thread if an operation would block. Large files run on a
 * virtual thread from the start. May be called from any event loop.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file, Overwriting a file, Replication.
 */
final class NeedleWrites implements EventLoopHandler {
    /** Maximum body size read on the event loop: the largest record that is appended inline, plus form headers. */
    private static final int MAX_INLINE_BODY_BYTES = Volume.INLINE_RECORD_BYTES + (8 << 10);

    /** Maximum size of a form, excluding the file itself. */
    private static final long MAX_FORM_OVERHEAD_BYTES = 1 << 20;

    /** A quarter of the body memory is reserved for replica writes from other servers. */
    private static final int REPLICA_MEMORY_FRACTION = 4;

    private static final Duration MAX_MEMORY_WAIT = Duration.ofSeconds(10);

    private final Store store;
    private final ErasureCodedVolumes ecVolumes;
    private final EncodedOverwrites overwrites;
    private final WhiteList whiteList;
    private final TokenVerifier tokens;
    private final RecordAppender appender;
    private final ReplicaSender replicas;
    private final InFlightLimiter limiter;
    private final UploadMemory memory;
    private final UploadMemory replicaMemory;
    private final ByteBufAllocator buffers;
    private final long fileLimitBytes;
    private final InstantSource clock;
    private final Ticker ticker;
    private final VolumeMetrics metrics;
    private final UploadRotation rotation;
    private final ManifestMemory manifests;

    NeedleWrites(FileServices services, RecordAppender appender, InFlightLimiter limiter) {
        this.appender = appender;
        this.limiter = limiter;
        this.store = services.volumes().store();
        this.ecVolumes = services.volumes().ecVolumes();
        this.overwrites = new EncodedOverwrites(services);
        this.whiteList = services.access().whiteList();
        this.tokens = services.writeTokens();
        this.replicas = new ReplicaSender(services);
        // Prevents a deadlock: two servers whose memory is full of uploads waiting on each other must still accept each
        // other's replica writes.
        long forReplicas = services.limits().bodyMemoryBytes() / REPLICA_MEMORY_FRACTION;
        this.replicaMemory =
                new UploadMemory(forReplicas, services.environment().ticker());
        this.memory = new UploadMemory(
                services.limits().bodyMemoryBytes() - forReplicas,
                services.environment().ticker());
        this.buffers = services.environment().buffers();
        this.fileLimitBytes = services.limits().fileBytes();
        this.clock = services.environment().clock();
        this.ticker = services.environment().ticker();
        this.metrics = services.metrics();
        this.rotation = services.uploadRotation();
        this.manifests = services.content().manifests();
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        Request request = exchange.request();
        if (!whiteList.allows(request.remoteAddress().getAddress())) {
            exchange.respond(Response.of(401));
            return;
        }
        NeedleUpload upload = accept(request);
        if (!upload.query().replicate() && overwrites.isClosed(upload.id().volume(), upload.volume())) {
            exchange.offload(_ -> storeReopened(request, upload.id()));
            return;
        }
        if (upload.volume().isEmpty() && ForwardedRequest.isForwarded(request)) {
            exchange.respond(ForwardedRequest.volumeAbsentResponse());
            return;
        }
        long contentLength = request.contentLength();
        if (limiter.isLimited() && !upload.query().replicate()) {
            exchange.offload(_ -> storeLimited(upload));
        } else if (upload.volume().isPresent()
                && contentLength != Request.UNKNOWN_LENGTH
                && contentLength <= MAX_INLINE_BODY_BYTES
                && !exchange.shouldStreamRequest()) {
            exchange.collect(MAX_INLINE_BODY_BYTES, body -> storeInline(exchange, upload, body));
        } else {
            exchange.offload(_ -> storeStreamed(upload));
        }
    }

    /** Validates the request URL and headers. */
    private NeedleUpload accept(Request request) throws IOException {
        UploadQuery query = query(request);
        FileUrl url = FileUrl.ofUpload(request.path());
        FileId id;
        try {
            url.volume();
            tokens.require(request, url);
            id = url.id();
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
        UploadFormat format = UploadFormat.of(request);
        Optional<Volume> volume = store.volume(id.volume());
        if (volume.isEmpty() && query.replicate()) {
            throw new HttpException(500, "volume " + id.volume() + " is not on this server; cannot store the replica");
        }

        if (!query.replicate()) {
            UploadChecks.check(request, volume);
            volume.ifPresent(localVolume -> UploadChecks.requireTtlWithinVolumeTtl(request, query, localVolume));
        }
        return new NeedleUpload(request, id, volume, query, format);
    }

    /** Stores an upload for a volume that is erasure-coded or being converted, once it has writable replicas. */
    private Response storeReopened(Request request, FileId id) throws IOException, InterruptedException {
        if (!overwrites.reopen(id)) {
            return JsonResponses.error(
                            request,
                            503,
                            "volume " + id.volume()
                                    + " is being decoded so that the file can be overwritten; retry the upload")
                    .header("Retry-After", "5");
        }
        NeedleUpload upload = accept(request);
        if (upload.volume().isEmpty() && ecVolumes.volume(id.volume()).isPresent()) {
            throw new HttpException(
                    500,
                    "volume " + id.volume()
                            + " is read only: it is erasure-coded; request a new file id from a master");
        }
        if (upload.volume().isEmpty() && ForwardedRequest.isForwarded(request))
            return ForwardedRequest.volumeAbsentResponse();
        return limiter.isLimited() ? storeLimited(upload) : storeStreamed(upload);
    }

    private UploadQuery query(Request request) {
        if (request.rawQuery().isEmpty()) return UploadQuery.plain(clock.instant());
        Optional<String> fault = request.query().fault();
        if (fault.isPresent()) throw new HttpException(400, fault.get());
        if (!request.parameter("type").orElse("").equals("replicate")) UploadQuery.PARAMETERS.require(request);
        return UploadQuery.of(name -> request.query().first(name).orElse(""), clock.instant());
    }

    /** Stores an upload on the event loop, unless that would block. */
    private void storeInline(Exchange exchange, NeedleUpload upload, ByteBuf body) {
        try {
            upload.parsed(UploadParser.inMemory(
                    upload.request(), upload.format(), upload.query().typeRule(), body));
            check(upload);
            boolean syncs =
                    upload.query().fsync() || upload.volume().orElseThrow().alwaysSyncs();
            Optional<PreparedFile> prepared = syncs ? Optional.empty() : PreparedFile.ofSmall(upload, rotation);
            if (prepared.isEmpty()) {
                exchange.offload(_ -> prepareAndStore(upload));
                return;
            }
            upload.prepared(prepared.get());
            Optional<List<String>> peers = upload.hasReplicas() ? replicas.cachedPeers(upload) : Optional.of(List.of());
            if (peers.isPresent()) appender.start(new InlineAppend(exchange, upload, peers.get()));
            else exchange.offload(_ -> store(upload));
        } catch (IOException e) {
            exchange.fail(e);
        }
    }

    /** An upload being stored on the event loop. */
    private final class InlineAppend implements RecordAppender.PendingAppend {
        private final Exchange exchange;
        private final NeedleUpload upload;
        private final List<String> peers;

        InlineAppend(Exchange exchange, NeedleUpload upload, List<String> peers) {
            this.exchange = exchange;
            this.upload = upload;
            this.peers = peers;
        }

        @Override
        public FileId id() {
            return upload.id();
        }

        @Override
        public Volume volume() {
            return upload.volume().orElseThrow();
        }

        @Override
        public NeedleDraft record() {
            return upload.record();
        }

        @Override
        public boolean acceptsUnchanged() {
            // With replicas, an unchanged record has to be read on the blocking path, because the peers need its stored
            // name and timestamps.
            return peers.isEmpty();
        }

        @Override
        public void retryLater(Runnable attempt) {
            exchange.later(attempt);
        }

        @Override
        public Executor suspend() {
            return exchange::later;
        }

        @Override
        public void continueBlocking() {
            exchange.offload(_ -> store(upload));
        }

        @Override
        public void stored(AppendResult result) {
            Response response = UploadResponses.of(upload, result);
            if (peers.isEmpty()) exchange.respond(response);
            else replicas.send(exchange, upload, peers, response);
        }

        @Override
        public void failed(RuntimeException reason) {
            exchange.fail(reason);
        }
    }

    private Response storeLimited(NeedleUpload upload) throws IOException, InterruptedException {
        long bytes = Math.max(0, upload.request().contentLength());
        limiter.acquire(bytes, upload.request()::isAbandoned);
        try {
            return storeStreamed(upload);
        } finally {
            limiter.release(bytes);
        }
    }

    private Response storeStreamed(NeedleUpload upload) throws IOException, InterruptedException {
        Request request = upload.request();
        long contentLength = request.contentLength();
        if (contentLength > fileLimitBytes + MAX_FORM_OVERHEAD_BYTES) throw UploadBuffers.overLimit(fileLimitBytes);
        UploadMemory share = upload.query().replicate() ? replicaMemory : memory;
        try (UploadBuffers body = new UploadBuffers(
                share, request.remoteAddress().getAddress(), buffers, fileLimitBytes, MAX_MEMORY_WAIT, ticker)) {
            // Reserve before reading the body, so that queued uploads use no memory.
            body.reserve(contentLength != Request.UNKNOWN_LENGTH ? contentLength : UploadBuffers.STEP_BYTES);
            upload.parsed(UploadParser.streamed(
                    request, upload.format(), upload.query().typeRule(), body));
            check(upload);
            return prepareAndStore(upload);
        } catch (UploadBuffers.BusyException e) {
            metrics.uploadThrottled();
            return JsonResponses.error(request, 503, String.valueOf(e.getMessage()))
                    .header("Retry-After", "1");
        }
    }

    private void check(NeedleUpload upload) {
        if (upload.file().bytes() > fileLimitBytes) throw UploadBuffers.overLimit(fileLimitBytes);
        if (upload.query().replicate()) return;
        if (upload.query().manifest()) ManifestUpload.check(upload, manifests);
        else if (upload.file().bytes() == 0) UploadChecks.checkEmpty(upload);
    }

    private Response prepareAndStore(NeedleUpload upload) throws IOException, InterruptedException {
        try (PreparedFile file = PreparedFile.of(upload, rotation)) {
            upload.prepared(file);
            return store(upload);
        }
    }

    /** Stores a prepared upload locally and on the other replicas, and waits for all of them. */
    private Response store(NeedleUpload upload) {
        if (upload.volume().isEmpty()) return replicas.forward(upload);
        Optional<List<String>> peers = upload.hasReplicas()
                ? Optional.of(replicas.peers(upload.volume().get()))
                : Optional.empty();
        // With replicas, all servers fsync in parallel after the write has been sent.
        boolean syncNow = upload.query().fsync() && peers.isEmpty();
        AppendResult result = appender.append(
                upload.volume().get(),
                upload.id(),
                upload.record(),
                syncNow ? Durability.POWER_LOSS : Durability.PROCESS_DEATH);
        try {
            if (peers.isPresent()) {
                replicas.sendAndWait(
                        upload.volume().get(), upload.id(), replicas.replicaWrite(upload), result, peers.get());
            }
        } catch (IOException e) {
            throw appender.writeFailure(String.valueOf(e.getMessage()));
        }
        return UploadResponses.of(upload, result);
    }
}
