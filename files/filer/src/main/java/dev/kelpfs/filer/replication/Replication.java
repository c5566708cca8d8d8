package dev.kelpfs.filer.replication;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.filesystem.data.PeerRejectedException;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.FollowedFiler;
import dev.kelpfs.wire.kelp.KnownFiler;
import dev.kelpfs.wire.kelp.ReplicationStatus;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates from the other filers in the group, which are discovered through the masters. A filer without a group runs
 * standalone. Thread-safe.
 */
public final class Replication implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Replication.class);
    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CONFLICT_CHECK_INTERVAL = Duration.ofSeconds(10);

    /**
     * The dependencies of replication.
     *
     * @param knownFilers tracks the known filers
     * @param channels channels to other filers; owned by the caller and closed after this object
     */
    public record Parts(
            Namespace namespace,
            ChangeLog log,
            EntryStore store,
            KnownFilers knownFilers,
            RpcChannels channels,
            Ticker ticker) {}

    private final Parts parts;
    private final OtherFilers filers;
    private final String group;
    /** Followers by peer address. */
    private final Map<String, PeerFollower> peers = new ConcurrentSkipListMap<>();

    private volatile boolean isClosed;
    private Optional<PeriodicTask> task = Optional.empty();
    /** The most recently logged conflict. Accessed only by the periodic task. */
    private String reportedConflict = "";

    /**
     * Creates the replication component.
     *
     * @param group the filer group, or empty for none
     */
    public Replication(Parts parts, KelpClient masters, String group) {
        this.parts = parts;
        this.filers = new OtherFilers(masters, parts.channels(), group);
        this.group = group;
    }

    /**
     * Catches up with all reachable filers. Must complete before this filer serves requests, because a client that
     * modified a stale file would resurrect the old state on all filers. Changes from unreachable filers are applied
     * when they recover.
     *
     * @throws IOException if all peers reject this filer because it was offline too long, or if it has no group and
     *     conflicts with another filer; the message explains how to fix the problem
     */
    public void catchUp() throws IOException {
        if (group.isEmpty()) {
            Optional<String> conflict = filers.conflict(parts.log().signature());
            if (conflict.isPresent()) throw new IOException(conflict.get());
            for (KnownFiler known : parts.knownFilers().list()) {
                LOG.warn(
                        "data of deleted files is not being reclaimed: without -filerGroup, this filer cannot tell"
                                + " whether filer {} still needs it; if that filer is permanently gone, run cluster.filers"
                                + " -forget={} in weed shell",
                        known.getAddress(),
                        Integer.toHexString(known.getSignature()));
            }
            return;
        }
        Set<String> addresses = new LinkedHashSet<>();
        filers.list().forEach(peer -> addresses.add(peer.toString()));
        // Also try previously known peers, because the masters may not be reachable yet.
        parts.knownFilers().list().stream()
                .map(KnownFiler::getAddress)
                .filter(address -> !address.isEmpty())
                .forEach(addresses::add);
        Optional<PeerRejectedException> rejection = Optional.empty();
        boolean isAccepted = false;
        for (String address : addresses) {
            try (PeerFollower follower = new PeerFollower(ServerAddress.parse(address), parts)) {
                LOG.info("catching up from filer {} before serving requests", address);
                follower.copy();
                LOG.info("applied {} changes from filer {}", follower.status().getApplied(), address);
                isAccepted |= follower.isAccepted();
            } catch (PeerRejectedException e) {
                rejection = Optional.of(e);
            } catch (IOException e) {
                LOG.warn(
                        "serving without the latest changes from filer {};"
                                + " they will be applied once replication resumes: {}",
                        address,
                        e.getMessage());
            }
        }
        if (rejection.isPresent() && !isAccepted) throw rejection.get();
    }

    /**
     * Evicts a filer that is permanently gone. This filer stops waiting for the evicted one, which cannot rejoin with
     * its stale metadata.
     *
     * @param filer the filer's address, or its signature in hexadecimal
     * @return FAILED_PRECONDITION if the filer is still responding, NOT_FOUND if it is unknown, or empty on success
     */
    public Optional<Status> forget(String filer) throws IOException {
        boolean isForgotten = false;
        for (KnownFiler known : parts.knownFilers().list()) {
            if (!matches(known, filer)) continue;
            PeerFollower follower = peers.get(known.getAddress());
            if (follower != null && follower.status().getSignature() == known.getSignature()) {
                if (follower.status().getProblem().isEmpty()) {
                    return Optional.of(Status.FAILED_PRECONDITION.withDescription(
                            "filer " + filer + " is still running; stop it first"));
                }
                peers.remove(known.getAddress());
                follower.close();
            }
            parts.knownFilers().forget(known.getSignature());
            isForgotten = true;
        }
        return isForgotten ? Optional.empty() : Optional.of(Status.NOT_FOUND.withDescription("unknown filer " + filer));
    }

    /**
     * Returns whether {@code filer} is the known filer's signature or address. The address may be given with or without
     * the gRPC port, since listings show both forms.
     */
    private static boolean matches(KnownFiler known, String filer) {
        if (filer.equals(Integer.toHexString(known.getSignature()))) return true;
        if (known.getAddress().isEmpty()) return false;
        ServerAddress address = ServerAddress.parse(known.getAddress());
        return filer.equals(address.http()) || filer.equals(address.withBothPorts());
    }

    /**
     * Starts following the other filers.
     *
     * @param self this filer's address as registered with the masters
     */
    public void start(ServerAddress self) {
        task = Optional.of(
                group.isEmpty()
                        ? new PeriodicTask(
                                        "filer discovery",
                                        Thread.ofVirtual()
                                                .name("kelp-filer-conflicts")
                                                .factory(),
                                        parts.ticker(),
                                        CONFLICT_CHECK_INTERVAL,
                                        this::reportConflicts)
                                .start()
                        : new PeriodicTask(
                                        "filer discovery",
                                        Thread.ofVirtual()
                                                .name("kelp-filer-replication")
                                                .factory(),
                                        parts.ticker(),
                                        DISCOVERY_INTERVAL,
                                        () -> followOthers(self))
                                .startImmediately());
    }

    private void followOthers(ServerAddress self) {
        for (ServerAddress peer : filers.list()) {
            if (!peer.isSameServer(self)) peers.computeIfAbsent(peer.toString(), added -> follow(peer));
        }
        parts.log().rejectChanges(rejection());
    }

    /**
     * Logs conflicts missed at startup: filers that start simultaneously do not see each other before they begin
     * serving.
     */
    private void reportConflicts() {
        String conflict = filers.conflict(parts.log().signature()).orElse("");
        if (!conflict.isEmpty() && !conflict.equals(reportedConflict)) LOG.error("{}", conflict);
        reportedConflict = conflict;
    }

    /**
     * Returns the reason for rejecting writes, or an empty string if writes are allowed. An evicted filer must reject
     * writes because its peers would never receive them.
     */
    private String rejection() {
        // Do not require an active stream: applying a peer's first changes fails as long as writes are rejected.
        if (peers.values().stream().anyMatch(PeerFollower::isAccepted)) return "";
        return peers.values().stream()
                .filter(PeerFollower::isRejected)
                .map(peer -> peer.status().getProblem())
                .findFirst()
                .orElse("");
    }

    private PeerFollower follow(ServerAddress peer) {
        PeerFollower follower = new PeerFollower(peer, parts);
        follower.start();
        return follower;
    }

    public ReplicationStatus status() {
        ReplicationStatus.Builder status =
                ReplicationStatus.newBuilder().setSignature(parts.log().signature());
        Set<Integer> followed = new HashSet<>();
        for (PeerFollower peer : peers.values()) {
            status.addFollowed(peer.status());
            followed.add(peer.status().getSignature());
        }
        for (KnownFiler known : parts.knownFilers().list()) {
            if (followed.contains(known.getSignature())) continue;
            String store = Integer.toHexString(known.getSignature());
            status.addFollowed(FollowedFiler.newBuilder()
                    .setAddress(known.getAddress())
                    .setSignature(known.getSignature())
                    .setBehindMillis(-1)
                    .setProblem("its store " + store + " is offline, which blocks reclaiming the data of deleted files;"
                            + " if it is permanently gone, run cluster.filers -forget=" + store));
        }
        return status.build();
    }

    /** Returns whether the filer is shutting down, in which case streams to other filers must end. */
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        task.ifPresent(PeriodicTask::close);
        peers.values().forEach(PeerFollower::close);
    }
}
