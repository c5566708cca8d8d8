package dev.kelpfs.master.growth;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.LiveTopology;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for volume servers that {@link GrowthReadiness} still expects to connect. Thread-safe. */
final class ExpectedServers {
    /** How long to wait for new volumes to be committed to the registry, which makes them writable. */
    private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(2);
    /** Maximum time that volume creation is deferred, even if servers keep connecting. */
    private static final Duration MAX_HOLD = Duration.ofSeconds(5);

    private final Supplier<GrowthReadiness.Facts> facts;
    private final LiveTopology topology;
    private final Ticker ticker;

    /**
     * Creates an instance.
     *
     * @param facts supplies the current information about missing servers
     */
    ExpectedServers(Supplier<GrowthReadiness.Facts> facts, LiveTopology topology, Ticker ticker) {
        this.facts = facts;
        this.topology = topology;
        this.ticker = ticker;
    }

    /**
     * Returns how long to keep waiting for missing servers before creating volumes, or zero if there is no need to
     * wait.
     */
    Duration untilReady() {
        return GrowthReadiness.DEFAULT.untilReady(facts.get());
    }

    /** Waits for missing servers and pending registry updates, either of which may make new volumes unnecessary. */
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

    /** Returns whether a server connected recently, which suggests that more are still starting up. */
    boolean hasRecentConnections() {
        return !GrowthReadiness.DEFAULT.untilServersSettled(facts.get()).isZero();
    }

    /**
     * Waits until no more new servers are connecting.
     *
     * @param enough ends the wait early if it returns true; checked on every topology change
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
