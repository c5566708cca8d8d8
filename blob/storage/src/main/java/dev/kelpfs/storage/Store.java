package dev.kelpfs.storage;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.LockHeldException;
import dev.kelpfs.disk.probe.DiskProbe;
import dev.kelpfs.storage.ec.EcEnvironment;
import dev.kelpfs.storage.ec.EcShardReport;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.IndexRelocation;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * All volumes of one server, across one or more data directories. Thread-safe. {@link #volume} and {@link #report}
 * never block on disk I/O; other methods may.
 *
 * <p>If two directories hold a volume with the same id, the copy in the first directory is served; unmount and delete
 * apply to both copies.
 *
 * <p>Source: docs/protocol/disk-format.md, Data directories.
 */
public final class Store implements AutoCloseable {
    /** The size at which masters stop assigning files to a volume, unless they announce a different limit. */
    public static final long DEFAULT_VOLUME_SIZE_LIMIT_BYTES = 30_720L << 20;

    /**
     * Maximum number of deleted volume ids kept for reporting. Masters list volumes deleted beyond this limit as
     * missing until an operator clears them.
     */
    private static final int MAX_REMEMBERED_DELETIONS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(Store.class);

    private final Logger log;
    private final StoreEnvironment environment;
    private final List<DataDirectory> directories;

    /** Served volumes by id. Modified only while holding {@code this}; readable by any thread. */
    private final ConcurrentHashMap<VolumeId, Volume> serving = new ConcurrentHashMap<>();

    /** Volumes that were unmounted on request and whose files still exist. */
    private final Set<VolumeId> unmounted = ConcurrentHashMap.newKeySet();

    /** Volumes whose last unmount could not sync them. */
    private final Set<VolumeId> unsynced = ConcurrentHashMap.newKeySet();

    private final Set<VolumeId> deleted = ConcurrentHashMap.newKeySet();

    private final EcStore shards;

    private volatile long sizeLimitBytes = DEFAULT_VOLUME_SIZE_LIMIT_BYTES;
    private volatile boolean sizeLimitKnown;
    private volatile boolean preallocating;

    private final IncomingVolumes incoming;

    private Store(StoreEnvironment environment, List<DataDirectory> directories, Logger log) {
        this.log = log;
        this.environment = environment;
        this.directories = directories;
        this.incoming = new IncomingVolumes(this, directories);
        this.shards = new EcStore(
                new EcEnvironment(environment.disk(), environment.clock(), environment.random(), BlockSizes.FORMAT),
                directories.stream().map(DataDirectory::forShards).toList());
    }

    /**
     * Locks the directories and mounts their volumes. A volume that fails to mount is listed in the report and does not
     * affect the others.
     *
     * @throws LockHeldException if another process holds a directory lock beyond the configured wait
     * @throws IOException if a directory is missing or unusable
     */
    public static Store open(StoreOptions options, StoreEnvironment environment) throws IOException {
        return open(options, environment, LOG);
    }

    /**
     * Like {@link #open(StoreOptions, StoreEnvironment)}, but suppresses volume log messages. Intended for internal
     * stores.
     */
    public static Store openUnlogged(StoreOptions options, StoreEnvironment environment) throws IOException {
        return open(options, environment, NOPLogger.NOP_LOGGER);
    }

    private static Store open(StoreOptions options, StoreEnvironment environment, Logger log) throws IOException {
        List<DataDirectory> opened = new ArrayList<>();
        try {
            for (int i = 0; i < options.directories().size(); i++) {
                opened.add(DataDirectory.open(i, options.directories().get(i), options, environment));
            }
            Store store = new Store(environment, List.copyOf(opened), log);
            store.loadNew();
            return store;
        } catch (IOException | RuntimeException | Error e) {
            for (DataDirectory directory : opened) {
                try {
                    directory.close();
                } catch (IOException | RuntimeException | Error suppressed) {
                    e.addSuppressed(suppressed);
                }
            }
            throw e;
        }
    }

    /** Mounts volumes whose files were added since the last call. */
    public synchronized void loadNew() throws IOException {
        ParallelWork.run(directories, Thread.ofPlatform()::start, directories.size(), DataDirectory::loadNew);
        for (DataDirectory directory : directories) {
            directory.volumes().forEach(serving::putIfAbsent);
        }
        unmounted.removeAll(serving.keySet());
        Map<VolumeName, String> rejected = shards.load();
        for (DataDirectory directory : directories) {
            for (VolumeName name : directory.ecVolumes()) {
                if (rejected.containsKey(name)) directory.reject(name, rejected.get(name));
            }
        }
        log.info("mounted {} volumes from {} directories", serving.size(), directories.size());
    }

    /** Returns the volume with this id, if it is mounted. */
    public Optional<Volume> volume(VolumeId id) {
        return Optional.ofNullable(serving.get(id));
    }

    /** Creates a probe for each data directory, whose faults appear in the store's report. Close them before the store. */
    public List<DiskProbe> newProbes() {
        return directories.stream().map(DataDirectory::newProbe).toList();
    }

    List<DataDirectory> directories() {
        return directories;
    }

    /** Returns the store for erasure-coded shards on the same disks. */
    public EcStore shards() {
        return shards;
    }

    /** Returns all mounted volumes, in no particular order. */
    public List<Volume> volumes() {
        return List.copyOf(serving.values());
    }

    /**
     * Returns the path of one of a volume's files, whether or not the volume is mounted. If several directories have
     * the file, the last directory wins.
     *
     * @param suffix the file extension, including the dot
     */
    public Optional<Path> file(VolumeName name, String suffix) {
        Path found = null;
        for (DataDirectory directory : directories) {
            VolumeFiles files = directory.files(name);
            for (Path place : List.of(files.dataDirectory(), files.indexDirectory())) {
                Path path = place.resolve(name + suffix);
                if (environment.disk().exists(path)) found = path;
            }
        }
        return Optional.ofNullable(found);
    }

    /** Returns the bounded pool of platform threads for work that may block on this volume's disk. */
    public Executor diskExecutor(Volume volume) {
        return volume.tierObject().isPresent()
                ? environment.tier().threads()
                : directoryOf(volume).threads();
    }

    /**
     * Sets the volume size limit announced by the master. The limit is used to derive the maximum volume count and to
     * evaluate expiry.
     */
    public void volumeSizeLimit(long bytes, boolean preallocating) {
        if (bytes <= 0) throw new IllegalArgumentException("volume size limit must be positive, got " + bytes);
        this.sizeLimitBytes = bytes;
        this.sizeLimitKnown = true;
        this.preallocating = preallocating;
        directories.forEach(directory -> directory.setPreallocating(preallocating));
    }

    /**
     * Creates a volume in the directory with the fewest volumes among those with the requested disk type and enough
     * space. If an unmounted volume with that name exists, it is opened with its contents intact.
     *
     * @throws IOException on a disk error
     */
    public synchronized AllocateResult allocate(NewVolume request) throws IOException {
        Volume mounted = serving.get(request.id());
        if (mounted != null) return new AllocateResult.AlreadyMounted(mounted);
        if (incoming.has(request.id()))
            return new AllocateResult.Conflict("a copy of this volume is being received from another server");
        return switch (DirectorySelection.of(directories, request, sizeLimitBytes, preallocating)) {
            case DirectorySelection.Conflict(String reason) -> new AllocateResult.Conflict(reason);
            case DirectorySelection.None(String detail) -> new AllocateResult.NoSpace(detail);
            case DirectorySelection.Selected(DataDirectory directory) -> create(directory, request);
        };
    }

    private AllocateResult create(DataDirectory directory, NewVolume request) throws IOException {
        try {
            Volume volume = directory.create(request.name(), request);
            serving.put(request.id(), volume);
            unmounted.remove(request.id());
            log.info("created {}", volume);
            return new AllocateResult.Allocated(volume);
        } catch (VolumeRejectedException e) {
            return new AllocateResult.Conflict(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Mounts a volume whose files are in one of the directories.
     *
     * @throws IOException on a disk error
     */
    public synchronized MountResult mount(VolumeId id) throws IOException {
        Volume mounted = serving.get(id);
        if (mounted != null) return new MountResult.AlreadyMounted(mounted);
        if (incoming.has(id))
            return new MountResult.Rejected("a copy of this volume is being received from another server");
        for (DataDirectory directory : directories) {
            for (VolumeName name : directory.find(id)) {
                try {
                    Optional<Volume> volume = directory.mount(name);
                    if (volume.isEmpty()) continue;
                    serving.put(id, volume.get());
                    unmounted.remove(id);
                    return new MountResult.Mounted(volume.get());
                } catch (VolumeRejectedException e) {
                    return new MountResult.Rejected(String.valueOf(e.getMessage()));
                }
            }
        }
        return new MountResult.NotFound();
    }

    /**
     * Changes a mounted volume's replica placement, briefly unmounting the volume.
     *
     * @return false if the volume is not mounted
     * @throws IOException on a disk error; if the volume is still mounted, it keeps its old placement
     */
    public synchronized boolean configure(VolumeId id, ReplicaPlacement placement) throws IOException {
        Volume volume = serving.get(id);
        if (volume == null) return false;
        if (volume.placement().equals(placement)) return true;
        volume.saveReplication(placement);
        try {
            unmount(id);
        } finally {
            mount(id);
        }
        return true;
    }

    /**
     * Moves a mounted volume's index from the data directory to the index directory, if one is configured. The volume
     * is unmounted during the move.
     *
     * @return false if the volume is not mounted
     * @throws IOException on a disk error; the volume is then remounted with its old index
     */
    public synchronized boolean moveIndex(VolumeId id) throws IOException {
        Volume volume = serving.get(id);
        if (volume == null) return false;
        VolumeFiles now = volume.files();
        VolumeFiles target = directoryOf(volume).files(now.name());
        if (now.indexDirectory().equals(target.indexDirectory())) return true;
        unmount(id);
        try {
            IndexRelocation.run(environment.disk(), now, target);
        } finally {
            mount(id);
        }
        return true;
    }

    /**
     * Prepares to receive a replica from another server. If the volume already exists here, it stays readable but
     * rejects writes during the transfer.
     *
     * @param bytes total size of the incoming files
     * @throws IOException on a disk error
     */
    public synchronized ReceiveResult receive(VolumeName name, DiskType type, long bytes) throws IOException {
        return incoming.receive(name, type, bytes, sizeLimitBytes, preallocating, false);
    }

    /** Like {@link #receive}, for a replica that is decoded from this server's shards and may share their directory. */
    public synchronized ReceiveResult receiveDecoded(EcVolume from, long bytes) throws IOException {
        return incoming.receive(from.name(), shards.diskType(from), bytes, sizeLimitBytes, preallocating, true);
    }

    /**
     * Starts serving a fully received replica, replacing the old one if present.
     *
     * @throws IOException if the volume was deleted during the transfer or on a disk error; the old replica is served
     *     again if it still exists
     */
    public synchronized Volume accept(IncomingVolume volume) throws IOException {
        incoming.check(volume);
        try {
            unmount(volume.id());
            incoming.install(volume);
        } finally {
            incoming.ended(volume);
            mount(volume.id());
        }
        return volume(volume.id())
                .orElseThrow(() -> new IOException("volume " + volume.id() + " was copied but cannot be mounted"));
    }

    synchronized void ended(IncomingVolume volume) {
        incoming.ended(volume);
    }

    /**
     * Syncs and unmounts a volume, keeping its files.
     *
     * @return false if the volume is not mounted
     * @throws IOException if its last writes could not be synced; it is unmounted regardless
     */
    public synchronized boolean unmount(VolumeId id) throws IOException {
        boolean found = false;
        serving.remove(id);
        for (DataDirectory directory : directories) {
            Optional<Volume> volume = directory.remove(id);
            if (volume.isPresent()) {
                found = true;
                unmounted.add(id);
                unsynced.add(id);
                if (volume.get().unmount(true)) unsynced.remove(id);
            }
        }
        return found;
    }

    /**
     * Makes everything written to a volume durable, also if it is being unmounted. Does nothing if it does not exist.
     *
     * @throws IOException if the sync failed, now or when the volume was unmounted
     */
    public void sync(VolumeId id) throws IOException {
        Volume volume = serving.get(id);
        try {
            if (volume != null) {
                volume.sync();
                return;
            }
        } catch (IOException e) {
            if (serving.get(id) == volume) throw e;
        }
        // Waits for an unmount in progress.
        synchronized (this) {
            if (unmounted.contains(id) && unsynced.contains(id))
                throw new IOException("volume " + id + " was unmounted without a sync");
        }
    }

    /**
     * Unmounts a volume and deletes its files.
     *
     * @param onlyEmpty if true, a volume that has needles is not deleted
     * @throws IOException on a disk error; any remaining files are not mounted
     */
    public synchronized DeleteVolumeResult delete(VolumeId id, boolean onlyEmpty) throws IOException {
        Volume mounted = serving.get(id);
        if (mounted == null) {
            incoming.deleted(name -> name.id().equals(id));
            return new DeleteVolumeResult.NotFound();
        }
        // Check under the volume's write lock, or a concurrent write could be acknowledged and then deleted.
        // The counters cannot tell, because they include deletions of files that never were in the volume.
        if (onlyEmpty && !mounted.unmountIf(_ -> mounted.isEmpty()))
            return new DeleteVolumeResult.NotEmpty(mounted.digest().files());
        incoming.deleted(name -> name.id().equals(id));
        serving.remove(id);
        for (DataDirectory directory : directories) {
            Optional<Volume> volume = directory.remove(id);
            if (volume.isEmpty()) continue;
            volume.get().unmount(false);
            VolumeRemoval.removeAll(directory.disk(), volume.get().files());
            log.info("deleted {}", volume.get());
        }
        if (deleted.size() < MAX_REMEMBERED_DELETIONS) deleted.add(id);
        return new DeleteVolumeResult.Deleted();
    }

    /** Deletes all volumes of a collection and returns their ids. */
    public synchronized List<VolumeId> deleteCollection(CollectionName collection) throws IOException {
        incoming.deleted(name -> name.collection().equals(collection));
        List<VolumeId> deleted = new ArrayList<>();
        for (Volume volume : volumes()) {
            if (!volume.collection().equals(collection)) continue;
            deleteWithObject(volume);
            deleted.add(volume.id());
        }
        deleted.addAll(shards.removeCollection(collection));
        return deleted;
    }

    private void deleteWithObject(Volume volume) throws IOException {
        delete(volume.id(), false);
        volume.tierObject()
                .ifPresent(object -> environment.tier().abandoned(volume.files().name(), object));
    }

    /** Returns the volumes whose files are present but could not be mounted, with the reasons. Never blocks. */
    public Map<VolumeName, String> rejected() {
        Map<VolumeName, String> rejected = new HashMap<>();
        for (DataDirectory directory : directories) rejected.putAll(directory.rejected());
        return rejected;
    }

    /**
     * Sets the listener for disk faults.
     *
     * @param action called on any thread when a disk runs low on space, stalls or fails, and when it recovers
     */
    public void onSpaceChange(Runnable action) {
        for (DataDirectory directory : directories) directory.onSpaceChange(action);
    }

    /** Durably sets whether the directories offer no free slots. */
    public synchronized void setDraining(boolean draining) throws IOException {
        for (DataDirectory directory : directories) directory.setDraining(draining);
    }

    /** Checks the free space of every directory. Call every few seconds. */
    public void checkSpace() {
        for (DataDirectory directory : directories) directory.checkSpace();
    }

    /**
     * Checks that the files of mounted volumes still exist on disk. Volumes whose files have disappeared remain
     * readable but are no longer reported, so that they get re-replicated. Call every few seconds.
     *
     * @return true if any file has disappeared since the last check
     */
    public boolean checkPresence() {
        boolean changed = shards.checkPresence();
        for (DataDirectory directory : directories) changed |= directory.checkPresence();
        return changed;
    }

    /** Deletes regular and erasure-coded volumes whose TTL and grace period have expired, and returns their ids. */
    public synchronized List<VolumeId> deleteExpired() throws IOException {
        long now = environment.clock().instant().getEpochSecond();
        List<VolumeId> deleted = new ArrayList<>();
        for (Volume volume : volumes()) {
            Predicate<VolumeStats> hasExpired =
                    stats -> isExpired(volume, stats, now) && VolumeExpiry.isDeletable(volume.ttl(), stats, now);
            // Re-check the expiry with writes blocked, since a concurrent write would extend it.
            if (!hasExpired.test(volume.stats()) || !volume.unmountIf(hasExpired)) continue;
            log.info("{} has expired (TTL {})", volume, volume.ttl());
            deleteWithObject(volume);
            deleted.add(volume.id());
        }
        deleted.addAll(shards.removeExpired());
        return deleted;
    }

    private boolean isExpired(Volume volume, VolumeStats stats, long nowEpochSeconds) {
        return VolumeExpiry.isExpired(volume.ttl(), stats, sizeLimitKnown ? sizeLimitBytes : 0, nowEpochSeconds);
    }

    /** Returns a snapshot of the store for heartbeats and the status page. Does not access the disk. */
    public StoreReport report() {
        long now = environment.clock().instant().getEpochSecond();
        Map<VolumeId, VolumeReport> announced = new TreeMap<>();
        List<VolumeId> expired = new ArrayList<>();
        List<VolumeId> withheld = new ArrayList<>();
        Map<DataDirectory, Integer> unreported = new HashMap<>();
        long maxKey = 0;
        for (Volume volume : serving.values()) {
            long key = volume.stats().maxKey();
            if (Long.compareUnsigned(key, maxKey) > 0) maxKey = key;
            boolean hasExpired = isExpired(volume, volume.stats(), now);
            if (!hasExpired && !volume.isQuarantined()) {
                announced.put(volume.id(), report(volume));
                continue;
            }
            (hasExpired ? expired : withheld).add(volume.id());
            unreported.merge(directoryOf(volume), 1, Integer::sum);
        }
        List<EcShardReport> ecReports = shards.report();
        List<DirectoryReport> disks = directories.stream()
                .map(directory -> directory.report(
                        sizeLimitBytes,
                        preallocating,
                        unreported.getOrDefault(directory, 0),
                        shardSlots(ecReports, directory.diskId())))
                .toList();
        Set<VolumeId> unservedIds = new TreeSet<>();
        for (DataDirectory directory : directories) unservedIds.addAll(directory.rejectedIds());
        unservedIds.addAll(unmounted);
        unservedIds.removeAll(serving.keySet());
        List<VolumeId> deletedIds = deleted.stream()
                .filter(id -> !unservedIds.contains(id) && !serving.containsKey(id))
                .toList();
        return new StoreReport(
                List.copyOf(announced.values()),
                expired,
                withheld,
                List.copyOf(unservedIds),
                deletedIds,
                disks,
                ecReports,
                maxKey);
    }

    /** Returns the number of volume slots occupied by a directory's shards, at one slot per 10 shards, rounded up. */
    private static int shardSlots(List<EcShardReport> shards, int diskId) {
        int count = shards.stream()
                .filter(report -> report.diskId() == diskId)
                .mapToInt(report -> report.shardBytes().size())
                .sum();
        return Math.ceilDiv(count, ShardRatio.DEFAULT.data());
    }

    /** Returns the report for one volume. */
    public VolumeReport report(Volume volume) {
        DataDirectory directory = directoryOf(volume);
        VolumeStats stats = volume.stats();
        return new VolumeReport(
                volume.id(),
                volume.collection(),
                stats.datBytes(),
                stats.fileBytes(),
                stats.files(),
                stats.deleted(),
                stats.deletedBytes(),
                !volume.readOnly().isWritable(),
                volume.readOnly().writeRejection().orElse(""),
                volume.placement(),
                volume.version().number(),
                volume.ttl(),
                stats.revision(),
                stats.modifiedEpochSeconds(),
                directory.options().diskType(),
                directory.diskId(),
                volume.tierObject());
    }

    private DataDirectory directoryOf(Volume volume) {
        for (DataDirectory directory : directories) {
            if (directory.options().path().equals(volume.files().dataDirectory())) return directory;
        }
        throw new IllegalArgumentException(volume + " does not belong to this store");
    }

    /** Syncs and unmounts all volumes, then releases the directories. */
    @Override
    public synchronized void close() throws IOException {
        serving.clear();
        IOException first = null;
        shards.close();
        for (DataDirectory directory : directories) {
            try {
                directory.close();
            } catch (IOException e) {
                if (first == null) first = e;
                else first.addSuppressed(e);
            }
        }
        if (first != null) throw first;
    }
}
