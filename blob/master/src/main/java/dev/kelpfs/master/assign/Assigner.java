package dev.kelpfs.master.assign;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.growth.Growth;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.ids.FileKeys;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.placement.PlacementRule;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.Suspicions;
import dev.kelpfs.master.topology.WritableVolume;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Assigns file ids, each consisting of a writable volume, a key and a cookie. Thread-safe. */
public final class Assigner {
    private static final int MAX_WAITING = 1000;
    /** Fallback poll interval for waiting requests, in case a change notification is missed. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long a request waits for a new volume on other servers before it accepts a suspect one. */
    private static final Duration MAX_SUSPECT_WAIT = Duration.ofSeconds(1);

    private final LiveTopology topology;
    private final FileKeys keys;
    private final VolumeGrower grower;
    private final AssignWaitPolicy waitPolicy;
    private final Supplier<Duration> leaderAge;
    private final BooleanSupplier mayAssign;
    private final Ticker ticker;
    private final RandomGenerator placementRandom;
    private final StripedRandom random;
    private final Runnable onFailure;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);

    /**
     * Creates an assigner.
     *
     * @param leaderAge supplies how long this master has been the leader
     * @param mayAssign returns false while another master could be the leader; checked for every assignment, so it must
     *     not block
     * @param placementRandom the random source for volume placement; must be thread-safe
     * @param random generates cookies, so it must be unpredictable
     * @param onFailure called for every request that could not be served, even after waiting
     */
    public Assigner(
            LiveTopology topology,
            FileKeys keys,
            VolumeGrower grower,
            AssignWaitPolicy waitPolicy,
            Supplier<Duration> leaderAge,
            BooleanSupplier mayAssign,
            Ticker ticker,
            RandomGenerator placementRandom,
            StripedRandom random,
            Runnable onFailure) {
        this.topology = topology;
        this.keys = keys;
        this.grower = grower;
        this.waitPolicy = waitPolicy;
        this.leaderAge = leaderAge;
        this.mayAssign = mayAssign;
        this.ticker = ticker;
        this.placementRandom = placementRandom;
        this.random = random;
        this.onFailure = onFailure;
    }

    /** Assigns from existing volumes and keys without blocking, or returns empty if the request would have to wait. */
    public Optional<AssignOutcome.Assigned> assignNow(AssignOptions options) {
        return assignNow(options, false);
    }

    private Optional<AssignOutcome.Assigned> assignNow(AssignOptions options, boolean acceptsSuspect) {
        Optional<WritableVolume> picked = pick(options);
        if (picked.isEmpty() || (picked.get().isSuspect() && !acceptsSuspect)) return Optional.empty();
        OptionalLong first = keys.take(options.count());
        // Checked last, because a request that waited for volumes or keys may have outlived the leader lease.
        if (first.isEmpty() || !mayAssign.getAsBoolean()) return Optional.empty();
        WritableVolume volume = picked.get();
        volume.addPending(options.count(), options.fileBytes());
        if (options.growVolumes() > 0) topology.setRequestedWritable(options.key(), options.growVolumes());
        if (volume.isCrowded()) grower.growIfCrowded(options.growth());
        else if (volume.isInUse()) grower.growIfSmall(options.growth());
        FileId id = new FileId(volume.volume(), new NeedleKey(first.getAsLong()), new Cookie(random.bits()));
        return Optional.of(new AssignOutcome.Assigned(id, options.count(), volume.locations()));
    }

    /**
     * Assigns file ids. If there is no writable volume, triggers volume growth and waits as long as
     * {@link AssignWaitPolicy} allows.
     *
     * @param abandoned polled periodically; returns true if the client has stopped waiting
     */
    public AssignOutcome assign(AssignOptions options, BooleanSupplier abandoned) throws InterruptedException {
        Optional<AssignOutcome.Assigned> immediate = assignNow(options);
        if (immediate.isPresent()) return immediate.get();
        AssignOutcome outcome = assignWithinLimit(options, abandoned);
        if (!(outcome instanceof AssignOutcome.Assigned)) onFailure.run();
        return outcome;
    }

    private AssignOutcome assignWithinLimit(AssignOptions options, BooleanSupplier abandoned)
            throws InterruptedException {
        if (!waiting.tryAcquire())
            return new AssignOutcome.RetryLater(MAX_WAITING + " requests are already waiting for volumes", 1);
        try {
            return assignWithWait(options, abandoned);
        } finally {
            waiting.release();
        }
    }

    private AssignOutcome assignWithWait(AssignOptions options, BooleanSupplier abandoned) throws InterruptedException {
        long arrived = ticker.nanos();
        Growth growth = null;
        awaitUnsuspectedVolume(options, arrived);
        while (true) {
            long version = topology.changeSignal().version();
            Optional<AssignOutcome.Assigned> now = assignNow(options, true);
            if (now.isPresent()) return now.get();
            if (!mayAssign.getAsBoolean()) return new AssignOutcome.NotLeading();
            // Stop waiting on a growth operation with different placement constraints, since its volumes may not suit
            // this request.
            if (growth != null && isIrrelevant(growth, options)) growth = null;
            if (growth == null && lacksWritableVolume(options)) growth = joinOrStartGrowth(options);
            Duration waited = ticker.since(arrived);
            switch (waitPolicy.next(situation(options, growth), leaderAge.get(), waited)) {
                case AssignWaitPolicy.Step.Respond(var outcome) -> {
                    return outcome;
                }
                case AssignWaitPolicy.Step.Wait(var maxWait, var growAgain) -> {
                    if (growAgain) growth = null;
                    Duration pause = maxWait.compareTo(POLL_INTERVAL) < 0 ? maxWait : POLL_INTERVAL;
                    topology.changeSignal().await(version, pause.toNanos());
                }
            }
            if (abandoned.getAsBoolean()) return new AssignOutcome.RetryLater("the client abandoned the request", 1);
        }
    }

    /** If all suitable volumes are suspect and other servers can host one, creates it and waits briefly for it. */
    private void awaitUnsuspectedVolume(AssignOptions options, long arrived) throws InterruptedException {
        if (!hasOnlySuspectVolumes(options)
                || !new Suspicions(topology).sparesAnyServer(options.key().diskType())
                || !(choose(options) instanceof PlacementResult.Chosen)) return;
        Optional<Growth> growth = grower.growOneMore(options.growth());
        while (growth.isPresent()) {
            long version = topology.changeSignal().version();
            Duration left = MAX_SUSPECT_WAIT.minus(ticker.since(arrived));
            boolean isComing = !growth.get().isDone() || topology.isWaitingForRegistry(options.key());
            if (!isComing || !left.isPositive() || !hasOnlySuspectVolumes(options)) return;
            topology.changeSignal().await(version, left.toNanos());
        }
    }

    private boolean hasOnlySuspectVolumes(AssignOptions options) {
        return pick(options).filter(WritableVolume::isSuspect).isPresent();
    }

    private Optional<WritableVolume> pick(AssignOptions options) {
        return topology.writable(options.key()).pick(options.constraints(), random::below);
    }

    private static boolean isIrrelevant(Growth growth, AssignOptions options) {
        return (growth.isDone() || growth.isWaitingForServers())
                && !growth.request().constraints().equals(options.constraints());
    }

    private boolean lacksWritableVolume(AssignOptions options) {
        return pick(options).isEmpty();
    }

    /**
     * Joins the growth operation in progress, or starts one if a valid placement exists. Otherwise returns null, and
     * {@link #situation} determines the reason.
     */
    private @Nullable Growth joinOrStartGrowth(AssignOptions options) {
        Optional<Growth> running = grower.findRunning(options.growth());
        if (running.isPresent()) return running.get();
        return !grower.isDisabled() && choose(options) instanceof PlacementResult.Chosen
                ? grower.grow(options.growth())
                : null;
    }

    /** Checks whether the servers could host a new volume now. */
    private PlacementResult choose(AssignOptions options) {
        return PlacementRule.choose(
                topology.candidates(options.key().diskType()), options.constraints(), placementRandom);
    }

    private AssignWaitPolicy.Situation situation(AssignOptions options, @Nullable Growth growth) {
        if (growth != null
                && growth.result() instanceof Growth.Result.Impossible(var reason)
                && isWithoutServers(options)) {
            return new AssignWaitPolicy.Situation.NoServer(options, reason);
        }
        if (growth != null) return new AssignWaitPolicy.Situation.Growing(options, growth.result());
        if (!lacksWritableVolume(options)) return new AssignWaitPolicy.Situation.WaitingForKeys();
        if (topology.isWaitingForRegistry(options.key()))
            return new AssignWaitPolicy.Situation.WaitingForRegistry(options);
        if (grower.isDisabled()) return new AssignWaitPolicy.Situation.GrowthDisabled(options);
        return switch (choose(options)) {
            case PlacementResult.Impossible(var reason)
            when isWithoutServers(options) -> new AssignWaitPolicy.Situation.NoServer(options, reason);
            case PlacementResult.Impossible(var reason) ->
                new AssignWaitPolicy.Situation.Impossible(options, reason, isDataCenterKnown(options));
            case PlacementResult.NoSlots(var reason) -> new AssignWaitPolicy.Situation.NoSlots(options, reason);
            case PlacementResult.Unavailable(var reason) -> new AssignWaitPolicy.Situation.Unavailable(options, reason);
            // A suitable server has just connected; the next iteration starts volume growth.
            case PlacementResult.Chosen _ ->
                new AssignWaitPolicy.Situation.Growing(options, new Growth.Result.Running());
        };
    }

    private boolean isWithoutServers(AssignOptions options) {
        return options.constraints().dataCenter().isEmpty()
                && topology.candidates(options.key().diskType()).isEmpty();
    }

    private boolean isDataCenterKnown(AssignOptions options) {
        String requested = options.constraints().dataCenter();
        return requested.isEmpty()
                || topology.candidates(options.key().diskType()).stream()
                        .anyMatch(candidate -> candidate.dataCenter().equals(requested));
    }
}
