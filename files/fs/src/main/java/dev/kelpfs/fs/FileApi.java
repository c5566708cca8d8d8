package dev.kelpfs.fs;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.DecryptingStream;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.KeyRange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The file tree of a cluster. {@link FilerFiles} reaches it over the network, and a filer offers it to the gateways in
 * its process. In a bucket, it shows the latest version of each object and applies the bucket's rules to every write (docs/design/buckets.md). Symbolic links are not followed. Thread-safe. Calls block for a bounded time, except while waiting on
 * the caller's streams.
 *
 * <p>All methods throw {@link IOException} if the filer or volume servers fail, and a {@link FilerException} with the
 * reason if the filer rejects the request.
 */
public interface FileApi {
    /** Returns the entry at a path, or empty if there is none. The root always exists. */
    Optional<Entry> find(EntryPath path) throws IOException;

    /** Lists a directory in byte order of the names, until the visitor returns false. */
    void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException;

    /** Returns an iterator over a directory, which is empty if the directory does not exist. */
    default Listing list(EntryPath directory) {
        Listing.Pages pages = (after, limit) -> {
            List<Entry> page = new ArrayList<>();
            list(directory, NameRange.after(after).expecting(limit), entry -> page.add(entry) && page.size() < limit);
            return page;
        };
        return new Listing(pages, "", Listing.MAX_PAGE_SIZE);
    }

    /**
     * Applies several changes atomically.
     *
     * @param paths the paths to lock up front; the step may lock more
     */
    <T> T change(Collection<EntryPath> paths, Changes.Step<T> step) throws IOException;

    /**
     * The result of a create.
     *
     * @param entry the entry now at the path, possibly without its data
     * @param isNew false if the name was taken, in which case nothing was changed
     */
    record Created(Entry entry, boolean isNew) {}

    /**
     * Creates an entry unless its name is taken.
     *
     * @throws FilerException NOT_FOUND if the parent directory does not exist
     */
    default Created create(EntryPath path, Entry entry) throws IOException {
        if (find(path.parent()).filter(EntryMode::isDirectory).isEmpty()) throw notFound(path.parent());
        return change(List.of(path), changes -> {
            Optional<Entry> existing = changes.find(path);
            if (existing.isEmpty()) changes.put(path, entry);
            return new Created(existing.orElse(entry), existing.isEmpty());
        });
    }

    /**
     * Deletes a file or an empty directory.
     *
     * @return false if it did not exist
     */
    default boolean delete(EntryPath path) throws IOException {
        return change(List.of(path), changes -> {
            Optional<Entry> entry = changes.find(path);
            if (entry.filter(EntryMode::isDirectory).isPresent() && !changes.isEmpty(path))
                throw new FilerException(Reason.NOT_EMPTY, path + " is not empty");
            changes.delete(path);
            return entry.isPresent();
        });
    }

    /**
     * Atomically moves a file or directory tree into an existing directory.
     *
     * @param replaces whether to replace a file or empty directory, instead of failing with ALREADY_EXISTS
     */
    void rename(EntryPath from, EntryPath to, boolean replaces) throws IOException;

    /**
     * Gives a file another name.
     *
     * @param random generates the link id if the file has only one name so far
     * @param now the file's new change time
     * @return the entry that both names refer to
     */
    default Entry link(EntryPath existing, EntryPath path, RandomGenerator random, Instant now) throws IOException {
        // Source: docs/protocol/filer.md, Hard links
        byte[] id = new byte[17];
        random.nextBytes(id);
        id[id.length - 1] = 1;
        return change(List.of(existing, path), changes -> {
            Entry file = changes.require(existing);
            if (EntryMode.isDirectory(file))
                throw new FilerException(Reason.IS_DIRECTORY, existing + " is a directory");
            if (changes.find(path).isPresent())
                throw new FilerException(Reason.ALREADY_EXISTS, path + " already exists");
            Entry.Builder linked = file.toBuilder().setHardLinkCounter(Math.max(1, file.getHardLinkCounter()) + 1);
            if (file.getHardLinkId().isEmpty()) linked.setHardLinkId(ByteString.copyFrom(id));
            linked.getAttributesBuilder().setCtime(now.getEpochSecond()).setCtimeNs(now.getNano());
            changes.put(existing, linked.build());
            changes.put(path, linked.build());
            return linked.build();
        });
    }

