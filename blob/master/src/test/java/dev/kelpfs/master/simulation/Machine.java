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
    @Nullable
    SimulatedProcess process;
    /** True while powered off: connection attempts are not even refused. */
    boolean poweredOff;
    /** Time at which the process exited; valid only while no process is running. */
    long deadSinceNanos;
    /** Time of the last resume after a pause. */
    long resumedNanos;
    /** Time at which the machine's last fault started or ended. */
    private long lastFaultNanos;

    private final List<SimulatedCall<?, ?>> pendingCalls = new ArrayList<>();

    Machine(String name, int port, double rate, long bootNanos) {
        this.name = name;
        this.address = new ServerAddress(name, port, port + ServerAddress.GRPC_PORT_OFFSET);
        this.rate = rate;
        this.bootNanos = bootNanos;
    }

    boolean isUp() {
        return process != null;
    }

    void recordFault(long nowNanos) {
        lastFaultNanos = nowNanos;
    }

    /** Returns whether the machine is running and has been fault-free for the given time. */
    boolean isUndisturbed(long nowNanos, long forNanos) {
        SimulatedProcess now = process;
        return now != null && !now.isPaused() && nowNanos - lastFaultNanos > forNanos;
    }

    /**
     * Kills the process.
     *
     * @param withPower whether the machine stays up, so that connections are reset immediately
     */
    void kill(boolean withPower, long nowNanos) {
        SimulatedProcess last = process;
        if (last == null) return;
        List<SimulatedCall<?, ?>> cut = last.die();
        process = null;
        deadSinceNanos = nowNanos;
        recordFault(nowNanos);
        if (withPower) {
            cut.forEach(call -> call.resetBy(this));
        } else {
            poweredOff = true;
            pendingCalls.addAll(cut);
        }
    }

    /** Starts a new process and resets the connections of the previous one. */
    void boot(SimulatedProcess next) {
        poweredOff = false;
        process = next;
        pendingCalls.forEach(call -> call.resetBy(this));
        pendingCalls.clear();
    }

    @Override
    public String toString() {
        return name;
    }
}
