package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Compares volumes of every record version with a map model under random writes, overwrites, deletes, vacuums and
 * restarts. In some runs, disk calls fail (writes after any number of bytes, syncs, renames, creates) or the disk is
 * too small.
 */
class EngineAgainstMapTest {
    private static final int SEQUENCES = 100_000;
    private static final int KEYS = 12;
    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});
    private static final Scrub SCRUB = new Scrub(() -> 0, _ -> {});
    private static final ByteRateLimiter UNLIMITED = new ByteRateLimiter(0, () -> 0, _ -> {}, () -> {});

    private final AtomicLong faults = new AtomicLong();
    private final AtomicLong vacuums = new AtomicLong();
    private final AtomicLong dataHashes = new AtomicLong();
    private final AtomicLong permanentFailures = new AtomicLong();
    private final AtomicLong fullDisks = new AtomicLong();

    @Test
    void matchesMapModel() {
        long done = SeededRounds.run("engine against a map", SEQUENCES, seed -> new Run(seed.random()).execute());
        System.out.println(faults + " failed calls, " + fullDisks + " disk-full errors, " + permanentFailures
                + " volumes turned read-only, " + vacuums + " vacuums");
        if (done < SEQUENCES / 10) return;
        assertThat(faults.get()).isGreaterThan(done);
        assertThat(fullDisks.get()).isGreaterThan(done / 10);
        assertThat(permanentFailures.get()).isGreaterThan(done / 10);
        assertThat(vacuums.get()).isGreaterThan(done / 2);
        assertThat(dataHashes.get()).isGreaterThan(done);
    }

    private record Value(int cookie, byte[] data) {}

    private final class Run {
        private final SplittableRandom random;
        private final FaultyDisk disk;
        private final VolumeFiles files;
        private final boolean small;
        private final Map<Long, Value> model = new TreeMap<>();
        /** Cookies of the keys that are still in the index, including deleted ones. */
        private final Map<Long, Integer> cookies = new TreeMap<>();
        /** Deleted keys that may or may not still be in the index. */
        private final Set<Long> forgotten = new HashSet<>();
        /** The alternative content that a key may have after a failed call. */
        private final Map<Long, Optional<Value>> alternatives = new TreeMap<>();

        private boolean faulty;
        private boolean faultOccurred;
        private Volume volume;

        Run(SplittableRandom random) throws IOException {
            this.random = random;
            small = random.nextInt(6) == 0;
            MemoryDisk memory =
                    new MemoryDisk(InstantSource.fixed(Volumes.NOW), small ? random.nextInt(1_000, 6_000) : 1L << 26);
            memory.createDirectories(Volumes.DATA);
            Path index = random.nextInt(4) == 0 ? Path.of("/index") : Volumes.DATA;
            memory.createDirectories(index);
            files = new VolumeFiles(Volumes.FILES.name(), Volumes.DATA, index);
            Volumes.createFiles(memory, RecordVersion.of(random.nextInt(1, 4)).orElseThrow());
            if (!index.equals(Volumes.DATA)) memory.delete(Volumes.FILES.idx());
            disk = new FaultyDisk(memory, this::fault);
            volume = Volumes.open(disk, files);
        }

        private Fault fault(DiskCall call) {
            if (!faulty || call.kind() == DiskCall.Kind.READ || random.nextInt(3) > 0) return Fault.NONE;
            faultOccurred = true;
            faults.incrementAndGet();
            IOException failure =
                    random.nextInt(4) == 0 ? new DiskFullException(call.path()) : new IOException("planned");
            return new Fault.Fail(failure, random.nextInt((int) call.bytes() + 1));
        }

        void execute() throws IOException {
            int steps = random.nextInt(1, 40);
            for (int i = 0; i < steps; i++) {
                faultOccurred = false;
                faulty = random.nextInt(10) == 0;
                switch (random.nextInt(16)) {
                    case 0 -> reopen();
                    case 1 -> vacuum();
                    case 2, 3, 4, 5 -> delete();
                    case 6, 7 -> storeRaw();
                    default -> store();
                }
                faulty = false;
                checkOne(random.nextLong(1, KEYS + 1));
                checkDataHash();
                if (!volume.readOnly().isWritable()) checkReadOnlyAndRestart();
            }
            checkAll();
            reopen();
            checkAll();
            if (!small && random.nextInt(4) == 0)
                assertThat(scrubbed().details()).isEmpty();
            volume.unmount(false);
        }

        private ScrubResult.Scrubbed scrubbed() throws IOException {
            return (ScrubResult.Scrubbed) SCRUB.run(volume, ScrubDepth.RECORDS, 0, () -> false);
        }

        /**
         * After a permanent failure, everything stays readable, writes are rejected, and a restart repairs the volume.
         */
        private void checkReadOnlyAndRestart() throws IOException {
            permanentFailures.incrementAndGet();
            checkAll();
            assertThat(Volumes.put(volume, 1, 0, new byte[] {1})).isInstanceOf(AppendResult.ReadOnly.class);
            assertThat(volume.delete(Volumes.key(1), Optional.empty(), Durability.PROCESS_DEATH))
                    .isInstanceOf(DeleteResult.ReadOnly.class);
            volume.unmount(false);
            volume = Volumes.open(disk, files);
            // A torn tail must be saved to a file, which takes space.
            if (!small) assertThat(volume.readOnly().reasons()).isEmpty();
            checkAll();
        }

        private void store() throws IOException {
            long key = random.nextLong(1, KEYS + 1);
            int cookie = random.nextInt(2);
            byte[] data = new byte[random.nextInt(8) == 0 ? 0 : random.nextInt(1, 300)];
            if (random.nextInt(5) > 0)
                random.nextBytes(data); // Otherwise all zeros, which may match the stored content.
            boolean inline = random.nextBoolean();
            Value before = model.get(key);
            Value after = new Value(cookie, data);
            AppendResult result;
            try {
                result = inline
                        ? volume.tryAppend(Volumes.draft(key, cookie, data))
                        : volume.append(Volumes.draft(key, cookie, data), durability());
            } catch (IOException e) {
                assertThat(faultOccurred).as("%s", e).isTrue();
                if (!volume.readOnly().isWritable()) alternatives.put(key, Optional.of(after));
                return;
            }
            boolean wrongCookie = cookies.containsKey(key) && cookies.get(key) != cookie;
            boolean maybeForgotten = forgotten.contains(key);
            switch (result) {
                case AppendResult.Stored stored -> {
                    assertThat(wrongCookie && !maybeForgotten).isFalse();
                    assertThat(stored.dataBytes()).isEqualTo(data.length);
                    model.put(key, after);
                    cookies.put(key, cookie);
                    forgotten.remove(key);
                }
                case AppendResult.Unchanged _ -> {
                    assertThat(data).isNotEmpty();
                    assertThat(before.data()).isEqualTo(data);
                    assertThat(before.cookie()).isEqualTo(cookie);
                }
                case AppendResult.WrongCookie _ ->
                    assertThat(wrongCookie || maybeForgotten).isTrue();
                case AppendResult.DiskFull _ -> recordDiskFull();
                case AppendResult.ReadOnly _ -> assertThat(small).isTrue();
                case AppendResult.VolumeFull _, AppendResult.Busy _, AppendResult.Unmounted _ ->
                    throw new AssertionError("unexpected " + result);
            }
        }

        /** Appends a raw record from another replica, which replaces any existing one. */
        private void storeRaw() throws IOException {
            long key = random.nextLong(1, KEYS + 1);
            // Keep the cookie unchanged under faults: a partially stored record with a different cookie could not be
            // recognized by its content.
            int cookie = faulty ? cookies.getOrDefault(key, 0) : random.nextInt(2);
            Value after = new Value(cookie, new byte[random.nextInt(20)]);
            RawRecord record = Volumes.raw(volume.version(), Volumes.draft(key, after.cookie(), after.data()));
            AppendResult result;
            try {
                result = volume.append(Volumes.key(key), record, durability());
            } catch (IOException e) {
                assertThat(faultOccurred).as("%s", e).isTrue();
                if (!volume.readOnly().isWritable()) alternatives.put(key, Optional.of(after));
                return;
            }
            switch (result) {
                case AppendResult.Stored _ -> {
                    model.put(key, after);
                    cookies.put(key, after.cookie());
                    forgotten.remove(key);
                }
                case AppendResult.Unchanged _ ->
                    assertThat(model.get(key)).usingRecursiveComparison().isEqualTo(after);
                case AppendResult.DiskFull _ -> recordDiskFull();
                case AppendResult.ReadOnly _ -> assertThat(small).isTrue();
                case AppendResult other -> throw new AssertionError("unexpected " + other);
            }
        }

        private Durability durability() {
            return random.nextInt(4) == 0 ? Durability.POWER_LOSS : Durability.PROCESS_DEATH;
        }

        private void recordDiskFull() {
            assertThat(faultOccurred || small).isTrue();
            fullDisks.incrementAndGet();
        }

        private void delete() throws IOException {
            long key = random.nextLong(1, KEYS + 1);
            Optional<Integer> cookie = random.nextBoolean() ? Optional.empty() : Optional.of(random.nextInt(2));
            Value before = model.get(key);
            DeleteResult result;
            try {
                result = volume.delete(Volumes.key(key), cookie.map(Volumes::cookie), durability());
            } catch (IOException e) {
                assertThat(faultOccurred).as("%s", e).isTrue();
                if (!volume.readOnly().isWritable()) alternatives.put(key, Optional.empty());
                return;
            }
            switch (result) {
                case DeleteResult.Deleted _ -> {
                    assertThat(before).isNotNull();
                    model.remove(key);
                }
                case DeleteResult.NotFound _ -> assertThat(before).isNull();
                case DeleteResult.WrongCookie _ ->
                    assertThat(cookie).isPresent().isNotEqualTo(Optional.of(before.cookie()));
                case DeleteResult.DiskFull _ -> recordDiskFull();
                case DeleteResult.ReadOnly _ -> assertThat(small).isTrue();
                case DeleteResult.Busy _, DeleteResult.Unmounted _ -> throw new AssertionError("unexpected " + result);
            }
        }

        private void vacuum() throws IOException {
            try {
                switch (VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {})) {
                    case CompactResult.Compacted _ -> {}
                    case CompactResult.NoSpace _ -> recordDiskFull();
                    case CompactResult.Rejected _ -> assertThat(small).isTrue();
                    case CompactResult other -> throw new AssertionError("unexpected " + other);
                }
                for (int changes = random.nextInt(4); changes > 0; changes--) {
                    if (!volume.readOnly().isWritable()) break;
                    if (random.nextBoolean()) store();
                    else delete();
                }
                boolean committed = switch (VACUUM.commit(volume)) {
                    case CommitResult.Committed _ -> true;
                    case CommitResult.NothingCompacted _, CommitResult.NoSpace _, CommitResult.Rejected _ -> false;
                    case CommitResult other -> throw new AssertionError("unexpected " + other);
                };
                if (committed) vacuums.incrementAndGet();
            } catch (IOException e) {
                assertThat(faultOccurred || small).as("%s", e).isTrue();
            }
            for (long key : cookies.keySet()) if (!model.containsKey(key)) forgotten.add(key);
        }

        private void reopen() throws IOException {
            faulty = false;
            VolumeStats before = volume.stats();
            volume.unmount(random.nextBoolean());
            volume = Volumes.open(disk, files);
            if (!small) assertThat(volume.readOnly().reasons()).isEmpty();
            VolumeStats after = volume.stats();
            if (!alternatives.isEmpty()) return;
            assertThat(after.datBytes()).isEqualTo(before.datBytes());
            assertThat(after.idxBytes()).isEqualTo(before.idxBytes());
            assertThat(after.files()).isEqualTo(before.files());
            assertThat(after.fileBytes()).isEqualTo(before.fileBytes());
            assertThat(after.deleted()).isEqualTo(before.deleted());
            assertThat(after.deletedBytes()).isEqualTo(before.deletedBytes());
            assertThat(after.revision()).isEqualTo(before.revision());
        }

        private void checkAll() throws IOException {
            for (long key = 1; key <= KEYS; key++) checkOne(key);
        }

        /** Checks the data hash: replicas with the same data must have the same hash, regardless of their history. */
        private void checkDataHash() throws IOException {
            if (!alternatives.isEmpty()) return;
            if (random.nextInt(8) == 0)
                assertThat(DataHashScan.complete(volume, UNLIMITED)).isTrue();
            OptionalLong known = volume.digest().dataHash();
            if (known.isEmpty()) return;
            long expected = 0;
            for (Map.Entry<Long, Value> file : model.entrySet()) {
                expected ^= VolumeDigest.ofFile(
                        file.getKey(),
                        NeedleChecksum.of(ByteBuffer.wrap(file.getValue().data())));
            }
            if (known.getAsLong() != expected) throw new AssertionError("wrong data hash for keys " + model.keySet());
            dataHashes.incrementAndGet();
        }

        private void checkOne(long key) throws IOException {
            Optional<byte[]> found = Volumes.get(volume, key);
            Optional<Value> alternative = alternatives.get(key);
            if (alternative != null && !matches(found, model.get(key)) && matches(found, alternative.orElse(null))) {
                if (alternative.isPresent()) {
                    model.put(key, alternative.get());
                    cookies.put(key, alternative.get().cookie());
                } else {
                    model.remove(key);
                }
                return;
            }
            // Check first, because building the message dominates the run time.
            if (!matches(found, model.get(key)))
                throw new AssertionError("key " + key + " is " + found.map(Arrays::toString));
        }

        private static boolean matches(Optional<byte[]> found, @Nullable Value expected) {
            return expected == null
                    ? found.isEmpty()
                    : found.isPresent() && Objects.deepEquals(found.get(), expected.data());
        }
    }
}
