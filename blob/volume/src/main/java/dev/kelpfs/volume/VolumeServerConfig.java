package dev.kelpfs.volume;

import static dev.kelpfs.flags.Setting.mebibytes;
import static dev.kelpfs.flags.Setting.parsedBy;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.location.ReadMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** A volume server's settings. Immutable. Source: docs/protocol/command-line.md, weed volume; docs/protocol/configuration.md, Keys. */
public final class VolumeServerConfig extends ServerConfig<VolumeServerConfig> {
    private static final SettingTable TABLE = new SettingTable();
    private static final int DEFAULT_PORT = 8080;
    private static final int MAX_SECONDS = 1 << 24;

    /** A record's body length, which includes the metadata, is stored as a signed 32-bit integer. */
    private static final int MAX_FILE_MEBIBYTES = 2046;

    private static final Set<String> VOLUME = Set.of("volume");

    /** The keys of {@code volume.toml}, and the {@code security.toml} keys that a volume server reads. */
    public static final List<KnownKey> KEYS = Stream.of(
                    TlsSettings.keysOf("volume"),
                    KnownKey.read("access", "ui"),
                    KnownKey.ignored(
                            VOLUME,
                            "volume.disk.io",
                            "probe",
                            "timeout",
                            "interval",
                            "window",
                            "min.samples",
                            "max.stat.failures",
                            "recovery.coef",
                            "slow.percent",
                            "error.percent",
                            "slow.latency.hdd",
                            "slow.latency.ssd",
                            "slow.latency.nvme"))
            .flatMap(List::stream)
            .toList();

    /** The data directories, at least one; their order determines the disk ids. */
    public static final Setting<List<DataDirectorySettings>> DIRECTORIES = TABLE.required();

    /** A separate directory for the index files of all data directories. */
    public static final Setting<Optional<Path>> INDEX_DIRECTORY = TABLE.value(Optional.empty());

    /** The masters to register with, in the order they are tried; empty for a standalone server. */
    public static final Setting<List<ServerAddress>> MASTERS =
            TABLE.value(List.of(ServerAddress.of("localhost", 9333)));

    public static final Setting<ServerIdentity> IDENTITY = TABLE.value(ServerIdentity.NONE);

    /** A second, plaintext HTTP port that serves only reads; 0 for an ephemeral port, empty for none. */
    public static final Setting<OptionalInt> PUBLIC_PORT = TABLE.value(OptionalInt.empty());

    public static final Setting<Duration> IDLE_TIMEOUT = TABLE.value(Duration.ofSeconds(30));

    /** Memory for the bodies of all in-flight uploads; when it is exhausted, uploads wait and then get 503. */
    public static final Setting<Long> BODY_MEMORY_BYTES = TABLE.value(MemoryBudget.UPLOAD_BODIES.bytes());

    /** Heap for all images being transformed or sent; reads wait for it for {@link #DOWNLOAD_WAIT} and then get 503. */
    public static final Setting<Long> IMAGE_MEMORY_BYTES = TABLE.value(MemoryBudget.IMAGES.bytes());

    /** Heap for the manifests of all chunked files being sent; when it is exhausted, reads get 503. */
    public static final Setting<Long> MANIFEST_MEMORY_BYTES = TABLE.value(MemoryBudget.MANIFESTS.bytes());

    /** Whether the servers of other disks use the same event loops, which a frozen disk must then never block. */
    public static final Setting<Boolean> SHARES_EVENT_LOOPS = TABLE.value(false);

    public static final Setting<ReadMode> READ_MODE = TABLE.flag(
            Flag.text("readMode", "proxy", "how to handle reads of non-local volumes: local, proxy or redirect"),
            parsedBy(ReadMode::parse));

    public static final Setting<Long> FILE_LIMIT_BYTES = TABLE.flag(
            Flag.integer("fileSizeLimitMB", 256, "maximum upload size; larger uploads are rejected"),
            (source, flag) -> (long) source.integer(flag, 1, MAX_FILE_MEBIBYTES) << 20);

