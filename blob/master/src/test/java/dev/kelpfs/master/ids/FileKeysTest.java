package dev.kelpfs.master.ids;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class FileKeysTest {
    private static final Path DIRECTORY = Path.of("/mdir/m1/kelp");
    private static final long MAX_KEY = Long.MAX_VALUE - (1L << 40);

    @Test
    void keysAreConsecutiveAcrossBlocks() throws Exception {
        try (LocalLog log = open(new MemoryDisk())) {
            FileKeys keys = keys(log);
            long expected = 1;
            while (expected < 250_000) {
                OptionalLong first = await(keys, 1000);
                assertThat(first.getAsLong()).isGreaterThanOrEqualTo(expected);
                expected = first.getAsLong() + 1000;
            }
        }
    }

    @Test
    void reportedKeyAboveHighWaterMarkDiscardsBlocks() throws Exception {
        try (LocalLog log = open(new MemoryDisk())) {
            FileKeys keys = keys(log);
            assertThat(await(keys, 1).getAsLong()).isEqualTo(1);
            keys.observe(1);
            assertThat(await(keys, 1).getAsLong()).isEqualTo(2);
            keys.observe(1_000_000);
            assertThat(await(keys, 1).getAsLong()).isGreaterThan(1_000_000L + (1L << 32));
        }
    }

    /** A master that lost its state reserves the first keys again before a volume server reports them as used. */
    @Test
    void doesNotAllocateReportedKeyThatWasReservedAgain() throws Exception {
        try (LocalLog log = open(new MemoryDisk())) {
            FileKeys keys = keys(log);
            assertThat(await(keys, 1).getAsLong()).isEqualTo(1);
            keys.observe(30);
            assertThat(await(keys, 1).getAsLong()).isGreaterThan(1L << 32);
        }
    }

    /** After a crash truncated the log, some keys are reserved below the skipped range. */
    @Test
    void doesNotAllocateBelowReportedKeyAfterSkip() throws Exception {
        try (LocalLog log = open(new MemoryDisk())) {
            FileKeys keys = keys(log);
            assertThat(await(keys, 1).getAsLong()).isEqualTo(1);
            keys.skip(0);
            // Consume keys until the next block is reserved, which raises the high-water mark.
            for (long key = 1; key < 90_000; key = await(keys, 1000).getAsLong()) continue;
            Await.until(
                    "the next keys are reserved",
                    Duration.ofSeconds(60),
                    () -> log.read(MasterState::highestKey) > 1L << 32);
            keys.observe(2_000_000_000L);
            assertThat(await(keys, 1).getAsLong()).isGreaterThan(2_000_000_000L);
        }
    }

    @Test
    void ignoresOutOfRangeKey() throws Exception {
        try (LocalLog log = open(new MemoryDisk())) {
            FileKeys keys = keys(log);
            keys.observe(-1);
            keys.observe(Long.MAX_VALUE);
            assertThat(await(keys, 1).getAsLong()).isEqualTo(1);
        }
    }

    @Test
    void limitsKeyCount() throws Exception {
        try (LocalLog log = open(new MemoryDisk())) {
            FileKeys keys = keys(log);
            assertThatThrownBy(() -> keys.take(FileKeys.MAX_COUNT + 1)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> keys.take(0)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void keysAreUniqueAcrossCrashes() throws Exception {
        assertKeysAreUnique(_ -> new SequentialKeys());
    }

    @Test
    void keysAreUniqueAcrossClockJumps() throws Exception {
        Instant start = Instant.parse("2026-12-18T00:00:00Z");
        // Each clock reading is a random instant within one hour, so time goes backward as often as forward.
        assertKeysAreUnique(
                random -> new SnowflakeKeys(random.nextInt(1024), () -> start.plusMillis(random.nextInt(3_600_000))));
    }

    private static void assertKeysAreUnique(Function<RandomGenerator, Numbering> numberings) throws Exception {
        Seed seed = Seed.announced("FileKeysTest");
        for (int run = 0; run < 150; run++) {
            RandomGenerator random = seed.derive(run).random();
            MemoryDisk disk = new MemoryDisk();
            long highest = 0;
            for (int incarnation = 0; incarnation < 4; incarnation++) {
                FaultyDisk faulty = new FaultyDisk(disk, FaultPlan.crashAt(random.nextInt(1, 25), random.nextInt(120)));
                highest = runUntilCrash(faulty, numberings.apply(random), highest, random);
                disk = random.nextBoolean()
                        ? faulty.afterProcessDeath()
                        : faulty.afterPowerLoss(PowerLossChoices.random(random));
            }
        }
    }

    private static long runUntilCrash(Disk disk, Numbering numbering, long highestBefore, RandomGenerator random)
            throws InterruptedException {
        long highest = highestBefore;
        Semaphore refilled = new Semaphore(0);
        try (LocalLog log = open(disk)) {
            FileKeys keys = new FileKeys(log, numbering, MAX_KEY, refilled::release);
            log.onLeadership(leadership -> {
                if (leadership instanceof Leadership.Failed) refilled.release();
            });
            keys.start();
            for (int i = 0; i < 100; i++) {
                OptionalLong first = keys.take(random.nextLong(1, FileKeys.MAX_COUNT + 1));
                if (first.isPresent()) {
                    assertThat(first.getAsLong()).isGreaterThan(highest);
                    highest = first.getAsLong();
                } else if (log.leadership() instanceof Leadership.Failed) {
                    return highest;
                } else {
                    assertThat(refilled.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
                }
            }
        } catch (IOException e) {
            return highest;
        }
        return highest;
    }

    private static FileKeys keys(LocalLog log) {
        FileKeys keys = new FileKeys(log, new SequentialKeys(), MAX_KEY, () -> {});
        keys.start();
        return keys;
    }

    private static OptionalLong await(FileKeys keys, long count) throws InterruptedException {
        return OptionalLong.of(Await.value("keys are available", Duration.ofSeconds(60), () -> {
            OptionalLong first = keys.take(count);
            return first.isPresent() ? Optional.of(first.getAsLong()) : Optional.empty();
        }));
    }

    private static LocalLog open(Disk disk) throws IOException {
        return LocalLog.open(disk, DIRECTORY, Ticker.system(), "test");
    }
}
