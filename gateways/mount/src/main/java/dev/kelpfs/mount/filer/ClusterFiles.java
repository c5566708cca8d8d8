package dev.kelpfs.mount.filer;

import com.google.protobuf.ByteString;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.Transaction;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All cluster operations that a mount performs. Paths are absolute filer paths. Every call blocks for a bounded time,
 * and therefore throws {@link MustWaitException} on threads that must not block. Thread-safe.
 */
public final class ClusterFiles {
    /** Copy buffer size, small enough to stay in the CPU cache. */
    private static final int COPY_BUFFER_BYTES = 64 << 10;

    private final FilerClient filer;
    private final Placement placement;
    private final int signature;

    /**
     * Creates a client.
     *
     * @param placement the placement of new data; empty fields fall back to the filer's rules
     * @param signature identifies this mount to the filer as the origin of its changes
     */
    public ClusterFiles(FilerClient filer, Placement placement, int signature) {
        this.filer = filer;
        this.placement = placement;
        this.signature = signature;
    }

    public Optional<Entry> find(String path) throws IOException {
        MustWaitException.check();
        return filer.find(path);
    }

    /**
     * Returns one page of a directory, in name order.
     *
     * @param after the last name of the previous page, or empty
     */
    public List<Entry> list(String directory, String after, int limit) throws IOException {
        MustWaitException.check();
        return filer.list(directory, after, "", limit);
    }

    /** A filer request that reports rejections in its response rather than by throwing. */
    @FunctionalInterface
    private interface Request {
        EntryOutcome send() throws FilerException;
    }

