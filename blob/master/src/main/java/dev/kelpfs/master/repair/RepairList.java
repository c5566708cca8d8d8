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

/** What repairs of one kind run, wait and have ended, for administrators. Safe for all threads. */
final class RepairList {
    private static final Logger LOG = LoggerFactory.getLogger(RepairList.class);
    private static final int REMEMBERED = 50;
    private static final int SHOWN = 200;

    private final String what;
    private final Ticker ticker;
    private final InstantSource clock;

    // Guarded by this.
    @GuardedBy("this")
    private String paused;
    @GuardedBy("this")
    private List<String> stuck = List.of();
    @GuardedBy("this")
    private Map<VolumeId, PlannedRepair> waiting = Map.of();
    /** Of those that wait, the ones that an administrator wants before all others. */
    private final Set<VolumeId> first = new LinkedHashSet<>();
    @GuardedBy("this")
    private final Map<VolumeId, Running> running = new LinkedHashMap<>();
    @GuardedBy("this")
    private final Deque<VolumeRepair> ended = new ArrayDeque<>();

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

    /** @param what is repaired, as a title @param notYet why nothing is repaired before the first plan */
    RepairList(String what, String notYet, Ticker ticker, InstantSource clock) {
        this.what = what;
        this.paused = notYet;
        this.ticker = ticker;
        this.clock = clock;
    }

    /**
     * Takes a new plan. Nothing runs at that moment.
     *
     * @param reason why nothing is repaired now; empty if it is
     * @param planned in the order in which they begin
     * @param problems that need an administrator, a sentence each
     */
    synchronized void plan(String reason, List<PlannedRepair> planned, List<String> problems) {
        if (!reason.equals(paused)) LOG.info("{}: repair {}", what, reason.isEmpty() ? "resumed" : "paused: " + reason);
        paused = reason;
        stuck = problems.stream().limit(SHOWN).toList();
        running.clear();
        waiting = new LinkedHashMap<>();
        planned.forEach(repair -> waiting.put(repair.volume(), repair));
        first.retainAll(waiting.keySet());
    }

    /** @param cancellation empty for short ones */
    synchronized void begin(PlannedRepair repair, Optional<Cancellation> cancellation) {
        waiting.remove(repair.volume());
        first.remove(repair.volume());
        running.put(repair.volume(), new Running(repair, cancellation, ticker.nanos()));
    }

    /** @param bytes how many were copied since it began */
    synchronized void progress(VolumeId volume, long bytes) {
        Running known = running.get(volume);
        if (known != null) known.copied = bytes;
    }

    /** @param text the result, or why it failed @return how it ended */
    synchronized RepairState end(VolumeId volume, boolean isDone, String text) {
        Running known = running.remove(volume);
        boolean isCancelled = known != null && known.cancellation.filter(Cancellation::isCancelled).isPresent();
        RepairState state = isDone ? RepairState.REPAIR_DONE : isCancelled ? RepairState.REPAIR_CANCELLED : RepairState.REPAIR_FAILED;
        VolumeRepair.Builder entry = known == null ? VolumeRepair.newBuilder().setVolumeId(volume.bits()) : message(known);
        // What servers say about the call that was broken off is no news.
        ended.addFirst(entry.setState(state).setText(isCancelled && !isDone ? entry.getText() : text)
                .setEpochSeconds(clock.instant().getEpochSecond()).build());
        if (ended.size() > REMEMBERED) ended.removeLast();
        return state;
    }

    /** The volumes that an administrator wants before all others. */
    synchronized Set<VolumeId> first() {
        return Set.copyOf(first);
    }

    /** False while others come first. */
    synchronized boolean mayBegin(VolumeId volume) {
        return first.isEmpty() || first.contains(volume);
    }

    /** Has a volume repaired before all others. @return false if it does not wait for a repair */
    synchronized boolean hurry(VolumeId volume) {
        return waiting.containsKey(volume) && (first.add(volume) || first.contains(volume));
    }

    /** Takes that back. */
    synchronized void endHurry(VolumeId volume) {
        first.remove(volume);
    }

    /** Whether nothing is repaired now. */
    synchronized boolean isHeld() {
        return !paused.isEmpty();
    }

    synchronized boolean isWaiting(VolumeId volume) {
        return waiting.containsKey(volume);
    }

    synchronized boolean isRunning(VolumeId volume) {
        return running.containsKey(volume);
    }

    /** Whether the repair that runs or waits is one that is not put off. */
    synchronized boolean isShort(VolumeId volume) {
        Running known = running.get(volume);
        PlannedRepair repair = known == null ? waiting.get(volume) : known.repair;
        return repair != null && repair.isShort();
    }

    synchronized int countRunning() {
        return running.size();
    }

    /** Breaks off a repair that runs, if it is one that can be. */
    synchronized Optional<Cancellation> cancellation(VolumeId volume) {
        return Optional.ofNullable(running.get(volume)).flatMap(known -> known.cancellation);
    }

    /** How the last repair of a volume ended. */
    synchronized Optional<VolumeRepair> lastEnded(VolumeId volume) {
        return ended.stream().filter(repair -> repair.getVolumeId() == volume.bits()).findFirst();
    }

    synchronized AutomaticRepair status(Instructions told) {
        AutomaticRepair.Builder status = AutomaticRepair.newBuilder().setWhat(what).setPaused(told.pauseReason().orElse(paused))
                .addAllStuck(stuck).setWaiting(waiting.size())
                .setWaitingBytes(waiting.values().stream().mapToLong(PlannedRepair::bytes).sum());
        running.values().forEach(each -> status.addRepairs(message(each)));
        long now = clock.instant().getEpochSecond();
        waiting.values().stream().limit(SHOWN).forEach(repair -> {
            boolean isPostponed = told.isPostponed(repair.volume(), now) && !first.contains(repair.volume()) && !repair.isShort();
            status.addRepairs(message(repair).setState(isPostponed ? RepairState.REPAIR_POSTPONED : RepairState.REPAIR_WAITING)
                    .setEpochSeconds(isPostponed ? told.postponed().getOrDefault(repair.volume(), 0L) : 0)
                    .setFirst(first.contains(repair.volume())));
        });
        return status.addAllRepairs(ended).build();
    }

    private VolumeRepair.Builder message(Running known) {
        return message(known.repair).setState(RepairState.REPAIR_RUNNING).setCopiedBytes(known.copied)
                .setMillis(ticker.since(known.sinceNanos).toMillis());
    }

    private static VolumeRepair.Builder message(PlannedRepair repair) {
        return VolumeRepair.newBuilder().setVolumeId(repair.volume().bits()).setText(repair.text().get()).setSource(repair.source())
                .setTarget(repair.target()).setBytes(repair.bytes());
    }
}
