package dev.kelpfs.master;

import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;

/**
 * Settings for a master's automatic maintenance. The scripts run in the master's process.
 *
 * @param garbageThreshold the fraction of deleted bytes, from 0 to 1, at which a volume is vacuumed
 * @param parallelVacuumsPerServer at least 1
 * @param scripts shell commands to run periodically, or empty for none
 * @param sleepMinutes the interval between script runs
 * @param repair controls when missing replicas and shards are restored
 * @param encoding selects the volumes to erasure-code
 */
public record Maintenance(
        double garbageThreshold,
        int parallelVacuumsPerServer,
        String scripts,
        int sleepMinutes,
        RepairSettings repair,
        EncodingSettings encoding) {
    public static final Maintenance DEFAULT =
            new Maintenance(0.3, 1, "", 17, RepairSettings.DEFAULT, EncodingSettings.OFF);

    public Maintenance {
        if (!(garbageThreshold >= 0 && garbageThreshold <= 1)) {
            throw new IllegalArgumentException("garbageThreshold must be between 0 and 1, got " + garbageThreshold);
        }
        if (parallelVacuumsPerServer < 1) {
            throw new IllegalArgumentException(
                    "maxParallelVacuumPerServer must be at least 1, got " + parallelVacuumsPerServer);
        }
        if (sleepMinutes < 1)
            throw new IllegalArgumentException("sleep_minutes must be at least 1, got " + sleepMinutes);
    }
}
