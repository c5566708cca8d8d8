package dev.kelpfs.disk.faulty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.memory.MemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that injects faults from a {@link FaultPlan} and tracks what has been synced. The initial content
 * is durable, and directories are durable as soon as they are created. A file's directory entry becomes durable when
 * the directory is synced, and its content when the file is synced. Changes covered by a failed sync stay in doubt
 * permanently: the kernel marks their pages clean, so no later sync makes them durable.
 */
public final class FaultyDisk implements Disk {
    private static final long CAPACITY_BYTES = 1L << 30;

    private final MemoryDisk live;
    private final FaultPlan plan;

    @GuardedBy("this")
    private final Map<Path, FileHistory> filesByPath = new HashMap<>();

    @GuardedBy("this")
    private final Map<Path, FileHistory> durableFilesByPath = new HashMap<>();

    @GuardedBy("this")
    private final List<NameChange> unsyncedNameChanges = new ArrayList<>();

    @GuardedBy("this")
    private int calls;

    @GuardedBy("this")
    private boolean crashed;

    @GuardedBy("this")
    private @Nullable TornWrite torn;

    private record TornWrite(FileHistory file, long offset, byte[] bytes) {}

    private sealed interface NameChange {
        record Linked(Path path, FileHistory file) implements NameChange {}

        record Renamed(Path from, Path to, FileHistory file) implements NameChange {}

        record Removed(Path path) implements NameChange {}
    }

    /** Wraps a memory disk, which must no longer be used directly. */
    public FaultyDisk(MemoryDisk live, FaultPlan plan) {
        this.live = live;
        this.plan = plan;
        live.snapshot().forEach((path, bytes) -> {
            FileHistory file = new FileHistory(bytes);
            filesByPath.put(path, file);
            durableFilesByPath.put(path, file);
        });
    }

    /** Returns the number of mutating and sync calls so far. */
    public synchronized int calls() {
        return calls;
    }

    /** Returns whether the simulated process has crashed. */
    public synchronized boolean hasCrashed() {
        return crashed;
    }

    /** Returns the disk as it would be after a process crash without power loss: all writes are preserved. */
    public synchronized MemoryDisk afterProcessDeath() {
        return diskWith(filesByPath, FileHistory::current);
    }

    /**
     * Like {@link #afterProcessDeath()}, but as if the interrupted write had written the given number of bytes. Valid
     * only if the process crashed at the very start of a write.
     *
     * @param doneBytes from 0 to the length of the write
     */
    public synchronized MemoryDisk afterProcessDeath(int doneBytes) {
        TornWrite write = torn;
        if (write == null) throw new IllegalStateException("the process did not crash at the start of a write");
        byte[] done = Arrays.copyOf(write.bytes(), doneBytes);
        return diskWith(
                filesByPath, file -> file == write.file() ? file.currentWith(write.offset(), done) : file.current());
    }

    /** Returns the disk as a restarted process would find it if power were lost now. */
    public synchronized MemoryDisk afterPowerLoss(PowerLossChoices losses) {
        Map<Path, FileHistory> survivors = new HashMap<>(durableFilesByPath);
        for (NameChange change : unsyncedNameChanges) {
            if (losses.choose(2) == 0) apply(change, survivors);
        }
        return diskWith(survivors, file -> file.after(losses));
    }

    private MemoryDisk diskWith(Map<Path, FileHistory> survivors, Function<FileHistory, byte[]> content) {
        Set<Path> directories = new HashSet<>(live.directories());
        Map<Path, byte[]> contents = new TreeMap<>();
        for (Path path : survivors.keySet())
            directories.add(path.getParent()); // a surviving file needs its parent directory
        // Sort by name so that the same choices produce the same disk.
        new TreeMap<>(survivors).forEach((path, file) -> contents.put(path, content.apply(file)));
        try {
            return MemoryDisk.of(InstantSource.fixed(Instant.EPOCH), CAPACITY_BYTES, directories, contents);
        } catch (IOException e) {
            throw new IllegalStateException("the memory disk rejected regular files", e);
        }
    }

    @Override
    public synchronized DiskFile open(Path path, Open mode) throws IOException {
        checkAlive();
        Path name = clean(path);
        boolean creates = !filesByPath.containsKey(name) && (mode == Open.CREATE || mode == Open.CREATE_NEW);
        if (creates) inject(DiskCall.Kind.CREATE, path, 0);
        DiskFile file = live.open(path, mode);
        if (creates) {
            FileHistory history = new FileHistory(new byte[0]);
            changeName(new NameChange.Linked(name, history));
        }
        @SuppressWarnings(
                "NullAway") // a file created directly on the underlying disk has no history, but can still be read
        DiskFile faulty = new FaultyFile(this, path, file, filesByPath.get(name));
        return faulty;
    }

    @Override
    public boolean exists(Path path) {
        return live.exists(path);
    }

    @Override
    public boolean isDirectory(Path path) {
        return live.isDirectory(path);
    }

    @Override
    public synchronized List<String> list(Path directory) throws IOException {
        checkAlive();
        return live.list(directory);
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        checkAlive();
        live.createDirectories(directory);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        inject(DiskCall.Kind.RENAME, to, 0);
        live.rename(from, to);
        FileHistory file = Objects.requireNonNull(filesByPath.get(clean(from)));
        changeName(new NameChange.Renamed(clean(from), clean(to), file));
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        checkAlive();
        if (!live.exists(path)) return;
        inject(DiskCall.Kind.DELETE, path, 0);
        live.delete(path);
        changeName(new NameChange.Removed(clean(path)));
    }

