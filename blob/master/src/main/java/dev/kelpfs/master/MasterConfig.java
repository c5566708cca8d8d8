package dev.kelpfs.master;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;

/**
 * A master's settings, validated by the constructor so that a master never starts with an unusable configuration.
 * Immutable. Source: docs/protocol/command-line.md, weed master.
 *
 * @param servesHttp if false, the HTTP port serves only status and health
 * @param directory the base directory; state is kept in {@code m<port>/kelp} below it
 * @param sequencer the source of file keys
 * @param volumeSizeLimitMib the size at which a volume stops accepting writes, from 1 to 30720
 * @param preallocateVolumes whether servers preallocate the full size limit on disk for each new volume
 */
public record MasterConfig(
        ServerSettings server,
        boolean servesHttp,
        Path directory,
        PeerSettings peers,
        Sequencer sequencer,
        int volumeSizeLimitMib,
        boolean preallocateVolumes,
        ReplicaPlacement defaultReplication,
        GrowthSettings growth,
        Maintenance maintenance,
        PushGateway pushGateway) {
    /**
     * Upper bound for the volume size limit. Index entries store 4-byte offsets in 8-byte units, and this bound leaves
     * headroom for in-flight writes.
     */
    public static final int MAX_VOLUME_SIZE_LIMIT_MIB = 30_720;

    private static final int DEFAULT_PORT = 9333;

    public MasterConfig {
        if (volumeSizeLimitMib < 1 || volumeSizeLimitMib > MAX_VOLUME_SIZE_LIMIT_MIB) {
            throw new IllegalArgumentException("volumeSizeLimitMB must be between 1 and " + MAX_VOLUME_SIZE_LIMIT_MIB
                    + ", got " + volumeSizeLimitMib);
        }
    }

    /** Returns the defaults of {@code weed master}. */
    public static MasterConfig defaults(String ip, Path directory) {
        return new MasterConfig(
                new ServerSettings(ip, Listeners.on(ip, DEFAULT_PORT)),
                true,
                directory,
                PeerSettings.NONE,
                Sequencer.COUNTER,
                MAX_VOLUME_SIZE_LIMIT_MIB,
                false,
                ReplicaPlacement.SINGLE,
                GrowthSettings.DEFAULT,
                Maintenance.DEFAULT,
                PushGateway.NONE);
    }

    public MasterConfig withListeners(Listeners value) {
        return withServer(server.withListeners(value));
    }

    public MasterConfig withSecurity(SecuritySettings value) {
        return withServer(server.withSecurity(value));
    }

    public MasterConfig withServer(ServerSettings value) {
        return new MasterConfig(
                value,
                servesHttp,
                directory,
                peers,
                sequencer,
                volumeSizeLimitMib,
                preallocateVolumes,
                defaultReplication,
                growth,
                maintenance,
                pushGateway);
    }

    public MasterConfig withPeers(PeerSettings value) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                value,
                sequencer,
                volumeSizeLimitMib,
                preallocateVolumes,
                defaultReplication,
                growth,
                maintenance,
                pushGateway);
    }

    public MasterConfig withSequencer(Sequencer value) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                peers,
                value,
                volumeSizeLimitMib,
                preallocateVolumes,
                defaultReplication,
                growth,
                maintenance,
                pushGateway);
    }

    public MasterConfig withVolumes(int sizeLimitMib, boolean preallocate) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                peers,
                sequencer,
                sizeLimitMib,
                preallocate,
                defaultReplication,
                growth,
                maintenance,
                pushGateway);
    }

    public MasterConfig withDefaultReplication(ReplicaPlacement value) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                peers,
                sequencer,
                volumeSizeLimitMib,
                preallocateVolumes,
                value,
                growth,
                maintenance,
                pushGateway);
    }

    public MasterConfig withGrowth(GrowthSettings value) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                peers,
                sequencer,
                volumeSizeLimitMib,
                preallocateVolumes,
                defaultReplication,
                value,
                maintenance,
                pushGateway);
    }

    public MasterConfig withMaintenance(Maintenance value) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                peers,
                sequencer,
                volumeSizeLimitMib,
                preallocateVolumes,
                defaultReplication,
                growth,
                value,
                pushGateway);
    }

    public MasterConfig withPushGateway(PushGateway value) {
        return new MasterConfig(
                server,
                servesHttp,
                directory,
                peers,
                sequencer,
                volumeSizeLimitMib,
                preallocateVolumes,
                defaultReplication,
                growth,
                maintenance,
                value);
    }

    /** Returns the size at which a volume stops accepting writes. */
    public long volumeSizeLimitBytes() {
        return (long) volumeSizeLimitMib << 20;
    }
}
