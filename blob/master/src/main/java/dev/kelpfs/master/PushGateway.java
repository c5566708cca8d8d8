package dev.kelpfs.master;

/**
 * The Prometheus push gateway that servers send their metrics to. The master includes it in its configuration response.
 *
 * @param address {@code host:port}, or empty to disable pushing
 */
public record PushGateway(String address, int intervalSeconds) {
    public static final PushGateway NONE = new PushGateway("", 15);

    public PushGateway {
        if (intervalSeconds < 1)
            throw new IllegalArgumentException("metrics.intervalSeconds must be at least 1, got " + intervalSeconds);
    }
}
