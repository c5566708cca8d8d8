package dev.kelpfs.mount.data;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.mount.filer.Failures;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local disk spool for writes that the cluster has not accepted yet, so that the next mount can commit them. There is
 * one spool file per changed file:
 *
 * <pre>
 * 0 fingerprint of the base content, i64 big-endian | 8 the change, an EntryModification with all data inlined
 * </pre>
 * Thread-safe.
 */
public final class WriteSpool {
    private static final Logger LOG = LoggerFactory.getLogger(WriteSpool.class);
    private static final String TEMP_SUFFIX = ".new";
    private static final String REJECTED_SUFFIX = ".refused";

    private final Disk disk;
    private final Path directory;
    /** Spool files from a previous mount that are not committed yet. */
    private final Set<Path> leftovers = new ConcurrentSkipListSet<>();

    /**
     * Creates a spool.
     *
     * @param directory the spool directory, exclusive to this mount and created on demand
     */
    public WriteSpool(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Finds the files left by a previous mount. Must be called before this mount spools anything. */
    public synchronized void load() throws IOException {
        if (!disk.exists(directory)) return;
        for (String name : disk.list(directory)) {
            if (name.endsWith(TEMP_SUFFIX)) disk.delete(directory.resolve(name));
            else if (!name.endsWith(REJECTED_SUFFIX)) leftovers.add(directory.resolve(name));
        }
    }

    /** Returns whether changes from a previous mount are still pending. Never blocks. */
    boolean hasLeftovers() {
        return !leftovers.isEmpty();
    }

    Path directory() {
        return directory;
    }

    private Path file(long inode) {
        return directory.resolve(Long.toUnsignedString(inode, 16));
    }

    /** Saves a change until it is committed, replacing any earlier change to the same file. */
    synchronized void save(long stamp, EntryModification change) throws IOException {
        disk.createPrivateDirectory(directory);
        Path file = file(change.getInode());
        Path written = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
        disk.delete(written);
        try (DiskFile out = disk.open(written, Disk.Open.CREATE_NEW)) {
            disk.setPermissions(written, 0600);
            out.write(
                    new ByteBuffer[] {
                        ByteBuffer.allocate(Long.BYTES).putLong(0, stamp),
                        change.toByteString().asReadOnlyByteBuffer()
                    },
                    0);
            out.sync();
        }
        disk.rename(written, file);
        disk.syncDirectory(directory);
    }

    /** Deletes a change that has been committed. */
    synchronized void remove(long inode) throws IOException {
        disk.delete(file(inode));
    }

    /**
     * Commits the changes left by a previous mount.
     *
     * @return false if some are still pending
     */
    public boolean commitAll(MountContext mount) throws IOException {
        List<Path> waiting;
        synchronized (this) {
            waiting = List.copyOf(leftovers);
        }
        for (Path file : waiting) {
            if (!store(file, mount)) return false;
            synchronized (this) {
                leftovers.remove(file);
            }
        }
        return true;
    }

    private boolean store(Path file, MountContext mount) throws IOException {
        ByteBuffer content;
        try (DiskFile in = disk.open(file, Disk.Open.READ)) {
            content = ByteBuffer.allocate(Math.toIntExact(in.size()));
            while (content.hasRemaining()) {
                if (in.read(content, content.position()) <= 0) throw new EOFException(file + " is truncated");
            }
        }
        content.flip();
        long stamp = content.getLong();
        EntryModification change = EntryModification.parseFrom(content);
        EntryPath path = EntryPath.parseStored(change.getPath());
        try {
            Optional<Entry> now = mount.remote().find(path);
            boolean isUnchanged = now.isPresent()
                    && now.get().getAttributes().getInode() == change.getInode()
                    && (change.hasAppendedAt() || ContentStamp.of(now.get()) == stamp);
            if (isUnchanged) mount.remote().modify(path, withChunks(change, path, mount));
            else storeConflictCopy(change, mount);
            disk.delete(file);
            LOG.info("committed the spooled writes to {}", change.getPath());
            return true;
        } catch (IOException | EntryPathException e) {
            if (e instanceof IOException failure && Failures.isTransient(failure)) return false;
            Path rejected = file.resolveSibling(file.getFileName() + REJECTED_SUFFIX);
            disk.rename(file, rejected);
            LOG.error("the filer rejected the new content of {}; it is kept in {}", change.getPath(), rejected, e);
            return true;
        }
    }

    private static void storeConflictCopy(EntryModification change, MountContext mount) throws IOException {
        EntryPath path =
                EntryPath.parseStored(change.getPath() + ".unstored-" + Long.toUnsignedString(change.getInode(), 36));
        Entry.Builder created = Entry.newBuilder();
        created.getAttributesBuilder().setFileMode(0600).setInode(change.getInode() ^ 1);
        mount.remote().create(path, created.build());
        mount.remote()
                .modify(
                        path,
                        withChunks(change, path, mount)
                                .clearInode()
                                .clearCutTo()
                                .clearAppendedAt());
        LOG.warn(
                "{} was changed by another client while local writes were pending; saved them as {}",
                change.getPath(),
                path);
    }

    /** Uploads a change's inline data as chunks if it exceeds the inline size limit. */
    private static EntryModification.Builder withChunks(EntryModification change, EntryPath path, MountContext mount)
            throws IOException {
        EntryModification.Builder stored = change.toBuilder();
        int bytes = change.getPiecesList().stream()
                .mapToInt(piece -> piece.getContent().size())
                .sum();
        if (bytes <= OpenFile.MAX_INLINE_BYTES) return stored;
        stored.clearPieces();
        for (ContentPiece piece : change.getPiecesList()) {
            stored.addChunks(mount.remote()
                    .storeChunk(
                            path,
                            piece.getContent().toByteArray(),
                            mount.writes().data().at(piece.getOffset())));
        }
        return stored;
    }
}