    public static final Setting<Long> CONCURRENT_UPLOAD_BYTES = TABLE.flag(
            Flag.integer(
                    "concurrentUploadLimitMB",
                    0,
                    "limit on in-flight upload bytes; further uploads wait; 0 means unlimited"),
            mebibytes(0));

    public static final Setting<Long> CONCURRENT_DOWNLOAD_BYTES = TABLE.flag(
            Flag.integer(
                    "concurrentDownloadLimitMB",
                    0,
                    "limit on in-flight download bytes; further downloads wait; 0 means unlimited"),
            mebibytes(0));

    public static final Setting<Duration> UPLOAD_WAIT = TABLE.flag(
            Flag.duration("inflightUploadDataTimeout", "1m", "maximum time an upload waits when the limit is reached"),
            SettingSource::positiveDuration);

    public static final Setting<Duration> DOWNLOAD_WAIT = TABLE.flag(
            Flag.duration(
                    "inflightDownloadDataTimeout", "1m", "maximum time a download waits when the limit is reached"),
            SettingSource::positiveDuration);

    public static final Setting<Long> VACUUM_BYTES_PER_SECOND = TABLE.flag(
            Flag.integer("compactionMBps", 0, "read rate limit for vacuum; 0 means unlimited"), mebibytes(0));

    public static final Setting<Long> SCRUB_BYTES_PER_SECOND = TABLE.flag(
            Flag.integer("maintenanceMBps", 0, "read rate limit for volume.scrub; 0 means unlimited"), mebibytes(0));

    public static final Setting<Long> BACKGROUND_SCRUB_BYTES_PER_SECOND = TABLE.flag(
            Flag.integer("scrubMBps", 5, "read rate of the weekly scrub that repairs corrupt files; 0 disables it"),
            mebibytes(0));

    public static final Setting<Boolean> SYNCS_ALWAYS = TABLE.flag(
            Flag.toggle(
                    "fsync",
                    false,
                    "fsync every write and delete before acknowledging it, even if the client did not request it"),
            SettingSource::isOn);

    public static final Setting<Boolean> WARMS_UP = TABLE.flag(
            Flag.toggle(
                    "warmUp",
                    true,
                    "warm up with small internal requests after startup, so that the first client requests are fast"),
            SettingSource::isOn);

    /** Skipped if no master was connected. */
    public static final Setting<Duration> PRE_STOP = TABLE.flag(
            Flag.integer(
                    "preStopSeconds",
                    8,
                    "seconds to keep serving after deregistering from the master; also bounds the shutdown wait"),
            (source, flag) -> Duration.ofSeconds(source.integer(flag, 0, MAX_SECONDS)));

    public static final Setting<Boolean> ROTATES_UPLOADS = TABLE.flag(
            Flag.toggle("images.fix.orientation", false, "rotate uploaded JPEGs according to their EXIF orientation"),
            SettingSource::isOn);

    /** Backends for tiered volumes that take precedence over those of the masters. */
    public static final Setting<List<TierBackend>> TIER_BACKENDS =
            TABLE.of(source -> TierBackend.read(source.configuration()));

    /** Whether to show the status page even though writes require a token. */
    public static final Setting<Boolean> STATUS_PAGE =
            TABLE.of(source -> source.configuration().flag("access.ui", false));

    private VolumeServerConfig(ServerSettings server, Settings settings) {
        super(server, settings, VolumeServerConfig::new);
    }

    /** Returns the defaults of {@code weed volume}, but without warm-up. */
    public static VolumeServerConfig defaults(String ip, List<DataDirectorySettings> directories) {
        if (directories.isEmpty()) {
            throw new IllegalArgumentException(
                    "a volume server needs at least one data directory; specify one with -dir");
        }
        return new VolumeServerConfig(new ServerSettings(ip, Listeners.on(ip, DEFAULT_PORT)), TABLE.defaults())
                .with(DIRECTORIES, List.copyOf(directories))
                .with(WARMS_UP, false);
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }

    /** Returns a copy with the same volume limit for every data directory. */
    public VolumeServerConfig withMaxVolumes(int value) {
        return with(
                DIRECTORIES,
                get(DIRECTORIES).stream()
                        .map(each -> each.withMaxVolumes(value))
                        .toList());
    }
}
