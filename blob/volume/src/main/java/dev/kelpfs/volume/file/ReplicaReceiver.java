package dev.kelpfs.volume.file;

import dev.kelpfs.content.upload.UploadBuffers;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.MessageHandler;
import dev.kelpfs.serving.RequestKind;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ReplicaResponse;
import dev.kelpfs.volume.replication.ReplicaWrite;
import dev.kelpfs.volume.replication.ReplicaWriteMessage;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores small files that other Kelp servers replicate as messages. Equivalent to an upload with
 * {@code type=replicate}, but without an HTTP request. Runs on the event loop unless it would block. May be called from
 * any event loop.
 */
final class ReplicaReceiver implements MessageHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReceiver.class);

    private static final int STORED = 201;
    private static final int UNCHANGED = 204;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int INTERNAL_SERVER_ERROR = 500;
    private static final int UNAVAILABLE = 503;

    private final Store store;
    private final TokenVerifier tokens;
    private final RecordAppender appender;
    private final long fileLimitBytes;
    private final Ticker ticker;
    private final VolumeMetrics metrics;

    ReplicaReceiver(FileServices services, RecordAppender appender) {
        this.appender = appender;
        this.store = services.volumes().store();
        this.tokens = services.writeTokens();
        this.fileLimitBytes = services.limits().fileBytes();
        this.ticker = services.environment().ticker();
        this.metrics = services.metrics();
    }

    @Override
    public void handle(ByteBuf message, Sender sender) {
        long now = ticker.nanos();
        Write write;
        try {
            write = read(message, sender, now);
        } catch (HttpException e) {
            respond(sender, now, new ReplicaResponse(e.status(), e.reason()));
            return;
        }
        appender.start(write);
    }

    /** Denies a write from a sender that is not on the white list. */
    void deny(Sender sender) {
        respond(
                sender,
                ticker.nanos(),
                new ReplicaResponse(UNAUTHORIZED, "this address is not on the volume server's white list"));
    }

    private Write read(ByteBuf message, Sender sender, long now) {
        try {
            ReplicaWrite write = ReplicaWriteMessage.read(message);
            FileUrl url = FileUrl.ofUpload(write.rawPath());
            FileId id = url.id();
            tokens.require(write.token(), url);
            Volume volume = store.volume(id.volume())
                    .orElseThrow(() -> new HttpException(
                            INTERNAL_SERVER_ERROR,
                            "volume " + id.volume() + " is not on this server; cannot store the replica"));
            NeedleDraft record = recordOf(id, write);
            if (record.dataBytes() > fileLimitBytes) throw UploadBuffers.overLimit(fileLimitBytes);
            if (record.checksum() != write.checksum()) {
                throw new HttpException(
                        BAD_REQUEST, "data corrupted in transit (checksum mismatch); nothing was stored");
            }
            return new Write(id, volume, record, write.fsync() && !volume.alwaysSyncs(), message, sender, now);
        } catch (IllegalArgumentException e) {
            throw new HttpException(BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private static NeedleDraft recordOf(FileId id, ReplicaWrite write) {
        NeedleDraft.Builder draft = NeedleDraft.of(id.key(), id.cookie())
                .data(write.data())
                .name(write.name())
                .mime(write.mime())
                .lastModified(write.modifiedEpochSeconds())
                .ttl(write.ttl())
                .compressed(write.compressed());
        byte[] metadata = UserMetadata.encode(write.pairs());
        if (metadata.length > 0) draft.pairs(metadata);
        return draft.build();
    }

    /** A received replica write. */
    private final class Write implements RecordAppender.PendingAppend {
        private final FileId id;
        private final Volume volume;
        private final boolean needsSync;
        private final Sender sender;
        private final long startNanos;
        /**
         * The record. Its data is backed by {@link #message} during the first attempt and by {@link #copy} afterwards.
         */
        private NeedleDraft record;

        private final ByteBuf message;
        private @Nullable ByteBuf copy;

        Write(
                FileId id,
                Volume volume,
                NeedleDraft record,
                boolean needsSync,
                ByteBuf message,
                Sender sender,
                long startNanos) {
            this.needsSync = needsSync;
            this.id = id;
            this.volume = volume;
            this.record = record;
            this.message = message;
            this.sender = sender;
            this.startNanos = startNanos;
        }

        @Override
        public FileId id() {
            return id;
        }

        @Override
        public Volume volume() {
            return volume;
        }

        @Override
        public NeedleDraft record() {
            return record;
        }

        @Override
        public boolean acceptsUnchanged() {
            return true;
        }

        @Override
        public void retryLater(Runnable attempt) {
            if (!isSenderConnected()) return;
            retainData();
            sender.later(attempt);
        }

        @Override
        public Executor suspend() {
            retainData();
            return sender::later;
        }

        @Override
        public void continueBlocking() {
            if (!isSenderConnected()) return;
            retainData();
            offload(this::appendAndRespond);
        }

        private void offload(Runnable step) {
            try {
                sender.offload(step);
            } catch (RejectedExecutionException e) {
                finish(new ReplicaResponse(UNAVAILABLE, "server is shutting down"));
            }
        }

        private void appendAndRespond() {
            if (!isSenderConnected()) return;
            try {
                stored(appender.append(volume, id, record, Durability.PROCESS_DEATH));
            } catch (RuntimeException e) {
                failed(e);
            }
        }

        /**
         * Returns whether the sender is still connected, and releases the write if not. A disconnected sender resends
         * the file; the file may then be deleted, and this stale write must not resurrect it.
         */
        private boolean isSenderConnected() {
            if (!sender.isClosed()) return true;
            release();
            return false;
        }

        /** Copies the data, because the message buffer is reused once the first attempt returns. */
        private void retainData() {
            if (copy != null) return;
            ByteBuf retained = message.readerIndex(0).copy();
            copy = retained;
            record = recordOf(id, ReplicaWriteMessage.read(retained));
        }

        @Override
        public void stored(AppendResult result) {
            ReplicaResponse success =
                    new ReplicaResponse(result instanceof AppendResult.Stored ? STORED : UNCHANGED, "");
            if (needsSync) offload(() -> syncAndRespond(success));
            else finish(success);
        }

        private void syncAndRespond(ReplicaResponse success) {
            try {
                volume.sync();
                finish(success);
            } catch (IOException e) {
                failed(appender.writeFailure(String.valueOf(e.getMessage())));
            }
        }

        @Override
        public void failed(RuntimeException reason) {
            if (reason instanceof HttpException rejection) {
                finish(new ReplicaResponse(rejection.status(), rejection.reason()));
                return;
            }
            LOG.error("failed to store replica of {}", id, reason);
            finish(new ReplicaResponse(
                    INTERNAL_SERVER_ERROR, "unexpected error while storing the file; see that server's log"));
        }

        private void finish(ReplicaResponse response) {
            release();
            respond(sender, startNanos, response);
        }

        private void release() {
            if (copy != null) copy.release();
            copy = null;
        }
    }

    private void respond(Sender sender, long startNanos, ReplicaResponse response) {
        metrics.finished(RequestKind.POST, response.status(), ticker.nanos() - startNanos);
        sender.respond(response::write);
    }
}
