package dev.kelpfs.filer;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.namespace.store.external.LevelDbMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Creates a filer's metadata store from the store of a stopped SeaweedFS filer. */
public final class StoreImport {
    private StoreImport() {}

    /**
     * Import statistics.
     *
     * @param entries the number of files and directories copied
     * @param lost the number of files skipped because their parent directory has no entry in the old store, so their
     *     path is unknown
     */
    public record Result(long entries, long lost) {}

    /**
     * Copies all metadata. The old store is not modified, and the new one appears only once it is complete.
     *
     * @param from the directory used by SeaweedFS's {@code [leveldb2]} or {@code [leveldb3]}; {@code filerldb2} by
     *     default
     * @param store the new store's directory, which must not exist although its parent must
     * @param progress periodically receives the number of entries copied
     * @throws IOException also if a filer used the old store during the import, since some of its changes may be
     *     missing
     */
    public static Result run(Path from, Path store, Disk disk, LongConsumer progress) throws IOException {
        if (disk.isDirectory(store)) {
            throw new IOException(
                    store + " already contains filer metadata; if it is no longer needed, move it aside and try again");
        }
        Path work = store.resolveSibling(store.getFileName() + ".import");
        disk.deleteTree(work);
        // The metadata contains file encryption keys and gateway secrets.
        disk.createPrivateDirectory(work);
        try {
            Result copied = copy(from, work, disk, progress);
            disk.rename(work.resolve("store"), store);
            disk.syncDirectory(Objects.requireNonNull(store.toAbsolutePath().getParent()));
            return copied;
        } finally {
            disk.deleteTree(work);
        }
    }

    private static Result copy(Path from, Path work, Disk disk, LongConsumer progress) throws IOException {
        Path storeDirectory = work.resolve("store");
        disk.createPrivateDirectory(storeDirectory);
        Map<Path, Long> before = sizes(from, disk);
        Path rows = work.resolve("rows");
        disk.createPrivateDirectory(rows);
        Result copied;
        try (EntryStore target = RocksDbStore.open(storeDirectory);
                LevelDbMetadata old = LevelDbMetadata.open(from, rows, disk, () -> progress.accept(0))) {
            copied = new Result(old.copyTo(target, progress), old.countLost());
            target.sync();
        }
        if (sizes(from, disk).equals(before)) return copied;
        throw new IOException("a filer modified the metadata in " + from + " during the import; stop it and try again");
    }

    private static Map<Path, Long> sizes(Path directory, Disk disk) throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        if (!disk.isDirectory(directory)) throw new IOException(directory + " is not a directory");
        for (String part : disk.list(directory)) {
            Path database = directory.resolve(part);
            if (!disk.exists(database.resolve("CURRENT"))) continue;
            for (String file : disk.list(database))
                sizes.put(database.resolve(file), disk.size(database.resolve(file)));
        }
        return sizes;
    }
}
