package dev.kelpfs.nio;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Issues filer requests and maps failures to {@link java.nio.file} exceptions. Paths are absolute and normalized.
 * Writes require a Kelp filer. Thread-safe.
 */
final class FilerRequests {
    /** Maximum size of a write that is sent through the filer. Larger writes go directly to the volume servers. */
    private static final int MAX_PIECE_BYTES = 256 << 10;

    private final FilerClient client;
    private final InstantSource clock;
    private final FilerLocks locks;

    FilerRequests(FilerClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
        this.locks = new FilerLocks(client);
    }

    FilerLocks locks() {
        return locks;
    }

    Optional<Entry> find(String path) throws IOException {
        return client.find(path);
    }

    Entry existing(String path) throws IOException {
        return find(path).orElseThrow(() -> new NoSuchFileException(path));
    }

    /** Returns one page of a directory listing, in name order. */
    List<Entry> list(String directory, String after, int limit) throws IOException {
        return client.list(directory, after, "", limit);
    }

    StatisticsResponse space() throws IOException {
        return client.statistics();
    }

    /** Subscribes to future changes below a directory. */
    ChangeStream changes(String directory, String watcher) throws IOException {
        return client.follow(SubscribeMetadataRequest.newBuilder()
                .setClientName(watcher)
                .setPathPrefix(directory)
                .setSinceNs(client.latestChangeNanos())
                .build());
    }

    /**
     * Creates an entry in an existing directory.
     *
     * @param mode file mode, including the file type bit
     * @param link symbolic link target; empty for other entries
     * @throws FileAlreadyExistsException if the name is taken
     */
    Entry create(String path, int mode, String link) throws IOException {
        FuseAttributes attributes = FuseAttributes.newBuilder()
                .setFileMode(mode)
                .setSymlinkTarget(link)
                .build();
        return create(
                path,
                Entry.newBuilder()
                        .setIsDirectory((mode & EntryMode.DIRECTORY) != 0)
                        .setAttributes(attributes),
                true);
    }

    private Entry create(String path, Entry.Builder entry, boolean exclusive) throws IOException {
        CreateEntryRequest.Builder request = CreateEntryRequest.newBuilder()
                .setDirectory(directory(path))
                .setEntry(entry.setName(name(path)))
                .setOExcl(exclusive);
        return checkAccepted(
                        path,
                        client.conditionally()
                                .create(ConditionalCreate.newBuilder()
                                        .setNeedsDirectory(true)
                                        .setCreate(request)
                                        .build()))
                .getEntry();
    }

    /**
     * Copies a file, possibly to another filer. The copy appears atomically, and a replaced file remains until the copy
     * is complete.
     *
     * @throws FileAlreadyExistsException if the target exists and must not be replaced, even if it was created
     *     concurrently
     */
    void copy(String from, Entry source, FilerRequests target, String to, boolean replaces) throws IOException {
        target.existing(directory(to));
        FuseAttributes sourceAttributes = source.getAttributes();
        long now = clock.instant().getEpochSecond();
        try (InputStream content = client.data().open(readable(from, source))) {
            target.client
                    .data()
                    .write(
                            to,
                            content,
                            WriteSpec.of(sourceAttributes.getMime(), -1),
                            written -> Entry.newBuilder()
                                    .setName(name(to))
                                    .setContent(written.inline())
                                    .addAllChunks(written.chunks())
                                    .setAttributes(FuseAttributes.newBuilder()
                                            .setFileMode(sourceAttributes.getFileMode())
                                            .setMime(sourceAttributes.getMime())
                                            .setMtime(now)
                                            .setCrtime(now)
                                            .setFileSize(written.bytes())
                                            .setMd5(written.md5()))
                                    .build(),
                            entry -> target.client.createComplete(CreateEntryRequest.newBuilder()
                                    .setDirectory(directory(to))
                                    .setEntry(entry)
                                    .setOExcl(!replaces)
                                    .build()));
        } catch (FilerException e) {
            throw translate(to, e);
        }
    }

