package dev.kelpfs.filesystem.local;

import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.LocalVolumes;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.filesystem.data.PeerVolumes;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.wire.filer.Entry;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Direct access to a filer's files for in-process gateways. Close the gateways before the filer.
 *
 * @param log the change log
 * @param local the in-process volume server, if any
 * @param peers the other volume servers
 * @param remote fetches file content from remote storage
 * @param manifestWriter must be called for entries with many chunks
 * @param buckets the directory that holds the buckets
 * @param masters the cluster's masters
 * @param readiness supplies the reason that file data cannot be served, or empty if the filer is ready
 * @param view applies the rules of the buckets; empty to see the entries as they are stored
 */
public record LocalFiles(
        Namespace namespace,
        ChangeLog log,
        ChunkReader reader,
        Optional<LocalVolumes> local,
        PeerVolumes peers,
        RemoteFiles remote,
        FileWriter writer,
        ManifestWriter manifestWriter,
        EntryPath buckets,
        List<ServerAddress> masters,
        Supplier<Optional<String>> readiness,
        Optional<BucketFiles> view) {
    /** Returns a view of the same files that encrypts all new data. */
    public LocalFiles withEncryption() {
        return new LocalFiles(
                namespace,
                log,
                reader,
                local,
                peers,
                remote,
                writer.encrypting(),
                manifestWriter,
                buckets,
                masters,
                readiness,
                view);
    }

    /** Returns the same files as they are stored, without the rules of their buckets. This is for S3 gateways. */
    public LocalFiles stored() {
        return withView(Optional.empty());
    }

    /** Returns the same files with another view. */
    public LocalFiles withView(Optional<BucketFiles> other) {
        return new LocalFiles(
                namespace,
                log,
                reader,
                local,
                peers,
                remote,
                writer,
                manifestWriter,
                buckets,
                masters,
                readiness,
                other);
    }

    /** Returns whether the calling thread may read without {@link #whenCurrent}. Never blocks. */
    public boolean isCurrent() {
        return log.isCurrent();
    }

    /**
     * Calls back, on any thread, once this filer has every change that was acknowledged before this call. Never blocks.
     *
     * @param callback receives the failure if there is no quorum
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback receives the outcome
    public void whenCurrent(Consumer<Optional<IOException>> callback) {
        log.whenCurrent()
                .whenComplete((_, failure) -> callback.accept(
                        failure == null
                                ? Optional.empty()
                                : Optional.of(new MetadataUnavailableException(
                                        "this filer has no quorum or is catching up"))));
    }

    /** Runs a request without read barriers, after {@link #whenCurrent} has succeeded. */
    public <T> T assumingCurrent(Callable<T> request) throws Exception {
        return log.assumingCurrent(request::call);
    }

    /**
     * Reads a small chunk on a request's event loop, from this process or else from another volume server.
     *
     * @param responder builds the response and takes ownership of the data; returning empty defers to {@code fallback}
     * @param fallback handles the request if the data is not readily available
     */
    public void readNow(
            Exchange exchange, FileId id, Function<ByteBuf, Optional<Response>> responder, BlockingHandler fallback) {
        if (local.isPresent() && local.get().hosts(id.volume())) local.get().read(exchange, id, responder, fallback);
        else peers.read(exchange, id, responder, fallback);
    }

    /** Looks up an entry without blocking, for use on event loops. Returns empty if it is not immediately available. */
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        return namespace.findNow(path);
    }
}
