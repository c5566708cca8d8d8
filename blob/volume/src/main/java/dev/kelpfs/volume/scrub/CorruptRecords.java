package dev.kelpfs.volume.scrub;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.FoundNeedle.Location;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.wire.kelp.CorruptionResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The live records on this server that are corrupt and have not been repaired. The list survives restarts. A record
 * leaves it when it is deleted, or when it passes verification after a repair or overwrite. Thread-safe.
 *
 * <p>The file has one line per record: the volume id, a comma and the key in hex. It exists only while the list is not
 * empty.
 */
public final class CorruptRecords {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptRecords.class);

    private static final String FILE = ".kelp-corrupt";
    private static final int MAX_RECORDS = 10_000;
    private static final int MAX_LINE_BYTES = 30;

    /** The location of a record that was listed before a restart. It matches no open file. */
    private static final Location UNKNOWN = new Location(new Object(), 0);

    private final Store store;
    private final ErasureCodedVolumes ecVolumes;
    private final Disk disk;
    private final Path file;

    /** Where each record was when it last failed verification. Modified only under {@link #updating}. */
    private final Map<Id, Location> records = new ConcurrentHashMap<>();

    private final ReentrantLock updating = new ReentrantLock();

    /** Identifies a record. The cookie is omitted, because a corrupt record may have lost it. */
    record Id(VolumeId volume, NeedleKey key) {}

    private CorruptRecords(Store store, ErasureCodedVolumes ecVolumes, Disk disk, Path file) {
        this.store = store;
        this.ecVolumes = ecVolumes;
        this.disk = disk;
        this.file = file;
    }

    /**
     * Loads the list. An unreadable file is logged and ignored, since the next scrub finds the records again.
     *
     * @param directory the first data directory
     */
    public static CorruptRecords open(Store store, ErasureCodedVolumes ecVolumes, Disk disk, Path directory) {
        CorruptRecords list = new CorruptRecords(store, ecVolumes, disk, directory.resolve(FILE));
        try {
            if (disk.exists(list.file)) list.load();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("failed to read {}: {}", list.file, e.getMessage());
        }
        return list;
    }

    /** Returns the listed records without checking whether they are still corrupt. Never blocks. */
    List<Id> listed() {
        return List.copyOf(records.keySet());
    }

    /** Returns the number of listed records whose files still exist in mounted volumes. Never blocks. */
    public long count() {
        return records.keySet().stream().filter(this::isServed).count();
    }

    /** Returns the corrupt records in mounted volumes; may block. Reads only records whose location has changed. */
    public CorruptionResponse report() {
        update(listed(), false);
        CorruptionResponse.Builder response = CorruptionResponse.newBuilder();
        for (Id id : listed()) {
            if (isMounted(id.volume))
                response.addRecordsBuilder().setVolumeId(id.volume.bits()).setKey(id.key.bits());
        }
        return response.setIncomplete(records.size() >= MAX_RECORDS).build();
    }

    /** Verifies the given records and all listed records of their volume, and updates the list; may block. */
    public void verify(VolumeId volume, Collection<Long> keys) {
        Set<Id> ids = new HashSet<>();
        keys.forEach(key -> ids.add(new Id(volume, new NeedleKey(key))));
        listed().stream().filter(id -> id.volume.equals(volume)).forEach(ids::add);
        update(ids, true);
    }

    /**
     * Updates the list with the state of the given records; may block.
     *
     * @param rereads whether to read a listed record again although its location is unchanged
     */
    void update(Collection<Id> ids, boolean rereads) {
        boolean changed = false;
        for (Id id : ids) {
            try {
                if (isMounted(id.volume)) changed |= set(id, corruptLocation(id, rereads));
            } catch (IOException e) {
                LOG.warn("failed to verify key {} in volume {}: {}", id.key, id.volume, e.getMessage());
            }
        }
        if (changed) save();
    }

    /** Returns where the record is if it is corrupt, or empty if it is intact or deleted. */
    private Optional<Location> corruptLocation(Id id, boolean rereads) throws IOException {
        Optional<Volume> volume = store.volume(id.volume);
        Optional<ErasureCodedVolume> shards = volume.isPresent() ? Optional.empty() : ecVolumes.volume(id.volume);
        Optional<FoundNeedle> found = shards.isPresent() ? shards.get().find(id.key) : find(volume, id.key);
        if (found.isEmpty()) return Optional.empty();
        try (FoundNeedle needle = found.get()) {
            Location location = needle.location();
            boolean isKnown = !rereads && location.equals(records.get(id));
            return isKnown || !isReadable(needle, shards, id.key) ? Optional.of(location) : Optional.empty();
        }
    }

    private static Optional<FoundNeedle> find(Optional<Volume> volume, NeedleKey key) throws IOException {
        FindResult found = volume.isPresent() ? volume.get().find(key) : new FindResult.Unmounted();
        if (found instanceof FindResult.Unmounted) throw new IOException("the volume was unmounted");
        return found instanceof FindResult.Hit(var needle) ? Optional.of(needle) : Optional.empty();
    }

    private static boolean isReadable(FoundNeedle needle, Optional<ErasureCodedVolume> shards, NeedleKey key)
            throws IOException {
        try {
            needle.verify();
            return true;
        } catch (CorruptRecordException | DeviceErrorException e) {
            if (shards.isEmpty()) return false;
        }
        try {
            shards.get().findReconstructed(key);
            return true;
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    /** Returns whether the record was added to or removed from the list. */
    private boolean set(Id id, Optional<Location> corrupt) {
        updating.lock();
        try {
            if (corrupt.isEmpty()) return records.remove(id) != null;
            // Records of unmounted volumes are kept, in case they are mounted again, until the space is needed.
            if (records.size() >= MAX_RECORDS) records.keySet().removeIf(other -> !isMounted(other.volume));
            if (records.size() < MAX_RECORDS || records.containsKey(id)) return records.put(id, corrupt.get()) == null;
            LOG.error("{} corrupt records are listed; omitting key {} in volume {}", MAX_RECORDS, id.key, id.volume);
            return false;
        } finally {
            updating.unlock();
        }
    }

    private boolean isMounted(VolumeId volume) {
        return store.volume(volume).isPresent() || ecVolumes.volume(volume).isPresent();
    }

    private boolean isServed(Id id) {
        try {
            Optional<ErasureCodedVolume> shards = ecVolumes.volume(id.volume);
            if (shards.isPresent()) return shards.get().mayHave(id.key);
            Optional<FoundNeedle> found = find(store.volume(id.volume), id.key);
            found.ifPresent(FoundNeedle::close);
            return found.isPresent();
        } catch (IOException e) {
            return isMounted(id.volume);
        }
    }

    private void load() throws IOException {
        String text = StandardCharsets.US_ASCII
                .decode(disk.read(file, MAX_RECORDS * MAX_LINE_BYTES))
                .toString();
        for (String line : text.lines().toList()) {
            int comma = line.indexOf(',');
            VolumeId volume = new VolumeId(Integer.parseUnsignedInt(line.substring(0, Math.max(0, comma))));
            records.put(new Id(volume, new NeedleKey(Long.parseUnsignedLong(line.substring(comma + 1), 16))), UNKNOWN);
        }
    }

    private void save() {
        updating.lock();
        try {
            StringBuilder text = new StringBuilder();
            for (Id id : records.keySet())
                text.append(id.volume).append(',').append(id.key).append('\n');
            if (text.isEmpty()) disk.delete(file);
            else disk.replace(file, StandardCharsets.US_ASCII.encode(text.toString()));
        } catch (IOException e) {
            LOG.warn("failed to write {}: {}", file, e.getMessage());
        } finally {
            updating.unlock();
        }
    }
}
