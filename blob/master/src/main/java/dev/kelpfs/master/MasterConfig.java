package dev.kelpfs.master;

import static dev.kelpfs.flags.Setting.between;
import static dev.kelpfs.flags.Setting.parsedBy;

import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RebalanceSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A master's settings. Immutable. Source: docs/protocol/command-line.md, weed master; docs/protocol/configuration.md, Keys. */
public final class MasterConfig extends ServerConfig<MasterConfig> {
    private static final SettingTable TABLE = new SettingTable();
    private static final int DEFAULT_PORT = 9333;
    private static final int MAX_COUNT = 1 << 20;

    /** Index entries store 4-byte offsets in 8-byte units, and this bound leaves headroom for in-flight writes. */
    private static final int MAX_VOLUME_SIZE_LIMIT_MIB = 30_720;

    /** The keys of {@code master.toml}, and the {@code security.toml} keys that a master reads. */
    public static final List<KnownKey> KEYS = Stream.of(
                    TlsSettings.keysOf("master"),
                    TierBackend.KEYS,
                    KnownKey.read("master", "mdir"),
                    KnownKey.read("master.sequencer", "type", "sequencer_snowflake_id"),
                    KnownKey.read(
                            "master.volume_growth", "copy_1", "copy_2", "copy_3", "copy_other", "threshold", "disable"),
                    KnownKey.read("master.replication", "treat_replication_as_minimums"),
                    KnownKey.read("master.maintenance", "scripts", "sleep_minutes"))
            .flatMap(List::stream)
            .toList();

    /** The base directory; state is kept in {@code m<port>/kelp} below it. */
    public static final Setting<Path> DIRECTORY = TABLE.required();

    /** If false, the HTTP port serves only status and health. */
    public static final Setting<Boolean> SERVES_HTTP = TABLE.value(true);

    public static final Setting<PeerSettings> PEERS = TABLE.of(
            source -> new PeerSettings(
                    source.parse("peers", MasterConfig::parsePeers), election(source), source.isOn("raftBootstrap")),
            Flag.text("peers", "", "all master addresses, such as a:9333,b:9333,c:9333; none for a single master"),
            Flag.toggle(
                    "raftBootstrap",
                    false,
                    "bootstrap a new cluster with a majority of -peers;"
                            + " use only if the missing peers never belonged to a cluster. Ignored if state exists"),
            Flag.duration(
                    "heartbeatInterval",
                    "300ms",
                    "maximum interval between leader heartbeats; at most a third of the election timeout"),
            Flag.duration(
                    "electionTimeout",
                    "10s",
                    "time without a leader heartbeat before an election starts, randomized up to twice"
                            + " this value; default 300ms"));

    public static final Setting<Integer> VOLUME_SIZE_LIMIT_MIB = TABLE.flag(
            Flag.unsigned("volumeSizeLimitMB", 30720, "size at which a volume stops accepting new files"),
            (source, flag) -> source.unsigned(flag, 1, MAX_VOLUME_SIZE_LIMIT_MIB));

    public static final Setting<Boolean> PREALLOCATES_VOLUMES = TABLE.flag(
            Flag.toggle("volumePreallocate", false, "preallocate the full size limit on disk for each new volume"),
            SettingSource::isOn);

    public static final Setting<ReplicaPlacement> DEFAULT_REPLICATION = TABLE.flag(
            Flag.text(
                    "defaultReplication", "", "default replication for requests that do not specify one, such as 001"),
            parsedBy(ReplicaPlacement::parse));

    public static final Setting<Double> GARBAGE_THRESHOLD = TABLE.flag(
            Flag.decimal("garbageThreshold", "0.3", "vacuum a volume once this fraction of its bytes is deleted"),
            MasterConfig::fraction);

    public static final Setting<Integer> PARALLEL_VACUUMS = TABLE.flag(
            Flag.integer("maxParallelVacuumPerServer", 1, "maximum number of concurrent vacuums per volume server"),
            between(1, 1000));

    public static final Setting<RepairSettings> REPAIR = TABLE.of(
            source -> new RepairSettings(
                    source.duration("repairAfter"),
                    (long) source.integer("repairMBps", 0, MAX_COUNT) << 20,
                    RepairSettings.DEFAULT.parallel()),
            Flag.duration(
                    "repairAfter",
                    "15m",
                    "how long a volume server can be down before the master re-replicates its volumes;"
                            + " 0 disables this"),
            Flag.integer("repairMBps", 0, "rate limit per repair copy in MiB/s; 0 uses the volume server's limit"));

    public static final Setting<RebalanceSettings> REBALANCE = TABLE.of(
            source -> new RebalanceSettings(
                    (long) source.integer("rebalanceMBps", 0, MAX_COUNT) << 20,
                    (long) source.integer("rebalanceMinMB", 1, Integer.MAX_VALUE) << 20),
            Flag.integer(
                    "rebalanceMBps",
                    50,
                    "rate at which data moves to servers with less than their share; 0 disables this"),
            Flag.integer("rebalanceMinMB", 1024, "smallest imbalance for which data is moved"));

