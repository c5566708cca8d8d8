package dev.kelpfs.master.simulation;

import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A machine running one process that can be killed and restarted. The machine's clocks keep running. */
final class Machine {
    final String name;
    final ServerAddress address;
    /** Rate of the monotonic clock. */
    final double rate;
    final long bootNanos;
    /** Offset of the wall clock. */
    Duration wallOffset = Duration.ZERO;
    /** The currently running process. */
    @Nullable SimulatedProcess life;
    /** True while powered off: connection attempts are not even refused. */
    boolean vanished;
    /** Time at which the process exited; valid only while no process is running. */
    long deadSinceNanos;
    /** Time of the last resume after a pause. */
    long resumedNanos;
    /** Time at which the machine's last fault started or ended. */
    private long troubledNanos;

    private final List<SimulatedCall<?, ?>> unanswered = new ArrayList<>();

    Machine(String name, int port, double rate, long bootNanos) {
        this.name = name;
        this.address = new ServerAddress(name, port, port + ServerAddress.GRPC_PORT_DISTANCE);
        this.rate = rate;
        this.bootNanos = bootNanos;
    }

    boolean isUp() {
        return life != null;
    }

    void troubled(long nowNanos) {
        troubledNanos = nowNanos;
    }

    /** Returns whether the machine is running and has been fault-free for the given time. */
    boolean isUndisturbed(long nowNanos, long forNanos) {
        SimulatedProcess now = life;
        return now != null && !now.isPaused() && nowNanos - troubledNanos > forNanos;
    }

    /**
     * Kills the process.
     *
     * @param withPower whether the machine stays up, so that connections are reset immediately
     */
    void kill(boolean withPower, long nowNanos) {
        SimulatedProcess last = life;
        if (last == null) return;
        List<SimulatedCall<?, ?>> cut = last.die();
        life = null;
        deadSinceNanos = nowNanos;
        troubled(nowNanos);
        if (withPower) {
            cut.forEach(call -> call.resetBy(this));
        } else {
            vanished = true;
            unanswered.addAll(cut);
        }
    }

    /** Starts a new process and resets the connections of the previous one. */
    void revive(SimulatedProcess next) {
        vanished = false;
        life = next;
        unanswered.forEach(call -> call.resetBy(this));
        unanswered.clear();
    }

    @Override
    public String toString() {
        return name;
    }
}
