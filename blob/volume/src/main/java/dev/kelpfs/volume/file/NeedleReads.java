package dev.kelpfs.volume.file;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.ec.MissedDeletions;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles GET and HEAD for a file. A record of up to {@value #MAX_BUFFERED_RECORD_BYTES} bytes is read in one piece, on
 * the event loop if it is in the page cache and on a disk thread otherwise. Larger records are streamed by a virtual
 * thread. Called on event loops and safe to share between them.
 *
 * <p>Source: docs/protocol/volume-server.md, Reading a file, In-flight limits. Requests that would be rejected anyway
 * are rejected before they wait; in SeaweedFS, requests with a bad token or for missing files wait first.
 */
final class NeedleReads implements EventLoopHandler {
    private static final Logger LOG = LoggerFactory.getLogger(NeedleReads.class);

    /** Records up to this size are held in memory while they are sent. */
    static final int MAX_BUFFERED_RECORD_BYTES = 128 << 10;

    /**
     * Replaces {@link #MAX_BUFFERED_RECORD_BYTES} as the in-memory limit when many clients are reading their responses
     * slowly.
     */
    private static final int SMALL_RECORD_BYTES = 16 << 10;

    private final Store store;
    private final MissedDeletions missedDeletions;
    private final TokenVerifier tokens;
    private final FileResponses responses;
    private final RemoteReads remoteReads;
    private final RecordContents contents;
    private final InFlightLimiter limiter;
    private final VolumeMetrics metrics;
    private final RecordReads records;
    private final ErasureCodedVolumes ecVolumes;
    private final EcFileReads ecReads;

    NeedleReads(
            FileServices services,
            RecordReads records,
            FileResponses responses,
            RemoteReads remoteReads,
            InFlightLimiter limiter) {
        this.records = records;
        this.limiter = limiter;
        this.store = services.volumes().store();
        this.missedDeletions = services.volumes().missedDeletions();
        this.tokens = services.readTokens();
        this.responses = responses;
        this.remoteReads = remoteReads;
        this.contents = new RecordContents(services);
        this.metrics = services.metrics();
        this.ecVolumes = services.volumes().ecVolumes();
        this.ecReads = new EcFileReads(services, responses, remoteReads, limiter);
    }

    @Override
    public void handle(Exchange exchange) {
        Request request = exchange.request();
        FileUrl url = FileUrl.of(request.path());
        tokens.require(request, url);
        FileId id;
        try {
            id = url.id();
        } catch (IllegalArgumentException e) {
            throw new HttpException(
                    400,
                    "invalid file id in path: " + e.getMessage()
                            + "; expected a volume id, a comma, and the key and cookie in hex, such as /3,01637037d6");
        }
        ReadRequest readRequest = new ReadRequest(url, id, ReadQuery.of(request));
        Optional<Volume> volume = store.volume(id.volume());
        if (volume.isPresent()) {
            PlainRead plain = new PlainRead(readRequest, volume.get());
            if (!missedDeletions.isCurrent(volume.get())) exchange.offload(_ -> readSuspect(exchange, plain));
            else if (limiter.isLimited()) exchange.offload(_ -> readLimited(exchange, plain));
            else read(exchange, plain);
            return;
        }
        ecVolumes
                .volume(id.volume())
                .ifPresentOrElse(
                        shards -> ecReads.read(exchange, readRequest, shards),
                        () -> remoteReads.read(exchange, id.volume()));
    }

    /** A parsed read request. */
    record ReadRequest(FileUrl url, FileId id, ReadQuery query) {}

    /** A read from a regular (not erasure-coded) volume. */
    private record PlainRead(ReadRequest readRequest, Volume volume) {
        FindResult find() {
            NeedleKey key = readRequest.id.key();
            return readRequest.query.readDeleted() ? volume.findIncludingDeleted(key) : volume.find(key);
        }
    }

    private void read(Exchange exchange, PlainRead plain) {
        switch (plain.find()) {
            case FindResult.Missing _, FindResult.Deleted _, FindResult.Unmounted _ ->
                exchange.respond(notFound(plain));
            case FindResult.Hit(var needle) -> {
                if (needle.isEmpty()) {
                    needle.close();
                    exchange.respond(responses.empty(exchange.request(), plain.readRequest()));
                } else if (needle.recordBytes()
                        <= (exchange.shouldStreamResponse() ? SMALL_RECORD_BYTES : MAX_BUFFERED_RECORD_BYTES)) {
                    readBuffered(exchange, plain, needle);
                } else {
                    needle.close();
                    exchange.offload(request -> readStreamed(exchange, plain, () -> {}));
                }
            }
        }
    }

    private void readBuffered(Exchange exchange, PlainRead plain, FoundNeedle needle) {
        records.read(exchange, plain.volume(), needle, new RecordReads.Receiver() {
            @Override
            public void read(NeedleMetadata record, ByteBuf data) {
                Optional<Response> reply = responses.respondNow(exchange, plain.readRequest(), record, data);
                if (reply.isPresent()) exchange.respond(reply.get());
                else exchange.offload(request -> respond(request, plain, new BufferedData(record, data)));
            }

            @Override
            public void failed(IOException reason) {
                exchange.offload(request -> afterFailure(request, plain, reason));
            }
        });
    }

    /** Serves a read from a replica that may have missed the file's deletion. */
    private Response readSuspect(Exchange exchange, PlainRead plain) throws InterruptedException {
        try {
            if (!plain.readRequest.query.readDeleted() && missedDeletions.has(plain.volume, plain.readRequest.id.key()))
                return notFound(plain);
        } catch (IOException e) {
            LOG.debug("{}: {}", plain.readRequest.id, e.getMessage());
            return Response.error(
                    503, "volume " + plain.volume.id() + " may have missed deletions, and could not confirm the file");
        }
        return readLimited(exchange, plain);
    }

    /**
     * Serves a read subject to the concurrent download limit. Above the limit, the read is forwarded to another replica
     * if possible and waits otherwise. The response is always streamed, so that the reserved bytes can be released when
     * it completes.
     */
    private Response readLimited(Exchange exchange, PlainRead plain) throws InterruptedException {
        Request request = exchange.request();
        if (!(plain.find() instanceof FindResult.Hit(var needle))) return notFound(plain);
        long bytes = needle.bodyBytes();
        boolean empty = needle.isEmpty();
        needle.close();
        if (empty) return responses.empty(request, plain.readRequest());
        if (limiter.isFull() && plain.volume().placement().replicaCount() > 1) {
            Optional<Response> remote = remoteReads.readFromOtherReplica(
                    request, plain.readRequest().id().volume());
            if (remote.isPresent()) {
                metrics.downloadThrottled();
                return remote.get();
            }
        }
        if (!limiter.isLimited()) return readStreamed(exchange, plain, () -> {});
        limiter.acquire(bytes, request::isAbandoned);
        return readStreamed(exchange, plain, () -> limiter.release(bytes));
    }

    /**
     * Streams a record.
     *
     * @param onClose called once, when the data has been sent or the read is abandoned
     */
    private Response readStreamed(Exchange exchange, PlainRead plain, Runnable onClose) throws InterruptedException {
        if (!(plain.find() instanceof FindResult.Hit(var needle))) {
            onClose.run();
            return notFound(plain);
        }
        try {
            FileId id = plain.readRequest().id();
            return respond(exchange.request(), plain, contents.open(plain.volume(), id, needle, 0, onClose));
        } catch (IOException e) {
            return afterFailure(exchange.request(), plain, e);
        }
    }

    /** Responds with data that is transformed before it is sent. */
    private Response respond(Request request, PlainRead plain, NeedleContent file) throws InterruptedException {
        try {
            return responses.respond(request, plain.readRequest(), file);
        } catch (IOException e) {
            return afterFailure(request, plain, e);
        }
    }

    private Response notFound(PlainRead plain) {
        metrics.fileNotFound();
        return MissingFile.response(plain.volume().id());
    }

    /** Falls back to the other replicas after a failed read. May block. */
    private Response afterFailure(Request request, PlainRead plain, IOException failure) throws InterruptedException {
        contents.failed(plain.readRequest().id(), failure);
        Response errorResponse = errorResponse(failure);
        if (plain.volume().placement().replicaCount() == 1) return errorResponse;
        return remoteReads
                .readFromIntactReplica(request, plain.readRequest().id().volume())
                .orElse(errorResponse);
    }

    private static Response errorResponse(IOException failure) {
        // The failure message contains local file names, so it goes only to the log.
        return Response.error(
                500,
                failure instanceof CorruptRecordException
                        ? "this server's replica of the file is corrupt, and no other replica could be read"
                        : "could not read the file; see the server log");
    }
}
