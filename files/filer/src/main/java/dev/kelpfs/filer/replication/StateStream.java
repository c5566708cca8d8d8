package dev.kelpfs.filer.replication;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.LaggedPosition;
import dev.kelpfs.namespace.changelog.EntryVersion;
import dev.kelpfs.namespace.changelog.EventPaths;
import dev.kelpfs.namespace.changelog.LogPosition;
import dev.kelpfs.namespace.changelog.RenamedData;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.filesystem.data.PeerRejectedException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.TreeVisitor;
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
 * Sends the states of changed paths to one other filer. A filer that is new gets all entries first, then the paths that were deleted.
 * Used by one thread. Source: docs/protocol/filer.md, Several filers.
 */
public final class StateStream {
    /** Sends messages; blocks while the other filer is busy. */
    @FunctionalInterface
    public interface Sender {
        void send(PathStates message) throws IOException;
    }

    static final EntryPath EVENT_FILES = EntryPath.parse("/topics/.system/log");
    private static final int EVENTS_IN_PAGE = 256;
    private static final int TRIES = 100;
    private static final int PAGE_BYTES = 1 << 20;
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(20);
    private static final Duration STILL_ARRIVING = Duration.ofMinutes(1);
    private static final Duration RENAMING = Duration.ofMillis(20);

    /** What is sent. @param others gets the filer that asks */
    public record Source(Namespace names, ChangeLog log, EntryStore store, KnownFilers others, Ticker ticker) {}

    private final ChangeLog log;
    private final Namespace names;
    private final EntryStore store;
    private final KnownFilers others;
    private final Ticker ticker;
    private final FollowRequest request;
    private final Sender sender;
    private final LaggedPosition quiet;
    private long position;
    /** The other filer has what was changed there after this time; the highest number at first. */
    private long sinceKnown = Long.MAX_VALUE;
    /** When the stream began, by the ticker. */
    private final long begunTicks;
    /** What was there at the beginning; the highest number until the contents of renamed directories have their events. */
    private long begunNanos;
    /** Everything is sent up to the latest mark when the position reaches this; the highest number while there is no mark. */
    private long markNanos = Long.MAX_VALUE;
    private LogPosition appliedAtMark = LogPosition.BEGINNING;

    public StateStream(Source source, FollowRequest request, Sender sender) {
        this.log = source.log;
        this.names = source.names;
        this.store = source.store;
        this.others = source.others;
        this.ticker = source.ticker;
        this.quiet = new LaggedPosition(log, ticker, CLOCKS_DIFFER);
        this.request = request;
        this.sender = sender;
        this.begunTicks = ticker.nanos();
    }

    /**
     * Returns when the stream is over.
     *
     * @throws PeerRejectedException if the other filer was forgotten, or away for longer than events are kept
     * @throws IOException if the other filer has disconnected, or the store failed
     */
    public void run(BooleanSupplier isOver) throws NamespaceException, IOException {
        log.recordVersions();
        position = log.validNanos(new LogPosition(request.getSinceNs(), request.getStart()));
        if (position != 0 && position < log.droppedUntilNanos()) {
            throw new PeerRejectedException("it was offline longer than the change log retention");
        }
        others.add(request.getSignature(), "");
        // A filer of an earlier release does not say that its position is from before a power loss.
        if (position > log.settledNanos()) position = log.openedNanos();
        if (position == 0) position = copy();
        mark();
        begunNanos = log.settledMovesNanos();
        while (!isOver.getAsBoolean()) {
            awaitEvents(sendPage());
        }
    }

    /**
     * Begins a part of the stream that ends at this moment, also if clients write all the time. After this part the other filer has the
     * state of this moment, and knows which of its own changes were applied here by then.
     */
    private void mark() throws IOException {
        appliedAtMark = PeerFollower.position(store, request.getSignature());
        markNanos = log.settledMovesNanos();
    }

