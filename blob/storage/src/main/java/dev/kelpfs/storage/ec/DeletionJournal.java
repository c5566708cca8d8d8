package dev.kelpfs.storage.ec;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records the deletions in an erasure-coded volume since it was encoded, as a file of 8-byte keys next to the shards.
 * Each directory with shards has a separate journal file; a key is deleted if it appears in any of them. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shard index and journal.
 */
final class DeletionJournal {
    private final Disk disk;

    /** The deleted keys. Guarded by {@code this}, as are all fields below. */
    @GuardedBy("this")
    private final LongSet keys = new LongSet();

    @GuardedBy("this")
    private final Set<Path> written = new LinkedHashSet<>();

    /** True if a failed write may have left a journal file incomplete. */
    @GuardedBy("this")
    private boolean needsResync;

    @GuardedBy("this")
    private long digest;

    /** The keys that {@link #takeNew} has not returned yet; null before its first call, when that is all of them. */
    @GuardedBy("this")
    private @Nullable LongSet untaken;

    DeletionJournal(Disk disk) {
        this.disk = disk;
    }

    /**
     * Merges the keys from existing journal files, and adds {@code own} to the files that are kept up to date.
     *
     * @param found journal files to load, if they exist
     */
    synchronized void join(Path own, Collection<Path> found) throws IOException {
        if (written.contains(own) && disk.exists(own)) return;
        for (Path path : found) {
            for (long key : read(disk, path)) remember(key);
        }
        written.add(own);
        writeAll(this::appendMissingKeys);
    }

    @GuardedBy("this")
    private boolean remember(long key) {
        if (!keys.add(key)) return false;
        digest ^= VolumeDigest.ofFile(key, 0);
        if (untaken != null) untaken.add(key);
        return true;
    }

    /** Returns a hash of the keys that does not depend on their order. */
    synchronized long digest() {
        return digest;
    }

    /** Returns the keys added since the last call. */
    synchronized long[] takeNew() {
        long[] added = (untaken == null ? keys : untaken).toArray();
        untaken = new LongSet();
        return added;
    }

    /** Makes the next {@link #takeNew} return all keys. */
    synchronized void retakeAll() {
        untaken = null;
    }

    synchronized boolean contains(long keyBits) {
        return keys.contains(keyBits);
    }

    synchronized int size() {
        return keys.size();
    }

    synchronized long[] keys() {
        return keys.toArray();
    }

    /**
     * Durably records deletions in every journal file.
     *
     * @return the number of new deletions
     * @throws IOException if a file could not be written; the keys still count as deleted, and the next call writes
     *     them again
     */
    synchronized int add(long[] deleted) throws IOException {
        List<Long> fresh = new ArrayList<>();
        for (long key : deleted) {
            if (remember(key)) fresh.add(key);
        }
        if (needsResync) {
            writeAll(this::appendMissingKeys);
        } else if (!fresh.isEmpty()) {
            ByteBuffer rows = ByteBuffer.allocate(fresh.size() * Long.BYTES);
            fresh.forEach(rows::putLong);
            needsResync = true;
            writeAll(path -> {
                // The file is missing on a disk that was replaced.
                if (disk.exists(path)) append(path, rows.rewind());
                else appendMissingKeys(path);
            });
        }
        needsResync = false;
        return fresh.size();
    }

    @FunctionalInterface
    private interface Write {
        void to(Path journal) throws IOException;
    }

    /** Writes every journal file. One on a lost or failed disk is given up as long as another remains. */
    @GuardedBy("this")
    private void writeAll(Write write) throws IOException {
        for (Path path : List.copyOf(written)) {
            try {
                write.to(path);
            } catch (NoSuchFileException | DeviceErrorException e) {
                if (written.size() == 1) throw e;
                written.remove(path);
            }
        }
    }

    /** Appends any keys that the given journal file is missing. */
    private synchronized void appendMissingKeys(Path path) throws IOException {
        LongSet present = new LongSet();
        for (long key : read(disk, path)) present.add(key);
        long[] missing = Arrays.stream(keys.toArray())
                .filter(key -> !present.contains(key))
                .toArray();
        if (missing.length == 0 && disk.exists(path)) return;
        ByteBuffer rows = ByteBuffer.allocate(missing.length * Long.BYTES);
        for (long key : missing) rows.putLong(key);
        append(path, rows.flip());
    }

    private void append(Path path, ByteBuffer rows) throws IOException {
        boolean fresh = !disk.exists(path);
        try (DiskFile file = disk.open(path, Open.CREATE)) {
            // Overwrite any partial key that a crash left at the end.
            file.write(rows, file.size() / Long.BYTES * Long.BYTES);
            file.sync();
        }
        if (fresh) StagedFile.syncDirectoryOf(disk, path);
    }

    /** Returns the keys in a journal file, or an empty array if the file does not exist. */
    static long[] read(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path, Open.READ)) {
            ByteBuffer rows = ByteBuffer.allocate(Math.toIntExact(file.size() / Long.BYTES * Long.BYTES));
            while (rows.hasRemaining()) {
                if (file.read(rows, rows.position()) < 0) break;
            }
            rows.flip();
            long[] keys = new long[rows.remaining() / Long.BYTES];
            rows.asLongBuffer().get(keys);
            return keys;
        } catch (NoSuchFileException e) {
            return new long[0];
        }
    }
}
