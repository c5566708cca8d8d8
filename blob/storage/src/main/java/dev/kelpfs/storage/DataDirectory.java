package dev.kelpfs.storage;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.disk.probe.DiskProbe;
import dev.kelpfs.storage.ec.EcDirectory;
import dev.kelpfs.storage.files.CompactionLeftovers;
import dev.kelpfs.storage.files.IncomingFiles;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.SyncPoints;
import dev.kelpfs.storage.volume.TierPendingException;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeContext;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A data directory: its lock, identity, threads and mounted volumes. If several directories have a volume with the same
 * id, the store decides which one is served.
 */
final class DataDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
    static final String UUID_FILE = "vol_dir.uuid";
    /** While this file exists, the directory takes no new volumes or shards. */
    private static final String DRAINING_FILE = ".kelp-draining";

    private static final int MAX_UUID_BYTES = 4096;
    /** After a write fails for lack of space, 1/100 of the disk must be freed before writes resume. */
    private static final int FULL_RECOVERY_DIVISOR = 100;
    /** Number of free slots that a directory without a configured limit offers for as long as it has space. */
    private static final int SPARE_SLOTS = 8;

    private static final long MIN_BYTES_PER_SPARE_SLOT = 16 << 20;

    private final int diskId;
    private final DataDirectoryOptions options;
    private final Path indexDirectory;
    private final Disk disk;
    private final DiskLock lock;
    private final String uuid;
    private final DiskThreads threads;
    private final VolumeContext context;
    private final ConcurrentHashMap<VolumeId, Volume> volumes = new ConcurrentHashMap<>();
    private final ConcurrentSkipListMap<VolumeName, String> rejected =
            new ConcurrentSkipListMap<>(Comparator.comparing(VolumeName::toString));
    private final VacuumReserve reserve;
    private volatile DiskSpace space;
    private volatile boolean low;
    private volatile boolean draining;
    /**
     * Free space threshold set after an out-of-space write. The disk counts as low until its free space reaches this
     * value.
     */
    private volatile long fullBelowBytes;

    /** The verdict of the {@link DiskProbe}. */
    private volatile Optional<DiskFault> probed = Optional.empty();

    private volatile Runnable onSpaceChange = () -> {};

    private DataDirectory(
            int diskId,
            DataDirectoryOptions options,
            Path indexDirectory,
            StoreEnvironment environment,
            DiskLock lock,
            String uuid,
            DiskThreads threads,
            Durability minDurability,
            DiskSpace space) {
        this.diskId = diskId;
        this.options = options;
        this.indexDirectory = indexDirectory;
        this.disk = environment.disk();
        this.lock = lock;
        this.uuid = uuid;
        this.threads = threads;
        this.space = space;
        this.draining = disk.exists(options.path().resolve(DRAINING_FILE));
        this.reserve = new VacuumReserve(volumes.values(), environment.ticker(), this::checkSpace);
        setPreallocating(false);
        // Index hash seeds must be unpredictable to clients. Derive them from one secure value, because a secure draw
        // per volume would slow down startup.
        Random seeds = new Random(environment.random().nextLong());
        this.context = new VolumeContext(
                disk,
                environment.clock(),
                environment.ticker(),
                threads,
                minDurability,
                seeds,
                this::onOutOfSpace,
                reserve,
                SyncPoints.open(disk, options.path()),
                environment.tier());
    }

    /** Opens and locks the directory. Call {@link #loadNew} to load its volumes. */
    static DataDirectory open(
            int diskId, DataDirectoryOptions options, StoreOptions store, StoreEnvironment environment)
            throws IOException {
        Disk disk = environment.disk();
        Optional<String> problem = DirectoryCheck.problem(disk, options.path());
        if (problem.isPresent()) throw new IOException(problem.get());
        Path indexDirectory = store.indexDirectory().orElse(options.path());
        disk.createDirectories(indexDirectory);
        DiskLock lock = DirectoryLock.acquire(environment, options.path(), store.lockWait());
        try {
            IncomingFiles.removeLeftovers(disk, options.path());
            if (!indexDirectory.equals(options.path())) IncomingFiles.removeLeftovers(disk, indexDirectory);
            DiskThreads threads = new DiskThreads("disk-" + diskId, store.threadsPerDisk(), store.queuePerDisk());
            DataDirectory directory = new DataDirectory(
                    diskId,
                    options,
                    indexDirectory,
                    environment,
                    lock,
                    uuid(disk, options.path(), environment.random()),
                    threads,
                    store.minDurability(),
                    disk.space(options.path()));
            directory.checkSpace();
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static String uuid(Disk disk, Path directory, RandomGenerator random) throws IOException {
        // Set version 4 and variant 2, which denote a random UUID.
        long high = (random.nextLong() & ~0xf000L) | 0x4000L;
        long low = (random.nextLong() & ~(3L << 62)) | 2L << 62;
        String fresh = new UUID(high, low).toString();
        Path path = directory.resolve(UUID_FILE);
        try (DiskFile file = disk.open(path, Open.CREATE)) {
            ByteBuffer text = ByteBuffer.allocate((int) Math.min(file.size(), MAX_UUID_BYTES));
            if (text.hasRemaining()) file.read(text, 0);
            String known = StandardCharsets.UTF_8.decode(text.flip()).toString().strip();
            if (!known.isEmpty()) return known;
            file.write(ByteBuffer.wrap(fresh.getBytes(StandardCharsets.UTF_8)), 0);
            file.sync();
            disk.syncDirectory(directory);
        } catch (DiskFullException e) {
            LOG.warn("no space to write {}; using a temporary id until the next start", path);
            disk.delete(path);
        }
        return fresh;
    }

    /**
     * Mounts every volume in this directory that is not yet mounted. Mount failures are recorded per volume and do not
     * affect the other volumes.
     */
    void loadNew() throws IOException {
        SortedMap<VolumeId, VolumeName> names = new TreeMap<>();
        DirectoryScan found = scan();
        for (VolumeName name : found.dataOnly()) {
            reject(
                    name,
                    files(name).dat()
                            + " has no index or info file; if it belongs to this server, rebuild its index with weed fix,"
                            + " otherwise move it elsewhere");
        }
        for (VolumeName name : found.names()) {
            if (found.erasureCoded().contains(name) && !recoverBesideShards(name)) continue;
            VolumeName existing = names.putIfAbsent(name.id(), name);
            if (existing != null) {
                reject(
                        name,
                        "the directory also contains " + existing
                                + ", which has the same volume id; move one of them elsewhere");
            }
        }
        names.keySet().removeAll(volumes.keySet());
        threads.forEach(names.values(), name -> {
            try {
                if (found.plain().contains(name.toString())) mounted(VolumeOpener.openPlain(context, files(name)));
                else VolumeOpener.open(context, files(name)).ifPresent(this::mounted);
            } catch (TierPendingException e) {
                rejected.put(name, name + ": " + e.getMessage());
            } catch (VolumeRejectedException e) {
                reject(name, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                reject(name, "failed to open: " + e.getMessage());
            } catch (RuntimeException | Error e) {
                LOG.error("unexpected error opening volume {} in {}", name, options.path(), e);
                reject(name, "failed to open: " + e);
            }
        });
        context.syncPoints().sync();
        checkSpace();
    }

    /**
     * Completes or rolls back an interrupted decode or deletion of a replica that shares this directory with its shards.
     *
     * @return whether the replica exists now
     */
    private boolean recoverBesideShards(VolumeName name) {
        VolumeFiles files = files(name);
        try {
            if (disk.exists(files.note())) VolumeRemoval.removeAll(disk, files);
            if (disk.exists(files.compactedDat())
                    || disk.exists(files.compactedIdx())
                    || disk.exists(files.compactionCommit())) CompactionLeftovers.recover(disk, files);
        } catch (IOException e) {
            LOG.warn("failed to clean up a replica of erasure-coded volume {}: {}", name, e.getMessage());
        }
        return disk.exists(files.dat());
    }

    private DirectoryScan scan() throws IOException {
        return DirectoryScan.of(disk, options.path(), indexDirectory);
    }

    /** Returns the names of the volumes for which this directory has only shards. */
    Set<VolumeName> ecVolumes() throws IOException {
        return scan().erasureCoded();
    }

    /** Records that a volume's files are present but not served, with the reason. */
    void reject(VolumeName name, String reason) {
        LOG.error("not serving volume {} in {}: {}", name, options.path(), reason);
        rejected.put(name, name + ": " + reason);
    }

    /** Mounts a volume, or returns empty if it has no files here. */
    Optional<Volume> mount(VolumeName name) throws IOException {
        Optional<Volume> volume = VolumeOpener.open(context, files(name));
        context.syncPoints().sync();
        volume.ifPresent(this::mounted);
        return volume;
    }

    /**
     * Creates and mounts a volume.
     *
     * @throws VolumeRejectedException if files with that name already exist and must not be overwritten
     */
    Volume create(VolumeName name, NewVolume requested) throws IOException {
        Volume volume = VolumeOpener.create(
                context, files(name), requested.placement(), requested.ttl(), requested.reserveBytes());
        context.syncPoints().sync();
        mounted(volume);
        return volume;
    }

    private void mounted(Volume volume) {
        if (low) volume.setDiskLow(true, lowReason());
        synchronized (volumes) {
            volume.setDiskFault(probed);
            volumes.put(volume.id(), volume);
        }
        rejected.remove(volume.files().name());
    }

    /** Creates the probe whose verdicts apply to this directory. */
    DiskProbe newProbe() {
        return new DiskProbe(
                disk,
                diskId,
                Stream.of(options.path(), indexDirectory).distinct().toList(),
                DiskProbe.Policy.VOLUMES,
                fault -> {
                    synchronized (volumes) {
                        probed = fault;
                        volumes.values().forEach(volume -> volume.setDiskFault(fault));
                    }
                    onSpaceChange.run();
                });
    }

    /** Returns why the disk does not take writes as it should, or empty if it does. */
    Optional<DiskFault> fault() {
        return probed.or(() -> low
                ? Optional.of(new DiskFault(DiskFault.Kind.FULL, "the disk of " + options.path() + " is out of space"))
                : Optional.empty());
    }

    /** Returns the fault that has taken the disk out of service, if any. */
    Optional<DiskFault> failure() {
        return probed.filter(fault -> fault.kind() == DiskFault.Kind.FAILED);
    }

    /** Returns the view of this directory used by the EC shard store. */
    EcDirectory forShards() {
        return new EcDirectory(diskId, options.path(), indexDirectory, options.diskType(), context);
    }

    /** Returns the names of all volumes in this directory that have the given id, in any collection. */
    List<VolumeName> find(VolumeId id) throws IOException {
        return scan().names().stream().filter(name -> name.id().equals(id)).toList();
    }

    /**
     * Returns why a volume with this name cannot be created, or empty if there is no conflict. A conflict is either the
     * same id in another collection, or a data file without index and info files.
     */
    Optional<String> conflictReason(VolumeName requested) throws IOException {
        DirectoryScan found = scan();
        for (VolumeName name : found.dataOnly()) {
            if (name.id().equals(requested.id()))
                return Optional.of(files(name).dat() + " already exists without an index or info file");
        }
        return found.names().stream()
                .filter(name -> name.id().equals(requested.id()) && !name.equals(requested))
                .findFirst()
                .map(name -> options.path() + " already contains files of volume " + name
                        + "; mount it or move the files elsewhere");
    }

    /** Returns the ids of volumes that have files here but are not served. */
    Set<VolumeId> rejectedIds() {
        return rejected.keySet().stream().map(VolumeName::id).collect(Collectors.toSet());
    }

    /** Returns why each of those volumes is not served. */
    Map<VolumeName, String> rejected() {
        return Map.copyOf(rejected);
    }

    Optional<Volume> remove(VolumeId id) {
        return Optional.ofNullable(volumes.remove(id));
    }

    Map<VolumeId, Volume> volumes() {
        return volumes;
    }

    Disk disk() {
        return disk;
    }

    DataDirectoryOptions options() {
        return options;
    }

    VolumeContext context() {
        return context;
    }

    DiskThreads threads() {
        return threads;
    }

    /**
     * Marks volumes whose data files have disappeared as read-only.
     *
     * @return true if any data file has disappeared since the last check
     */
    boolean checkPresence() {
        boolean changed = false;
        for (Volume volume : volumes.values()) changed |= volume.checkPresence();
        return changed;
    }

    /** Checks free space and marks the volumes read-only or writable accordingly. */
    void checkSpace() {
        readSpace();
        applySpace();
    }

    private void readSpace() {
        reserve.measure(() -> {
            try {
                space = disk.space(options.path());
            } catch (IOException e) {
                LOG.warn("failed to read the free space of {}: {}", options.path(), e.getMessage());
            }
            return space;
        });
    }

    /** Appends to preallocated volumes take no free space, so rejecting them would keep none for a vacuum. */
    void setPreallocating(boolean preallocating) {
        reserve.setEnabled(!preallocating && !options.minFreeSpace().isNone());
    }

    private synchronized void applySpace() {
        boolean nowLow = options.minFreeSpace().isViolatedBy(space)
                || reserve.isReached()
                || space.freeBytes() < fullBelowBytes
                || (low && space.freeBytes() < options.minFreeSpace().recoveryThresholdBytes(space.totalBytes()));
        if (!nowLow) fullBelowBytes = 0;
        boolean hasChanged = nowLow != low;
        if (hasChanged) {
            LOG.warn(
                    "disk space for {} changed from {} to {}: {} of {} bytes free, minimum is {}, a vacuum needs {} bytes",
                    options.path(),
                    low ? "low" : "sufficient",
                    nowLow ? "low" : "sufficient",
                    space.freeBytes(),
                    space.totalBytes(),
                    options.minFreeSpace(),
                    reserve.bytes());
        }
        low = nowLow;
        for (Volume volume : volumes.values()) volume.setDiskLow(low, lowReason());
        if (hasChanged) onSpaceChange.run();
    }

    /**
     * Handles a write that failed for lack of space. Quotas, reserved blocks and other processes can cause this while
     * free space is still above the minimum.
     */
    private void onOutOfSpace() {
        if (low) return;
        try {
            threads.execute(() -> {
                // Other processes may have filled the disk since the last check.
                readSpace();
                fullBelowBytes = space.freeBytes() + space.totalBytes() / FULL_RECOVERY_DIVISOR;
                applySpace();
            });
        } catch (RejectedExecutionException e) {
            LOG.debug(
                    "disk queue for {} is full; deferring the space check to the next out-of-space write",
                    options.path());
        }
    }

    /**
     * Sets the free space listener.
     *
     * @param action called on any thread when the disk runs low on space and when it recovers
     */
    void onSpaceChange(Runnable action) {
        onSpaceChange = action;
    }

    private String lowReason() {
        String reason = "no space left on the disk holding " + options.path() + ", which has " + space.freeBytes()
                + " bytes free";
        if (fullBelowBytes > 0) return reason + " and rejected a write";
        if (reserve.isReached() && !options.minFreeSpace().isViolatedBy(space))
            return reason + " and keeps " + reserve.bytes() + " for a vacuum";
        return reason + "; it fell below the minimum of " + options.minFreeSpace() + " and accepts writes again at "
                + options.minFreeSpace().recoveryThresholdBytes(space.totalBytes()) + " bytes free";
    }

    /** Refreshes the free space and returns an error message if storing this many bytes would violate the minimum. */
    Optional<String> lowSpaceReason(long bytes) {
        checkSpace();
        DiskSpace now = space;
        DiskSpace spaceAfter = new DiskSpace(now.totalBytes(), Math.max(0, now.freeBytes() - bytes));
        if (bytes <= now.freeBytes() && !options.minFreeSpace().isViolatedBy(spaceAfter)) return Optional.empty();
        return Optional.of(
                " has " + now.freeBytes() + " bytes free and must keep at least " + options.minFreeSpace() + " free");
    }

    private boolean isClosedToNewVolumes() {
        return low || draining || failure().isPresent();
    }

    /** See {@link Store#setDraining}. */
    void setDraining(boolean value) throws IOException {
        Path marker = options.path().resolve(DRAINING_FILE);
        if (value) disk.open(marker, Open.CREATE).close();
        else disk.delete(marker);
        disk.syncDirectory(options.path());
        draining = value;
    }

    boolean isLow() {
        return low;
    }

    /** Returns the current volume limit of this directory, based on the configured maximum or the free space. */
    int effectiveMaxVolumes(long sizeLimitBytes, boolean preallocating) {
        int mounted = volumes.size();
        if (isClosedToNewVolumes()) return mounted;
        if (options.maxVolumes() > 0) return options.maxVolumes();
        long reserved = 0;
        if (!preallocating) {
            for (Volume volume : volumes.values()) {
                if (!volume.readOnly().isWritable()) continue;
                reserved += Math.max(
                        0,
                        sizeLimitBytes
                                - volume.stats().datBytes()
                                - volume.stats().idxBytes());
            }
        }
        long more = Math.max(0, space.freeBytes() - reserved) / sizeLimitBytes;
        // Most volumes of small collections never fill up, so do not refuse new ones because of space that is still
        // unused.
        if (!preallocating) more = Math.max(more, Math.min(SPARE_SLOTS, space.freeBytes() / MIN_BYTES_PER_SPARE_SLOT));
        return Math.clamp(mounted + more, 1, Integer.MAX_VALUE);
    }

    /**
     * Builds this directory's report.
     *
     * @param unreported number of volumes that occupy slots here but are not reported to the master
     * @param shardSlots slots occupied by shards; masters subtract these from the maximum, so they are added back when
     *     the maximum is derived from free space
     */
    DirectoryReport report(long sizeLimitBytes, boolean preallocating, int unreported, int shardSlots) {
        int measured = isClosedToNewVolumes() || options.maxVolumes() == 0 ? shardSlots : 0;
        return new DirectoryReport(
                diskId,
                options.path(),
                options.diskType(),
                uuid,
                options.tags(),
                volumes.size(),
                Math.max(0, effectiveMaxVolumes(sizeLimitBytes, preallocating) + measured - unreported),
                space,
                reserve.borrowedBytes(),
                low,
                fault(),
                List.copyOf(rejected.values()));
    }

    int diskId() {
        return diskId;
    }

    VolumeFiles files(VolumeName name) {
        return new VolumeFiles(name, options.path(), indexDirectory);
    }

    /** Syncs and unmounts all volumes, then releases the directory. */
    void close() throws IOException {
        try {
            threads.forEach(List.copyOf(volumes.values()), volume -> {
                try {
                    volume.unmount(true);
                } catch (IOException e) {
                    LOG.error("{}: recent writes may not survive a power loss: {}", volume, e.getMessage());
                }
            });
            volumes.clear();
            threads.close();
            context.syncPoints().close();
        } finally {
            lock.close();
        }
    }
}
