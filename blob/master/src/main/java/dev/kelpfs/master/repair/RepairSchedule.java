package dev.kelpfs.master.repair;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.plan.VolumeStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which steps of a repair plan are due, meaning that the problem has outlasted its grace period. Tracks only
 * how long each step has been pending and which steps have failed. Not thread-safe.
 */
final class RepairSchedule {
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(30), Duration.ofHours(1));

    private final RepairSettings settings;
    private final Map<VolumeId, Failure> failures = new HashMap<>();
    private Map<VolumeId, Wait> waiting = new HashMap<>();

    /**
     * The start of a step's grace period.
     *
     * @param kind the step type; the grace period restarts if the type changes
     */
    private record Wait(Class<? extends VolumeStep> kind, long sinceNanos) {}

    /**
     * A volume's failure history.
     *
     * @param count number of consecutive failures, the latest at {@code atNanos}
     * @param targets servers to which the copy failed
     */
    private record Failure(int count, long atNanos, Set<ServerAddress> targets) {}

    /**
     * The scheduling decision for a plan.
     *
     * @param due steps to run, most urgent first
     * @param later steps that are not yet due
     * @param stuck volumes that need an administrator
     */
    record Decision(List<VolumeStep> due, List<VolumeStep> later, List<VolumeStep.Stuck> stuck) {
        Decision {
            due = List.copyOf(due);
            later = List.copyOf(later);
            stuck = List.copyOf(stuck);
        }
    }

    RepairSchedule(RepairSettings settings) {
        this.settings = settings;
    }

    /**
     * Schedules a new plan.
     *
     * @param isAwaited true for volumes with a replica on a disconnected server
     */
    Decision decide(List<VolumeStep> plan, Predicate<VolumeId> isAwaited, long nowNanos) {
        Map<VolumeId, Wait> stillWaiting = new HashMap<>();
        List<VolumeStep> due = new ArrayList<>();
        List<VolumeStep> later = new ArrayList<>();
        List<VolumeStep.Stuck> stuck = new ArrayList<>();
        for (VolumeStep step : plan) {
            if (step instanceof VolumeStep.Stuck stuckStep) {
                stuck.add(stuckStep);
                continue;
            }
            VolumeId id = step.volume().id();
            Wait before = waiting.get(id);
            Wait wait = before != null && before.kind.equals(step.getClass())
                    ? before
                    : new Wait(step.getClass(), nowNanos);
            stillWaiting.put(id, wait);
            boolean awaited = step instanceof VolumeStep.Add && isAwaited.test(id);
            long maxWaitNanos = (awaited ? settings.after() : settings.settling()).toNanos();
            boolean isDue = nowNanos - wait.sinceNanos >= maxWaitNanos && !isInBackoff(id, nowNanos);
            (isDue ? due : later).add(step);
        }
        waiting = stillWaiting;
        failures.keySet().retainAll(stillWaiting.keySet());
        return new Decision(due, later, stuck);
    }

    /** Records the result of a step. Failed steps are retried with exponential backoff. */
    void recordResult(VolumeStep step, boolean done, long nowNanos) {
        if (done) {
            failures.remove(step.volume().id());
            return;
        }
        Failure before = failures.getOrDefault(step.volume().id(), new Failure(0, nowNanos, Set.of()));
        Set<ServerAddress> targets = new HashSet<>(before.targets);
        if (step instanceof VolumeStep.Add add) targets.add(add.target().address());
        failures.put(step.volume().id(), new Failure(before.count + 1, nowNanos, targets));
    }

    /** Returns the target servers on which copying the volume has failed since its last successful step. */
    Set<ServerAddress> failedTargets(VolumeId volume) {
        Failure last = failures.get(volume);
        return last == null ? Set.of() : last.targets;
    }

    private boolean isInBackoff(VolumeId id, long nowNanos) {
        Failure last = failures.get(id);
        if (last == null) return false;
        return nowNanos - last.atNanos < BACKOFF.after(last.count).toNanos();
    }

    /** Restarts all grace periods. Called when scans are skipped, since the recorded start times then become stale. */
    void reset() {
        waiting = new HashMap<>();
    }
}
