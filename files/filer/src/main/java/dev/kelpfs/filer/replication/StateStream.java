package dev.kelpfs.filer.replication;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.filesystem.data.PeerRejectedException;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.EntryVersion;
import dev.kelpfs.namespace.changelog.EventPaths;
import dev.kelpfs.namespace.changelog.LaggedPosition;
import dev.kelpfs.namespace.changelog.LogPosition;
import dev.kelpfs.namespace.changelog.RenamedData;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.FollowRequest;
import dev.kelpfs.wire.kelp.PathState;
import dev.kelpfs.wire.kelp.PathStates;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Streams the states of changed paths to one peer filer. A new peer first receives all entries, then the deleted paths.
 * Not thread-safe. Source: docs/protocol/filer.md, Several filers.
 */
public final class StateStream {
    /** Sends messages, blocking while the peer is busy. */
    @FunctionalInterface
    public interface Sender {
        void send(PathStates message) throws IOException;
    }

    static final EntryPath EVENT_FILES = EntryPath.parse("/topics/.system/log");
    private static final int EVENTS_PER_PAGE = 256;
    private static final int MAX_ATTEMPTS = 100;
    private static final int PAGE_BYTES = 1 << 20;
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(20);
    private static final Duration IN_FLIGHT_GRACE_PERIOD = Duration.ofMinutes(1);
    private static final Duration RENAME_POLL_INTERVAL = Duration.ofMillis(20);

    /**
     * The dependencies of a stream.
     *
     * @param knownFilers the registry to which the requesting filer is added
     */
    public record Source(
            Namespace namespace, ChangeLog log, EntryStore store, KnownFilers knownFilers, Ticker ticker) {}

    private final ChangeLog log;
    private final Namespace namespace;
    private final EntryStore store;
    private final KnownFilers knownFilers;
    private final Ticker ticker;
    private final FollowRequest request;
    private final Sender sender;
    private final LaggedPosition idlePosition;
    private long position;
    /**
     * Log time after which events that originated on the peer are not sent back to it. Initially
     * {@code Long.MAX_VALUE}.
     */
    private long sinceKnown = Long.MAX_VALUE;
    /** Ticker time at which the stream started. */
    private final long startTicks;
    /**
     * The log position at the start of the stream, or {@code Long.MAX_VALUE} while events for the contents of a renamed
     * directory are still pending.
     */
    private long startPositionNanos;
    /**
     * The log position that the stream must reach to pass the latest mark, or {@code Long.MAX_VALUE} if no mark is set.
     */
    private long markNanos = Long.MAX_VALUE;

    private LogPosition appliedAtMark = LogPosition.BEGINNING;

    public StateStream(Source source, FollowRequest request, Sender sender) {
        this.log = source.log;
        this.namespace = source.namespace;
        this.store = source.store;
        this.knownFilers = source.knownFilers;
        this.ticker = source.ticker;
        this.idlePosition = new LaggedPosition(log, ticker, MAX_CLOCK_SKEW);
        this.request = request;
        this.sender = sender;
        this.startTicks = ticker.nanos();
    }

    /**
     * Runs the stream until it ends.
     *
     * @throws PeerRejectedException if the peer was evicted or was offline longer than the event retention
     * @throws IOException if the peer disconnected or the store failed
     */
    public void run(BooleanSupplier isStopped) throws NamespaceException, IOException {
        log.recordVersions();
        position = log.validNanos(new LogPosition(request.getSinceNs(), request.getStart()));
        if (position != 0 && position < log.droppedUntilNanos()) {
            throw new PeerRejectedException("it was offline longer than the change log retention");
        }
        knownFilers.add(request.getSignature(), "");
        // Older releases do not report that their position predates a power loss on this filer, so detect that case
        // here.
        if (position > log.settledNanos()) position = log.openedNanos();
        if (position == 0) position = copy();
        mark();
        startPositionNanos = log.settledMovesNanos();
        while (!isStopped.getAsBoolean()) {
            awaitEvents(sendPage());
        }
    }

    /**
     * Sets a sync mark at the current log position, so that the peer can confirm progress even under continuous writes.
     * Once the stream passes the mark, the peer has this filer's state as of the mark and knows which of its own
     * changes had been applied here by then.
     */
    private void mark() throws IOException {
        appliedAtMark = PeerFollower.position(store, request.getSignature());
        markNanos = log.settledMovesNanos();
    }

