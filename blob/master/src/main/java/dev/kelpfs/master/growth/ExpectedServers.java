package dev.kelpfs.master.growth;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.LiveTopology;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for volume servers that {@link GrowthReadiness} still expects to connect. Thread-safe. */
final class ExpectedServers {
    /** Time allowed for new volumes to reach the registry, which they must do before they are writable. */
    private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(2);
    /** Maximum time that volume creation is deferred, even if servers keep connecting. */
    private static final Duration MAX_HOLD = Duration.ofSeconds(5);

    private final Supplier<GrowthReadiness.Facts> facts;
    private final LiveTopology topology;
    private final Ticker ticker;

    /**
     * Creates the waiter.
     *
     * @param facts supplies the current information about missing servers
     */
    ExpectedServers(Supplier<GrowthReadiness.Facts> facts, LiveTopology topology, Ticker ticker) {
        this.facts = facts;
        this.topology = topology;
        this.ticker = ticker;
    }

    /**
     * Returns the time until the topology is complete enough to conclude that volumes are missing, or zero if it
     * already is.
     */
    Duration untilReady() {
        return GrowthReadiness.DEFAULT.untilReady(facts.get());
    }

    /** Waits until the topology is complete enough to conclude that a layout needs more volumes. */
    void awaitReady(LayoutKey key) throws InterruptedException {
        for (Duration wait = untilReady(); !wait.isZero(); wait = untilReady()) {
            long seen = topology.changeSignal().version();
            topology.changeSignal().await(seen, wait.toNanos());
        }
        long startNanos = ticker.nanos();
        long seen = topology.changeSignal().version();
        while (topology.isWaitingForRegistry(key) && ticker.since(startNanos).compareTo(REGISTRY_TIMEOUT) < 0) {
            topology.changeSignal().await(seen, REGISTRY_TIMEOUT.toNanos());
            seen = topology.changeSignal().version();
        }
    }

    /** Returns whether a server has just connected. Servers that are started together connect one after another. */
    boolean hasRecentConnections() {
        return !GrowthReadiness.DEFAULT.untilServersSettled(facts.get()).isZero();
    }

    /**
     * Waits until servers stop connecting.
     *
     * @param enough ends the wait early; checked on every topology change
     */
    void await(BooleanSupplier enough) throws InterruptedException {
        long startNanos = ticker.nanos();
        while (true) {
            long seen = topology.changeSignal().version();
            Duration wait = GrowthReadiness.DEFAULT.untilServersSettled(facts.get());
            if (wait.isZero() || ticker.since(startNanos).compareTo(MAX_HOLD) >= 0 || enough.getAsBoolean()) return;
            topology.changeSignal().await(seen, wait.toNanos());
        }
    }
}
