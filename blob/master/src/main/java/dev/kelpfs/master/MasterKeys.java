package dev.kelpfs.master;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.master.growth.GrowthSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of {@code master.toml}, and the {@code security.toml} keys that a master reads. Source:
 * docs/protocol/configuration.md, Keys.
 */
public final class MasterKeys {
    public static final List<KnownKey> ALL = Stream.of(
                    TlsSettings.keysOf("master"),
                    KnownKey.read("master", "mdir"),
                    KnownKey.read("master.sequencer", "type", "sequencer_snowflake_id"),
                    KnownKey.read(
                            "master.volume_growth", "copy_1", "copy_2", "copy_3", "copy_other", "threshold", "disable"),
                    KnownKey.read("master.replication", "treat_replication_as_minimums"),
                    KnownKey.read("master.maintenance", "scripts", "sleep_minutes"))
            .flatMap(List::stream)
            .toList();

    private static final int MAX_COUNT = 1 << 20;

    private MasterKeys() {}

    /** Returns the state directory as written in the configuration, or empty if unset. */
    public static Optional<String> directory(Configuration configuration) {
        return configuration.text("master.mdir").filter(text -> !text.isEmpty());
    }

    /** Applies the configured growth, maintenance and file key settings. */
    public static MasterConfig apply(Configuration configuration, MasterConfig config) throws ConfigurationException {
        Maintenance maintenance = config.maintenance();
        return config.withSequencer(new Sequencer(
                        configuration.text("master.sequencer.type", "raft"),
                        count(configuration, "master.sequencer.sequencer_snowflake_id", 0)))
                .withGrowth(growth(configuration, config.growth()))
                .withMaintenance(new Maintenance(
                        maintenance.garbageThreshold(),
                        maintenance.parallelVacuumsPerServer(),
                        configuration.text("master.maintenance.scripts", maintenance.scripts()),
                        count(configuration, "master.maintenance.sleep_minutes", maintenance.sleepMinutes()),
                        maintenance.repair(),
                        maintenance.encoding()));
    }

    private static GrowthSettings growth(Configuration configuration, GrowthSettings defaults)
            throws ConfigurationException {
        return new GrowthSettings(
                count(configuration, "master.volume_growth.copy_1", defaults.copy1()),
                count(configuration, "master.volume_growth.copy_2", defaults.copy2()),
                count(configuration, "master.volume_growth.copy_3", defaults.copy3()),
                count(configuration, "master.volume_growth.copy_other", defaults.copyOther()),
                configuration.number("master.volume_growth.threshold", defaults.threshold()),
                configuration.flag("master.volume_growth.disable", defaults.disabled()),
                configuration.flag(
                        "master.replication.treat_replication_as_minimums", defaults.replicationIsMinimum()));
    }

    private static int count(Configuration configuration, String key, int defaultValue) throws ConfigurationException {
        return (int) Math.clamp(configuration.integer(key, defaultValue), -1L, MAX_COUNT);
    }
}
