package dev.kelpfs.master.topology;

/**
 * Topology settings.
 *
 * @param sizeLimitBytes size at which a volume stops accepting files
 * @param crowdedShare fraction of the size limit above which a volume is crowded (nearly full), which triggers volume
 *     growth
 * @param replicationIsMinimum whether over-replicated volumes stay writable
 */
public record TopologySettings(long sizeLimitBytes, double crowdedShare, boolean replicationIsMinimum) {
    long crowdedBytes() {
        return (long) (sizeLimitBytes * crowdedShare);
    }
}
