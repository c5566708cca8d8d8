package dev.kelpfs.sync.backup;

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
                            "sink.azure",
                            "enabled",
                            "is_incremental",
                            "account_name",
                            "account_key",
                            "endpoint",
                            "container",
                            "directory"))
            .flatMap(List::stream)
            .toList();

    private static final List<String> SUPPORTED =
            List.of("local", "local_incremental", "s3", "azure", "google_cloud_storage");
    private static final List<String> UNSUPPORTED = List.of("filer", "backblaze");

    private SinkSettings() {}

    /**
     * The enabled sink.
     *
     * @param isDated whether files are grouped into directories by modification date
     */
    public record EnabledSink(Sink sink, boolean isDated) {}

    /**
     * Opens the enabled sink.
     *
     * @param files reads the credential files that a section refers to
     * @throws ConfigurationException unless exactly one sink is enabled, and it is supported and fully configured
     */
    public static EnabledSink choose(Configuration configuration, Disk disk, TextFileReader files)
            throws ConfigurationException {
        List<String> enabled = Stream.concat(SUPPORTED.stream(), UNSUPPORTED.stream())
                .filter(name -> isEnabled(configuration, name))
                .toList();
        if (enabled.size() != 1) {
            throw new ConfigurationException(
                    "replication.toml must enable exactly one sink, such as [sink.local], but enables "
                            + (enabled.isEmpty() ? "none" : String.join(", ", enabled))
                            + "; run weed scaffold -config=replication for an example");
        }
        String section = "sink." + enabled.getFirst();
        if (UNSUPPORTED.contains(enabled.getFirst())) {
            throw new ConfigurationException(section + " is enabled but not supported in this release; "
                    + (section.equals("sink.filer")
                            ? "use weed filer.sync to replicate to another cluster"
                            : "use sink.s3 to write to Backblaze"));
        }
        boolean isDated = configuration.flag(section + ".is_incremental", false);
        return new EnabledSink(
                switch (enabled.getFirst()) {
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

    private static RemoteConf.Builder azure(Configuration configuration) {
        return RemoteConf.newBuilder()
                .setType("azure")
                .setAzureAccountName(configuration.text("sink.azure.account_name", ""))
                .setAzureAccountKey(configuration.text("sink.azure.account_key", ""))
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
