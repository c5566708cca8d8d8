package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Opens a volume's shards on this server, whether or not they are mounted. */
final class LocalShards implements ShardSource, Closeable {
    private final List<EcFileSearch.Found> found;
    private final Map<Integer, ShardFile> open;

    private LocalShards(List<EcFileSearch.Found> found, Map<Integer, ShardFile> open) {
        this.found = found;
        this.open = open;
    }

    /**
     * Opens the given shards.
     *
     * @throws IOException if a shard cannot be opened or the shard lengths differ
     */
    static LocalShards open(Disk disk, List<EcFileSearch.Found> found) throws IOException {
        LocalShards shards = new LocalShards(found, new HashMap<>());
        boolean opened = false;
        try {
            for (EcFileSearch.Found each : found) {
                ShardFile file = ShardFile.open(disk, each.files(), each.number(), each.directory());
                shards.open.put(each.number(), file);
                if (file.bytes() != shards.shardBytes()) {
                    throw new IOException(file.path() + " has " + file.bytes()
                            + " bytes, but the volume's other shards have " + shards.shardBytes());
                }
            }
            opened = true;
            return shards;
        } finally {
            if (!opened) shards.close();
        }
    }

    int bits() {
        return ShardBits.of(open.keySet());
    }

    /** Returns the length of each shard. */
    long shardBytes() {
        return open.values().iterator().next().bytes();
    }

    /** Returns the volume's file paths in the directory that holds the most shards. */
    EcFiles directoryWithMostShards() {
        List<EcFiles> directories = new ArrayList<>(
                found.stream().map(EcFileSearch.Found::files).distinct().toList());
        directories.sort((one, other) -> Integer.bitCount(bitsIn(other)) - Integer.bitCount(bitsIn(one)));
        return directories.getFirst();
    }

    /** Returns a bit mask of the shards in one directory. */
    int bitsIn(EcFiles files) {
        return ShardBits.of(found.stream()
                .filter(each -> each.files().equals(files))
                .map(EcFileSearch.Found::number)
                .toList());
    }

    @Override
    public void read(int shard, long offset, ByteBuffer target) throws IOException {
        ShardFile file = open.get(shard);
        if (file == null) throw new IOException("shard " + shard + " is not on this server");
        file.read(target, offset);
    }

    @Override
    public void close() {
        open.values().forEach(ShardFile::release);
    }
}