    public static final Setting<EncodingSettings> ENCODING = TABLE.of(
            source -> new EncodingSettings(
                    source.parse("encodeCollections", MasterConfig::shardRatios),
                    source.integer("encodeFullPercent", 0, 100),
                    source.duration("encodeQuietFor"),
                    source.isOn("autoEncode"),
                    (long) source.integer("encodeMinSizeMB", 0, MAX_COUNT) << 20),
            Flag.toggle(
                    "autoEncode",
                    true,
                    "erasure-code idle replicated volumes with a ratio that suits the servers; clusters that are not new must also run ec.auto -enable"),
            Flag.integer("encodeMinSizeMB", 32, "minimum size in MiB of a volume that -autoEncode encodes"),
            Flag.text(
                    "encodeCollections",
                    "",
                    "collections whose full volumes the master erasure-codes, such as pics,logs:6+3;"
                            + " * for all others; empty for none"),
            Flag.integer(
                    "encodeFullPercent",
                    95,
                    "erasure-code only volumes of -encodeCollections that have reached this percentage of the size limit"),
            Flag.duration(
                    "encodeQuietFor", "1h", "erasure-code only volumes that have not been modified for this long"));

    /** Only reported in the configuration response, like the interval; SeaweedFS servers push to it. */
    public static final Setting<String> PUSH_GATEWAY = TABLE.flag(
            Flag.text("metrics.address", "", "host:port of a Prometheus Pushgateway for all servers")
                    .ignored("metrics push; scrape Kelp servers instead, see -metricsPort"),
            SettingSource::text);

    public static final Setting<Integer> PUSH_SECONDS = TABLE.flag(
            Flag.integer("metrics.intervalSeconds", 15, "interval between metrics pushes")
                    .ignored("metrics push; scrape Kelp servers instead, see -metricsPort"),
            between(1, 86_400));

    public static final Setting<Sequencer> SEQUENCER = TABLE.of(source -> new Sequencer(
            source.configuration().text("master.sequencer.type", "raft"),
            count(source, "master.sequencer.sequencer_snowflake_id", 0)));

    public static final Setting<GrowthSettings> GROWTH = TABLE.of(MasterConfig::growth);

    /** The backends for tiered volumes, which volume servers fetch from the masters. */
    public static final Setting<List<TierBackend>> TIER_BACKENDS =
            TABLE.of(source -> TierBackend.read(source.configuration()));

    /** Shell commands that the leader's process runs periodically; empty for none. */
    public static final Setting<String> SCRIPTS =
            TABLE.of(source -> source.configuration().text("master.maintenance.scripts", ""));

    /** The interval between runs of the {@link #SCRIPTS}. */
    public static final Setting<Integer> SCRIPT_MINUTES = TABLE.of(source -> {
        int minutes = count(source, "master.maintenance.sleep_minutes", 17);
        if (minutes < 1) throw new IllegalArgumentException("sleep_minutes must be at least 1, got " + minutes);
        return minutes;
    });

    private MasterConfig(ServerSettings server, Settings settings) {
        super(server, settings, MasterConfig::new);
    }

    /** Returns the defaults of {@code weed master}. */
    public static MasterConfig defaults(String ip, Path directory) {
        return new MasterConfig(new ServerSettings(ip, Listeners.on(ip, DEFAULT_PORT)), TABLE.defaults())
                .with(DIRECTORY, directory);
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }

    /** Returns the size at which a volume stops accepting writes. */
    public long volumeSizeLimitBytes() {
        return (long) get(VOLUME_SIZE_LIMIT_MIB) << 20;
    }

    /** Returns the distinct masters in the value of {@code -peers}, or an empty list for a single master. */
    public static List<ServerAddress> parsePeers(String text) {
        if (text.equals("none")) return List.of();
        List<ServerAddress> peers = new ArrayList<>();
        for (ServerAddress peer : ServerAddress.parseList(text)) {
            if (peers.stream().noneMatch(peer::isSameServer)) peers.add(peer);
        }
        return peers;
    }

    /**
     * Returns the election timeout. As in SeaweedFS, it is randomized between one and two times the flag's value. If
     * the flag is not set, the timeout is much shorter than SeaweedFS's default of ten seconds.
     */
    private static ElectionTimeout election(SettingSource source) {
        ElectionTimeout election = source.isGiven("electionTimeout")
                ? source.blaming("electionTimeout", () -> ElectionTimeout.from(source.duration("electionTimeout")))
                : ElectionTimeout.DEFAULT;
        return source.blaming("heartbeatInterval", () -> election.withHeartbeat(source.duration("heartbeatInterval")));
    }

    private static double fraction(SettingSource source, String flag) {
        double value = source.decimal(flag);
        if (value >= 0 && value <= 1) return value;
        throw source.invalid(flag, "must be between 0 and 1, got " + value);
    }

    /** Parses per-collection erasure coding ratios from a list such as {@code pics,logs:6+3}. */
    private static Map<String, ShardRatio> shardRatios(String text) {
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

    private static GrowthSettings growth(SettingSource source) throws ConfigurationException {
        Configuration configuration = source.configuration();
        GrowthSettings defaults = GrowthSettings.DEFAULT;
        return new GrowthSettings(
                count(source, "master.volume_growth.copy_1", defaults.copy1()),
                count(source, "master.volume_growth.copy_2", defaults.copy2()),
                count(source, "master.volume_growth.copy_3", defaults.copy3()),
                count(source, "master.volume_growth.copy_other", defaults.copyOther()),
                configuration.number("master.volume_growth.threshold", defaults.threshold()),
                configuration.flag("master.volume_growth.disable", defaults.disabled()),
                configuration.flag(
                        "master.replication.treat_replication_as_minimums", defaults.replicationIsMinimum()));
    }

    private static int count(SettingSource source, String key, int defaultValue) throws ConfigurationException {
        return (int) Math.clamp(source.configuration().integer(key, defaultValue), -1L, MAX_COUNT);
    }
}