    /** Atomically moves a file, or a directory with its contents. */
    void move(String from, String to, boolean replaces) throws IOException {
        EntryOutcome outcome = client.conditionally()
                .rename(ConditionalRename.newBuilder()
                        .setFrom(from)
                        .setTo(to)
                        .setReplaces(replaces)
                        .build());
        boolean isSource = outcome.getRefusal() == EntryRefusal.ENTRY_NOT_FOUND
                && find(from).isEmpty();
        checkAccepted(isSource ? from : to, outcome);
    }

    /**
     * Deletes a file or an empty directory.
     *
     * @return false if it did not exist
     */
    boolean delete(String path) throws IOException {
        try {
            return client.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory(directory(path))
                    .setName(name(path))
                    .setIsDeleteData(true)
                    .build());
        } catch (FilerException e) {
            throw translate(path, e);
        }
    }

    /** Applies a modification and returns the updated entry. */
    Entry modify(EntryModification change) throws IOException {
        return checkAccepted(change.getPath(), client.conditionally().modify(change))
                .getEntry();
    }

    /**
     * Writes to an existing file.
     *
     * @param change holds the path and any other changes to apply along with the data
     */
    Entry write(EntryModification.Builder change, byte[] content, long offset, boolean synced) throws IOException {
        if (content.length <= MAX_PIECE_BYTES) {
            return modify(change.addPieces(ContentPiece.newBuilder()
                            .setContent(ByteString.copyFrom(content))
                            .setOffset(offset)
                            .setSynced(synced)
                            .setModifiedTsNs(change.getModifiedNs()))
                    .build());
        }
        FileChunk chunk = client.data().write(change.getPath(), content, offset, Placement.DEFAULT, synced);
        boolean mayBeReferenced = false;
        try {
            Entry changed = checkAccepted(
                            change.getPath(),
                            client.conditionally()
                                    .modify(change.addChunks(chunk).build()))
                    .getEntry();
            mayBeReferenced = true;
            return changed;
        } catch (FilerException failure) {
            mayBeReferenced = !failure.changedNothing();
            throw failure;
        } finally {
            if (!mayBeReferenced) client.data().discard(List.of(chunk));
        }
    }

    /** Flushes all of a file's data to disk, including earlier writes. */
    void sync(String path, Entry entry) throws IOException {
        Set<VolumeId> volumes = new HashSet<>();
        client.data().visitChunks(entry, chunk -> ChunkIds.of(chunk).ifPresent(id -> volumes.add(id.volume())));
        client.data().sync(path, volumes);
    }

    /** Returns an entry whose content can be read, caching remote-only content first if necessary. */
    Entry readable(String path, Entry file) throws IOException {
        if (EntryContent.isEncryptedByGateway(file)) {
            throw new FileSystemException(path, null, "is encrypted by the S3 gateway and can only be read through it");
        }
        return client.withContent(path, file);
    }

    byte[] read(Entry file, long offset, int length) throws IOException {
        try (InputStream in = client.data().open(file, offset, length)) {
            return in.readAllBytes();
        }
    }

    private static EntryOutcome checkAccepted(String path, EntryOutcome outcome) throws IOException {
        return switch (outcome.getRefusal()) {
            case ENTRY_ACCEPTED -> outcome;
            case ENTRY_NOT_FOUND -> throw new NoSuchFileException(path, null, outcome.getReason());
            case ENTRY_EXISTS, ENTRY_IS_DIRECTORY ->
                throw new FileAlreadyExistsException(path, null, outcome.getReason());
            case ENTRY_IS_FILE -> throw new NotDirectoryException(path);
            case ENTRY_NOT_EMPTY -> throw new DirectoryNotEmptyException(path);
            default -> throw new FileSystemException(path, null, outcome.getReason());
        };
    }

    private static IOException translate(String path, FilerException failed) {
        @Nullable
        FileSystemException known = switch (failed.reason()) {
            case NOT_FOUND -> new NoSuchFileException(path);
            case NOT_EMPTY -> new DirectoryNotEmptyException(path);
            case ALREADY_EXISTS, IS_DIRECTORY -> new FileAlreadyExistsException(path);
            case IS_FILE -> new NotDirectoryException(path);
            default -> null;
        };
        if (known == null) return failed;
        known.initCause(failed);
        return known;
    }

    private static String directory(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static long nanos(long seconds, int nanos) {
        return TimeUnit.SECONDS.toNanos(seconds) + nanos;
    }
}
