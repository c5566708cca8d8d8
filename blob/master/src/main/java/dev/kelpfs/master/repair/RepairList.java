package dev.kelpfs.master.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.RepairState;
import dev.kelpfs.wire.kelp.VolumeRepair;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the running, queued and finished repairs of one kind (replicas or shards), for display to administrators.
 * Thread-safe.
 */
final class RepairList {
    private static final Logger LOG = LoggerFactory.getLogger(RepairList.class);
    private static final int MAX_HISTORY = 50;
    private static final int MAX_SHOWN = 200;

    private final String title;
    private final Ticker ticker;
    private final InstantSource clock;

    @GuardedBy("this")
    private String paused;

    @GuardedBy("this")
    private List<String> stuck = List.of();

    @GuardedBy("this")
    private Map<VolumeId, PlannedRepair> waiting = new LinkedHashMap<>();
    /** Queued repairs that an administrator has prioritized. */
    private final Set<VolumeId> prioritized = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Map<VolumeId, Running> running = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Deque<VolumeRepair> finished = new ArrayDeque<>();

    private static final class Running {
        private final PlannedRepair repair;
        private final Optional<Cancellation> cancellation;
        private final long sinceNanos;
        private long copied;

        Running(PlannedRepair repair, Optional<Cancellation> cancellation, long sinceNanos) {
            this.repair = repair;
            this.cancellation = cancellation;
            this.sinceNanos = sinceNanos;
        }
    }

    /**
     * Creates an empty list.
     *
     * @param title the kind of repair, as a heading
     * @param initialPauseReason the pause reason reported until the first plan
     */
    RepairList(String title, String initialPauseReason, Ticker ticker, InstantSource clock) {
        this.title = title;
        this.paused = initialPauseReason;
        this.ticker = ticker;
        this.clock = clock;
    }

    /**
     * Replaces the current plan. Must not be called while a repair is running.
     *
     * @param reason why repair is paused; empty if not paused
     * @param planned the repairs, in start order
     * @param problems one message for each problem that needs an administrator
     */
    synchronized void plan(String reason, List<PlannedRepair> planned, List<String> problems) {
        if (!reason.equals(paused))
            LOG.info("{}: repair {}", title, reason.isEmpty() ? "resumed" : "paused: " + reason);
        paused = reason;
        stuck = problems.stream().limit(MAX_SHOWN).toList();
        running.clear();
        waiting = new LinkedHashMap<>();
        planned.forEach(repair -> waiting.put(repair.volume(), repair));
        prioritized.retainAll(waiting.keySet());
    }

    /**
     * Marks a repair as running.
     *
     * @param cancellation the cancellation handle; empty for replica reconciliations
     */
    synchronized void begin(PlannedRepair repair, Optional<Cancellation> cancellation) {
        waiting.remove(repair.volume());
        prioritized.remove(repair.volume());
        running.put(repair.volume(), new Running(repair, cancellation, ticker.nanos()));
    }

    /**
     * Updates a repair's progress.
     *
     * @param bytes total bytes copied so far
     */
    synchronized void progress(VolumeId volume, long bytes) {
        Running known = running.get(volume);
        if (known != null) known.copied = bytes;
    }

    /**
     * Marks a repair as finished.
     *
     * @param text the result or failure reason
     * @return the final state
     */
    synchronized RepairState end(VolumeId volume, boolean isDone, String text) {
        Running known = running.remove(volume);
        boolean isCancelled = known != null
                && known.cancellation.filter(Cancellation::isCancelled).isPresent();
        RepairState state = isDone
                ? RepairState.REPAIR_DONE
                : isCancelled ? RepairState.REPAIR_CANCELLED : RepairState.REPAIR_FAILED;
        VolumeRepair.Builder entry =
                known == null ? VolumeRepair.newBuilder().setVolumeId(volume.bits()) : message(known);
        // For a cancelled repair, keep the description and drop the error that the cancellation caused.
        finished.addFirst(entry.setState(state)
                .setText(isCancelled && !isDone ? entry.getText() : text)
                .setEpochSeconds(clock.instant().getEpochSecond())
                .build());
        if (finished.size() > MAX_HISTORY) finished.removeLast();
        return state;
    }