    /**
     * Waits for new events.
     *
     * @param wasComplete whether the peer was caught up after the last page; if not, the wait also ends once all
     *     pending renames have emitted their events
     */
    private void awaitEvents(boolean wasComplete) throws IOException {
        long begin = ticker.nanos();
        try {
            while (!log.isAnyAfter(position)
                    && wasComplete == isComplete()
                    && ticker.since(begin).compareTo(IDLE_INTERVAL) < 0) {
                log.awaitAfter(position, wasComplete ? IDLE_INTERVAL : RENAME_POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("filer is shutting down");
        }
    }

    /**
     * Sends a full copy of the namespace.
     *
     * @return the position from which to send changes
     */
    private long copy() throws NamespaceException, IOException {
        long begin = log.settledNanos();
        Page page = new Page(0);
        namespace.walk(EntryPath.ROOT, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws IOException {
                if (path.equals(EVENT_FILES)) return false;
                page.add(state(path, EventNotification.getDefaultInstance()));
                page.sendIfFull();
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
        // Send tombstones too, because another filer may still send a stale state for a path that was deleted here.
        int[] events = new int[1];
        log.read(0, event -> {
            if (event.getTsNs() > begin) return false;
            for (EntryPath path : EventPaths.of(event)) {
                // Paths last changed before replication was first enabled have no version.
                if (log.version(path).equals(EntryVersion.NONE)) continue;
                PathState state = state(path, EventNotification.getDefaultInstance());
                if (!state.hasEntry() && state.hasVersion()) page.add(state);
            }
            // Flush even if empty, because the peer times out on an idle stream.
            if (++events[0] % EVENTS_PER_PAGE == 0) page.flush();
            return true;
        });
        page.send(LogPosition.BEGINNING);
        return begin;
    }

    /**
     * Returns whether the peer is fully caught up. While the events for a renamed directory's contents are still being
     * emitted, its old path appears non-empty on the peer.
     */
    private boolean isComplete() {
        // The order of these checks matters: it catches the events of a rename that finishes between them.
        return !log.moves().isAny() && !log.isAnyAfter(position);
    }

    /**
     * Sends the paths of the next batch of events, or an empty page if there are none.
     *
     * @return whether the peer is now caught up
     */
    private boolean sendPage() throws IOException {
        Map<EntryPath, EventNotification> changed = new LinkedHashMap<>();
        int[] events = new int[1];
        log.read(position, event -> {
            position = event.getTsNs();
            if (!isKnown(event)) EventPaths.of(event).forEach(path -> changed.put(path, event.getEventNotification()));
            return ++events[0] < EVENTS_PER_PAGE;
        });
        List<PathState> states = new ArrayList<>();
        List<PathState> losses = new ArrayList<>();
        collect(changed, states, losses);
        // Read the applied position before the completeness check: every change applied up to it is then either in this
        // page or marks the page as incomplete.
        LogPosition applied = PeerFollower.position(store, request.getSignature());
        // Wait for in-flight writes.
        if (!log.isAnyAfter(position)) log.settledNanos();
        boolean isComplete = isComplete();
        // Advance the position so that a long-idle filer does not appear to have been offline. Stay behind the current
        // time, because the clock may step back after a restart.
        if (isComplete) position = Math.max(position, idlePosition.nanos());
        boolean hasPassedMark = isComplete || position >= markNanos;
        Page page = new Page(position);
        for (PathState state : states) page.add(state);
        for (PathState state : losses) page.add(state);
        page.states
                .setCaughtUp(position >= startPositionNanos)
                .setComplete(isComplete)
                .setPassedMark(hasPassedMark);
        page.send(isComplete ? applied : hasPassedMark ? appliedAtMark : LogPosition.BEGINNING);
        if (hasPassedMark || markNanos == Long.MAX_VALUE) mark();
        if (startPositionNanos == Long.MAX_VALUE) startPositionNanos = log.settledMovesNanos();
        return isComplete;
    }

    /**
     * Reads the states of changed paths. If a file has since been renamed, its new path is included ahead of the old
     * one; otherwise the peer would briefly have no reference to the data and might delete it.
     *
     * @param losses receives the states of paths that have lost data
     */
    private void collect(Map<EntryPath, EventNotification> changed, List<PathState> states, List<PathState> losses)
            throws IOException {
        Map<EntryPath, EventNotification> next = changed;
        Set<EntryPath> seen = new HashSet<>(changed.keySet());
        while (!next.isEmpty()) {
            Map<EntryPath, EventNotification> renamed = new LinkedHashMap<>();
            for (Map.Entry<EntryPath, EventNotification> each : next.entrySet()) {
                PathState state = state(each.getKey(), each.getValue());
                EventNotification change = each.getValue();
                List<FileChunk> data =
                        (change.hasNewEntry() ? change.getNewEntry() : change.getOldEntry()).getChunksList();
                List<FileChunk> currentChunks = state.getEntry().getChunksList();
                boolean hasData = currentChunks.equals(data) || currentChunks.containsAll(data);
                (hasData && state.hasEntry() ? states : losses).add(state);
                Set<EntryPath> newPaths = new LinkedHashSet<>();
                if (!state.hasEntry()) log.moves().currentPathOf(each.getKey()).ifPresent(newPaths::add);
                for (String path :
                        hasData ? Set.<String>of() : log.renamedData().pathsOf(data)) {
                    if (!path.equals(RenamedData.MORE)) newPaths.add(EntryPath.parse(path));
                }
                for (EntryPath path : newPaths) if (seen.add(path)) renamed.put(path, change);
            }
            next = renamed;
        }
    }

    /**
     * Returns whether the peer already has an event because it originated there. Always false during an initial grace
     * period: the peer may have lost its own changes in a power loss, and this filer may still be applying some of them
     * when the stream starts.
     */
    private boolean isKnown(SubscribeMetadataResponse event) {
        if (sinceKnown == Long.MAX_VALUE && ticker.since(startTicks).compareTo(IN_FLIGHT_GRACE_PERIOD) >= 0)
            sinceKnown = log.settledNanos();
        return event.getTsNs() > sinceKnown
                && event.getEventNotification().getSignaturesList().contains(request.getSignature());
    }

    private PathState state(EntryPath path, EventNotification change) throws IOException {
        EntryVersion version;
        Optional<Entry> entry;
        int attempts = 0;
        // Retry until the entry and version match. If a newer entry were sent with an older version and a power loss
        // then undid the change here, the filers could diverge permanently.
        do {
            version = log.version(path);
            entry = namespace.find(path);
        } while (++attempts < MAX_ATTEMPTS && !log.version(path).equals(version));
        PathState.Builder state = PathState.newBuilder()
                .setPath(path.toString())
                .addAllSignatures(change.getSignaturesList())
                .setIsFromOtherCluster(change.getIsFromOtherCluster());
        if (!version.equals(EntryVersion.NONE)) state.setVersion(version.toWire());
        if (entry.isPresent())
            state.setEntry(entry.get())
                    .addAllRenamedPaths(log.renamedData().pathsOf(entry.get().getChunksList()));
        ByteString link = change.getOldEntry().getHardLinkId();
        if (!link.isEmpty() && !link.equals(state.getEntry().getHardLinkId())) {
            state.setLinkId(link).setLinkState(store.value(link).orElse(ByteString.EMPTY));
        }
        return state.build();
    }

    /** A batch of states sent in one message. */
    private final class Page {
        private final long position;
        private PathStates.Builder states = PathStates.newBuilder();
        private int bytes;

        Page(long position) {
            this.position = position;
        }

        void add(PathState state) throws IOException {
            if (state.getPath().equals("/")) return;
            int size = state.getSerializedSize();
            if (bytes > 0 && bytes + size > PAGE_BYTES) flush();
            bytes += size;
            states.addStates(state);
        }

        void sendIfFull() throws IOException {
            if (states.getStatesCount() >= EVENTS_PER_PAGE) flush();
        }

        /** Sends the buffered states as a partial page. Only the last message of a page carries the log position. */
        private void flush() throws IOException {
            sender.send(states.build());
            states = PathStates.newBuilder();
            bytes = 0;
        }

        void send(LogPosition applied) throws IOException {
            sender.send(states.setPositionNs(position)
                    .setStart(log.position(position).start())
                    .setAppliedNs(applied.nanos())
                    .setAppliedStart(applied.start())
                    .build());
        }
    }
}