    /** @param wasComplete if not, it also ends when the last rename has its events */
    private void awaitEvents(boolean wasComplete) throws IOException {
        long begin = ticker.nanos();
        try {
            while (!log.isAnyAfter(position) && wasComplete == isComplete() && ticker.since(begin).compareTo(IDLE) < 0) {
                log.awaitAfter(position, wasComplete ? IDLE : RENAMING);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("filer is shutting down");
        }
    }

    /** @return the position from which on changes are to be sent */
    private long copy() throws NamespaceException, IOException {
        long begin = log.settledNanos();
        Page page = new Page(0);
        names.walk(EntryPath.ROOT, new TreeVisitor() {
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
        // Another filer may still send an old state of a path that was deleted here.
        int[] events = new int[1];
        log.read(0, event -> {
            if (event.getTsNs() > begin) return false;
            for (EntryPath path : EventPaths.of(event)) {
                // So it is for all events from before the first filer followed this one.
                if (log.version(path).equals(EntryVersion.NONE)) continue;
                PathState state = state(path, EventNotification.getDefaultInstance());
                if (!state.hasEntry() && state.hasVersion()) page.add(state);
            }
            // Also if it is empty: the other filer gives up when nothing comes for long.
            if (++events[0] % EVENTS_IN_PAGE == 0) page.flush();
            return true;
        });
        page.send(LogPosition.BEGINNING);
        return begin;
    }

    /**
     * Whether the other filer has everything now. While the contents of a renamed directory still get their events, its old path seems to
     * have contents there.
     */
    private boolean isComplete() {
        // In this order: the events of one that ends in between are seen.
        return !log.moves().isAny() && !log.isAnyAfter(position);
    }

    /**
     * Sends the paths of the next events, or that there are none.
     *
     * @return whether that was all
     */
    private boolean sendPage() throws IOException {
        Map<EntryPath, EventNotification> changed = new LinkedHashMap<>();
        int[] events = new int[1];
        log.read(position, event -> {
            position = event.getTsNs();
            if (!isKnown(event)) EventPaths.of(event).forEach(path -> changed.put(path, event.getEventNotification()));
            return ++events[0] < EVENTS_IN_PAGE;
        });
        List<PathState> states = new ArrayList<>();
        List<PathState> losses = new ArrayList<>();
        collect(changed, states, losses);
        // First, because everything that was done here before is in the states, or makes them incomplete.
        LogPosition applied = PeerFollower.position(store, request.getSignature());
        // Waits for changes that are being written.
        if (!log.isAnyAfter(position)) log.settledNanos();
        boolean isComplete = isComplete();
        // Or a filer that is quiet for long would seem to have been away. Not the latest one, because the clock may be behind after a
        // restart.
        if (isComplete) position = Math.max(position, quiet.nanos());
        boolean hasPassedMark = isComplete || position >= markNanos;
        Page page = new Page(position);
        for (PathState state : states) page.add(state);
        for (PathState state : losses) page.add(state);
        page.states.setCaughtUp(position >= begunNanos).setComplete(isComplete).setPassedMark(hasPassedMark);
        page.send(isComplete ? applied : hasPassedMark ? appliedAtMark : LogPosition.BEGINNING);
        if (hasPassedMark || markNanos == Long.MAX_VALUE) mark();
        if (begunNanos == Long.MAX_VALUE) begunNanos = log.settledMovesNanos();
        return isComplete;
    }

    /**
     * Reads the states of changed paths. If a file was renamed since, its new path comes along, and before the old one: else the other
     * filer would have the data nowhere for a while, and might delete it.
     *
     * @param losses gets the states of paths that have lost data
     */
    private void collect(Map<EntryPath, EventNotification> changed, List<PathState> states, List<PathState> losses) throws IOException {
        Map<EntryPath, EventNotification> next = changed;
        Set<EntryPath> seen = new HashSet<>(changed.keySet());
        while (!next.isEmpty()) {
            Map<EntryPath, EventNotification> renamed = new LinkedHashMap<>();
            for (Map.Entry<EntryPath, EventNotification> each : next.entrySet()) {
                PathState state = state(each.getKey(), each.getValue());
                EventNotification change = each.getValue();
                List<FileChunk> data = (change.hasNewEntry() ? change.getNewEntry() : change.getOldEntry()).getChunksList();
                List<FileChunk> here = state.getEntry().getChunksList();
                boolean hasData = here.equals(data) || here.containsAll(data);
                (hasData && state.hasEntry() ? states : losses).add(state);
                Set<EntryPath> places = new LinkedHashSet<>();
                if (!state.hasEntry()) log.moves().placeOf(each.getKey()).ifPresent(places::add);
                for (String path : hasData ? Set.<String>of() : log.renamedData().pathsOf(data)) {
                    if (!path.equals(RenamedData.MORE)) places.add(EntryPath.parse(path));
                }
                for (EntryPath path : places) if (seen.add(path)) renamed.put(path, change);
            }
            next = renamed;
        }
    }

    /**
     * Whether the other filer is known to have a change. It may have lost changes of its own in a power loss, and this filer may still be
     * applying some of them when the stream begins.
     */
    private boolean isKnown(SubscribeMetadataResponse event) {
        if (sinceKnown == Long.MAX_VALUE && ticker.since(begunTicks).compareTo(STILL_ARRIVING) >= 0) sinceKnown = log.settledNanos();
        return event.getTsNs() > sinceKnown && event.getEventNotification().getSignaturesList().contains(request.getSignature());
    }

    private PathState state(EntryPath path, EventNotification change) throws IOException {
        EntryVersion version;
        Optional<Entry> entry;
        int tries = 0;
        // A newer entry with this version could stay different from that of other filers, if a power loss here undid its change.
        do {
            version = log.version(path);
            entry = names.find(path);
        } while (++tries < TRIES && !log.version(path).equals(version));
        PathState.Builder state = PathState.newBuilder().setPath(path.toString())
                .addAllSignatures(change.getSignaturesList()).setIsFromOtherCluster(change.getIsFromOtherCluster());
        if (!version.equals(EntryVersion.NONE)) state.setVersion(version.toWire());
        if (entry.isPresent()) state.setEntry(entry.get()).addAllRenamedPaths(log.renamedData().pathsOf(entry.get().getChunksList()));
        ByteString link = change.getOldEntry().getHardLinkId();
        if (!link.isEmpty() && !link.equals(state.getEntry().getHardLinkId())) {
            state.setLinkId(link).setLinkState(store.value(link).orElse(ByteString.EMPTY));
        }
        return state.build();
    }

    /** States that are sent together. */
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
            if (states.getStatesCount() >= EVENTS_IN_PAGE) flush();
        }

        /** Sends what there is; the position only follows with the last part. */
        private void flush() throws IOException {
            sender.send(states.build());
            states = PathStates.newBuilder();
            bytes = 0;
        }

        void send(LogPosition applied) throws IOException {
            sender.send(states.setPositionNs(position).setStart(log.position(position).start())
                    .setAppliedNs(applied.nanos()).setAppliedStart(applied.start()).build());
        }
    }
}
