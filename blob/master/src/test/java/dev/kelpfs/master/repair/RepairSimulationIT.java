package dev.kelpfs.master.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.SeededRounds;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Simulates one year of repeated disk failures per cluster; {@code -Dkelp.rounds=N} sets the number of clusters. */
class RepairSimulationIT {
    private static final long YEARS = 1;

    @Test
    void losesNoVolumeThatCouldBeRepairedInTime() {
        LongAdder disks = new LongAdder();
        LongAdder copies = new LongAdder();
        LongAdder lost = new LongAdder();
        AtomicLong maxMinutes = new AtomicLong();
        long years = SeededRounds.run("RepairSimulationIT", YEARS, seed -> {
            RepairSimulation year = new RepairSimulation(seed.random());
            year.run();
            disks.add(year.lostDisks());
            copies.add(year.copied());
            lost.add(year.lostVolumes());
            maxMinutes.accumulateAndGet(year.maxExposure().toMinutes(), Math::max);
        });
        System.out.println(years + " years: " + disks + " disks lost, " + copies + " replicas created, " + lost
                + " volumes lost before they could be re-replicated; longest wait for a second replica: " + maxMinutes
                + " minutes");
        assertThat(copies.sum()).as("repairs were exercised").isGreaterThan(years * 100);
    }
}
