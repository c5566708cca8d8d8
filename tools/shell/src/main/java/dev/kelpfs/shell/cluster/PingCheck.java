package dev.kelpfs.shell.cluster;

import java.util.Locale;

/**
 * The result of one ping between two servers.
 *
 * @param roundTripNanos as measured by the source server; 0 if the ping failed
 * @param clockDeltaNanos how far the target's clock is ahead
 * @param error empty if the ping succeeded
 */
record PingCheck(
        ServerKind fromKind,
        String from,
        ServerKind toKind,
        String to,
        long roundTripNanos,
        long clockDeltaNanos,
        String error) {
    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * The timestamps in a ping response, in nanoseconds since the epoch. The start and stop times come from the
     * source's clock, and the remote time from the target's.
     */
    record Times(long startNanos, long remoteNanos, long stopNanos) {}

    static PingCheck ok(ServerKind fromKind, String from, ServerKind toKind, String to, Times times) {
        long roundTrip = times.stopNanos - times.startNanos;
        long delta = times.remoteNanos - (times.startNanos + roundTrip / 2);
        return new PingCheck(fromKind, from, toKind, to, roundTrip, delta, "");
    }

    static PingCheck failed(ServerKind fromKind, String from, ServerKind toKind, String to, String error) {
        return new PingCheck(fromKind, from, toKind, to, 0, 0, error);
    }

    boolean isOk() {
        return error.isEmpty();
    }

    @Override
    public String toString() {
        String target = fromKind == toKind ? to : toKind.displayName() + " " + to;
        return "checking " + fromKind.displayName() + " " + from + " to " + target + " ... "
                + (isOk()
                        ? String.format(
                                Locale.ROOT,
                                "ok round trip %.3fms clock delta %.3fms",
                                roundTripNanos / NANOS_PER_MILLI,
                                clockDeltaNanos / NANOS_PER_MILLI)
                        : error);
    }
}
