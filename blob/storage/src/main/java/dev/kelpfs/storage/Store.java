package dev.kelpfs.storage;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.LockHeldException;
import dev.kelpfs.storage.ec.EcEnvironment;
import dev.kelpfs.storage.ec.EcShardReport;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.IndexRelocation;
import dev.kelpfs.storage.files.RefusedVolumeException;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeNumbers;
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
 * All volumes of one server, in one or more data directories. Any thread may call any method; {@link #volume} and
 * {@link #report} do not block on a disk, the others may.
 *
 * <p>If two directories hold a volume of the same id, the one in the first directory is served; unmounting and deleting
 * act on both.
 *
 * <p>Source: docs/protocol/disk-format.md, Data directories.
 */
public final class Store implements AutoCloseable {
    /** Size at which masters stop assigning files to a volume, unless they announce another limit. */
    public static final long DEFAULT_VOLUME_SIZE_LIMIT_BYTES = 30_720L << 20;

    /** Masters list further ones as missing, until an operator says that they are gone. */
    private static final int MAX_REMEMBERED_DELETIONS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(Store.class);

    private final Logger log;
    private final StoreEnvironment environment;
    private final List<DataDirectory> directories;

    /** The served volume by id. Changed under this, read by any thread. */
    private final ConcurrentHashMap<VolumeId, Volume> serving = new ConcurrentHashMap<>();

    /** Volumes that were unmounted on request; their files exist. */
    private final Set<VolumeId> unmounted = ConcurrentHashMap.newKeySet();
    private final Set<VolumeId> deleted = ConcurrentHashMap.newKeySet();

    private final EcStore shards;

    private volatile long sizeLimitBytes = DEFAULT_VOLUME_SIZE_LIMIT_BYTES;
    private volatile boolean sizeLimitKnown;
    private volatile boolean reserving;

    private final IncomingVolumes incoming;

    private Store(StoreEnvironment environment, List<DataDirectory> directories, Logger log) {
        this.log = log;
        this.environment = environment;
        this.directories = directories;
        this.incoming = new IncomingVolumes(this, directories);
        this.shards = new EcStore(new EcEnvironment(environment.disk(), environment.clock(), environment.random(), BlockSizes.FORMAT),
                directories.stream().map(DataDirectory::forShards).toList());
    }

    /**
     * Locks the directories and mounts the volumes in them. A volume that cannot be mounted is named in the report; the
     * others are mounted all the same.
     *
     * @throws LockHeldException if another process keeps a directory locked for longer than the wait
     * @throws IOException if a directory is missing or cannot be used
     */
    public static Store open(StoreOptions options, StoreEnvironment environment) throws IOException {
        return open(options, environment, LOG);
    }

    /** The same without lines in the log about its volumes, for a store that users do not know of. */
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
        } catch (IOException | RuntimeException | Error failed) {
            for (DataDirectory directory : opened) {
                try {
                    directory.close();
                } catch (IOException | RuntimeException | Error suppressed) {
                    failed.addSuppressed(suppressed);
                }
            }
            throw failed;
        }
    }

    /** Mounts volumes whose files were added since the last call. */
    public synchronized void loadNew() throws IOException {
        ParallelTasks.run(directories, Thread.ofPlatform().factory(), DataDirectory::loadNew);
        for (DataDirectory directory : directories) {
            directory.volumes().forEach(serving::putIfAbsent);
        }
        unmounted.removeAll(serving.keySet());
        Map<VolumeName, String> refused = shards.load();
        for (DataDirectory directory : directories) {
            for (VolumeName name : directory.coded()) {
                if (refused.containsKey(name)) directory.refuse(name, refused.get(name));
            }
        }
        log.info("mounted {} volumes from {} directories", serving.size(), directories.size());
    }

    /** The volume of this id, if it is mounted. */
    public Optional<Volume> volume(VolumeId id) {
        return Optional.ofNullable(serving.get(id));
    }

    /** The shards of erasure-coded volumes on the same disks. */
    public EcStore shards() {
        return shards;
    }

    /** All mounted volumes, in no order. */
    public List<Volume> volumes() {
        return List.copyOf(serving.values());
    }

    /**
     * The path of a file of a volume, mounted or not; if several directories have it, that in the last one.
     *
     * @param suffix of its name, with the dot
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

    /** The bounded pool of platform threads for work that may block on the disk of this volume. */
    public Executor diskExecutor(Volume volume) {
        return directoryOf(volume).threads();
    }

    /**
     * Takes over the volume size limit that the master announced. It is used for automatic volume limits and for
     * expiry.
     */
    public void volumeSizeLimit(long bytes, boolean reserving) {
        if (bytes <= 0) throw new IllegalArgumentException("volume size limit must be positive, got " + bytes);
        this.sizeLimitBytes = bytes;
        this.sizeLimitKnown = true;
        this.reserving = reserving;
    }

    /**
     * Creates a volume. Of the directories with the requested disk type and enough room, it takes the one with the
     * fewest volumes. If an unmounted volume of that name exists, its files are opened with their content.
     *
     * @throws IOException if the disk failed
     */
    public synchronized AllocateResult allocate(NewVolume request) throws IOException {
        Volume mounted = serving.get(request.id());
        if (mounted != null) return new AllocateResult.AlreadyMounted(mounted);
        if (incoming.has(request.id())) return new AllocateResult.Taken("a copy of this volume is being received from another server");
        return switch (DirectorySelection.of(directories, request, sizeLimitBytes, reserving)) {
            case DirectorySelection.Taken(String reason) -> new AllocateResult.Taken(reason);
            case DirectorySelection.None(String detail) -> new AllocateResult.NoRoom(detail);
            case DirectorySelection.In(DataDirectory directory) -> create(directory, request);
        };
    }

    private AllocateResult create(DataDirectory directory, NewVolume request) throws IOException {
        try {
            Volume volume = directory.create(request.name(), request);
            serving.put(request.id(), volume);
            unmounted.remove(request.id());
            log.info("created {}", volume);
            return new AllocateResult.Allocated(volume);
        } catch (RefusedVolumeException refusal) {
            return new AllocateResult.Taken(String.valueOf(refusal.getMessage()));
        }
    }

    /**
     * Mounts a volume whose files are in one of the directories.
     *
     * @throws IOException if the disk failed
     */
    public synchronized MountResult mount(VolumeId id) throws IOException {
        Volume mounted = serving.get(id);
        if (mounted != null) return new MountResult.AlreadyMounted(mounted);
        if (incoming.has(id)) return new MountResult.Refused("a copy of this volume is being received from another server");
        for (DataDirectory directory : directories) {
            for (VolumeName name : directory.find(id)) {
                try {
                    Optional<Volume> volume = directory.mount(name);
                    if (volume.isEmpty()) continue;
                    serving.put(id, volume.get());
                    unmounted.remove(id);
                    return new MountResult.Mounted(volume.get());
                } catch (RefusedVolumeException refusal) {
                    return new MountResult.Refused(String.valueOf(refusal.getMessage()));
                }
            }
        }
        return new MountResult.NotFound();
    }

    /**
     * Changes the replica placement of a mounted volume. It is unmounted for a moment.
     *
     * @return false if no such volume is mounted
     * @throws IOException if the disk failed; a volume that is mounted then has its old placement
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
     * Moves the index of a mounted volume to the index directory, if there is one and the index lies beside the data. The volume is
     * unmounted meanwhile.
     *
     * @return false if no such volume is mounted
     * @throws IOException if the disk failed; the volume is mounted with its old index then
     */
    public synchronized boolean moveIndex(VolumeId id) throws IOException {
        Volume volume = serving.get(id);
        if (volume == null) return false;
        VolumeFiles now = volume.files();
        VolumeFiles wanted = directoryOf(volume).files(now.name());
        if (now.indexDirectory().equals(wanted.indexDirectory())) return true;
        unmount(id);
        try {
            IndexRelocation.run(environment.disk(), now, wanted);
        } finally {
            mount(id);
        }
        return true;
    }

    /**
     * Prepares to receive a copy of a volume from another server. If the volume exists here already, it stays readable
     * meanwhile but takes no writes.
     *
     * @param bytes total size of its files
     * @throws IOException if the disk failed
     */
    public synchronized ReceiveResult receive(VolumeName name, DiskType type, long bytes) throws IOException {
        return incoming.receive(name, type, bytes, sizeLimitBytes, reserving);
    }

    /**
     * Serves a copy that was received completely, in place of the old one if there is one.
     *
     * @throws IOException if the volume was deleted meanwhile, or the disk failed; the old copy is served again if it
     *     still exists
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
        return volume(volume.id()).orElseThrow(() -> new IOException("volume " + volume.id() + " was copied but cannot be mounted"));
    }

    synchronized void ended(IncomingVolume volume) {
        incoming.ended(volume);
    }

    /**
     * Unmounts a volume, durably; its files stay.
     *
     * @return false if no such volume is mounted
     * @throws IOException if its last writes could not be made durable; it is unmounted all the same
     */
    public synchronized boolean unmount(VolumeId id) throws IOException {
        boolean found = false;
        serving.remove(id);
        for (DataDirectory directory : directories) {
            Optional<Volume> volume = directory.remove(id);
            if (volume.isPresent()) {
                found = true;
                unmounted.add(id);
                volume.get().unmount(true);
            }
        }
        return found;
    }

    /**
     * Unmounts a volume and removes its files.
     *
     * @param onlyEmpty refuses to delete a volume that has needles
     * @throws IOException if the disk failed; files that are left are not mounted
     */
    public synchronized DeleteVolumeResult delete(VolumeId id, boolean onlyEmpty) throws IOException {
        Volume mounted = serving.get(id);
        if (mounted == null) {
            incoming.deleted(name -> name.id().equals(id));
            return new DeleteVolumeResult.NotFound();
        }
        VolumeNumbers numbers = mounted.numbers();
        long live = Math.max(0, numbers.files() - numbers.deleted());
        if (onlyEmpty && live > 0) return new DeleteVolumeResult.NotEmpty(live);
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

    /** Deletes all volumes of a collection; returns their ids. */
    public synchronized List<VolumeId> deleteCollection(CollectionName collection) throws IOException {
        incoming.deleted(name -> name.collection().equals(collection));
        List<VolumeId> deleted = new ArrayList<>();
        for (Volume volume : volumes()) {
            if (!volume.collection().equals(collection)) continue;
            delete(volume.id(), false);
            deleted.add(volume.id());
        }
        return deleted;
    }

    /** @param action called by any thread when a disk becomes low on space, and when it has enough again */
    public void onSpaceChange(Runnable action) {
        for (DataDirectory directory : directories) directory.onSpaceChange(action);
    }

    /** Checks the free space of every directory. Call it once a minute. */
    public void checkSpace() {
        for (DataDirectory directory : directories) directory.checkSpace();
    }

    /**
     * Checks that the open files still are in their directories. Those that are not can be read, and are not reported any more, so that
     * other copies are made. Call it every few seconds.
     *
     * @return true if more files have disappeared
     */
    public boolean checkPresence() {
        boolean changed = shards.checkPresence();
        for (DataDirectory directory : directories) changed |= directory.checkPresence();
        return changed;
    }

    /** Deletes volumes that expired long enough ago, erasure-coded ones too; returns their ids. */
    public synchronized List<VolumeId> deleteExpired() throws IOException {
        long now = environment.clock().instant().getEpochSecond();
        List<VolumeId> deleted = new ArrayList<>();
        for (Volume volume : volumes()) {
            Predicate<VolumeNumbers> over = numbers -> isExpired(volume, numbers, now)
                    && VolumeExpiry.isDeletable(volume.ttl(), numbers, now);
            // Checked again when writing is no longer possible: a file that was just stored postpones the expiry.
            if (!over.test(volume.numbers()) || !volume.unmountIf(over)) continue;
            log.info("{} has expired (TTL {})", volume, volume.ttl());
            delete(volume.id(), false);
            deleted.add(volume.id());
        }
        deleted.addAll(shards.removeExpired());
        return deleted;
    }

    private boolean isExpired(Volume volume, VolumeNumbers numbers, long nowEpochSeconds) {
        return VolumeExpiry.isExpired(volume.ttl(), numbers, sizeLimitKnown ? sizeLimitBytes : 0, nowEpochSeconds);
    }

    /** All that a heartbeat or a status page needs. Does not access the disk. */
    public StoreReport report() {
        long now = environment.clock().instant().getEpochSecond();
        Map<VolumeId, VolumeReport> announced = new TreeMap<>();
        List<VolumeId> expired = new ArrayList<>();
        List<VolumeId> withheld = new ArrayList<>();
        Map<DataDirectory, Integer> unreported = new HashMap<>();
        long maxKey = 0;
        for (Volume volume : serving.values()) {
            long key = volume.numbers().maxKey();
            if (Long.compareUnsigned(key, maxKey) > 0) maxKey = key;
            boolean over = isExpired(volume, volume.numbers(), now);
            if (!over && !volume.isQuarantined()) {
                announced.put(volume.id(), report(volume));
                continue;
            }
            (over ? expired : withheld).add(volume.id());
            unreported.merge(directoryOf(volume), 1, Integer::sum);
        }
        List<EcShardReport> coded = shards.report();
        List<DirectoryReport> disks = directories.stream()
                .map(directory -> directory.report(
                        sizeLimitBytes, reserving, unreported.getOrDefault(directory, 0), shardSlots(coded, directory.diskId()))).toList();
        Set<VolumeId> taken = new TreeSet<>();
        for (DataDirectory directory : directories) taken.addAll(directory.refusedIds());
        taken.addAll(unmounted);
        taken.removeAll(serving.keySet());
        List<VolumeId> gone = deleted.stream().filter(id -> !taken.contains(id) && !serving.containsKey(id)).toList();
        return new StoreReport(
                List.copyOf(announced.values()), expired, withheld, List.copyOf(taken), gone, disks, coded, maxKey);
    }

    /** Slots that the shards of a directory take: one for each set of shards that holds as much data as a volume. */
    private static int shardSlots(List<EcShardReport> shards, int diskId) {
        int count = shards.stream().filter(report -> report.diskId() == diskId).mapToInt(report -> report.shardBytes().size()).sum();
        return Math.ceilDiv(count, ShardRatio.DEFAULT.data());
    }

    /** What a server reports about one of its volumes. */
    public VolumeReport report(Volume volume) {
        DataDirectory directory = directoryOf(volume);
        VolumeNumbers numbers = volume.numbers();
        return new VolumeReport(volume.id(), volume.collection(), numbers.datBytes(), numbers.fileBytes(), numbers.files(),
                numbers.deleted(), numbers.deletedBytes(), !volume.readOnly().isWritable(),
                volume.readOnly().writeRefusal().orElse(""), volume.placement(), volume.version().number(), volume.ttl(),
                numbers.revision(), numbers.modifiedEpochSeconds(), directory.options().diskType(), directory.diskId());
    }

    private DataDirectory directoryOf(Volume volume) {
        for (DataDirectory directory : directories) {
            if (directory.options().path().equals(volume.files().dataDirectory())) return directory;
        }
        throw new IllegalArgumentException(volume + " does not belong to this store");
    }

    /** Unmounts all volumes, durably, and releases the directories. */
    @Override
    public synchronized void close() throws IOException {
        serving.clear();
        IOException first = null;
        shards.close();
        for (DataDirectory directory : directories) {
            try {
                directory.close();
            } catch (IOException failed) {
                if (first == null) first = failed;
                else first.addSuppressed(failed);
            }
        }
        if (first != null) throw first;
    }
}
