package dev.kelpfs.sync.backup;

import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens the single sink that {@code replication.toml} enables. Source: docs/protocol/configuration.md, Keys. */
public final class SinkSettings {
    /** The configuration keys that are read. */
    public static final List<KnownKey> KEYS = Stream.of(
                    KnownKey.read("source.filer", "enabled", "grpcAddress", "directory", "excludeDirectories"),
                    KnownKey.read("sink.local", "enabled", "directory", "is_incremental"),
                    KnownKey.read("sink.local_incremental", "enabled", "directory", "is_incremental"),
                    KnownKey.read(
                            "sink.s3",
                            "enabled",
                            "is_incremental",
                            "aws_access_key_id",
                            "aws_secret_access_key",
                            "region",
                            "bucket",
                            "directory",
                            "endpoint",
                            "s3_force_path_style"),
                    KnownKey.read(
                            "sink.google_cloud_storage",
                            "enabled",
                            "is_incremental",
                            "google_application_credentials",
                            "bucket",
                            "directory"),
                    KnownKey.read(
                            "sink.filer",
                            "enabled",
                            "is_incremental",
                            "grpcAddress",
                            "directory",
                            "replication",
                            "collection",
                            "disk",
                            "dataCenter",
                            "ttlSec"),
                    KnownKey.read(
                            "sink.backblaze",
                            "enabled",
                            "is_incremental",
                            "b2_account_id",
                            "b2_master_application_key",
                            "b2_region",
                            "endpoint",
                            "bucket",
                            "directory"),
                    KnownKey.read(
                            "sink.azure",
                            "enabled",
                            "is_incremental",
                            "account_name",
                            "account_key",
                            "client_id",
                            "endpoint",
                            "container",
                            "directory"))
            .flatMap(List::stream)
            .toList();

    private static final List<String> SUPPORTED =
            List.of("local", "local_incremental", "s3", "azure", "google_cloud_storage", "backblaze", "filer");

    private static final int GRPC_PORT_OFFSET = 10_000;

    private SinkSettings() {}

    /**
     * The enabled sink.
     *
     * @param isDated whether files are grouped into directories by modification date
     */
    public record EnabledSink(Sink sink, boolean isDated) {}

    /**
     * The settings of {@code [sink.filer]}, which replicates entries to another cluster instead of storing plain files.
     *
     * @param directory the directory at the target
     * @param placement where the target stores data; empty fields follow its path rules
     */
    public record FilerSink(ServerAddress address, String directory, Placement placement) {}

    /**
     * Returns the target cluster if the enabled sink is {@code [sink.filer]}. Otherwise use {@link #choose}.
     *
     * @throws ConfigurationException unless exactly one sink is enabled
     */
    public static Optional<FilerSink> filer(Configuration configuration) throws ConfigurationException {
        if (!enabled(configuration).equals("filer")) return Optional.empty();
        if (configuration.flag("sink.filer.is_incremental", false))
            throw new ConfigurationException(
                    "sink.filer.is_incremental is not supported; use snapshots at the target to keep earlier states");
        if (!configuration.text("sink.filer.ttlSec", "0").equals("0"))
            throw new ConfigurationException(
                    "sink.filer.ttlSec must be 0, because files keep the TTL that they have at the source");
        try {
            Placement placement = Placement.DEFAULT
                    .inCollection(configuration.text("sink.filer.collection", ""))
                    .replicated(configuration.text("sink.filer.replication", ""))
                    .onDisk(configuration.text("sink.filer.disk", ""))
                    .inDataCenter(configuration.text("sink.filer.dataCenter", ""));
            return Optional.of(new FilerSink(
                    grpcAddress(configuration, "sink.filer"), directory(configuration, "sink.filer"), placement));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("[sink.filer]: " + e.getMessage(), e);
        }
    }

    /** Returns the {@code directory} of a section that describes a filer. */
    public static String directory(Configuration configuration, String section) throws ConfigurationException {
        String directory = configuration.text(section + ".directory", "/");
        if (directory.startsWith("/")) return directory;
        throw new ConfigurationException(section + ".directory must start with /, got " + directory);
    }

