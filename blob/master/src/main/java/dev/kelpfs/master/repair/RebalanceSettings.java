package dev.kelpfs.master.repair;

/**
 * Settings for automatic rebalancing.
 *
 * @param bytesPerSecond the rate of the one copy that runs at a time; 0 disables rebalancing
 * @param minBytes the smallest imbalance that is worth moving data for
 */
public record RebalanceSettings(long bytesPerSecond, long minBytes) {}
