package dev.kelpfs.filer;

import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A filer's settings, which include the {@link HttpSettings}. Immutable. Source: docs/protocol/command-line.md, weed filer. */
public final class FilerConfig extends ServerConfig<FilerConfig> {
    private static final SettingTable TABLE = new SettingTable(HttpSettings.TABLE);

    public static final Setting<List<ServerAddress>> MASTERS = TABLE.required();

    /** The directory of the embedded store, whose parent must exist; if empty, metadata is kept in memory and lost when the filer stops. */
    public static final Setting<Optional<Path>> STORE = TABLE.value(Optional.empty());

    /** An external database to use instead of the embedded store. */
    public static final Setting<Optional<DatabaseConfig>> DATABASE = TABLE.value(Optional.empty());

    /** Wraps the opened store, for example to inject faults, since no store uses the injected disk. */
    public static final Setting<UnaryOperator<EntryStore>> STORE_DECORATOR = TABLE.value(UnaryOperator.identity());

    /** When changes are acknowledged, for all protocols and gateways. */
    public static final Setting<Durability> DURABILITY = TABLE.value(Durability.DURABLE);

    /** The placement of data when no rule or parameter applies. */
    public static final Setting<DefaultPlacement> PLACEMENT = TABLE.value(DefaultPlacement.NONE);

    /** Which remote storage endpoints may be accessed. */
    public static final Setting<EndpointPolicy> REMOTE_ENDPOINTS = TABLE.value(EndpointPolicy.CONFIGURED);

    /** The keys for server-side encryption, which must be those of the S3 gateways. */
    public static final Setting<KeySource> ENCRYPTION = TABLE.value(KeySource.FILER);
    /** How long a draft may go without a commit before the filers finish it. */
    public static final Setting<Duration> DRAFT_TIMEOUT = TABLE.value(Duration.ofMinutes(15));
    /** The retention window that a new store starts with. Afterwards the store's own settings apply. */
    public static final Setting<Duration> INITIAL_RETENTION = TABLE.flag(
            Flag.duration(
                    "initialRetention",
                    "24h",
                    "how long a new cluster keeps deleted data for fs.undelete, or 0; fs.retention changes it later"),
            (source, flag) -> source.duration(flag));

    public static final Setting<String> GROUP = TABLE.flag(
            Flag.text(
                    "filerGroup",
                    "",
                    "name of a separate namespace; filers with the same masters and group share their metadata"),
            SettingSource::text);

    public static final Setting<ElectionTimeout> ELECTION = TABLE.flag(
            Flag.duration(
                    "electionTimeout",
                    "300ms",
                    "time without contact with the metadata leader before the filers elect another, randomized up to"
                            + " twice this value"),
            (source, flag) -> source.blaming(flag, () -> ElectionTimeout.from(source.duration(flag))));

    /** The directory that holds the buckets. */
    public static final Setting<EntryPath> BUCKETS = TABLE.of(
            source -> EntryPath.parse(source.configuration().text("filer.options.buckets_folder", "/buckets")));

    private FilerConfig(ServerSettings server, Settings settings) {
        super(server, settings, FilerConfig::new);
    }

    /** Returns the defaults of {@code weed filer}, except that deleted data is not retained. */
    public static FilerConfig of(ServerSettings server, List<ServerAddress> masters, Path store) {
        return inMemory(server, masters).with(STORE, Optional.of(store));
    }

    /** Like {@link #of}, but keeps metadata in memory, where it is lost when the filer stops. */
    public static FilerConfig inMemory(ServerSettings server, List<ServerAddress> masters) {
        if (masters.isEmpty())
            throw new IllegalArgumentException("a master address is required; specify one with -master");
        return new FilerConfig(server, TABLE.defaults())
                .with(MASTERS, List.copyOf(masters))
                .with(INITIAL_RETENTION, Duration.ZERO);
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }
}