    /**
     * Sends a request. Exceptions are always treated as I/O errors, even if their message suggests a missing entry,
     * because rejections are reported in the response.
     */
    private static EntryOutcome execute(Request request) throws IOException {
        try {
            return request.send();
        } catch (FilerException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * The result of a create.
     *
     * @param isNew false if the name already existed, in which case {@code entry} is the existing entry without its
     *     data
     */
    public record Created(Entry entry, boolean isNew) {}

    /** Atomically creates an entry if it does not exist yet. The parent directory must exist. */
    public Created create(String path, Entry entry) throws IOException {
        MustWaitException.check();
        int slash = path.lastIndexOf('/');
        EntryOutcome outcome = execute(() -> filer.conditionally()
                .create(ConditionalCreate.newBuilder()
                        .setNeedsDirectory(true)
                        .setCreate(CreateEntryRequest.newBuilder()
                                .setDirectory(slash == 0 ? "/" : path.substring(0, slash))
                                .setEntry(entry.toBuilder().setName(path.substring(slash + 1)))
                                .setOExcl(true)
                                .addSignatures(signature))
                        .build()));
        if (outcome.getRefusal() == EntryRefusal.ENTRY_EXISTS && outcome.hasEntry())
            return new Created(outcome.getEntry(), false);
        return new Created(Failures.requireAccepted(outcome).getEntry(), true);
    }

    /**
     * Modifies parts of an entry.
     *
     * @return the complete updated entry
     */
    public Entry modify(EntryModification.Builder change) throws IOException {
        MustWaitException.check();
        EntryModification sent =
                change.clearSignatures().addSignatures(signature).build();
        return Failures.requireAccepted(execute(() -> filer.conditionally().modify(sent)))
                .getEntry();
    }

    /** Deletes a file or an empty directory. */
    public void delete(String path) throws IOException {
        MustWaitException.check();
        int slash = path.lastIndexOf('/');
        boolean existed = filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory(slash == 0 ? "/" : path.substring(0, slash))
                .setName(path.substring(slash + 1))
                .setIsDeleteData(true)
                .addSignatures(signature)
                .build());
        if (!existed) throw new ErrnoException(Errno.ENOENT, path + " was deleted by another client");
    }

    /**
     * Renames an entry.
     *
     * @param replaces whether to replace an existing file or empty directory instead of failing with EEXIST
     */
    public void rename(String from, String to, boolean replaces) throws IOException {
        MustWaitException.check();
        Failures.requireAccepted(execute(() -> filer.conditionally()
                .rename(ConditionalRename.newBuilder()
                        .setFrom(from)
                        .setTo(to)
                        .setReplaces(replaces)
                        .addSignatures(signature)
                        .build())));
    }

    /**
     * Unlinks a file that is still open.
     *
     * @param isOpen tests whether an entry belongs to the open file
     * @return the entry, if this was its last link; its data is then kept and must be passed to {@link #dropData}
     */
    public Optional<Entry> deleteOpen(String path, Predicate<Entry> isOpen) throws IOException {
        return change(List.of(path), transaction -> {
            Optional<Entry> last = Optional.of(require(transaction, path))
                    .filter(existing -> existing.getHardLinkCounter() <= 1 && isOpen.test(existing));
            transaction.delete(path, last.isPresent());
            return last;
        });
    }

    /**
     * Renames a file over one that is still open. Returns the replaced entry as {@link #deleteOpen} does.
     *
     * @param nowNanos the file's new change time
     * @param isOpen see {@link #deleteOpen}
     */
    public Optional<Entry> renameOverOpen(String from, String to, long nowNanos, Predicate<Entry> isOpen)
            throws IOException {
        return change(List.of(from, to), transaction -> {
            Entry file = require(transaction, from);
            Optional<Entry> last = transaction
                    .find(to)
                    .filter(existing -> existing.getHardLinkCounter() <= 1 && isOpen.test(existing));
            transaction.delete(to, last.isPresent());
            transaction.delete(from, true);
            transaction.put(to, changed(file, nowNanos));
            return last;
        });
    }

    /**
     * Asks the filer to delete unreferenced chunks. The deletion goes through the filer, which can detect that another
     * filer has relinked the file in the meantime.
     *
     * @param path an unused temporary path, which is never visible to other clients
     */
    public void dropData(String path, List<FileChunk> chunks) throws IOException {
        if (chunks.isEmpty()) return;
        change(List.of(path), transaction -> {
            transaction.put(path, Entry.newBuilder().addAllChunks(chunks).build());
            transaction.delete(path, false);
            return path;
        });
    }

    /**
     * Atomically swaps two files.
     *
     * @param nowNanos the new ctime of both files
     */
    public void exchange(String one, String other, long nowNanos) throws IOException {
        change(List.of(one, other), transaction -> {
            Entry first = require(transaction, one);
            Entry second = require(transaction, other);
            transaction.delete(one, true);
            transaction.delete(other, true);
            transaction.put(one, changed(second, nowNanos));
            transaction.put(other, changed(first, nowNanos));
            return first;
        });
    }

    private static Entry changed(Entry entry, long nowNanos) {
        return entry.toBuilder()
                .setAttributes(entry.getAttributes().toBuilder()
                        .setCtime(Math.floorDiv(nowNanos, EpochNanos.PER_SECOND))
                        .setCtimeNs((int) Math.floorMod(nowNanos, EpochNanos.PER_SECOND)))
                .build();
    }

    /**
     * Creates a hard link.
     *
     * @param newId the hard link ID to use if the file has only one link so far
     * @return the updated entry
     */
    public Entry link(String existing, String name, ByteString newId, long nowSeconds, int nowNanos)
            throws IOException {
        return change(List.of(existing, name), transaction -> {
            Entry file = require(transaction, existing);
            if (transaction.find(name).isPresent()) throw new ErrnoException(Errno.EEXIST, name + " already exists");
            Entry.Builder linked = file.toBuilder().setHardLinkCounter(Math.max(1, file.getHardLinkCounter()) + 1);
            if (file.getHardLinkId().isEmpty()) linked.setHardLinkId(newId);
            linked.getAttributesBuilder().setCtime(nowSeconds).setCtimeNs(nowNanos);
            transaction.put(existing, linked.build());
            transaction.put(name, linked.build());
            return linked.build();
        });
    }

    private static Entry require(Transaction transaction, String path) throws IOException {
        return transaction
                .find(path)
                .orElseThrow(() -> new ErrnoException(Errno.ENOENT, path + " was deleted by another client"));
    }

    private <T> T change(List<String> paths, Transaction.Step<T> step) throws IOException {
        MustWaitException.check();
        return filer.conditionally().transact(paths, List.of(signature), step);
    }

    /**
     * Returns whether the mount uses the filer's placement rules, in which case small writes can be sent inline to the
     * filer.
     */
    public boolean usesDefaultPlacement() {
        return placement.equals(Placement.DEFAULT);
    }

    /**
     * Uploads file data as a chunk that no entry references yet.
     *
     * @param synced whether the data must be synced to disk
     */
    public FileChunk store(String path, byte[] content, long offset, boolean synced) throws IOException {
        MustWaitException.check();
        return filer.data().write(path, content, offset, placement, synced);
    }

    /** Fills a buffer from a file's chunks; ranges without a chunk read as zeros. */
    public void read(Entry file, long offset, ByteBuffer to) throws IOException {
        MustWaitException.check();
        try (InputStream in = filer.data().open(file, offset, to.remaining())) {
            byte[] piece = new byte[Math.min(COPY_BUFFER_BYTES, to.remaining())];
            while (to.hasRemaining()) {
                int count = in.read(piece, 0, Math.min(piece.length, to.remaining()));
                if (count < 0)
                    throw new IOException(
                            "unexpected end of " + file.getName() + ": " + to.remaining() + " bytes missing");
                to.put(piece, 0, count);
            }
        }
    }

    /** Returns the entry, first caching its content in the cluster if it exists only in remote storage. */
    public Entry withContent(String path, Entry entry) throws IOException {
        MustWaitException.check();
        return filer.withContent(path, entry);
    }

    /** Syncs all data written to these volumes so far to disk. */
    public void sync(String path, Collection<VolumeId> volumes) throws IOException {
        MustWaitException.check();
        filer.data().sync(path, volumes);
    }

    /** Returns the filer timestamp up to which all changes are visible. */
    public long latestChange() throws IOException {
        return filer.latestChangeNanos();
    }

    /** Subscribes to other clients' changes under a path. */
    public ChangeStream follow(String path, long sinceNanos) {
        return filer.follow(SubscribeMetadataRequest.newBuilder()
                .setClientName("mount")
                .setSignature(signature)
                .setPathPrefix(path.equals("/") ? path : path + "/")
                .setSinceNs(sinceNanos)
                .build());
    }

    public PosixLockResponse lock(PosixLockRequest request) throws IOException {
        MustWaitException.check();
        return filer.lock(request);
    }

    public StatisticsResponse statistics() throws IOException {
        MustWaitException.check();
        return filer.statistics();
    }
}
