package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Selects the next master to connect to and the backoff before connecting. Immutable: each connection outcome returns
 * the next state.
 *
 * <p>The configured masters are tried in order. Backoff starts after one full round plus one attempt, and then doubles
 * every round, from 50 ms to one second. SeaweedFS waits five seconds after any failure, during which a new leader
 * would not know this server's volumes; retrying once per second is cheap by comparison. A leader redirect is followed
 * immediately; redirect loops are subject to the same backoff.
 *
 * @param seeds the configured masters; at least one
 * @param position index of the last seed tried
 * @param redirect a leader reported by a master, tried next instead of a seed
 * @param failures number of consecutive failed attempts
 * @param duplicates number of consecutive responses reporting that another server uses this server's directories
 */
record ReconnectPolicy(
        List<ServerAddress> seeds, int position, Optional<ServerAddress> redirect, int failures, int duplicates) {
    /** The backoff after each round of all masters. */
    static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(50), Duration.ofSeconds(1));

    /**
     * Number of consecutive duplicate-directory responses after which this server stops, so that no directory is served
     * twice.
     */
    static final int MAX_DUPLICATES = 4;

    /**
     * Initial timeout for the response to the first heartbeat. A live master responds immediately, unless a very large
     * number of servers are connecting.
     */
    private static final Duration INITIAL_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_TIMEOUT_DOUBLINGS = 3;

    ReconnectPolicy {
        seeds = List.copyOf(seeds);
        if (seeds.isEmpty()) throw new IllegalArgumentException("no masters to choose from");
    }

    static ReconnectPolicy initial(List<ServerAddress> seeds) {
        return new ReconnectPolicy(seeds, 0, Optional.empty(), 0, 0);
    }

    ServerAddress address() {
        return redirect.orElseGet(() -> seeds.get(position));
    }

    /** Returns the backoff before connecting to {@link #address()}. */
    Duration backoff() {
        if (duplicates > 0) return Duration.ofSeconds(1L << duplicates);
        int rounds = failures / (seeds.size() + 1);
        return rounds == 0 ? Duration.ZERO : BACKOFF.after(rounds);
    }

    /**
     * Returns the response timeout for the first heartbeat: 5 s, doubling up to 40 s. With a fixed timeout, all servers
     * of a large cluster would keep resending their volume lists to an overloaded leader, which would never catch up.
     *
     * @param consecutiveTimeouts number of consecutive first heartbeats that received no response
     */
    static Duration responseTimeout(int consecutiveTimeouts) {
        return Duration.ofNanos(
                INITIAL_RESPONSE_TIMEOUT.toNanos() << Math.min(consecutiveTimeouts, MAX_TIMEOUT_DOUBLINGS));
    }

    /** Returns whether this server must stop because another server uses its directories. */
    boolean mustStop() {
        return duplicates >= MAX_DUPLICATES;
    }

    /** Returns the state after the master has accepted this server. */
    ReconnectPolicy accepted() {
        return new ReconnectPolicy(seeds, position, redirect, 0, 0);
    }

    /**
     * Returns the state after a failed connection or ended stream. Any redirect is dropped, and the seed that issued it
     * is retried.
     */
    ReconnectPolicy failed() {
        int next = redirect.isPresent() ? position : (position + 1) % seeds.size();
        return new ReconnectPolicy(seeds, next, Optional.empty(), failures + 1, duplicates);
    }

    /**
     * Returns the state after the stream to a master that had accepted this server has ended. Usually only the
     * connection was lost, so the same master is retried first.
     */
    ReconnectPolicy disconnected() {
        return new ReconnectPolicy(seeds, position, redirect, failures + 1, duplicates);
    }

    /** Returns this state with a different list of seeds. */
    ReconnectPolicy withSeeds(List<ServerAddress> masters) {
        return masters.equals(seeds)
                ? this
                : new ReconnectPolicy(masters, position % masters.size(), redirect, failures, duplicates);
    }

    /** Returns the state after a new leader is discovered, which is tried without backoff. */
    ReconnectPolicy withLeader(ServerAddress leader) {
        ReconnectPolicy redirected = redirectedTo(leader);
        return new ReconnectPolicy(seeds, redirected.position, redirected.redirect, 0, duplicates);
    }

    /** Returns the state after the master has reported another master as the leader. */
    ReconnectPolicy redirectedTo(ServerAddress leader) {
        for (int i = 0; i < seeds.size(); i++) {
            if (seeds.get(i).isSameServer(leader))
                return new ReconnectPolicy(seeds, i, Optional.empty(), failures + 1, duplicates);
        }
        return new ReconnectPolicy(seeds, position, Optional.of(leader), failures + 1, duplicates);
    }

    /** Returns the state after the master has reported that another server registered our directories. */
    ReconnectPolicy duplicate() {
        return new ReconnectPolicy(seeds, position, redirect, failures, duplicates + 1);
    }
}
