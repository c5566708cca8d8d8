package dev.kelpfs.storage.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the shards on this server's disks. Volume lookups never block; other methods may. File and mount changes are
 * serialized. Thread-safe.
 */
public final class EcStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EcStore.class);

    private static final String NOT_SERVED = "erasure-coded volume not served: ";

    private final EcEnvironment environment;
    private final List<EcDirectory> directories;
    private final EcFileSearch search;
    private final ShardDirectories shardDirectories;

    /** Modified only while holding {@code this}; readable by any thread. */
    private final ConcurrentHashMap<VolumeId, EcVolume> mounted = new ConcurrentHashMap<>();

    private final Set<VolumeId> encoding = ConcurrentHashMap.newKeySet();

    public EcStore(EcEnvironment environment, List<EcDirectory> directories) {
        this.environment = environment;
        this.directories = List.copyOf(directories);
        this.search = new EcFileSearch(environment.disk(), this.directories);
        this.shardDirectories = new ShardDirectories(this.directories, search);
    }

    /**
     * Mounts all unmounted shards in the data directories, provided that their volume has an index.
     *
     * @return the volumes whose shards could not be mounted, with the reasons
     */
    public synchronized Map<VolumeName, String> load() throws IOException {
        Map<VolumeName, String> rejected = new HashMap<>();
        for (VolumeName name : search.names()) {
            try {
                if (search.isEncoded(name) && mountShards(name, -1) == 0)
                    rejected.put(name, NOT_SERVED + "no shard has the expected length");
            } catch (IOException e) {
                rejected.put(name, NOT_SERVED + e.getMessage());
            }
        }
        for (EcVolume volume : mounted.values()) {
            try {
                new IndexCopies(environment.disk(), search).complete(volume);
            } catch (IOException e) {
                LOG.warn(
                        "failed to copy the index of {} to all disks that hold its shards: {}", volume, e.getMessage());
            }
        }
        if (!mounted.isEmpty()) LOG.info("mounted shards of {} erasure-coded volumes", mounted.size());
        return rejected;
    }

    /** Returns a volume's mounted shards. */
    public Optional<EcVolume> volume(VolumeId id) {
        return Optional.ofNullable(mounted.get(id));
    }

    /** Returns all volumes with at least one mounted shard, in no particular order. */
    public List<EcVolume> volumes() {
        return List.copyOf(mounted.values());
    }

    /** Returns the volumes whose shards cannot be mounted because the index is missing. */
    public List<VolumeName> withoutIndex() throws IOException {
        List<VolumeName> found = new ArrayList<>();
        for (VolumeName name : search.names()) {
            if (!search.hasIndex(name) && search.isEncoded(name)) found.add(name);
        }
        return found;
    }

    /**
     * Mounts shards from their files, and copies the index and the volume info to every disk that holds one.
     *
     * @param shardBits the shards to mount; shards that are not on disk are ignored
     * @return the shards that are now mounted
     * @throws IOException if there is no index, or on a disk error
     */
    public synchronized int mount(VolumeName name, int shardBits) throws IOException {
        int bits = mountShards(name, shardBits);
        EcVolume volume = mounted.get(name.id());
        if (volume != null) new IndexCopies(environment.disk(), search).complete(volume);
        return bits;
    }

    /**
     * Deletes the files of earlier encoder runs, which a disk brings back if it was offline while they were replaced. Only
     * their own info file tells them from current ones, so this must precede anything that could overwrite it.
     */
    private synchronized void removeEarlierRuns(VolumeName name) throws IOException {
        for (EcDirectory directory : directories) {
            if (!search.isOfEarlierRun(directory.files(name))) continue;
            // A separate index directory is shared with the current run.
            EcDirectory alone = new EcDirectory(
                    directory.diskId(), directory.data(), directory.data(), directory.diskType(), directory.context());
            new EcRemoval(environment.disk(), List.of(alone)).remove(name, -1);
        }
    }

    private int mountShards(VolumeName name, int shardBits) throws IOException {
        removeEarlierRuns(name);
        unmount(name.id(), vanished(name.id()) & shardBits);
        EcVolume volume = mounted.get(name.id());
        if (volume != null && !volume.name().equals(name)) {
            throw new IOException(volume + " is already mounted with the same id as " + name);
        }
        List<EcFileSearch.Found> found = search.shards(name, shardBits & ~(volume == null ? 0 : volume.shardBits()));
        if (volume == null && !found.isEmpty()) volume = open(name, found);
        if (volume == null) return 0;
        for (EcFileSearch.Found shard : found) {
            ShardFile file = ShardFile.open(environment.disk(), shard.files(), shard.number(), shard.directory());
            Optional<String> rejection = rejectionReason(volume, shard, file);
            if (rejection.isPresent()) {
                LOG.warn("not serving {}: {}", file.path(), rejection.get());
                file.release();
                continue;
            }
            volume.journal().join(shard.files().ecj(), shard.files().journals());
            volume.put(file);
        }
        if (volume.shardBits() == 0) volume.close();
        else mounted.put(name.id(), volume);
        return volume.shardBits() & shardBits;
    }

    /** Returns the mounted shards whose files have disappeared. */
    private int vanished(VolumeId id) {
        EcVolume volume = mounted.get(id);
        int bits = 0;
        for (int number : ShardBits.numbers(volume == null ? 0 : volume.shardBits())) {
            ShardFile shard = volume == null ? null : volume.shard(number);
            if (shard != null && shard.hasVanished()) bits |= 1 << number;
        }
        return bits;
    }

    /**
     * Checks that the files of all mounted shards still exist.
     *
     * @return true if any file has disappeared since the last check
     */
    public boolean checkPresence() {
        boolean changed = false;
        for (EcVolume volume : mounted.values()) {
            for (int number : ShardBits.numbers(volume.shardBits())) {
                ShardFile shard = volume.shard(number);
                if (shard != null) changed |= shard.checkPresence(environment.disk());
            }
        }
        return changed;
    }

    /** Opens a volume's index and parameters without mounting any shards. */
    private EcVolume open(VolumeName name, List<EcFileSearch.Found> found) throws IOException {
        Disk disk = environment.disk();
        EcParameters parameters = search.parameters(name);
        long shardBytes = 0;
        for (EcFileSearch.Found shard : found)
            shardBytes = Math.max(shardBytes, disk.size(shard.files().shard(shard.number())));
        ShardIndex index = ShardIndex.open(disk, search.index(name));
        return new EcVolume(name, parameters, shardBytes, environment.blocks(), index, new DeletionJournal(disk));
    }

    /**
     * Returns why a shard is unusable, or empty if it is usable. Truncated shards and shards from another encoder run
     * would return wrong data.
     */
    private Optional<String> rejectionReason(EcVolume volume, EcFileSearch.Found shard, ShardFile file)
            throws IOException {
        long run = EcParameters.read(environment.disk(), List.of(shard.files().vif()))
                .encodeEpochNanos();
        if (run != 0 && run != volume.parameters().encodeEpochNanos())
            return Optional.of("generated by a different encoder run");
        if (shard.number() >= volume.parameters().ratio().total()) {
            return Optional.of("shard number is out of range for ratio "
                    + volume.parameters().ratio());
        }
        long expected = volume.layout().shardBytes();
        return file.bytes() == expected
                ? Optional.empty()
                : Optional.of("size is " + file.bytes() + " bytes, expected " + expected);
    }

    /**
     * Unmounts shards but keeps their files. In-flight reads are allowed to finish.
     *
     * @return the shards that were mounted
     */
    public synchronized int unmount(VolumeId id, int shardBits) throws IOException {
        EcVolume volume = mounted.get(id);
        if (volume == null) return 0;
        int unmounted = volume.shardBits() & shardBits;
        for (int number : ShardBits.numbers(unmounted)) volume.remove(number);
        if (volume.shardBits() == 0) {
            mounted.remove(id);
            volume.close();
        }
        return unmounted;
    }

    /**
     * Encodes a read-only volume into shards next to its data file, first deleting any shards from an earlier run.
     *
     * @param cancelled polled to detect cancellation
     * @throws IOException on a disk error or cancellation; all shards are then deleted
     */
    public void encode(Volume volume, ShardRatio ratio, BooleanSupplier cancelled) throws IOException {
        if (!encoding.add(volume.id())) throw new IOException(volume + " is already being encoded");
        try {
            encodeExclusively(volume, ratio, cancelled);
        } finally {
            encoding.remove(volume.id());
        }
    }

    private void encodeExclusively(Volume volume, ShardRatio ratio, BooleanSupplier cancelled) throws IOException {
        if (volume.readOnly().isWritable()) throw new IOException(volume + " is writable; mark it read-only first");
        VolumeName name = volume.files().name();
        long earlier = search.parameters(name).encodeEpochNanos();
        remove(name, -1);
        EcDirectory main = directories.stream()
                .filter(directory -> directory.data().equals(volume.files().dataDirectory()))
                .findFirst()
                .orElseThrow();
        Map<Integer, EcFiles> shards = shardDirectories.places(name, main.data(), ratio.allBits());
        // Runs are ordered by this id, whatever the clocks say.
        long now = Math.max(epochNanos(), earlier + 1);
        // Otherwise, after a crash, the new shards would be taken for those of the run that the info file still names.
        if (earlier != 0)
            volume.markEncoded(
                    new CodingInfo(ratio.data(), ratio.parity(), now),
                    volume.stats().datBytes());
        boolean done = false;
        try {
            new EcEncoder(environment.disk(), environment.blocks(), ratio, cancelled)
                    .encode(volume, main.files(name), shards, now, environment.random());
            done = true;
        } finally {
            if (!done) remove(name, -1);
        }
    }

    /**
     * Copies files from another server without mounting the shards.
     *
     * @param diskId the target directory; empty to spread the shards across disks
     * @param plain a mounted volume of the same name
     * @throws IOException if a file cannot be copied or arrives corrupt, or on a disk error; completed files are kept
     */
    public void receive(
            VolumeName name,
            int shardBits,
            Set<EcFileKind> kinds,
            OptionalInt diskId,
            Optional<Volume> plain,
            EcFileSource remote)
            throws IOException {
        removeEarlierRuns(name);
        EcFileSource source = ofOneRun(name, kinds, remote);
        EcDirectory directory =
                diskId.isPresent() ? directories.get(diskId.getAsInt()) : search.directoryForNewShards(name);
        Map<EcDirectory, Integer> shards = new HashMap<>(
                diskId.isPresent()
                        ? Map.of(directory, shardBits)
                        : shardDirectories.spread(name, directory, shardBits));
        receive(directory, name, shards.getOrDefault(directory, 0), kinds, plain, source);
        shards.remove(directory);
        Set<EcFileKind> small = EnumSet.of(EcFileKind.INFO, EcFileKind.CHECKSUMS);
        small.retainAll(kinds);
        for (Map.Entry<EcDirectory, Integer> other : shards.entrySet()) {
            receive(other.getKey(), name, other.getValue(), small, plain, source);
        }
    }

    private void receive(
            EcDirectory directory,
            VolumeName name,
            int shardBits,
            Set<EcFileKind> kinds,
            Optional<Volume> plain,
            EcFileSource source)
            throws IOException {
        EcFiles files = directory.files(name);
        EcReceiver receiver = new EcReceiver(environment.disk(), files, source);
        if (kinds.contains(EcFileKind.INFO)) {
            receiver.info(plain.filter(volume -> volume.files().dataDirectory().equals(directory.data())));
        }
        if (kinds.contains(EcFileKind.INDEX)) receiver.index();
        if (kinds.contains(EcFileKind.CHECKSUMS)) receiver.checksums();
        if (kinds.contains(EcFileKind.JOURNAL)) delete(files, receiver.deletions());
        ShardRatio ratio = search.parameters(name).ratio();
        for (int number : ShardBits.numbers(shardBits)) receiver.shard(number, ratio);
    }

    /**
     * Makes sure that the files of different encoder runs are never combined. Local shards of an earlier run are deleted
     * if the source's volume info is to replace theirs.
     *
     * @return a source that fails if the server has moved on to another run
     * @throws IOException if the local shards are of another run and must be kept
     */
    private EcFileSource ofOneRun(VolumeName name, Set<EcFileKind> kinds, EcFileSource source) throws IOException {
        long theirs = receiveInfo(name, source).encodeEpochNanos();
        long ours = search.parameters(name).encodeEpochNanos();
        if (theirs == 0) return source;
        if (ours != 0 && ours != theirs) {
            if (ours > theirs || !kinds.contains(EcFileKind.INFO)) {
                throw new IOException("the source's shards are from encoder run " + theirs
                        + ", but this server has files of run " + ours);
            }
            remove(name, -1);
        }
        return (suffix, target) -> {
            boolean exists = source.copy(suffix, target);
            if (receiveInfo(name, source).encodeEpochNanos() == theirs) return exists;
            environment.disk().delete(target);
            throw new IOException("the source's shards were deleted or replaced during the copy");
        };
    }

    /** Fetches another server's volume info without keeping it. */
    public VolumeInfo receiveInfo(VolumeName name, EcFileSource source) throws IOException {
        return new EcReceiver(
                        environment.disk(), search.directoryForNewShards(name).files(name), source)
                .sourceInfo();
    }

    /**
     * Merges another server's deletions into a volume, unless the volume has been unmounted in the meantime. Deletions
     * from a different encoder run are ignored, because a file may have been stored again between the runs.
     *
     * @throws IOException if the deletion journal cannot be copied, or on a disk error
     */
    public void receiveDeletions(EcVolume volume, EcFileSource source) throws IOException {
        EcFiles files = search.directoryForNewShards(volume.name()).files(volume.name());
        EcReceiver receiver = new EcReceiver(environment.disk(), files, source);
        long[] keys = Arrays.stream(receiver.deletions())
                .filter(key -> !volume.journal().contains(key))
                .toArray();
        if (keys.length == 0) return;
        long ours = volume.parameters().encodeEpochNanos();
        long theirs = receiver.sourceInfo().encodeEpochNanos();
        if (ours != 0 && theirs != 0 && ours != theirs) return;
        synchronized (this) {
            if (mounted.get(volume.id()) == volume) volume.delete(keys);
        }
    }

    private synchronized void delete(EcFiles files, long[] keys) throws IOException {
        EcVolume volume = mounted.get(files.name().id());
        DeletionJournal journal = volume == null ? new DeletionJournal(environment.disk()) : volume.journal();
        journal.join(files.ecj(), files.journals());
        journal.add(keys);
    }

    /**
     * Returns the data directory for a volume's received files: the requested directory, or else the default that
     * {@link #receive} uses.
     */
    public Path directoryFor(VolumeName name, OptionalInt diskId) throws IOException {
        return (diskId.isPresent() ? directories.get(diskId.getAsInt()) : search.directoryForNewShards(name)).data();
    }

    /** Returns a checker that verifies mounted shards against their checksums. */
    public ShardCheck check(EcVolume volume) {
        return new ShardCheck(environment.disk(), volume);
    }

    /** Returns the number of data directories. */
    public int disks() {
        return directories.size();
    }

    /**
     * Rebuilds the shards that this server lacks from its local shards, whether or not they are mounted. The new shards
     * are written to the directories with the fewest shards.
     *
     * @param ignoresChecksums whether to rebuild even if checksums do not match or the checksum file is corrupt
     * @return the rebuilt shards, which are not mounted; 0 if this server has no index
     * @throws IOException if this server has too few intact shards, or on a disk error; nothing is written in that case
     */
    public int rebuild(VolumeName name, boolean ignoresChecksums, BooleanSupplier cancelled) throws IOException {
        removeEarlierRuns(name);
        List<EcFileSearch.Found> found = search.shards(name, -1);
        if (found.isEmpty() || !search.hasIndex(name)) return 0;
        try (LocalShards shards = LocalShards.open(environment.disk(), found)) {
            EcParameters parameters = search.parameters(name);
            EcFiles target = shards.directoryWithMostShards();
            Optional<ShardChecksums> expected = ignoresChecksums
                    ? Optional.empty()
                    : ShardChecksums.read(environment.disk(), target.ecsum(), parameters.ratio());
            StripeLayout layout = parameters.layout(shards.shardBytes(), environment.blocks());
            int missing = ShardBits.first(parameters.ratio().total()) & ~shards.bits();
            return new EcRebuild(environment.disk(), parameters.ratio(), layout, expected, shards, cancelled)
                    .run(
                            target,
                            shardDirectories.places(name, target.data(), missing),
                            shards.bits(),
                            missing,
                            shards.bitsIn(target));
        }
    }

    /**
     * Decodes a mounted erasure-coded volume into a regular volume without mounting it. The shards are kept.
     *
     * @param source reads all data shards
     * @return the number of live files; if 0, nothing is written
     * @throws IOException if a shard cannot be read, or on a disk error; nothing is written in that case
     */
    public long decode(EcVolume volume, ShardSource source, BooleanSupplier cancelled) throws IOException {
        return new EcDecoder(volume, source, directoryWithMostShards(volume), cancelled).decode();
    }

    /** Returns a decoder that leaves out the deleted files. */
    public CompactDecoder compactDecoder(EcVolume volume, ShardSource source, ByteRateLimiter limiter) {
        return new CompactDecoder(environment, volume, source, limiter);
    }

    /** Returns the type of the disk that holds most of a volume's local shards. */
    public DiskType diskType(EcVolume volume) {
        return directoryWithMostShards(volume).diskType();
    }

    private EcDirectory directoryWithMostShards(EcVolume volume) {
        return directories.stream()
                .max(Comparator.comparingInt(directory -> report(volume, directory)
                        .map(found -> found.shardBytes().size())
                        .orElse(0)))
                .orElseThrow();
    }

    private long epochNanos() {
        return EpochNanos.now(environment.clock());
    }

    /**
     * Unmounts and deletes shards. Deleting the last shard also deletes the index, journal and checksums. The info file
     * is deleted too, unless a regular volume uses it.
     */
    public synchronized void remove(VolumeName name, int shardBits) throws IOException {
        unmount(name.id(), shardBits);
        new EcRemoval(environment.disk(), directories).remove(name, shardBits);
    }

    /** Deletes the shards of a collection, mounted or not, and returns the ids of their volumes. */
    public synchronized List<VolumeId> removeCollection(CollectionName collection) throws IOException {
        List<VolumeId> removed = new ArrayList<>();
        for (VolumeName name : search.names()) {
            if (!name.collection().equals(collection)) continue;
            // The mounted volume with this id may belong to another collection.
            if (volume(name.id()).filter(volume -> volume.name().equals(name)).isPresent()) unmount(name.id(), -1);
            new EcRemoval(environment.disk(), directories).remove(name, -1);
            removed.add(name.id());
        }
        return removed;
    }

    /**
     * Deletes the shards of volumes whose TTL has expired.
     *
     * @return the ids of those volumes
     */
    public synchronized List<VolumeId> removeExpired() throws IOException {
        long now = environment.clock().instant().getEpochSecond();
        List<VolumeId> removed = new ArrayList<>();
        for (EcVolume volume : volumes()) {
            if (!volume.parameters().isExpired(now)) continue;
            LOG.info("TTL of {} has expired", volume);
            remove(volume.name(), -1);
            removed.add(volume.id());
        }
        return removed;
    }

    /** Returns the heartbeat data, by volume and directory. Does not access the disk. */
    public List<EcShardReport> report() {
        List<EcShardReport> reports = new ArrayList<>();
        for (EcVolume volume : mounted.values()) {
            for (EcDirectory directory : directories) report(volume, directory).ifPresent(reports::add);
        }
        reports.sort(
                Comparator.comparing((EcShardReport report) -> report.name().id())
                        .thenComparingInt(EcShardReport::diskId));
        return reports;
    }

    private static Optional<EcShardReport> report(EcVolume volume, EcDirectory directory) {
        int bits = 0;
        List<Long> bytes = new ArrayList<>();
        for (int number : ShardBits.numbers(volume.shardBits())) {
            ShardFile shard = volume.shard(number);
            if (shard == null || shard.hasVanished() || !shard.directory().equals(directory)) continue;
            bits |= 1 << number;
            bytes.add(shard.bytes());
        }
        if (bits == 0) return Optional.empty();
        return Optional.of(new EcShardReport(
                volume.name(),
                bits,
                bytes,
                volume.files(),
                volume.deletedFiles(),
                directory.diskType(),
                directory.diskId(),
                volume.parameters().expireAtEpochSeconds(),
                volume.parameters().encodeEpochNanos()));
    }

    /** Unmounts all shards. */
    @Override
    public synchronized void close() throws IOException {
        for (EcVolume volume : volumes()) unmount(volume.id(), -1);
    }
}
