package dev.kelpfs.volume;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.tls.TlsSettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configuration keys in {@code volume.toml} and the volume server's keys in {@code security.toml}. Source:
 * docs/protocol/configuration.md, Keys.
 */
public final class VolumeServerKeys {
    private static final Set<String> VOLUME = Set.of("volume");

    public static final List<KnownKey> ALL = Stream.of(
                    TlsSettings.keysOf("volume"),
                    KnownKey.read("access", "ui"),
                    KnownKey.ignored(
                            VOLUME,
                            "storage.backend.s3.*",
                            "enabled",
                            "aws_access_key_id",
                            "aws_secret_access_key",
                            "region",
                            "bucket",
                            "endpoint",
                            "storage_class"),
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

    private VolumeServerKeys() {}

    /** Returns the settings with the configured values applied. */
    public static VolumeServerConfig apply(Configuration configuration, VolumeServerConfig config)
            throws ConfigurationException {
        return config.withStatusPage(configuration.flag("access.ui", config.statusPage()));
    }
}
