package dev.kelpfs.master.repair;

import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.kelp.AutoEncoding;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.PostponeRepair;
import dev.kelpfs.wire.kelp.RepairInstructions;
import dev.kelpfs.wire.kelp.RepairState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lets administrators inspect and control the leader's repairs. All overrides except prioritization are kept in the
 * replicated state, so they survive restarts and leader changes. Thread-safe.
 */
public final class RepairControl {
    private static final Duration MAX_POSTPONEMENT = Duration.ofDays(7);
    /** How long to wait for a cancelled repair to stop. Servers normally abort a copy much sooner. */
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MEBI_SHIFT = 20;

    private final StateLog log;
    private final Ticker ticker;
    private final InstantSource clock;
    final RepairList replicas;
    final RepairList shards;
    final RepairList moves;

    public RepairControl(StateLog log, RepairSettings settings, Ticker ticker, InstantSource clock) {
        this.log = log;
        this.ticker = ticker;
        this.clock = clock;
        String initialPauseReason = settings.isEnabled()
                ? "leader just elected; first repair scan pending"
                : "disabled by -repairAfter=0 on the masters";
        this.replicas = new RepairList("Replicated volumes", initialPauseReason, ticker, clock);
        this.shards = new RepairList("Erasure-coded volumes", initialPauseReason, ticker, clock);
        this.moves = new RepairList("Rebalancing", "", ticker, clock);
    }

    /** Returns the running, queued and finished repairs, first for replicas, then for shards, and then any rebalancing. */
    public List<AutomaticRepair> status() {
        RepairOverrides overrides = overrides();
        return Stream.concat(
                        Stream.of(replicas, shards).map(list -> list.status(overrides)),
                        Stream.of(moves.status(overrides)).filter(status -> status.getRepairsCount() > 0))
                .toList();
    }

    RepairOverrides overrides() {
        return RepairOverrides.of(log.read(state -> state.repairs()));
    }

    /** Returns whether a due repair may start now. */
    boolean mayStart(RepairList list, VolumeId volume) {
        RepairOverrides overrides = overrides();
        return !overrides.isPaused()
                && list.mayStart(volume)
                && (list.prioritized().contains(volume)
                        || !overrides.isPostponed(volume, clock.instant().getEpochSecond()));
    }

    /** Like {@link #mayStart}, but for replica reconciliations, which cannot be postponed. */
    boolean mayStartReconciliation(RepairList list, VolumeId volume) {
        return !overrides().isPaused() && list.mayStart(volume);
    }

    <T> RepairOrder<T> applyOverrides(RepairList list, RepairOrder<T> order, Function<T, VolumeId> volume) {
        RepairOverrides overrides = overrides();
        long now = clock.instant().getEpochSecond();
        return order.withOverrides(volume, list.prioritized(), id -> overrides.isPostponed(id, now));
    }

    /**
     * Applies an administrator's change and waits until it takes effect.
     *
     * @return a message describing the new state
     * @throws IOException with the reason if nothing was changed
     */
    public String change(ChangeRepairsRequest request) throws IOException, InterruptedException {
        return switch (request.getChangeCase()) {
            case PAUSED -> request.getPaused() ? pause(request.getBy()) : resume();
            case BYTES_PER_SECOND -> limit(request.getBytesPerSecond());
            case FIRST -> prioritize(new VolumeId(request.getFirst()));
            case POSTPONE -> postpone(request.getPostpone());
            case AUTO_ENCODES -> autoEncode(request.getAutoEncodes());
            case CHANGE_NOT_SET -> throw new IOException("requested repair change is not supported by this release");
        };
    }

    private synchronized void commit(Function<RepairOverrides, RepairInstructions> change) throws IOException {
        CommitWaiter.commit(
                log, StateCommands.instructRepairs(change.apply(overrides())), "repair settings are unchanged");
    }

    private String pause(String by) throws IOException {
        if (overrides().pauseReason().isPresent())
            return "no change: " + overrides().pauseReason().get();
        String name = by.isBlank() ? "an operator" : by.substring(0, Math.min(by.length(), MAX_NAME_LENGTH));
        commit(overrides -> overrides.paused(clock.instant().getEpochSecond(), name));
        int running = replicas.countRunning() + shards.countRunning() + moves.countRunning();
        return "repairs paused until you run cluster.repairs -resume; "
                + (running == 0
                        ? "none are running"
                        : "running repairs (" + running + ") will finish unless you cancel them");
    }

