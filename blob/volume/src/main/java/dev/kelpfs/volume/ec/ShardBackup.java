package dev.kelpfs.volume.ec;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.MinFreeSpace;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.ec.EcFileKind;
import dev.kelpfs.storage.ec.EcFiles;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.copy.FileFetcher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes erasure-coded volumes into regular volumes for backup, one at a time, in a temporary directory. Needs free
 * space of twice the size of the largest volume. Not thread-safe; methods block.
 */
public final class ShardBackup implements AutoCloseable {
    private static final int MAX_VOLUMES = 10;

    private final Path directory;
    private final Disk disk;
    private final Store store;
    private final FileFetcher files;

    private ShardBackup(Path directory, Disk disk, Store store, FileFetcher files) {
        this.directory = directory;
        this.disk = disk;
        this.store = store;
        this.files = files;
    }

    /**
     * Opens the working directory.
     *
     * @param directory deleted on open, to clear any leftovers, and again on close
     */
    public static ShardBackup open(Path directory, StoreEnvironment environment, RpcChannels channels)
            throws IOException {
        Disk disk = environment.disk();
        disk.deleteTree(directory);
        disk.createDirectories(directory);
        DataDirectoryOptions options =
                new DataDirectoryOptions(directory, DiskType.HDD, MAX_VOLUMES, new MinFreeSpace(0, 0), List.of());
        return new ShardBackup(
                directory,
                disk,
                Store.open(StoreOptions.of(List.of(options)), environment),
                new FileFetcher(disk, channels, environment.ticker()));
    }

    /**
     * The result of backing up an erasure-coded volume.
     *
     * @param plain the unmounted files of an equivalent regular volume; empty if the existing backup is from the same
     *     encoding run or the volume has no live files
     * @param deletedKeys the keys deleted since the volume was encoded
     */
    public record Copy(Optional<VolumeFiles> plain, long[] deletedKeys) {}

    /**
     * Copies a volume from its shards, reconstructing any lost shards.
     *
     * @param shards each server's shards, as a {@link ShardBits} mask
     * @param knownRun the encoding run of the existing backup; 0 if there is none
     * @throws IOException if too few shards are readable, or on a disk error
     */
    public Copy copy(VolumeName name, Map<ServerAddress, Integer> shards, long knownRun) throws IOException {
        try {
            return decode(name, shards, knownRun);
        } finally {
            // Remove the shards on failure too; otherwise, while servers are down, the leftover shards of all volumes
            // would fill the disk.
            store.shards().remove(name, -1);
        }
    }

    private Copy decode(VolumeName name, Map<ServerAddress, Integer> shards, long knownRun) throws IOException {
        EcStore ecStore = store.shards();
        EcFiles localFiles = new EcFiles(name, directory, directory);
        disk.delete(localFiles.vif());
        Map<ServerAddress, Integer> responding = receiveJournals(name, shards);
        CodingInfo coding = VolumeInfoFile.read(disk, localFiles.vif())
                .orElse(VolumeInfo.NONE)
                .coding();
        long[] deleted = deletedKeys(localFiles.ecj());
        if (coding != null && coding.encodeEpochNanos() != 0 && coding.encodeEpochNanos() == knownRun) {
            return new Copy(Optional.empty(), deleted);
        }
        receive(responding.keySet().iterator().next(), name, 0, Set.of(EcFileKind.INDEX, EcFileKind.CHECKSUMS));
        receiveShards(name, responding, ratio(coding));
        ecStore.mount(name, -1);
        EcVolume volume = ecStore.volume(name.id())
                .orElseThrow(() -> new IOException("the shards of volume " + name + " are unusable"));
        long live = ecStore.decode(
                volume,
                (shard, offset, target) -> {
                    if (!volume.readShard(shard, offset, target))
                        throw new IOException("shard " + shard + " of volume " + name + " is missing");
                },
                () -> false);
        return new Copy(
                live == 0 ? Optional.empty() : Optional.of(new VolumeFiles(name, directory, directory)), deleted);
    }

    /**
     * Fetches the journal from every server, since any of them may have deletions that the others missed.
     *
     * @return the servers that responded, with their shards
     */
    private Map<ServerAddress, Integer> receiveJournals(VolumeName name, Map<ServerAddress, Integer> shards)
            throws IOException {
        Map<ServerAddress, Integer> responding = new LinkedHashMap<>();
        IOException last = null;
        for (Map.Entry<ServerAddress, Integer> server : shards.entrySet()) {
            try {
                receive(server.getKey(), name, 0, Set.of(EcFileKind.INFO, EcFileKind.JOURNAL));
                responding.put(server.getKey(), server.getValue());
            } catch (IOException e) {
                last = e;
            }
        }
        if (responding.isEmpty()) throw new IOException("failed to fetch volume " + name + " from any server", last);
        return responding;
    }

    private static ShardRatio ratio(@Nullable CodingInfo coding) {
        return coding != null && ShardRatio.isValid(coding.dataShards(), coding.parityShards())
                ? new ShardRatio(coding.dataShards(), coding.parityShards())
                : ShardRatio.DEFAULT;
    }

    private void receiveShards(VolumeName name, Map<ServerAddress, Integer> shards, ShardRatio ratio)
            throws IOException {
        int received = 0;
        IOException last = null;
        // Fetch parity shards only if data shards are missing.
        for (int candidateBits : new int[] {ratio.dataBits(), ratio.allBits() & ~ratio.dataBits()}) {
            for (Map.Entry<ServerAddress, Integer> server : shards.entrySet()) {
                for (int number : ShardBits.numbers(server.getValue() & candidateBits & ~received)) {
                    if (Integer.bitCount(received) == ratio.data()) break;
                    try {
                        receive(server.getKey(), name, 1 << number, Set.of());
                        received |= 1 << number;
                    } catch (IOException e) {
                        last = e;
                    }
                }
            }
        }
        if (Integer.bitCount(received) < ratio.data()) {
            throw new IOException(
                    "only " + Integer.bitCount(received) + " shards of volume " + name + " are readable, but "
                            + ratio.data() + " are needed" + (last == null ? "" : ": " + last.getMessage()),
                    last);
        }
        if ((ratio.dataBits() & ~received) != 0) store.shards().rebuild(name, false, () -> false);
    }

    private void receive(ServerAddress server, VolumeName name, int shardBits, Set<EcFileKind> kinds)
            throws IOException {
        store.shards()
                .receive(
                        name,
                        shardBits,
                        kinds,
                        OptionalInt.of(0),
                        Optional.empty(),
                        RemoteShardFiles.from(server, name, files, 0, () -> false));
    }

    private long[] deletedKeys(Path journal) throws IOException {
        if (!disk.exists(journal)) return new long[0];
        try (DiskFile file = disk.open(journal, Open.READ)) {
            ByteBuffer keys = ByteBuffer.allocate((int) (file.size() / Long.BYTES * Long.BYTES));
            while (keys.hasRemaining()) {
                if (file.read(keys, keys.position()) <= 0)
                    throw new IOException(journal + " was truncated while being read");
            }
            long[] deleted = new long[keys.capacity() / Long.BYTES];
            keys.flip().asLongBuffer().get(deleted);
            return deleted;
        }
    }

    @Override
    public void close() throws IOException {
        store.close();
        disk.deleteTree(directory);
    }
}
