package dev.kelpfs.volume.file;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.volume.BlockChecksumCache;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.VerifiedData;
import dev.kelpfs.volume.ec.DeletedElsewhereException;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.file.NeedleReads.ReadRequest;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles GET and HEAD for files in erasure-coded volumes. A small record, or a short range of a verified one, is served from the
 * event loop if it is in the page cache. A short read from another server's shard is forwarded to that server ({@link HolderReads}).
 * Everything else runs on a virtual thread, which can also read from other servers. Corrupt records are reconstructed from other shards. Safe to share between event loops.
 */
final class EcFileReads {
    private static final Logger LOG = LoggerFactory.getLogger(EcFileReads.class);

    private final FileResponses responses;
    private final RemoteReads remoteReads;
    private final InFlightLimiter limiter;
    private final RecordContents contents;
    private final HolderReads holders;
    private final BlockChecksumCache checksums;
    private final VolumeMetrics metrics;

    EcFileReads(FileServices services, FileResponses responses, RemoteReads remoteReads, InFlightLimiter limiter) {
        this.responses = responses;
        this.remoteReads = remoteReads;
        this.limiter = limiter;
        this.contents = new RecordContents(services);
        this.checksums = services.volumes().checksums();
        this.holders = new HolderReads(services);
        this.metrics = services.metrics();
    }

    void read(Exchange exchange, ReadRequest readRequest, ErasureCodedVolume volume) {
        Runnable blocking = () -> exchange.offload(
                request -> HolderReads.withEncoding(request, volume, read(request, readRequest, volume)));
        Optional<FoundNeedle> found = limiter.isLimited()
                ? Optional.empty()
                : volume.findNow(readRequest.id().key());
        boolean isHandled = found.isPresent()
                && (holders.forward(exchange, volume, found.get(), blocking)
                        || readNow(exchange, readRequest, volume, found.get()));
        if (!isHandled) blocking.run();
    }

    /**
     * Tries to serve the read without blocking.
     *
     * @return false, without sending a response, if it would block
     */
    private boolean readNow(Exchange exchange, ReadRequest readRequest, ErasureCodedVolume volume, FoundNeedle needle) {
        ByteBuf record = null;
        try {

            if (needle.isEmpty()) return false;
            if (needle.recordBytes() > NeedleReads.MAX_BUFFERED_RECORD_BYTES)
                return readRangeNow(exchange, readRequest, volume, needle);
            int bytes = (int) needle.recordBytes();
            record = exchange.allocator().directBuffer(bytes, bytes);
            ByteBuffer target = record.nioBuffer(0, bytes);
            if (!needle.readNow(target)) return false;
            NeedleRecord parsed = needle.parse(target);
            ByteBuf data = record.slice(parsed.dataAt(), parsed.dataBytes());
            Optional<Response> reply = responses.respondNow(exchange, readRequest, parsed.metadata(), data);
            if (reply.isEmpty()) return false;
            record = null;
            exchange.respond(HolderReads.withEncoding(exchange.request(), volume, reply.get()));
            return true;
        } catch (IOException e) {
            LOG.debug("retrying {}: {}", readRequest.id(), e.getMessage());
            return false;
        } finally {
            if (record != null) record.release();
        }
    }

    private boolean readRangeNow(
            Exchange exchange, ReadRequest readRequest, ErasureCodedVolume volume, FoundNeedle needle)
            throws IOException {
        if (!exchange.request().headers().contains(HttpHeaderNames.RANGE) || exchange.shouldStreamResponse())
            return false;
        Optional<VerifiedData> data = volume.verifiedNow(needle, checksums);
        Optional<Response> reply = data.isEmpty()
                ? Optional.empty()
                : responses.rangeNow(exchange, readRequest, data.get(), HolderReads.MAX_BYTES);
        reply.ifPresent(response -> exchange.respond(HolderReads.withEncoding(exchange.request(), volume, response)));
        return reply.isPresent();
    }

    private Response read(Request request, ReadRequest readRequest, ErasureCodedVolume volume)
            throws InterruptedException {
        try {
            return respond(
                    request, readRequest, volume, volume.find(readRequest.id().key()));
        } catch (DeletedElsewhereException e) {
            return deleted(readRequest, volume);
        } catch (CorruptRecordException e) {
            metrics.corruptRecord();
            LOG.error(
                    "{} {}: corrupt shard, reconstructing the file from other shards: {}",
                    request.method(),
                    request.rawPath(),
                    e.getMessage());
        } catch (IOException e) {
            return afterFailure(request, readRequest, e);
        }
        try {
            return respond(
                    request,
                    readRequest,
                    volume,
                    volume.findReconstructed(readRequest.id().key()));
        } catch (IOException e) {
            return afterFailure(request, readRequest, e);
        }
    }

    /**
     * Builds the response for a lookup result.
     *
     * @param found closed by this method
     */
    private Response respond(
            Request request, ReadRequest readRequest, ErasureCodedVolume volume, Optional<FoundNeedle> found)
            throws IOException, InterruptedException {
        if (found.isEmpty()) return notFound(readRequest);
        FoundNeedle needle = found.get();
        if (needle.isEmpty()) return responses.empty(request, readRequest);
        boolean limited = limiter.isLimited();
        long bytes = needle.bodyBytes();
        if (limited) limiter.acquire(bytes, request::isAbandoned);
        // With a download limit, always stream the response, so that the reserved bytes can be released when it
        // completes.
        int wholeBytes = limited ? 0 : NeedleReads.MAX_BUFFERED_RECORD_BYTES;
        NeedleContent file = contents.open(volume, readRequest.id(), needle, wholeBytes, () -> {
            if (limited) limiter.release(bytes);
        });
        return responses.respond(request, readRequest, file);
    }

    /** Records locally a deletion reported by another server, and responds with 404. */
    private Response deleted(ReadRequest readRequest, ErasureCodedVolume volume) {
        try {
            volume.local().delete(readRequest.id().key().bits());
        } catch (IOException e) {
            LOG.warn("failed to record the deletion of {} locally: {}", readRequest.id(), e.getMessage());
        }
        return notFound(readRequest);
    }

    private Response notFound(ReadRequest readRequest) {
        metrics.fileNotFound();
        return MissingFile.response(readRequest.id().volume());
    }

    /** Falls back to another server, which may already have the regular volume if a decode has unmounted the shards. */
    private Response afterFailure(Request request, ReadRequest readRequest, IOException failure)
            throws InterruptedException {
        contents.failed(readRequest.id(), failure);
        Optional<Response> remote =
                remoteReads.readFromIntactReplica(request, readRequest.id().volume());
        if (remote.isPresent()) return remote.get();
        return Response.error(
                500,
                failure instanceof CorruptRecordException
                        ? "the file is corrupt and cannot be reconstructed from the other shards"
                        : "file is unavailable because too few shards of its volume are readable; see the server log");
    }
}