    private String resume() throws IOException {
        if (!overrides().isPaused()) return "no change: repairs were not paused";
        commit(RepairOverrides::resumed);
        return "repairs resumed";
    }

    private String autoEncode(boolean isOn) throws IOException {
        commit(overrides -> overrides.encoding(isOn ? AutoEncoding.AUTO_ENCODING_ON : AutoEncoding.AUTO_ENCODING_OFF));
        return "automatic erasure coding is " + (isOn ? "enabled" : "disabled");
    }

    /** Turns off automatic erasure coding, unless an operator turned it on, because the cluster was not created empty after all. */
    public void volumesAdopted() throws IOException {
        if (overrides().message().getAutoEncoding() == AutoEncoding.AUTO_ENCODING_BY_DEFAULT)
            commit(overrides -> overrides.encoding(AutoEncoding.AUTO_ENCODING_OFF));
    }

    private String limit(long bytesPerSecond) throws IOException {
        if (bytesPerSecond < 0) throw new IOException("rate limit must be at most 2^63 - 1 bytes per second");
        commit(overrides -> overrides.limited(bytesPerSecond));
        return "new repair transfers will be limited to "
                + (bytesPerSecond == 0
                        ? "the rate configured on the masters (-repairMBps)"
                        : (bytesPerSecond >> MEBI_SHIFT) + " MiB/s each");
    }

    private String prioritize(VolumeId volume) throws IOException {
        for (RepairList list : List.of(replicas, shards)) {
            if (list.isWaiting(volume)) clearPostponement(volume);
            if (list.isRunning(volume)) return "volume " + volume + " is already being repaired";
            if (!list.prioritize(volume)) continue;
            int running = list.countRunning();
            return "volume " + volume + " will be repaired next"
                    + (overrides().isPaused() || list.isPaused()
                            ? ", once repairs resume"
                            : running == 0 ? "" : ", after the running repairs (" + running + ") finish");
        }
        throw new IOException(
                "volume " + volume + " has no pending repair; run cluster.repairs to list pending repairs");
    }

    /**
     * Clears the postponement of a prioritized volume, so that a later repair, after another replica is lost, is not
     * delayed.
     */
    private void clearPostponement(VolumeId volume) throws IOException {
        long now = clock.instant().getEpochSecond();
        if (overrides().isPostponed(volume, now)) commit(overrides -> overrides.postponed(volume, 0, now));
    }

    private String postpone(PostponeRepair request) throws IOException, InterruptedException {
        VolumeId volume = new VolumeId(request.getVolumeId());
        long seconds = Integer.toUnsignedLong(request.getSeconds());
        if (seconds == 0 || seconds > MAX_POSTPONEMENT.toSeconds()) {
            throw new IOException(
                    "postponement must be between one second and seven days, got " + seconds + " seconds");
        }
        RepairList list = Stream.of(replicas, shards, moves)
                .filter(each -> each.isRunning(volume) || each.isWaiting(volume))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "volume " + volume + " has no running or pending repair; run cluster.repairs to list repairs"));
        if (list.isReconciliation(volume)) {
            throw new IOException("replicas of volume " + volume
                    + " are being reconciled; this finishes quickly and cannot be postponed or cancelled");
        }
        long now = clock.instant().getEpochSecond();
        commit(overrides -> overrides.postponed(volume, now + seconds, now));
        list.deprioritize(volume);
        String until = "it will not start before " + Instant.ofEpochSecond(now + seconds)
                + " unless you run cluster.repairs -first=" + volume;
        if (!list.isRunning(volume)) return "repair of volume " + volume + " postponed; " + until;
        list.cancellation(volume).ifPresent(cancellation -> cancellation.cancel());
        if (!new Polling(ticker, CANCEL_TIMEOUT, POLL_INTERVAL).until(() -> !list.isRunning(volume))) {
            throw new IOException("repair of volume " + volume + " is still running " + CANCEL_TIMEOUT.toSeconds()
                    + " s after cancellation; see cluster.repairs. Once it has stopped, " + until);
        }

        boolean isDone = list.lastFinished(volume)
                .filter(repair -> repair.getState() == RepairState.REPAIR_DONE)
                .isPresent();
        return isDone
                ? "repair of volume " + volume + " finished before it could be cancelled"
                : "repair of volume " + volume + " cancelled; " + until;
    }
}
