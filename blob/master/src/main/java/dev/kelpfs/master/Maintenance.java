package dev.kelpfs.master;

import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;

/**
 * Settings of the maintenance that a master does by itself. The process of the master runs the scripts.
 *
 * @param garbageThreshold share of deleted bytes from which a volume is vacuumed, 0 to 1
 * @param parallelVacuumsPerServer at least 1
 * @param scripts shell commands to run from time to time; empty for none
 * @param sleepMinutes pause between two runs of the scripts
 * @param repair when missing copies and shards of volumes are restored
 * @param encoding which volumes are erasure-coded
 */
public record Maintenance(
        double garbageThreshold, int parallelVacuumsPerServer, String scripts, int sleepMinutes, RepairSettings repair,
        EncodingSettings encoding) {
    public static final Maintenance DEFAULT = new Maintenance(0.3, 1, "", 17, RepairSettings.DEFAULT, EncodingSettings.OFF);

    public Maintenance {
        if (!(garbageThreshold >= 0 && garbageThreshold <= 1)) {
            throw new IllegalArgumentException("garbageThreshold must be between 0 and 1, got " + garbageThreshold);
        }
        if (parallelVacuumsPerServer < 1) {
            throw new IllegalArgumentException("maxParallelVacuumPerServer must be at least 1, got " + parallelVacuumsPerServer);
        }
        if (sleepMinutes < 1) throw new IllegalArgumentException("sleep_minutes must be at least 1, got " + sleepMinutes);
    }
}
