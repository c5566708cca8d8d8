package dev.kelpfs.master.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.FilerRegistry;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.watch.ClusterMembers;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import io.grpc.Status;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the metadata stores that filers have served in this cluster. Volume data may be referenced only by a stopped
 * filer, so orphan cleanup must first check that every store is online. Thread-safe.
 */
public final class FilerStoreTracker {
    private static final Logger LOG = LoggerFactory.getLogger(FilerStoreTracker.class);
    private static final int MAX_KNOWN = 1000;

    private final StateLog log;
    private final Supplier<List<ClusterMembers.Filer>> connected;
    private final InstantSource clock;
    /** Registry keys of the stores served at any point during this term. */
    @GuardedBy("this")
    private final Set<String> seen = new HashSet<>();
    /** Keys of stores that are being removed. Prevents a change based on a stale read from resurrecting them. */
    @GuardedBy("this")
    private final Set<String> removed = new HashSet<>();
    /** The last change proposed by {@link #reconcile}. */
    @GuardedBy("this")
    private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);

    /**
     * Creates the tracker.
     *
     * @param connected supplies the currently connected filers
     */
    public FilerStoreTracker(StateLog log, Supplier<List<ClusterMembers.Filer>> connected, InstantSource clock) {
        this.log = log;
        this.connected = connected;
        this.clock = clock;
    }

    /**
     * Proposes any registry changes to the log. Call when a filer connects, and periodically to retry failed proposals.
     * Never blocks.
     *
     * @param gracePeriodOver whether this master has been leader long enough to treat filers that have not connected as
     *     offline
     */
    public synchronized void reconcile(boolean gracePeriodOver) {
        Map<String, List<RegisteredFiler>> served = served();
        Map<String, RegisteredFiler> known = known();
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder();
        served.forEach((key, filers) -> {
            RegisteredFiler before = known.get(key);
            if (before != null && filers.contains(before)) return;
            if (before != null || known.size() < MAX_KNOWN) change.addFilers(filers.getFirst());
            else if (!seen.contains(key)) warnLimitReached(filers.getFirst(), known.size());
        });
        seen.addAll(served.keySet());
        known.forEach((key, filer) -> {
            if (served.containsKey(key) || removed.contains(key)) return;
            if (filer.getAwaySinceEpochSeconds() != 0 || (!gracePeriodOver && !seen.contains(key))) return;
            change.addFilers(
                    filer.toBuilder().setAwaySinceEpochSeconds(clock.instant().getEpochSecond()));
        });
        if (change.getFilersCount() > 0) proposed = log.propose(StateCommands.changeRegistry(change.build()));
    }

    private static void warnLimitReached(RegisteredFiler filer, int known) {
        LOG.warn(
                "Filer {} will not be tracked while offline because {} filers are already tracked;"
                        + " check cluster.ps and remove retired filers with cluster.forget -filer=<host:port>",
                describe(filer),
                known);
    }

    /** Returns all metadata stores ever served, except those removed by an operator. */
    public List<KnownNames> list() {
        Map<String, List<RegisteredFiler>> served = served();
        Map<String, RegisteredFiler> known = known();
        // Include filers that have only just connected.
        served.forEach((key, filers) -> known.putIfAbsent(key, filers.getFirst()));
        List<KnownNames> all = new ArrayList<>();
        known.forEach((key, filer) -> all.add(KnownNames.newBuilder()
                .setFiler(filer)
                .setServed(served.containsKey(key))
                .build()));
        return all;
    }

    /** Returns descriptions of the filers whose metadata store no connected filer serves. */
    public List<String> unserved() {
        return list().stream()
                .filter(store -> !store.getServed())
                .map(store -> describe(store.getFiler()))
                .toList();
    }

    /**
     * Removes a permanently lost metadata store from the registry. If a filer serves the store again, it is registered
     * as new.
     *
     * @param filer the filer's HTTP {@code host:port}, or its store signature in hex
     * @throws IOException with the reason if nothing was removed
     */
    public void forget(String filer) throws IOException, InterruptedException {
        List<KnownNames> matching = matching(filer);
        if (matching.isEmpty()) {
            // The filer may have disconnected before its registration was committed.
            awaitProposed();
            matching = matching(filer);
        }
        if (matching.isEmpty())
            throw new IOException("unknown filer " + filer + "; run cluster.ps to list offline filers");
        List<RegisteredFiler> offline = matching.stream()
                .filter(store -> !store.getServed())
                .map(KnownNames::getFiler)
                .toList();
        if (offline.isEmpty()) {
            throw new IOException(
                    "filer " + filer + " is connected; stop it first",
                    ErrorCode.STILL_CONNECTED.asException(Status.FAILED_PRECONDITION));
        }
        List<String> keys = offline.stream().map(FilerRegistry::key).toList();
        CompletableFuture<?> removal;
        synchronized (this) {
            removed.addAll(keys);
            removal = log.propose(StateCommands.changeRegistry(ChangeRegistry.newBuilder()
                    .addAllFilers(offline.stream()
                            .map(store -> store.toBuilder().setForgotten(true).build())
                            .toList())
                    .build()));
        }
        try {
            CommitWaiter.await(removal);
        } finally {
            synchronized (this) {
                keys.forEach(removed::remove);
            }
        }
    }

    /**
     * Stores a filer group's record if it has the next version.
     *
     * @return the group's current record
     */
    public FilerGroupRecord updateGroup(FilerGroupRecord record) throws IOException, InterruptedException {
        if (record.getVersion() == 1
                && log.read(state -> state.filers().groups().size()) >= MAX_KNOWN) {
            throw new IOException("the masters already track " + MAX_KNOWN
                    + " filer groups; remove retired filers with cluster.forget -filer=<host:port>");
        }
        if (record.getVersion() > 0) {
            CommitWaiter.await(log.propose(StateCommands.changeRegistry(
                    ChangeRegistry.newBuilder().addFilerGroups(record).build())));
        }
        return log.read(state -> state.filers().group(record.getGroup()));
    }

    private List<KnownNames> matching(String filer) {
        return list().stream().filter(store -> matches(store.getFiler(), filer)).toList();
    }

    private void awaitProposed() throws InterruptedException {
        CompletableFuture<?> last;
        synchronized (this) {
            last = proposed;
        }
        try {
            last.get();
        } catch (ExecutionException e) {
            LOG.debug("filer registry change was not committed", e);
        }
    }

    private Map<String, RegisteredFiler> known() {
        return log.read(state -> {
            Map<String, RegisteredFiler> known = new LinkedHashMap<>();
            state.filers().all().forEach(filer -> known.put(FilerRegistry.key(filer), filer));
            return known;
        });
    }

    /** Returns the connected filers, grouped by the registry key of the store they serve. */
    private Map<String, List<RegisteredFiler>> served() {
        Map<String, List<RegisteredFiler>> served = new LinkedHashMap<>();
        for (ClusterMembers.Filer each : connected.get()) {
            RegisteredFiler filer = RegisteredFiler.newBuilder()
                    .setStore(each.store())
                    .setGroup(each.group())
                    .setAddress(each.address())
                    .build();
            served.computeIfAbsent(FilerRegistry.key(filer), store -> new ArrayList<>())
                    .add(filer);
        }
        return served;
    }

    private static boolean matches(RegisteredFiler known, String filer) {
        if (known.getStore() != 0 && filer.equals(Integer.toHexString(known.getStore()))) return true;
        return filer.equals(known.getAddress()) || filer.equals(http(known));
    }

    private static String describe(RegisteredFiler filer) {
        return http(filer) + (filer.getGroup().isEmpty() ? "" : " in group " + filer.getGroup());
    }

    /**
     * Returns the filer's HTTP address, or the raw value if it cannot be parsed. SeaweedFS filers may report arbitrary
     * text.
     */
    private static String http(RegisteredFiler filer) {
        return ServerAddress.tryParse(filer.getAddress())
                .map(ServerAddress::http)
                .orElse(filer.getAddress());
    }
}
