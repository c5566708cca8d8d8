package dev.kelpfs.master.repair;

import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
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
 * Lets administrators inspect and control the leader's repairs. Everything except the ordering is kept in the
 * replicated state, so it survives restarts and leader changes. Thread-safe.
 */
public final class RepairControl {
    private static final Duration LONGEST_PAUSE = Duration.ofDays(7);
    /** Generous, since a server quickly notices that a copy has been cancelled. */
    private static final Duration CANCEL_LIMIT = Duration.ofSeconds(20);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    private static final int LONGEST_NAME = 200;
    private static final int MEBI_SHIFT = 20;

    private final StateLog log;
    private final Ticker ticker;
    private final InstantSource clock;
    final RepairList copies;
    final RepairList shards;

    public RepairControl(StateLog log, RepairSettings settings, Ticker ticker, InstantSource clock) {
        this.log = log;
        this.ticker = ticker;
        this.clock = clock;
        String notYet = settings.isEnabled() ? "leader just elected; first repair scan pending"
                : "disabled by -repairAfter=0 on the masters";
        this.copies = new RepairList("Replicated volumes", notYet, ticker, clock);
        this.shards = new RepairList("Erasure-coded volumes", notYet, ticker, clock);
    }

    /** Returns the running, queued and finished repairs, first for replicas and then for shards. */
    public List<AutomaticRepair> status() {
        Instructions told = told();
        return Stream.of(copies, shards).map(list -> list.status(told)).toList();
    }

    Instructions told() {
        return Instructions.of(log.read(state -> state.repairs()));
    }

    /** Returns whether a due repair may start now. */
    boolean mayBegin(RepairList list, VolumeId volume) {
        Instructions told = told();
        return !told.isPaused() && list.mayBegin(volume)
                && (list.first().contains(volume) || !told.isPostponed(volume, clock.instant().getEpochSecond()));
    }

    /** Like {@link #mayStart}, but for short repairs, which cannot be postponed. */
    boolean mayBeginShort(RepairList list, VolumeId volume) {
        return !told().isPaused() && list.mayBegin(volume);
    }

    <T> RepairOrder<T> instructed(RepairList list, RepairOrder<T> order, Function<T, VolumeId> volume) {
        Instructions told = told();
        long now = clock.instant().getEpochSecond();
        return order.instructed(volume, list.first(), id -> told.isPostponed(id, now));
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
            case FIRST -> first(new VolumeId(request.getFirst()));
            case POSTPONE -> postpone(request.getPostpone());
            case CHANGE_NOT_SET -> throw new IOException("requested repair change is not supported by this release");
        };
    }

    private synchronized void commit(Function<Instructions, RepairInstructions> change) throws IOException {
        CommitWaiter.now(log, StateCommands.instructRepairs(change.apply(told())), "repair settings are unchanged");
    }

    private String pause(String by) throws IOException {
        if (told().pauseReason().isPresent()) return "no change: " + told().pauseReason().get();
        String name = by.isBlank() ? "somebody" : by.substring(0, Math.min(by.length(), LONGEST_NAME));
        commit(told -> told.paused(clock.instant().getEpochSecond(), name));
        int running = copies.countRunning() + shards.countRunning();
        return "repairs paused until you run cluster.repairs -resume; " + (running == 0 ? "none are running" : "running repairs (" + running + ") will finish unless you cancel them");
    }

    private String resume() throws IOException {
        if (!told().isPaused()) return "no change: repairs were not paused";
        commit(Instructions::resumed);
        return "repairs resumed";
    }

    private String limit(long bytesPerSecond) throws IOException {
        if (bytesPerSecond < 0) throw new IOException("rate limit must be at most 2^63 - 1 bytes per second");
        commit(told -> told.limited(bytesPerSecond));
        return "new copies will be limited to " + (bytesPerSecond == 0
                ? "the rate configured on the masters (-repairMBps)"
                : (bytesPerSecond >> MEBI_SHIFT) + " MiB/s each");
    }

    private String first(VolumeId volume) throws IOException {
        for (RepairList list : List.of(copies, shards)) {
            if (list.isWaiting(volume)) endPostponement(volume);
            if (list.isRunning(volume)) return "volume " + volume + " is already being repaired";
            if (!list.hurry(volume)) continue;
            int running = list.countRunning();
            return "volume " + volume + " will be repaired next" + (told().isPaused() || list.isHeld() ? ", once repairs resume"
                    : running == 0 ? "" : ", after the running repairs (" + running + ") finish");
        }
        throw new IOException("volume " + volume + " has no pending repair; run cluster.repairs to list pending repairs");
    }

    /**
     * Clears the postponement of a prioritized volume, so that its next repair, which would mean another lost replica,
     * is not delayed either.
     */
    private void endPostponement(VolumeId volume) throws IOException {
        long now = clock.instant().getEpochSecond();
        if (told().isPostponed(volume, now)) commit(told -> told.postponed(volume, 0, now));
    }

    private String postpone(PostponeRepair request) throws IOException, InterruptedException {
        VolumeId volume = new VolumeId(request.getVolumeId());
        long seconds = Integer.toUnsignedLong(request.getSeconds());
        if (seconds == 0 || seconds > LONGEST_PAUSE.toSeconds()) {
            throw new IOException("postponement must be between one second and seven days, got " + seconds + " seconds");
        }
        RepairList list = Stream.of(copies, shards).filter(each -> each.isRunning(volume) || each.isWaiting(volume)).findFirst()
                .orElseThrow(() -> new IOException(
                        "volume " + volume + " has no running or pending repair; run cluster.repairs to list repairs"));
        if (list.isShort(volume)) {
            throw new IOException("replicas of volume " + volume + " are being reconciled; this finishes quickly and cannot be postponed or cancelled");
        }
        long now = clock.instant().getEpochSecond();
        commit(told -> told.postponed(volume, now + seconds, now));
        list.endHurry(volume);
        String until = "it will not start before " + Instant.ofEpochSecond(now + seconds) + " unless you run cluster.repairs -first=" + volume;
        if (!list.isRunning(volume)) return "repair of volume " + volume + " postponed; " + until;
        list.cancellation(volume).ifPresent(cancellation -> cancellation.cancel());
        long startNanos = ticker.nanos();
        while (list.isRunning(volume)) {
            if (ticker.since(startNanos).compareTo(CANCEL_LIMIT) > 0) {
                throw new IOException("repair of volume " + volume + " is still running " + CANCEL_LIMIT.toSeconds() + " s after cancellation; see cluster.repairs. Once it has stopped, " + until);
            }
            ticker.sleep(BETWEEN_LOOKS);
        }
        boolean isDone = list.lastEnded(volume).filter(repair -> repair.getState() == RepairState.REPAIR_DONE).isPresent();
        return isDone ? "repair of volume " + volume + " finished before it could be cancelled"
                : "repair of volume " + volume + " cancelled; " + until;
    }
}
