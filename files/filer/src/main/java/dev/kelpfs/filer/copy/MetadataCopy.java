package dev.kelpfs.filer.copy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import io.grpc.Channel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a store equal to a running filer's metadata, as an ordinary client of that filer: it lists all directories once
 * and then applies the filer's events. The position is stored atomically with the changes, so a later run resumes from
 * it. The listing is repeated if it was interrupted, if the events are no longer retained, or if the filer has moved to
 * another store. File data is never touched.
 *
 * <p>Not thread-safe, except for {@link #applied} and {@link #stop}.
 */
public final class MetadataCopy {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopy.class);
    /** Key of a store's signature, which every filer writes to its store and a copy never does. */
    private static final ByteString SIGNATURE_KEY = ByteString.copyFromUtf8("filer.store.id");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(2);
    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration AUDIT_INTERVAL = Duration.ofDays(1);
    private static final int MAX_SAMPLED_FILES = 1000;
    private static final int MAX_DIFFERENCES = 1000;

    /** The result of {@link #verify}. */
    public sealed interface Verdict {
        /** All directories match, and the filer's metadata did not change during the verification. */
        record Equal(long directories) implements Verdict {}

        /** The filer's metadata changed during the verification, so it still has writers. */
        record Changing() implements Verdict {}

        /** Directories differ although the filer is idle. Lists at most 1000 of them. */
        record Different(List<String> directories) implements Verdict {}
    }

    private final FilerClient source;
    private final Channel channel;
    private final EntryStore store;
    private final StoredTree tree;
    private final Ticker ticker;
    private final AtomicLong applied = new AtomicLong();
    private long scans;
    private long caughtUpNanos;
    private volatile boolean isStopped;

    private MetadataCopy(FilerClient source, Channel channel, EntryStore store, InstantSource clock, Ticker ticker) {
        this.source = source;
        this.channel = channel;
        this.store = store;
        this.tree = new StoredTree(store, clock);
        this.ticker = ticker;
    }

    /**
     * Prepares a copy. The caller closes the client and the store afterwards.
     *
     * @param channel a channel to the same filer as {@code source}
     * @throws CopyRejectedException unless the store is empty or holds a copy that no filer has been started on
     */
    public static MetadataCopy open(
            FilerClient source, Channel channel, EntryStore store, InstantSource clock, Ticker ticker)
            throws IOException {
        MetadataCopy copy = new MetadataCopy(source, channel, store, clock, ticker);
        boolean hasOtherEntries = CopyPosition.read(store).isEmpty()
                && !copy.tree.page(EntryPath.ROOT, "").isEmpty();
        if (hasOtherEntries || store.value(SIGNATURE_KEY).isPresent()) {
            throw new CopyRejectedException("the target store has been used by a filer; use an empty store");
        }
        return copy;
    }

    /** Returns the number of entries and events that this instance has copied. */
    public long applied() {
        return applied.get();
    }

    /**
     * Copies every change that the filer acknowledged before this call, and syncs the store.
     *
     * @throws CopyRejectedException if the store holds the copy of an unrelated filer, or the source is not Kelp
     */
    public void catchUp() throws IOException {
        if (isStopped) throw new InterruptedIOException("the copy was stopped");
        copyChanges();
    }

    /**
     * Like {@link #catchUp}, for the last time, after {@link #stop}. Interrupt the thread to abort it.
     *
     * @throws IOException if the copy may lack changes that the filer acknowledged before this call
     */
    public void finish() throws IOException {
        if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("the copy was interrupted");
        copyChanges();
    }

    private void copyChanges() throws IOException {
        int signature = source.configuration().getSignature();
        Optional<CopyPosition> stored = CopyPosition.read(store);
        if (stored.isPresent() && stored.get().signature() != signature) requireRelated();
        Optional<CopyPosition> usable = stored.filter(known -> known.signature() == signature && known.isScanned());
        try {
            replay(usable.isPresent() ? usable.get() : scan(signature));
        } catch (FilerException e) {
            if (!e.isLogTruncated()) throw e;
            LOG.warn("the filer no longer retains the events after the copy's position; copying all metadata again");
            replay(scan(signature));
        }
        caughtUpNanos = ticker.nanos();
    }

    /**
     * Checks that a filer with a new store still has one of the copied files. A filer that has lost its store must not
     * erase its own backup.
     */
    private void requireRelated() throws IOException {
        int[] missing = new int[1];
        boolean[] isRelated = new boolean[1];
        tree.walk(EntryPath.ROOT, (directory, page) -> {
            for (Entry entry : page) {
                if (EntryMode.isDirectory(entry)) continue;
                isRelated[0] = source.find(directory.child(entry.getName()).toString())
                        .map(ChunkIds::toNumeric)
                        .equals(Optional.of(entry));
                if (isRelated[0] || ++missing[0] == MAX_SAMPLED_FILES) return false;
            }
            return true;
        });
        if (isRelated[0] || missing[0] == 0) return;
        throw new CopyRejectedException("the target store holds the copy of another store, and the filer has none of "
                + missing[0] + " sampled files; start a filer on the copy to recover them, or use an empty store");
    }

    private CopyPosition scan(int signature) throws IOException {
        DigestStream.requireSupported(channel);
        scans++;
        CopyPosition unfinished = new CopyPosition(signature, 0, 0);
        CopyWriter writer = new CopyWriter(source, store, tree, unfinished);
        writer.commit(unfinished);
        long start = source.latestChangeNanos();
        new FullScan(source, tree, writer, applied).copy(EntryPath.ROOT);
        CopyPosition scanned = new CopyPosition(signature, start, source.latestChangeNanos());
        writer.commit(scanned);
        store.sync();
        return scanned;
    }

    private void replay(CopyPosition from) throws IOException {
        long until = source.latestChangeNanos();
        if (until <= from.nanos()) return;
        CopyWriter writer = new CopyWriter(source, store, tree, from);
        try (ChangeStream events = source.follow(SubscribeMetadataRequest.newBuilder()
                .setClientName("metadata-copy")
                .setPathPrefix("/")
                .setSinceNs(from.nanos())
                .setUntilNs(until)
                .build())) {
            for (Optional<SubscribeMetadataResponse> next = events.next(); next.isPresent(); next = events.next()) {
                writer.apply(next.get());
                applied.incrementAndGet();
            }
        }
        writer.commit(from.at(until));
        store.sync();
    }

    /**
     * Catches up and compares the digests of all directories. If an idle filer differs, which happens when it has lost
     * changes in a power failure, all metadata is copied and compared once more.
     *
     * @param quiet the minimum time for which the filer must have no changes
     */
    public Verdict verify(Duration quiet) throws IOException {
        catchUp();
        Verdict verdict = compare(quiet);
        if (!(verdict instanceof Verdict.Different different)) return verdict;
        LOG.warn(
                "directory {} differs from the filer; copying all metadata again",
                different.directories().getFirst());
        replay(scan(CopyPosition.read(store).orElseThrow().signature()));
        return compare(quiet);
    }

    private Verdict compare(Duration quiet) throws IOException {
        long start = ticker.nanos();
        long before = revision();
        long directories = 0;
        List<String> different = new ArrayList<>();
        try (DigestStream digests = new DigestStream(channel, EntryPath.ROOT)) {
            for (Optional<DirectoryDigest> next = digests.next(); next.isPresent(); next = digests.next()) {
                directories++;
                boolean isEqual = matches(next.get()) || matchesNow(next.get().getDirectory());
                if (!isEqual) different.add(next.get().getDirectory());
                if (different.size() == MAX_DIFFERENCES) break;
                catchUpIfDue();
                if (revision() != before) return new Verdict.Changing();
            }
        }
        catchUp();
        while (revision() == before && ticker.since(start).compareTo(quiet) < 0) {
            pause(POLL_INTERVAL);
            catchUp();
        }
        if (revision() != before) return new Verdict.Changing();
        return different.isEmpty() ? new Verdict.Equal(directories) : new Verdict.Different(List.copyOf(different));
    }

    /** Returns a number that grows whenever something is copied. */
    private long revision() {
        return applied.get() + scans;
    }

    private boolean matches(DirectoryDigest remote) throws IOException {
        return remote.equals(Digests.digest(EntryPath.parse(remote.getDirectory()), tree::listVisible));
    }

    /** Compares with a fresh digest, because an entry may have expired since the filer computed the first one. */
    private boolean matchesNow(String directory) throws IOException {
        try (DigestStream digests = new DigestStream(channel, EntryPath.parse(directory))) {
            Optional<DirectoryDigest> first = digests.next();
            return first.isPresent() && matches(first.get());
        }
    }

    private void catchUpIfDue() throws IOException {
        if (ticker.since(caughtUpNanos).compareTo(POLL_INTERVAL) >= 0) catchUp();
    }

    /**
     * Keeps catching up until {@link #stop}, and retries after failures. After the initial copy and then daily, it also
     * removes expired files and, if the filer stays idle for long enough, verifies the copy.
     *
     * @param messages receives progress reports and failures
     */
    public void follow(Consumer<String> messages) throws CopyRejectedException {
        boolean isComplete = false;
        String problem = "";
        long reported = ticker.nanos();
        long audited = ticker.nanos() - AUDIT_INTERVAL.toNanos();
        while (!isStopped && !Thread.currentThread().isInterrupted()) {
            boolean isReportDue = ticker.since(reported).compareTo(REPORT_INTERVAL) >= 0;
            if (isReportDue) reported = ticker.nanos();
            try {
                if (!problem.isEmpty()) pause(RETRY_BACKOFF);
                catchUp();
                if (!isComplete) messages.accept("initial copy complete; following changes");
                else if (isReportDue || !problem.isEmpty()) messages.accept("in sync, " + applied + " changes applied");
                isComplete = true;
                problem = "";
                if (ticker.since(audited).compareTo(AUDIT_INTERVAL) >= 0) {
                    audited = ticker.nanos();
                    audit(messages);
                }
                pause(POLL_INTERVAL);
            } catch (CopyRejectedException e) {
                throw e;
            } catch (IOException e) {
                if (!isStopped && (isReportDue || problem.isEmpty())) messages.accept("waiting: " + e.getMessage());
                problem = String.valueOf(e.getMessage());
            }
        }
    }

    private void audit(Consumer<String> messages) throws IOException {
        tree.walk(EntryPath.ROOT, (directory, page) -> {
            tree.removeExpired(directory, page);
            catchUpIfDue();
            return true;
        });
        switch (verify(Duration.ZERO)) {
            case Verdict.Equal equal -> messages.accept("verified " + equal.directories() + " directories");
            case Verdict.Changing _ -> messages.accept("skipped the verification because the filer is not idle");
            case Verdict.Different different ->
                messages.accept(
                        "verification failed: " + different.directories().size() + " directories differ, such as "
                                + different.directories().getFirst());
        }
    }

    /** Makes {@link #follow} return after its current step. Interrupt its thread as well to abort that step. */
    public void stop() {
        isStopped = true;
    }

    private void pause(Duration time) throws InterruptedIOException {
        Interrupts.sleep(ticker, time, "the copy was interrupted");
    }

    /** Thrown if a filer must not be copied into a store. The store is unchanged, and retrying does not help. */
    public static final class CopyRejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        CopyRejectedException(String message) {
            super(message);
        }
    }
}