    @Override
    public synchronized void syncDirectory(Path directory) throws IOException {
        Fault fault = inject(DiskCall.Kind.SYNC_DIRECTORY, directory, 0);
        live.syncDirectory(directory);
        if (fault instanceof Fault.Lie) return;
        // Earlier changes to the same paths become durable too; otherwise replaying them later would undo the synced
        // change.
        Path parent = clean(directory);
        Set<Path> covered = new HashSet<>();
        Set<NameChange> durable = Collections.newSetFromMap(new IdentityHashMap<>());
        for (NameChange change : unsyncedNameChanges.reversed()) {
            Set<Path> changedPaths = paths(change);
            if (changedPaths.stream().noneMatch(path -> parent.equals(path.getParent()) || covered.contains(path)))
                continue;
            covered.addAll(changedPaths);
            durable.add(change);
        }
        for (NameChange change : unsyncedNameChanges) {
            if (durable.contains(change)) apply(change, durableFilesByPath);
        }
        unsyncedNameChanges.removeIf(durable::contains);
    }

    @Override
    public synchronized DiskSpace space(Path path) throws IOException {
        checkAlive();
        return live.space(path);
    }

    @Override
    public synchronized long modifiedEpochSeconds(Path path) throws IOException {
        checkAlive();
        return live.modifiedEpochSeconds(path);
    }

    @Override
    public synchronized void setModified(Path path, long epochSeconds) throws IOException {
        checkAlive();
        live.setModified(path, epochSeconds);
    }

    @Override
    public boolean isWritable(Path path) {
        return live.isWritable(path);
    }

    @Override
    public synchronized DiskLock lock(Path path, String owner) throws IOException {
        checkAlive();
        DiskLock lock = live.lock(path, owner);
        Path name = clean(path);
        if (!filesByPath.containsKey(name)) changeName(new NameChange.Linked(name, new FileHistory(new byte[0])));
        FileHistory file = Objects.requireNonNull(filesByPath.get(name));
        file.truncated(0);
        file.wrote(0, (owner + "\n").getBytes(StandardCharsets.UTF_8));
        return lock;
    }

    /**
     * Counts the call and injects its fault. Returns {@link Fault#NONE} or {@link Fault.Lie} if the call should
     * proceed.
     */
    synchronized Fault inject(DiskCall.Kind kind, Path path, long bytes) throws IOException {
        return inject(kind, path, bytes, _ -> {});
    }

    /** Counts a write and injects its fault; the write may partially complete before failing. */
    synchronized Fault inject(DiskCall.Kind kind, Path path, long bytes, PartialWrite partial) throws IOException {
        checkAlive();
        if (kind != DiskCall.Kind.READ) calls++;
        Fault fault = plan.decide(new DiskCall(kind == DiskCall.Kind.READ ? 0 : calls, kind, path, bytes));
        return switch (fault) {
            case Fault.None _, Fault.Lie _ -> fault;
            case Fault.Fail(IOException failure, int doneBytes) -> {
                partial.write((int) Math.min(doneBytes, bytes));
                throw failure;
            }
            case Fault.Crash(int doneBytes) -> {
                partial.write((int) Math.min(doneBytes, bytes));
                crashed = true;
                throw new CrashedException();
            }
        };
    }

    /** Writes the first bytes of a write that is about to fail. */
    @FunctionalInterface
    interface PartialWrite {
        void write(int bytes) throws IOException;
    }

    /** Records the write that a crash interrupted before it wrote any bytes. */
    synchronized void recordCrash(FileHistory file, long offset, byte[] bytes) {
        torn = new TornWrite(file, offset, bytes);
    }

    /** Runs an action under the disk's lock. */
    synchronized void guarded(Runnable work) {
        work.run();
    }

    synchronized void sync(Path path, DiskFile file, FileHistory history) throws IOException {
        Fault fault;
        try {
            fault = inject(DiskCall.Kind.SYNC, path, 0);
        } catch (IOException e) {
            history.syncFailed();
            throw e;
        }
        file.sync();
        if (!(fault instanceof Fault.Lie)) history.synced();
    }

    synchronized void checkAlive() throws CrashedException {
        if (crashed) throw new CrashedException();
    }

    @GuardedBy("this")
    private void changeName(NameChange change) {
        apply(change, filesByPath);
        unsyncedNameChanges.add(change);
    }

    private static void apply(NameChange change, Map<Path, FileHistory> to) {
        switch (change) {
            case NameChange.Linked(Path path, FileHistory file) -> to.put(path, file);
            case NameChange.Renamed(var _, Path target, FileHistory file) -> {
                // Remove any other path of this file, which can remain if an earlier rename was lost.
                to.values().removeIf(file::equals);
                to.put(target, file);
            }
            case NameChange.Removed(Path path) -> to.remove(path);
        }
    }

    private static Set<Path> paths(NameChange change) {
        return switch (change) {
            case NameChange.Linked(Path path, var _) -> Set.of(path);
            case NameChange.Renamed(Path from, Path to, var _) -> from.equals(to) ? Set.of(from) : Set.of(from, to);
            case NameChange.Removed(Path path) -> Set.of(path);
        };
    }

    private static Path clean(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Thrown by every call after a simulated process crash. */
    public static final class CrashedException extends IOException {
        private static final long serialVersionUID = 1L;

        public CrashedException() {
            super("simulated process crash");
        }
    }
}
