package dev.kelpfs.cli.durability;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Stands in for RocksDB, which cannot run on a simulated disk, and has the same guarantee: a power loss keeps the writes
 * up to the first corrupt record of the write-ahead log. The log holds only a marker for each write.
 */
final class LoggedStore extends MemoryStore {
    private static final Path LOG = Path.of("/filer/log");
    private static final int MARKER = -1;

    private final DiskFile log;
    private final boolean isDurableOnApply;
    private final List<List<StoreChange>> writes = new CopyOnWriteArrayList<>();

    /** Opens the store with those of an earlier store's writes that the disk has kept. */
    LoggedStore(Disk disk, boolean isDurableOnApply, List<List<StoreChange>> earlier) throws IOException {
        this.isDurableOnApply = isDurableOnApply;
        disk.createDirectories(LOG.getParent());
        log = disk.open(LOG, Disk.Open.CREATE);
        disk.syncDirectory(LOG.getParent());
        ByteBuffer marker = ByteBuffer.allocate(Integer.BYTES);
        while (log.read(marker.clear(), end()) == Integer.BYTES && marker.getInt(0) == MARKER) {
            writes.add(earlier.get(writes.size()));
            super.apply(writes.getLast());
        }
        log.truncate(end());
        log.sync();
    }

    List<List<StoreChange>> writes() {
        return writes;
    }

    private long end() {
        return (long) writes.size() * Integer.BYTES;
    }

    @Override
    public synchronized void apply(List<StoreChange> changes) throws IOException {
        long offset = end();
        writes.add(List.copyOf(changes));
        log.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, MARKER), offset);
        if (isDurableOnApply) log.sync();
        super.apply(changes);
    }

    @Override
    public void sync() {
        try {
            log.sync();
        } catch (IOException e) {
            throw new AssertionError("no sync fails in these tests", e);
        }
    }

    @Override
    public boolean supportsConcurrentSync() {
        return true;
    }

    @Override
    public boolean isDurableOnApply() {
        return isDurableOnApply;
    }
}
