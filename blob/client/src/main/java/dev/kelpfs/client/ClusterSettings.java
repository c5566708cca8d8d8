package dev.kelpfs.client;

/**
 * The master settings that are relevant to clients.
 *
 * @param defaultReplication the replication used when a placement specifies none, such as {@code 001}
 * @param volumeSizeLimitMebibytes the size at which a volume stops accepting files
 * @param leader the current leader, or empty if there is none
 */
public record ClusterSettings(String defaultReplication, long volumeSizeLimitMebibytes, String leader) {}