    /** Parses a section's {@code grpcAddress}. The HTTP port is derived from it unless both ports are given. */
    public static ServerAddress grpcAddress(Configuration configuration, String section) throws ConfigurationException {
        String text = configuration.text(section + ".grpcAddress", "");
        int colon = text.lastIndexOf(':');
        String ports = text.substring(colon + 1);
        try {
            if (colon < 1) throw new IllegalArgumentException("missing port");
            if (ports.contains(".")) return ServerAddress.parse(text);
            int port = Integer.parseInt(ports);
            return ServerAddress.parse(text.substring(0, colon) + ":"
                    + (port > GRPC_PORT_OFFSET ? port - GRPC_PORT_OFFSET : port) + "." + port);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    section + ".grpcAddress must be the filer's gRPC address, such as localhost:18888, got \"" + text
                            + "\"",
                    e);
        }
    }

    private static String enabled(Configuration configuration) throws ConfigurationException {
        List<String> enabled = SUPPORTED.stream()
                .filter(name -> isEnabled(configuration, name))
                .toList();
        if (enabled.size() == 1) return enabled.getFirst();
        throw new ConfigurationException(
                "replication.toml must enable exactly one sink, such as [sink.local], but enables "
                        + (enabled.isEmpty() ? "none" : String.join(", ", enabled))
                        + "; run weed scaffold -config=replication for an example");
    }

    /**
     * Opens the enabled sink, which must not be {@link #filer}.
     *
     * @param files reads the credential files that a section refers to
     * @throws ConfigurationException unless exactly one sink is enabled and fully configured
     */
    public static EnabledSink choose(Configuration configuration, Disk disk, TextFileReader files)
            throws ConfigurationException {
        String name = enabled(configuration);
        String section = "sink." + name;
        boolean isDated = configuration.flag(section + ".is_incremental", false);
        return new EnabledSink(
                switch (name) {
                    case "filer" -> throw new IllegalArgumentException("[sink.filer] does not store plain files");
                    case "backblaze" -> bucket("backblaze", configuration, backblaze(configuration));
                    case "s3" -> bucket("s3", configuration, s3(configuration));
                    case "azure" -> bucket("azure", configuration, azure(configuration));
                    case "google_cloud_storage" ->
                        bucket("google_cloud_storage", configuration, google(configuration, files));
                    default ->
                        new LocalSink(
                                disk, LocalPath.of(required(section + ".directory", "the directory", configuration)));
                },
                isDated);
    }

    private static String required(String key, String description, Configuration configuration)
            throws ConfigurationException {
        String value = configuration.text(key, "");
        if (value.isEmpty())
            throw new ConfigurationException(
                    key + " is missing; set it to " + description + " that receives the backup");
        return value;
    }

    private static RemoteConf.Builder s3(Configuration configuration) throws ConfigurationException {
        return RemoteConf.newBuilder()
                .setType("s3")
                .setS3AccessKey(configuration.text("sink.s3.aws_access_key_id", ""))
                .setS3SecretKey(configuration.text("sink.s3.aws_secret_access_key", ""))
                .setS3Region(configuration.text("sink.s3.region", ""))
                .setS3Endpoint(configuration.text("sink.s3.endpoint", ""))
                .setS3ForcePathStyle(configuration.flag("sink.s3.s3_force_path_style", true));
    }

    private static RemoteConf.Builder backblaze(Configuration configuration) throws ConfigurationException {
        return RemoteConf.newBuilder()
                .setType("b2")
                .setBackblazeKeyId(configuration.text("sink.backblaze.b2_account_id", ""))
                .setBackblazeApplicationKey(configuration.text("sink.backblaze.b2_master_application_key", ""))
                .setBackblazeRegion(required(
                        "sink.backblaze.b2_region", "the region, such as us-west-002, of the bucket", configuration))
                .setBackblazeEndpoint(configuration.text("sink.backblaze.endpoint", ""));
    }

    private static RemoteConf.Builder azure(Configuration configuration) {
        return RemoteConf.newBuilder()
                .setType("azure")
                .setAzureAccountName(configuration.text("sink.azure.account_name", ""))
                .setAzureAccountKey(configuration.text("sink.azure.account_key", ""))
                .setAzureClientId(configuration.text("sink.azure.client_id", ""))
                .setAzureEndpoint(configuration.text("sink.azure.endpoint", ""));
    }

    private static RemoteConf.Builder google(Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        String key = "sink.google_cloud_storage.google_application_credentials";
        String credentials = configuration.text(key, "");
        try {
            if (!credentials.isEmpty() && !credentials.strip().startsWith("{")) {
                credentials = files.read(LocalPath.of(credentials)).orElseThrow(() -> new IOException("no such file"));
            }
            return RemoteConf.newBuilder().setType("gcs").setGcsGoogleApplicationCredentials(credentials);
        } catch (IOException e) {
            throw new ConfigurationException("cannot read " + key + ": " + e.getMessage(), e);
        }
    }

    private static Sink bucket(String name, Configuration configuration, RemoteConf.Builder storage)
            throws ConfigurationException {
        String section = "sink." + name;
        String kind = name.equals("azure") ? "container" : "bucket";
        String bucket = required(section + "." + kind, "the " + kind, configuration);
        try {
            RemoteStorage opened = RemoteStorages.open(storage.setName(section).build(), EndpointPolicy.ANY);
            return new BucketSink(name, opened, bucket, configuration.text(section + ".directory", ""));
        } catch (IOException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isEnabled(Configuration configuration, String name) {
        String text = configuration.text("sink." + name + ".enabled", "");
        return !text.isEmpty() && !text.equalsIgnoreCase("false") && !text.equals("0");
    }
}
