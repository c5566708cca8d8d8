package dev.kelpfs.filer.replication;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filesystem.data.PeerRejectedException;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.changelog.LogPosition;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.kelp.FilerReplicationGrpc;
import dev.kelpfs.wire.kelp.FollowRequest;
import dev.kelpfs.wire.kelp.FollowedFiler;
import dev.kelpfs.wire.kelp.PathStates;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the changes of one peer filer on a dedicated thread. The position in the peer's log is persisted locally and
 * may lag, which is safe because reapplying a state is idempotent.
 */
final class PeerFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerFollower.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(1);
    private static final long CONFIGURATION_TIMEOUT_SECONDS = 5;
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);
    private static final long NEVER = -1;

    private final ServerAddress address;
    private final Replication.Parts parts;
    private final Thread thread;
    private final Context.CancellableContext calls = Context.ROOT.withCancellation();
    private LogPosition saved = LogPosition.BEGINNING;
    private long savedNanos;
    private volatile int signature;
    private volatile ReceivedStates states;
    /** Number of changes applied from previous streams. */
    private final AtomicLong appliedBefore = new AtomicLong();

    private volatile long completeNanos;
    private volatile boolean wasComplete;
    /** Ticker time at which the current stream last passed a sync mark, or 0 if it has not passed one yet. */
    private long markTicks;
    /** Time at which the last message was received or applied. */
    private volatile long messageNanos;

    private volatile String problem = "not connected yet";
    private volatile boolean isRejected;
    private volatile boolean isAccepted;
    /** Whether this filer had followed the peer before the current stream. */
    private boolean wasFollowedBefore;

    PeerFollower(ServerAddress address, Replication.Parts parts) {
        this.address = address;
        this.parts = parts;
        this.thread = Thread.ofVirtual().name("kelp-filer-follows-" + address).unstarted(this::run);
        this.savedNanos = parts.ticker().nanos();
        this.messageNanos = savedNanos;
        this.states = received(parts);
    }

    private static ReceivedStates received(Replication.Parts parts) {
        return new ReceivedStates(parts.namespace(), parts.knownFilers(), Executors::newVirtualThreadPerTaskExecutor);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                String failure = tryFollow();
                if (!calls.isCancelled() && !failure.equals(problem)) {
                    problem = failure;
                    LOG.warn("cannot replicate from filer {}; retrying every second: {}", address, problem);
                }
                parts.ticker().sleep(RETRY_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Follows the peer until the stream ends.
     *
     * @return the reason it ended
     */
    private String tryFollow() {
        try {
            return calls.call(() -> follow(false));
        } catch (PeerRejectedException e) {
            isRejected = true;
            isAccepted = false;
            return String.valueOf(e.getMessage());
        } catch (StatusRuntimeException e) {
            return GrpcStatusText.of(e.getStatus());
        } catch (Exception e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Copies the peer's current state and blocks until it has been applied. */
    void copy() throws IOException {
        Context.CancellableContext copying = calls.withCancellation();
        Thread watch = Thread.ofVirtual().start(() -> cancelWhenIdle(copying));
        try {
            String failure = copying.call(() -> follow(true));
            if (!failure.isEmpty()) throw new IOException(failure);
        } catch (IOException e) {
            throw e;
        } catch (StatusRuntimeException e) {
            throw new IOException(GrpcStatusText.of(e.getStatus()), e);
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            watch.interrupt();
            copying.cancel(null);
        }
    }

    /**
     * Cancels the copy if the stream goes idle. A healthy peer sends messages regularly, however large the namespace
     * is.
     */
    private void cancelWhenIdle(Context.CancellableContext copying) {
        try {
            while (parts.ticker().since(messageNanos).compareTo(IDLE_TIMEOUT) < 0)
                parts.ticker().sleep(RETRY_INTERVAL);
            copying.cancel(new IOException("no message received for " + IDLE_TIMEOUT.toSeconds() + " s"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Opens a stream to the peer and applies its messages.
     *
     * @param stopWhenCaughtUp whether to return as soon as this filer has caught up to the start of the stream
     * @return the reason the stream ended, or an empty string once caught up
     */
    private String follow(boolean stopWhenCaughtUp) throws NamespaceException, IOException {
        ManagedChannel channel = parts.channels().to(address);
        int found = SeaweedFilerGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CONFIGURATION_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance())
                .getSignature();
        if (found == parts.log().signature()) {
            return "its metadata store is a copy of this filer's; move one of the two aside, and that filer will"
                    + " resync all metadata";
        }
        signature = found;
        parts.log().recordVersions();
        try {
            parts.knownFilers().add(found, address.toString());
        } catch (PeerRejectedException e) {
            return "rejected by this filer: " + e.getMessage();
        }
        saved = position(parts.store(), signature);
        wasFollowedBefore = saved.nanos() != 0;
        appliedBefore.addAndGet(states.applied());
        states = received(parts);
        markTicks = 0;
        FollowRequest request = FollowRequest.newBuilder()
                .setSignature(parts.log().signature())
                .setSinceNs(saved.nanos())
                .setStart(saved.start())
                .build();
        try {
            Iterator<PathStates> messages =
                    FilerReplicationGrpc.newBlockingStub(channel).follow(request);
            while (messages.hasNext()) {
                PathStates message = messages.next();
                apply(message);
                if (stopWhenCaughtUp && (message.getComplete() || message.getCaughtUp())) return "";
            }
            return "stream closed by the peer";
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case UNIMPLEMENTED -> "it is a SeaweedFS filer; only Kelp filers can replicate from each other";
                case FAILED_PRECONDITION ->
                    throw new PeerRejectedException("filer " + address + " rejected this filer: "
                            + e.getStatus().getDescription());
                default -> throw e;
            };
        }
    }

    private void apply(PathStates message) throws NamespaceException, IOException {
        if (!problem.isEmpty()) {
            LOG.info("replicating from filer {}", address);
            problem = "";
            isRejected = false;
            isAccepted = wasFollowedBefore;
        }
        messageNanos = parts.ticker().nanos();
        long position = states.apply(message);
        messageNanos = parts.ticker().nanos();
        if (message.getComplete() || message.getPassedMark()) {
            // Unless the peer reports that we are fully caught up, we are only in sync as of the previous mark.
            wasComplete |= message.getComplete() || markTicks != 0;
            completeNanos = message.getComplete() ? messageNanos : markTicks;
            markTicks = messageNanos;
            parts.knownFilers().confirm(signature, new LogPosition(message.getAppliedNs(), message.getAppliedStart()));
        }
        if (position != 0) save(new LogPosition(position, message.getStart()));
    }

    private void save(LogPosition position) throws IOException {
        boolean isFirst = position.start() != saved.start() || saved.nanos() == 0;
        if (!position.supersedes(saved)
                || (!isFirst && parts.ticker().since(savedNanos).compareTo(CHECKPOINT_INTERVAL) < 0)) return;
        StoreTransaction change = parts.log().begin();
        change.putValue(positionKey(signature), position.encode());
        parts.log().commit(change);
        saved = position;
        savedNanos = parts.ticker().nanos();
    }

    /** Returns the position up to which a peer's changes have been applied locally. */
    static LogPosition position(EntryStore store, int signature) throws IOException {
        return store.value(positionKey(signature)).map(LogPosition::decode).orElse(LogPosition.BEGINNING);
    }

    /** Returns the key under which the position in a peer's log is stored. */
    static ByteString positionKey(int signature) {
        return ByteString.copyFromUtf8("kelp.followed." + Integer.toHexString(signature));
    }

    /**
     * Returns whether a previously followed peer still accepts this filer. New peers do not count, because they cannot
     * tell whether this filer was offline for too long.
     */
    boolean isAccepted() {
        return isAccepted;
    }

    /** Returns whether the peer has evicted this filer for being offline too long. */
    boolean isRejected() {
        return isRejected;
    }

    FollowedFiler status() {
        long behind = wasComplete ? parts.ticker().since(completeNanos).toMillis() : NEVER;
        return FollowedFiler.newBuilder()
                .setAddress(address.toString())
                .setSignature(signature)
                .setBehindMillis(behind)
                .setApplied(appliedBefore.get() + states.applied())
                .setProblem(problem)
                .build();
    }

    @Override
    public void close() {
        calls.cancel(null);
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
