package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Flips every bit of a small volume's files, and truncates its index and info file. A read must never return content
 * that was not stored under the key, and the corruption must not spread beyond its record or row through later writes
 * or a vacuum.
 */
class CorruptionTest {
    private static final int[] FLIPS = {1, 2, 4, 8, 0x10, 0x20, 0x40, 0x80, 0xff};
    private static final long NEW_KEY = 99;
    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});

    /** The successive contents of each key. */
    private final Map<Long, List<Optional<byte[]>>> histories = new TreeMap<>();

    private byte[] dat;
    private byte[] idx;
    private byte[] vif;
    private int states;

    private void writeVolume(RecordVersion version) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        assertThat(volume.version()).isEqualTo(version);
        for (long key = 1; key <= 6; key++) store(volume, key, bytes("content of " + key));
        store(volume, 2, bytes("second content of 2"));
        delete(volume, 3);
        store(volume, 4, new byte[0]);
        store(volume, 5, bytes("x"));
        delete(volume, 6);
        store(volume, 6, bytes("back again"));
        volume.unmount(true);
        dat = Volumes.bytes(disk, Volumes.FILES.dat());
        idx = Volumes.bytes(disk, Volumes.FILES.idx());
        vif = Volumes.bytes(disk, Volumes.FILES.vif());
    }

    private void store(Volume volume, long key, byte[] data) throws IOException {
        Volumes.put(volume, key, 1, data);
        histories.computeIfAbsent(key, _ -> new ArrayList<>()).add(Optional.of(data));
    }

    private void delete(Volume volume, long key) throws IOException {
        volume.delete(Volumes.key(key), Optional.of(Volumes.cookie(1)), Durability.PROCESS_DEATH);
        histories.get(key).add(Optional.empty());
    }

    @ParameterizedTest
    @EnumSource
    void toleratesAnyBitFlipInDataFile(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int at = 0; at < dat.length; at++) {
            for (int flip : FLIPS) {
                byte[] bad = dat.clone();
                bad[at] ^= (byte) flip;
                // If the record and the row disagree on the key, both keys may become unreadable, but no content may be
                // lost or changed.
                check("byte " + at + " of .dat ^ " + flip, bad, idx, vif, 2);
            }
        }
        assertThat(states).isGreaterThan(9 * 300);
    }

    @ParameterizedTest
    @EnumSource
    void toleratesAnyBitFlipInIndex(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int at = 0; at < idx.length; at++) {
            for (int flip : FLIPS) {
                byte[] bad = idx.clone();
                bad[at] ^= (byte) flip;
                check("byte " + at + " of .idx ^ " + flip, dat, bad, vif, 2);
            }
        }
        assertThat(states).isEqualTo(9 * 12 * 16);
    }

    @ParameterizedTest
    @EnumSource
    void toleratesAnyBitFlipInInfoFile(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int at = 0; at < vif.length; at++) {
            for (int flip : FLIPS) {
                byte[] bad = vif.clone();
                bad[at] ^= (byte) flip;
                check("byte " + at + " of .vif ^ " + flip, dat, idx, bad, 0);
            }
        }
        for (int length = 0; length < vif.length; length++) {
            check(".vif truncated to " + length, dat, idx, Arrays.copyOf(vif, length), 0);
        }
        assertThat(states).isGreaterThan(9 * 180);
    }

    @ParameterizedTest
    @EnumSource
    void repairsAnyIndexTruncation(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int length = 0; length < idx.length; length++) {
            check(".idx truncated to " + length, dat, Arrays.copyOf(idx, length), vif, 0);
        }
    }

    /** Corruption in rows that are not checked against their records at startup is detected late or never. */
    @Test
    void corruptOldRowAffectsOnlyItsKeyUntilRebuild() throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volume volume = Volumes.create(disk);
        for (long key = 1; key <= 20; key++) store(volume, key, bytes("content of " + key));
        for (long key = 101; key <= 400; key++) store(volume, key, bytes("content of " + key));
        volume.unmount(true);
        dat = Volumes.bytes(disk, Volumes.FILES.dat());
        idx = Volumes.bytes(disk, Volumes.FILES.idx());
        vif = Volumes.bytes(disk, Volumes.FILES.vif());
        for (int at = 5 * IndexRow.BYTES; at < 6 * IndexRow.BYTES; at++) {
            for (int flip : FLIPS) {
                byte[] bad = idx.clone();
                bad[at] ^= (byte) flip;
                MemoryDisk corrupt = disk(dat, bad, vif);
                Volume opened = Volumes.open(corrupt);
                Set<Long> wrong = new TreeSet<>();
                for (long key : histories.keySet()) {
                    try {
                        if (!same(
                                allowed(opened, key, "old row"),
                                histories.get(key).getLast())) wrong.add(key);
                    } catch (CorruptRecordException e) {
                        wrong.add(key);
                    }
                }
                // The row's original key, and the key that it now contains.
                long named = ByteBuffer.wrap(bad).getLong(5 * IndexRow.BYTES);
                assertThat(Set.of(6L, named == 6 ? 0 : named))
                        .as("byte %d ^ %d", at, flip)
                        .containsAll(wrong);
                opened.unmount(false);
                corrupt.delete(Volumes.FILES.idx());
                assertContents(Volumes.open(corrupt), "rebuilt", 0);
            }
        }
    }

    private void check(String description, byte[] dat, byte[] idx, byte[] vif, int maxFailedReads) throws IOException {
        states++;
        MemoryDisk disk = disk(dat, idx, vif);
        Volume volume;
        try {
            volume = Volumes.open(disk);
        } catch (VolumeRejectedException e) {
            // The superblock and info file affect the whole volume; the message identifies the file.
            assertThat(e.getMessage()).as(description).contains("/data/7.");
            assertThat(description).containsAnyOf("byte 0 of .dat", ".vif");
            return;
        }
        assertContents(volume, description, maxFailedReads);
        volume.readOnly()
                .writeRejection()
                .ifPresent(reason -> assertThat(reason).as(description).contains("/data/7."));
        if (volume.readOnly().isWritable()) {
            assertThat(Volumes.put(volume, NEW_KEY, 1, bytes("new")))
                    .as(description)
                    .isInstanceOf(AppendResult.Stored.class);
        }
        CompactResult compacted = VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
        if (compacted instanceof CompactResult.Compacted) {
            assertThat(VACUUM.commit(volume)).as(description).isInstanceOf(CommitResult.Committed.class);
        } else {
            boolean detected = compacted instanceof CompactResult.Unreadable
                    || !volume.readOnly().isWritable();
            assertThat(detected).as("%s: %s", description, compacted).isTrue();
        }
        assertContents(volume, description + ", vacuumed", maxFailedReads);
        boolean writable = volume.readOnly().isWritable();
        volume.unmount(false);
        volume = Volumes.open(disk);
        assertContents(volume, description + ", reopened", maxFailedReads);
        if (writable) assertThat(Volumes.get(volume, NEW_KEY)).as(description).hasValue(bytes("new"));
        volume.unmount(false);
        for (Path path : disk.snapshot().keySet())
            assertThat(path.toString()).as(description).startsWith("/data/7.");
    }

    private void assertContents(Volume volume, String description, int maxFailedReads) throws IOException {
        int failed = 0;
        for (var each : histories.entrySet()) {
            try {
                Optional<byte[]> found = allowed(volume, each.getKey(), description);
                assertThat(same(found, each.getValue().getLast()))
                        .as("%s: key %d does not have its latest content", description, each.getKey())
                        .isTrue();
            } catch (CorruptRecordException e) {
                assertThat(e.getMessage()).as(description).contains("/data/7.dat at ");
                failed++;
            }
        }
        assertThat(failed).as("%s: failed reads", description).isLessThanOrEqualTo(maxFailedReads);
    }

    /** Returns the content of a key, after checking that it is absent or was once stored under that key. */
    private Optional<byte[]> allowed(Volume volume, long key, String description) throws IOException {
        Optional<byte[]> found = Volumes.get(volume, key);
        if (found.isPresent()) {
            assertThat(histories.get(key))
                    .as("%s: key %d is %s", description, key, new String(found.get(), StandardCharsets.UTF_8))
                    .anyMatch(version -> same(version, found));
        }
        return found;
    }

    private static boolean same(Optional<byte[]> one, Optional<byte[]> other) {
        return one.isPresent() == other.isPresent() && (one.isEmpty() || Arrays.equals(one.get(), other.get()));
    }

    private static MemoryDisk disk(byte[] dat, byte[] idx, byte[] vif) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.write(disk, Volumes.FILES.dat(), dat);
        Volumes.write(disk, Volumes.FILES.idx(), idx);
        Volumes.write(disk, Volumes.FILES.vif(), vif);
        return disk;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
