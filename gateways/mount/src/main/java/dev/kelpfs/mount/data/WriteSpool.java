package dev.kelpfs.mount.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Doubt;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.filer.Failures;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local disk spool for writes that the cluster has not accepted yet, so that the next mount can commit them. There is
 * one spool file per changed file:
 *
 * <pre>
 * 0 fingerprint of the base content | 8 session of the last attempt | 24 its sequence number, or 0 if there was none |
 * 32 until when a filer can resolve it, in seconds since the epoch | 40 an EntryModification with all data inlined
 * </pre>
 *
 * Numbers are i64, big-endian. Every attempt's id is on disk before it is sent, and is resolved before the next attempt,
 * so a change takes effect once, whenever the process dies or a response is lost.
 * Thread-safe.
 */
public final class WriteSpool {
    private static final Logger LOG = LoggerFactory.getLogger(WriteSpool.class);
    private static final String TEMP_SUFFIX = ".new";
    private static final String REJECTED_SUFFIX = ".refused";

    /** The fingerprint of a change that must not be applied to its file. No content has it. */
    static final long REJECTED = 0;

    private static final int ATTEMPT_OFFSET = Long.BYTES;
    private static final int SESSION_BYTES = 16;
    private static final int ATTEMPT_BYTES = SESSION_BYTES + 2 * Long.BYTES;

    /** Filers keep a receipt for a day, of which up to half has passed when a change is saved. */
    private static final Duration RESOLVABLE = Duration.ofHours(11);

    private final Disk disk;
    private final Path directory;
    private final FilerFiles remote;
    private final OpenFile.Settings writes;
    private final RandomGenerator random;

    /** The spool files that no open file commits, and whether each is held up by an outage. */
    private final Map<Path, Boolean> leftovers = new ConcurrentSkipListMap<>();

    /** What became of the last attempt to commit a change. */
    private enum Outcome {
        COMMITTED,
        NOT_COMMITTED,
        FORGOTTEN
    }

    /**
     * Creates a spool.
     *
     * @param directory the spool directory, exclusive to this mount and created on demand
     */
    public WriteSpool(Disk disk, Path directory, FilerFiles remote, OpenFile.Settings writes, RandomGenerator random) {
        this.disk = disk;
        this.directory = directory;
        this.remote = remote;
        this.writes = writes;
        this.random = random;
    }

    /** Finds the files left by a previous mount. Must be called before this mount spools anything. */
    public synchronized void load() throws IOException {
        if (!disk.exists(directory)) return;
        for (String name : disk.list(directory)) {
            if (name.endsWith(TEMP_SUFFIX)) disk.delete(directory.resolve(name));
            else if (!name.endsWith(REJECTED_SUFFIX)) leftovers.put(directory.resolve(name), true);
        }
    }

    /** Returns whether writes to a file must wait for a leftover: its own, or any during an outage. Never blocks. */
    boolean blocks(long inode) {
        return !leftovers.isEmpty() && (leftovers.containsValue(true) || leftovers.containsKey(file(inode)));
    }

    Path directory() {
        return directory;
    }

    private Path file(long inode) {
        return directory.resolve(Long.toUnsignedString(inode, 16));
    }

