package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/** Builds a filer's settings from flags and configuration. */
final class FilerSettings {
    private static final int MAX_CHUNK_MEBIBYTES = 1024;
    private static final int MAX_INLINE_BYTES = 1 << 20;
    private static final long MEBIBYTE = 1 << 20;
    private static final int MAX_MEBIBYTES = 1 << 30;

    private final ScopedFlags flags;
    private final Configuration configuration;
    private final ProcessContext context;

    FilerSettings(ScopedFlags flags, Configuration configuration, ProcessContext context) {
        this.flags = flags;
        this.configuration = configuration;
        this.context = context;
    }

    /**
     * Settings that come from process-wide flags.
     *
     * @param directory the metadata store directory
     * @param readOnlyPort the read-only HTTP port; 0 for none
     * @param allowsAllEndpoints whether remote storage endpoints may be on restricted networks, such as the address of
     *     a cloud metadata service
     */
    @SuppressWarnings("AvoidCommonTypeNames") // java.lang.Process is not used here.
    record Process(
            ServerSettings server,
            List<ServerAddress> masters,
            Path directory,
            int readOnlyPort,
            String dataCenter,
            String rack,
            boolean allowsAllEndpoints) {}

    /**
     * Builds the filer configuration.
     *
     * @throws StartException if a setting is invalid; the message names the flag or key
     */
    FilerConfig config(Process process) throws StartException {
        try {
            Optional<String> database = FilerKeys.database(configuration);
            if (database.isEmpty()) new MetadataDirectory(context).requireNoSeaweedStore(process.directory());
            FilerConfig config = FilerKeys.apply(
                    configuration,
                    new FilerConfig(
                            LocalSocketFlag.apply(flags, process.server(), "filer"),
                            process.masters(),
                            Optional.of(process.directory().resolve(MetadataDirectory.STORE)),
                            Optional.empty(),
                            flags.text("filerGroup"),
                            EntryPath.parse("/buckets"),
                            new DefaultPlacement(
                                    flags.text("collection"),
                                    flags.text("defaultReplicaPlacement"),
                                    flags.text("disk"),
                                    process.dataCenter(),
                                    process.rack()),
                            http(process.readOnlyPort()),
                            process.allowsAllEndpoints() ? EndpointPolicy.ANY : EndpointPolicy.CONFIGURED,
                            Durability.parse(flags.values().text(FilerFlags.DURABILITY.name())),
                            UnaryOperator.identity()));
            return database.isEmpty()
                    ? config
                    : config.withDatabase(StoreLibraries.choice(database.get(), configuration, context.files()));
        } catch (IllegalArgumentException | ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private HttpSettings http(int readOnlyPort) throws StartException {
        return new HttpSettings(
                flags.integer("maxMB", 1, MAX_CHUNK_MEBIBYTES) << 20,
                flags.integer("saveToFilerLimit", 0, MAX_INLINE_BYTES),
                flags.isOn("encryptVolumeData"),
                HttpSettings.DEFAULT.owner(),
                new HttpSettings.Listing(
                        flags.integer("dirListLimit", 1, Integer.MAX_VALUE),
                        !flags.isOn("disableDirListing"),
                        flags.isOn("exposeDirectoryData"),
                        flags.isOn("ui.deleteDir")),
                false,
                Arrays.stream(flags.text("allowedOrigins").split(","))
                        .map(String::strip)
                        .filter(origin -> !origin.isEmpty())
                        .toList(),
                readOnlyPort == 0 ? OptionalInt.empty() : OptionalInt.of(readOnlyPort),
                new HttpSettings.Resumable(
                        flags.text("tusBasePath"),
                        (long) flags.integer("tusMaxSizeMB", 1, Integer.MAX_VALUE) << 20,
                        flags.duration("tusSessionExpiry")),
                new HttpSettings.Transfers(
                        flags.integer("concurrentUploadLimitMB", 0, MAX_MEBIBYTES) * MEBIBYTE,
                        flags.integer("concurrentFileUploadLimit", 0, Integer.MAX_VALUE),
                        flags.integer("downloadMaxMBps", 0, MAX_MEBIBYTES) * MEBIBYTE));
    }
}
