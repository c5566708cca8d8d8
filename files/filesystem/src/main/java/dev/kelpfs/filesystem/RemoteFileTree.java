package dev.kelpfs.filesystem;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.filerclient.Transaction;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.kelp.ConditionalRename;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link FileTree} backed by a filer in another process. */
public final class RemoteFileTree extends FilerFiles implements FileTree, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteFileTree.class);
    /** Number of attempts to reach a filer at startup. Each attempt lasts up to the client's retry timeout. */
    private static final int START_ATTEMPTS = 4;
    /** How long a cache check waits for one filer. Short, so that requests soon move away from a silent filer. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

    private final FilerClient filer;
    private final EntryPath buckets;
    /** The calling thread's transaction. Its reads go through it, because other filers do not see its locks. */
    private final ScopedValue<Transaction> running = ScopedValue.newInstance();

    private final List<ServerAddress> masters;
    private final List<DirectoryWatch> watches = new CopyOnWriteArrayList<>();
    private final GatewayCaches caches;

    private RemoteFileTree(FilerClient filer, GetFilerConfigurationResponse settings, boolean isFileView) {
        super(filer, List.of(), isFileView);
        this.filer = isFileView ? filer.fileView() : filer;
        this.caches = new GatewayCaches(directories -> filer.directoryVersions(directories, CHECK_TIMEOUT));
        this.buckets = EntryPath.parse(settings.getDirBuckets());
        this.masters =
                settings.getMastersList().stream().map(ServerAddress::parse).toList();
    }

    /**
     * Connects to a filer, waiting for up to four times the retry timeout for one to respond.
     *
     * @param readTokens signs read tokens for the volume servers; returns an empty string if there is no key
     * @throws IOException if no filer responds, or if it is not a Kelp filer, since only Kelp supports multi-entry
     *     transactions
     */
    public static RemoteFileTree connect(FilerClientOptions options, Function<FileId, String> readTokens)
            throws IOException {
        return connect(options, readTokens, true);
    }

    /** Like {@link #connect}, but shows the entries as they are stored. This is for S3 gateways, which apply the buckets' rules themselves. */
    public static RemoteFileTree connectStored(FilerClientOptions options, Function<FileId, String> readTokens)
            throws IOException {
        return connect(options, readTokens, false);
    }

    private static RemoteFileTree connect(
            FilerClientOptions options, Function<FileId, String> readTokens, boolean isFileView) throws IOException {
        FilerClient client = FilerClient.connect(options, readTokens);
        try {
            GetFilerConfigurationResponse settings = settings(client, options);
            requireTransactions(client, options);
            return new RemoteFileTree(client, settings, isFileView);
        } catch (IOException | RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static void requireTransactions(FilerClient client, FilerClientOptions options) throws IOException {
        try {
            client.conditionally().transact(List.of(), changes -> true);
        } catch (FilerException e) {
            if (e.reason() != Reason.REJECTED) throw e;
            throw new IOException(
                    "the filer at " + options.filers()
                            + " does not support multi-entry transactions, which this gateway requires;"
                            + " run Kelp's weed filer there (" + e.getMessage() + ")",
                    e);
        }
    }

    private static GetFilerConfigurationResponse settings(FilerClient client, FilerClientOptions options)
            throws FilerException {
        for (int attempt = 1; ; attempt++) {
            try {
                return client.configuration();
            } catch (FilerException e) {
                if (!e.isUnanswered() || attempt == START_ATTEMPTS) throw e;
                LOG.warn("waiting for a filer at {}: {}", options.filers(), e.getMessage());
            }
        }
    }

    /** Returns the cluster's masters. */
    public List<ServerAddress> masters() {
        return masters;
    }

    @Override
    public EntryPath buckets() {
        return buckets;
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return running.isBound() ? running.get().peek(path.toString()) : filer.find(path.toString());
    }

    @Override
    public <T> T changeObjects(Collection<EntryPath> paths, Step<T> step) throws IOException {
        return filer.conditionally().transactObjects(texts(paths), transaction -> run(step, transaction));
    }

    @Override
    protected <T> T run(Step<T> step, Transaction transaction) throws IOException {
        return ScopedValue.where(running, transaction).call(() -> super.run(step, transaction));
    }

    @Override
    public Listing.Pages pages(EntryPath directory, String prefix) {
        if (!running.isBound()) return super.pages(directory, prefix);
        return (after, limit) -> running.get().list(directory.toString(), after, prefix, limit);
    }

    @Override
    public void rename(EntryPath from, EntryPath to) throws IOException {
        FilerException.requireAccepted(filer.conditionally()
                .rename(ConditionalRename.newBuilder()
                        .setFrom(from.toString())
                        .setTo(to.toString())
                        .setReplaces(true)
                        .setCreatesParents(true)
                        .build()));
    }

    @Override
    public WrittenContent store(EntryPath path, InputStream content, WriteSpec spec) throws IOException {
        return write(path, content, spec, written -> written, written -> written);
    }

    @Override
    public long latestChange() throws IOException {
        return filer.latestChangeNanos();
    }

    @Override
    public void readChanges(long afterNanos, long untilNanos, Visitor visitor) throws IOException {
        try (ChangeStream changes = filer.follow(changes(buckets, afterNanos).toBuilder()
                .setClientSupportsIdleHeartbeat(false)
                .setUntilNs(untilNanos)
                .build())) {
            for (var event = changes.next(); event.isPresent(); event = changes.next()) visitor.visit(event.get());
        }
    }

    /** Builds a subscription request for changes in the buckets directory. */
    public static SubscribeMetadataRequest changes(EntryPath buckets, long afterNanos) {
        return SubscribeMetadataRequest.newBuilder()
                .setClientName("s3")
                .setPathPrefix(buckets + "/")
                .setSinceNs(afterNanos)
                .setClientSupportsIdleHeartbeat(true)
                .build();
    }

    @Override
    public void follow(long afterNanos, Follower follower) throws IOException {
        try (ChangeStream changes = filer.follow(changes(buckets, afterNanos))) {
            for (var event = changes.next(); event.isPresent(); event = changes.next()) follower.next(event.get());
        } catch (FilerException e) {
            boolean isExpired = e.isLogTruncated();
            throw isExpired ? new ChangesExpiredException(String.valueOf(e.getMessage())) : e;
        }
    }

    @Override
    public void watch(EntryPath directory, Runnable action) {
        watches.add(DirectoryWatch.start(filer, directory, action));
    }

    @Override
    public void addCache(List<EntryPath> directories, Loader loader) {
        caches.add(directories, loader);
    }

    @Override
    public void refreshCaches() throws IOException {
        caches.refresh();
    }

    @Override
    public void close() {
        watches.forEach(DirectoryWatch::close);
        filer.close();
    }
}