    /**
     * Saves a change until it is committed, replacing any earlier change to the same file.
     *
     * @param doubt the attempt that may have committed it
     */
    synchronized void save(long stamp, EntryModification change, Optional<Doubt> doubt) throws IOException {
        ByteBuffer attempt =
                doubt.map(lost -> attempt(lost.id(), lost.isResolvable())).orElse(ByteBuffer.allocate(ATTEMPT_BYTES));
        disk.createPrivateDirectory(directory);
        Path file = file(change.getInode());
        Path written = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
        disk.delete(written);
        try (DiskFile out = disk.open(written, Disk.Open.CREATE_NEW)) {
            disk.setPermissions(written, 0600);
            out.write(
                    new ByteBuffer[] {
                        ByteBuffer.allocate(Long.BYTES).putLong(0, stamp),
                        attempt,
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
        if (!disk.exists(file(inode))) return;
        disk.delete(file(inode));
        disk.syncDirectory(directory);
    }

    /** Takes over a saved change from its open file. */
    void adopt(long inode) {
        leftovers.put(file(inode), false);
    }

    /** Returns the id under which an open file must send its next commit, which includes the saved change. */
    ChangeId beginAttempt(long inode) throws IOException {
        if (disk.exists(file(inode)) && resolve(file(inode)) == Outcome.COMMITTED) remove(inode);
        return beginAttempt(file(inode));
    }

    private ChangeId beginAttempt(Path file) throws IOException {
        byte[] session = new byte[SESSION_BYTES];
        random.nextBytes(session);
        ChangeId id = ChangeId.newBuilder()
                .setSession(ByteString.copyFrom(session))
                .setSequence(1)
                .build();
        if (!disk.exists(file)) return id;
        try (DiskFile out = disk.open(file, Disk.Open.READ_WRITE)) {
            // Within one sector, so it is never torn.
            out.write(attempt(id, true), ATTEMPT_OFFSET);
            out.sync();
        }
        return id;
    }

    private ByteBuffer attempt(ChangeId id, boolean isResolvable) {
        return ByteBuffer.allocate(ATTEMPT_BYTES)
                .put(id.getSession().toByteArray())
                .putLong(id.getSequence())
                .putLong(
                        isResolvable ? writes.clock().instant().plus(RESOLVABLE).getEpochSecond() : 0)
                .flip();
    }

    /** Decides the last attempt: if it has not been committed, it never will be. */
    private Outcome resolve(Path file) throws IOException {
        ByteBuffer attempt = read(file, ATTEMPT_OFFSET + ATTEMPT_BYTES).position(ATTEMPT_OFFSET);
        ChangeId id = ChangeId.newBuilder()
                .setSession(ByteString.copyFrom(attempt, SESSION_BYTES))
                .setSequence(attempt.getLong())
                .build();
        if (id.getSequence() == 0) return Outcome.NOT_COMMITTED;
        if (remote.isCommitted(id)) return Outcome.COMMITTED;
        return writes.clock().instant().getEpochSecond() < attempt.getLong()
                ? Outcome.NOT_COMMITTED
                : Outcome.FORGOTTEN;
    }

    private ByteBuffer read(Path file, int maxBytes) throws IOException {
        try (DiskFile in = disk.open(file, Disk.Open.READ)) {
            ByteBuffer content = ByteBuffer.allocate(Math.clamp(in.size(), ATTEMPT_OFFSET + ATTEMPT_BYTES, maxBytes));
            while (content.hasRemaining()) {
                if (in.read(content, content.position()) <= 0) throw new EOFException(file + " is truncated");
            }
            return content.flip();
        }
    }

    /** Commits the changes that no open file commits, such as those of a previous mount. Call it from a single thread. */
    public void commitLeftovers() throws IOException {
        for (Path file : List.copyOf(leftovers.keySet())) {
            try {
                commit(file);
                disk.delete(file);
            } catch (IOException | EntryPathException e) {
                boolean isCorrupt = e instanceof InvalidProtocolBufferException || e instanceof EOFException;
                if (e instanceof IOException failure && Failures.isTransient(failure) && !isCorrupt) {
                    leftovers.put(file, Failures.isOutage(failure));
                    if (Failures.isOutage(failure)) return;
                    continue;
                }
                Path rejected = file.resolveSibling(
                        file.getFileName() + "-" + EpochNanos.now(writes.clock()) + REJECTED_SUFFIX);
                disk.rename(file, rejected);
                LOG.error("the spooled writes cannot be committed; they are kept in {}", rejected, e);
            }
            leftovers.remove(file);
        }
    }

    private void commit(Path file) throws IOException {
        Outcome last = resolve(file);
        if (last == Outcome.COMMITTED) return;
        ByteBuffer content = read(file, Integer.MAX_VALUE);
        long stamp = content.getLong(0);
        EntryModification change = EntryModification.parseFrom(content.position(ATTEMPT_OFFSET + ATTEMPT_BYTES));
        EntryPath path = EntryPath.parseStored(change.getPath());
        // An append suits any content, unless it may be part of it already or was made under a lock.
        boolean suitsAny = change.hasAppendedAt()
                && last == Outcome.NOT_COMMITTED
                && stamp != REJECTED
                && change.getContentDigest().isEmpty();
        Optional<Entry> current = remote.find(path);
        if (last == Outcome.FORGOTTEN && current.isPresent() && sharesChunk(current.get(), change)) return;
        boolean isApplicable = current.filter(now -> AttributeMapping.inode(now) == change.getInode())
                .filter(now -> ContentStamp.of(now) == stamp || suitsAny)
                .isPresent();
        if (isApplicable)
            remote.modify(path, withChunks(change, path).setDurable(true).setId(beginAttempt(file)));
        else storeConflictCopy(last == Outcome.FORGOTTEN ? withOwnChunks(change, path) : change);
        LOG.info("committed the spooled writes to {}", path);
    }

    private boolean sharesChunk(Entry file, EntryModification change) throws IOException {
        Set<Optional<FileId>> used = new HashSet<>();
        remote.client().data().visitChunks(file, chunk -> used.add(ChunkIds.of(chunk)));
        return change.getChunksList().stream().anyMatch(chunk -> used.contains(ChunkIds.of(chunk)));
    }

    /** Copies the chunks of a change that may have been committed, because another file may reference them. */
    private EntryModification withOwnChunks(EntryModification change, EntryPath path) throws IOException {
        EntryModification.Builder copy = change.toBuilder().clearChunks();
        for (FileChunk chunk : change.getChunksList()) {
            if (!remote.client().data().isStored(ChunkIds.of(chunk).orElseThrow()))
                throw new FilerException(
                        FilerException.Reason.NOT_FOUND, "the spooled data of " + path + " was deleted");
            try (InputStream in = remote.open(List.of(chunk), chunk.getOffset(), chunk.getSize())) {
                copy.addChunks(
                        remote.storeChunk(path, in.readAllBytes(), writes.data().at(chunk.getOffset())));
            }
        }
        return copy.build();
    }

    private void storeConflictCopy(EntryModification change) throws IOException {
        EntryPath path = EntryPath.parseStored(
                change.getPath() + ".unstored-" + Long.toUnsignedString(change.getInode() ^ change.getChangedNs(), 36));
        Entry.Builder created = Entry.newBuilder();
        created.getAttributesBuilder().setFileMode(0600).setInode(random.nextLong(2, Long.MAX_VALUE));
        remote.create(path, created.build());
        remote.modify(
                path,
                withChunks(change, path)
                        .clearInode()
                        .clearCutTo()
                        .clearAppendedAt()
                        .clearContentDigest()
                        .setDurable(true));
        LOG.warn(
                "{} was changed by another client while local writes were pending; saved them as {}",
                change.getPath(),
                path);
    }

    /** Uploads a change's inline data as chunks if it exceeds the inline size limit. */
    private EntryModification.Builder withChunks(EntryModification change, EntryPath path) throws IOException {
        EntryModification.Builder stored = change.toBuilder();
        int bytes = change.getPiecesList().stream()
                .mapToInt(piece -> piece.getContent().size())
                .sum();
        if (bytes <= OpenFile.MAX_INLINE_BYTES && change.getPiecesCount() <= OpenFile.MAX_INLINE_PIECES) return stored;
        stored.clearPieces();
        for (ContentPiece piece : change.getPiecesList()) {
            stored.addChunks(remote.storeChunk(
                    path, piece.getContent().toByteArray(), writes.data().at(piece.getOffset())));
        }
        return stored;
    }
}
