package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.master.Maintenance;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.MasterKeys;
import dev.kelpfs.master.PeerSettings;
import dev.kelpfs.master.PushGateway;
import dev.kelpfs.master.Sequencer;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Builds a master's settings from flags and configuration. Has no side effects. */
final class MasterSettings {
    private static final long MIB = 1 << 20;

    private final ScopedFlags flags;
    private final Configuration configuration;

    MasterSettings(ScopedFlags flags, Configuration configuration) {
        this.flags = flags;
        this.configuration = configuration;
    }

    /**
     * Builds the master configuration.
     *
     * @param servesHttp false to serve only status and health checks over HTTP
     * @throws StartException if a setting is invalid; the message names the flag or key
     */
    MasterConfig config(ServerSettings server, Path directory, boolean servesHttp) throws StartException {
        try {
            return MasterKeys.apply(
                    configuration,
                    new MasterConfig(
                            server,
                            servesHttp,
                            directory,
                            new PeerSettings(peers(), election(), flags.isOn("raftBootstrap")),
                            Sequencer.COUNTER,
                            flags.unsigned("volumeSizeLimitMB", 1, MasterConfig.MAX_VOLUME_SIZE_LIMIT_MIB),
                            flags.isOn("volumePreallocate"),
                            replication(),
                            GrowthSettings.DEFAULT,
                            new Maintenance(
                                    flags.decimal("garbageThreshold"),
                                    flags.integer("maxParallelVacuumPerServer", 1, 1000),
                                    Maintenance.DEFAULT.scripts(),
                                    Maintenance.DEFAULT.sleepMinutes(),
                                    new RepairSettings(
                                            flags.duration("repairAfter"),
                                            flags.integer("repairMBps", 0, 1 << 20) * MIB,
                                            RepairSettings.DEFAULT.parallel()),
                                    new EncodingSettings(
                                            collections(flags.text("encodeCollections")),
                                            flags.integer("encodeFullPercent", 0, 100),
                                            flags.duration("encodeQuietFor"))),
                            new PushGateway(
                                    flags.text("metrics.address"),
                                    flags.integer("metrics.intervalSeconds", 1, 86_400))));
        } catch (IllegalArgumentException | ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Parses per-collection erasure coding ratios from a list such as {@code pics,logs:6+3}. */
    private static Map<String, ShardRatio> collections(String text) {
        Map<String, ShardRatio> ratios = new HashMap<>();
        for (String item : text.split(",")) {
            if (item.isBlank()) continue;
            int colon = item.lastIndexOf(':');
            String name = (colon < 0 ? item : item.substring(0, colon)).strip();
            ShardRatio ratio = colon < 0
                    ? ShardRatio.DEFAULT
                    : ShardRatio.parse(item.substring(colon + 1).strip());
            ratios.put(name.equals("_default") ? "" : name, ratio);
        }
        return ratios;
    }

    /** Returns the distinct masters listed in {@code -peers}, or an empty list for a single master. */
    List<ServerAddress> peers() throws StartException {
        String text = flags.text("peers");
        if (text.equals("none")) return List.of();
        try {
            List<ServerAddress> peers = new ArrayList<>();
            for (ServerAddress peer : ServerAddress.parseList(text)) {
                if (peers.stream().noneMatch(peer::isSameServer)) peers.add(peer);
            }
            return List.copyOf(peers);
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flags.name("peers") + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the election timeout. As in SeaweedFS, it is randomized between one and two times the flag's value. If
     * the flag is not set, the timeout is much shorter than SeaweedFS's default of ten seconds.
     */
    private ElectionTimeout election() throws StartException {
        ElectionTimeout election = ElectionTimeout.DEFAULT;
        if (flags.isGiven("electionTimeout")) {
            election = validated("electionTimeout", () -> ElectionTimeout.from(flags.duration("electionTimeout")));
        }
        ElectionTimeout chosen = election;
        return validated("heartbeatInterval", () -> chosen.withHeartbeat(flags.duration("heartbeatInterval")));
    }

    private ElectionTimeout validated(String flag, Supplier<ElectionTimeout> parser) throws StartException {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flags.name(flag) + ": " + e.getMessage(), e);
        }
    }

    private ReplicaPlacement replication() throws StartException {
        try {
            return ReplicaPlacement.parse(flags.text("defaultReplication"));
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flags.name("defaultReplication") + ": " + e.getMessage(), e);
        }
    }
}