    /** Returns the volumes that an administrator has prioritized. */
    synchronized Set<VolumeId> prioritized() {
        return Set.copyOf(prioritized);
    }

    /** Returns whether the volume's repair may start: either it is prioritized or no volume is. */
    synchronized boolean mayStart(VolumeId volume) {
        return prioritized.isEmpty() || prioritized.contains(volume);
    }

    /**
     * Moves a volume to the front of the queue.
     *
     * @return false if the volume has no pending repair
     */
    synchronized boolean prioritize(VolumeId volume) {
        return waiting.containsKey(volume) && (prioritized.add(volume) || prioritized.contains(volume));
    }

    /** Undoes {@link #prioritize}. */
    synchronized void deprioritize(VolumeId volume) {
        prioritized.remove(volume);
    }

    /** Returns whether repair is paused. */
    synchronized boolean isPaused() {
        return !paused.isEmpty();
    }

    synchronized boolean isWaiting(VolumeId volume) {
        return waiting.containsKey(volume);
    }

    synchronized boolean isRunning(VolumeId volume) {
        return running.containsKey(volume);
    }

    /** Returns whether the volume's running or queued repair is a replica reconciliation, which cannot be postponed. */
    synchronized boolean isReconciliation(VolumeId volume) {
        Running known = running.get(volume);
        PlannedRepair repair = known == null ? waiting.get(volume) : known.repair;
        return repair != null && repair.isReconciliation();
    }

    synchronized int countRunning() {
        return running.size();
    }

    /** Returns the cancellation handle of a running repair, if it can be cancelled. */
    synchronized Optional<Cancellation> cancellation(VolumeId volume) {
        return Optional.ofNullable(running.get(volume)).flatMap(known -> known.cancellation);
    }

    /** Returns the outcome of the volume's most recent repair. */
    synchronized Optional<VolumeRepair> lastFinished(VolumeId volume) {
        return finished.stream()
                .filter(repair -> repair.getVolumeId() == volume.bits())
                .findFirst();
    }

    synchronized AutomaticRepair status(RepairOverrides overrides) {
        AutomaticRepair.Builder status = AutomaticRepair.newBuilder()
                .setWhat(title)
                .setPaused(overrides.pauseReason().orElse(paused))
                .addAllStuck(stuck)
                .setWaiting(waiting.size())
                .setWaitingBytes(waiting.values().stream()
                        .mapToLong(PlannedRepair::bytes)
                        .sum());
        running.values().forEach(each -> status.addRepairs(message(each)));
        long now = clock.instant().getEpochSecond();
        waiting.values().stream().limit(MAX_SHOWN).forEach(repair -> {
            boolean isPostponed = overrides.isPostponed(repair.volume(), now)
                    && !prioritized.contains(repair.volume())
                    && !repair.isReconciliation();
            status.addRepairs(message(repair)
                    .setState(isPostponed ? RepairState.REPAIR_POSTPONED : RepairState.REPAIR_WAITING)
                    .setEpochSeconds(isPostponed ? overrides.postponed().getOrDefault(repair.volume(), 0L) : 0)
                    .setFirst(prioritized.contains(repair.volume())));
        });
        return status.addAllRepairs(finished).build();
    }

    private VolumeRepair.Builder message(Running known) {
        return message(known.repair)
                .setState(RepairState.REPAIR_RUNNING)
                .setCopiedBytes(known.copied)
                .setMillis(ticker.since(known.sinceNanos).toMillis());
    }

    private static VolumeRepair.Builder message(PlannedRepair repair) {
        return VolumeRepair.newBuilder()
                .setVolumeId(repair.volume().bits())
                .setText(repair.text().get())
                .setSource(repair.source())
                .setTarget(repair.target())
                .setBytes(repair.bytes());
    }
}