    /**
     * Atomically changes parts of an entry. Every {@link OpenFile} commits through this call.
     *
     * <p>Source: docs/protocol/filer.md, Conditional changes.
     *
     * @param change the change, without its path
     * @return the complete new entry
     */
    Entry modify(EntryPath path, EntryModification.Builder change) throws IOException;

    /**
     * Writes a whole file: stores its content, then runs the step that creates its entry, usually through
     * {@link #change}. If the entry is rejected, the content is deleted.
     *
     * @param path the file's path, whose rules apply to the data
     * @param content read to the end by the calling thread; the caller closes it
     * @param preparation validates the content once it is fully stored
     */
    <P, T> T write(
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException;

    /**
     * Stores bytes as one chunk, which the caller must add to an entry or {@link #discard}.
     *
     * @param content must not be modified afterwards
     */
    FileChunk storeChunk(EntryPath path, byte[] content, WriteSpec spec) throws IOException;

    /** Deletes data that no entry references. */
    void discard(Collection<FileChunk> unused) throws IOException;

    /** Returns the entry, caching remote-only content in the cluster first. */
    Entry fetch(EntryPath path, Entry entry) throws IOException;

    /**
     * Like {@link #fetch}, for callers that go on to read or change the content.
     *
     * @throws EncryptedContentException if only an S3 client has its key
     */
    default Entry readable(EntryPath path, Entry entry) throws IOException {
        if (EntryContent.needsCustomerKey(entry)) throw new EncryptedContentException(path);
        return fetch(path, entry);
    }

    /** Like {@link #readable}, but also moves inline content into a chunk, so that other chunks can be added to it. */
    default Entry chunked(EntryPath path, Entry entry) throws IOException {
        Entry file = readable(path, entry);
        if (file.getContent().isEmpty()) return file;
        // The filer moves inline content before any change to the data, even one without an effect.
        return modify(
                path,
                EntryModification.newBuilder()
                        .setInode(file.getAttributes().getInode())
                        .setLeastSize(1));
    }

    /** Returns the whole content of a small file, decoded as UTF-8. */
    default String text(Entry file) throws IOException {
        try (InputStream in = open(
                file, 0, Math.max(EntryContent.size(file), file.getContent().size()))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the keys for a range of a file that is encrypted with server-managed keys. */
    List<KeyRange> keys(Entry file, long offset, long length) throws IOException;

    /** Opens a byte range of chunked content as it is stored, which may be encrypted. */
    InputStream open(List<FileChunk> chunks, long offset, long length) throws IOException;

    /** Opens a byte range of a {@link #readable} file, and decrypts it if necessary. */
    default InputStream open(Entry file, long offset, long length) throws IOException {
        if (EntryContent.isRemoteOnly(file))
            throw new IOException("content of " + file.getName() + " exists only in remote storage");
        boolean isEncrypted = EntryContent.isEncryptedByGateway(file);
        List<KeyRange> keys = isEncrypted ? keys(file, offset, length) : List.of();
        InputStream stored = file.getContent().isEmpty()
                ? open(file.getChunksList(), offset, length)
                : file.getContent()
                        .substring((int) offset, (int) (offset + length))
                        .newInput();
        return isEncrypted ? new DecryptingStream(stored, keys, offset) : stored;
    }

    /**
     * Called before anything waits for a server. An implementation that serves event loops throws an unchecked
     * exception there, so that the request can be repeated on a thread that may block.
     */
    default void beforeBlocking() {}

    /** Returns the error for a path that does not exist. */
    static FilerException notFound(EntryPath path) {
        return new FilerException(Reason.NOT_FOUND, path + " does not exist");
    }
}
