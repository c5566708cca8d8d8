package dev.kelpfs.fs;

import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.filerclient.Transaction;
import dev.kelpfs.fs.FileApi.Created;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import dev.kelpfs.wire.kelp.KeyRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The file tree of filers in other processes. Reads work with any filer; changes need a Kelp filer. Thread-safe. */
public class FilerFiles implements FileApi {
    /** The first page for a visitor, which often needs only a few entries. */
    private static final int FIRST_PAGE_SIZE = 16;

    private final FilerClient filer;
    private final List<Integer> signatures;

    /**
     * Creates a tree.
     *
     * @param filer not closed by this class
     * @param signatures identify this client in the events of its changes
     */
    public FilerFiles(FilerClient filer, List<Integer> signatures) {
        this(filer, signatures, true);
    }

    /**
     * Creates a tree.
     *
     * @param isFileView false to see the entries as they are stored, which is for S3 gateways and tools
     */
    protected FilerFiles(FilerClient filer, List<Integer> signatures, boolean isFileView) {
        this.filer = isFileView ? filer.fileView() : filer;
        this.signatures = List.copyOf(signatures);
    }

    /** Returns the client, for one request that may block. */
    public final FilerClient client() {
        beforeBlocking();
        return filer;
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return client().find(path.toString());
    }

    /** Returns the pages of a directory, limited to the names with a prefix. */
    public Listing.Pages pages(EntryPath directory, String prefix) {
        return (after, limit) -> client().list(directory.toString(), after, prefix, limit);
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        if (range.inclusive() && !range.from().isEmpty() && range.from().startsWith(range.prefix())) {
            Optional<Entry> first = find(directory.child(range.from()));
            if (first.isPresent() && !visitor.test(first.get())) return;
        }
        Listing entries = new Listing(pages(directory, range.prefix()), range.from(), FIRST_PAGE_SIZE);
        while (entries.hasNext()) {
            if (!visitor.test(entries.next())) return;
        }
    }

    @Override
    public Listing list(EntryPath directory) {
        return new Listing(pages(directory, ""), "", Listing.MAX_PAGE_SIZE);
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Changes.Step<T> step) throws IOException {
        return client().conditionally().transact(texts(paths), signatures, transaction -> run(step, transaction));
    }

    /** Returns paths as a transaction expects them. */
    protected static List<String> texts(Collection<EntryPath> paths) {
        return paths.stream().map(EntryPath::toString).toList();
    }

    /** Runs one attempt of a transaction. */
    protected <T> T run(Changes.Step<T> step, Transaction transaction) throws IOException {
        return step.run(new RemoteChanges(transaction));
    }

    private record RemoteChanges(Transaction transaction) implements Changes {
        @Override
        public Optional<Entry> find(EntryPath path) throws IOException {
            return transaction.find(path.toString());
        }

        @Override
        public boolean isEmpty(EntryPath directory) throws IOException {
            return transaction.isEmpty(directory.toString());
        }

        @Override
        public void put(EntryPath path, Entry entry) {
            transaction.put(path.toString(), entry);
        }

        @Override
        public void putUnfinished(EntryPath path, Entry entry) {
            transaction.putUnfinished(path.toString(), entry);
        }

        @Override
        public void delete(EntryPath path) {
            transaction.delete(path.toString(), false);
        }

        @Override
        public void deleteKeepingData(EntryPath path) {
            transaction.delete(path.toString(), true);
        }
    }

    /** Options of {@link #create(EntryPath, Entry, Set)}. */
    public enum Creation {
        /** Replace an existing file. */
        REPLACE,
        /** Create missing parent directories. */
        PARENTS
    }

    @Override
    public Created create(EntryPath path, Entry entry) throws IOException {
        return create(path, entry, Set.of());
    }

    /** Creates an entry. Timestamps of 0 are set by the filer. */
    public Created create(EntryPath path, Entry entry, Set<Creation> options) throws IOException {
        if (path.isRoot()) return new Created(find(path).orElseThrow(), false);
        EntryOutcome outcome = client().conditionally()
                .create(ConditionalCreate.newBuilder()
                        .setNeedsDirectory(!options.contains(Creation.PARENTS))
                        .setCreate(CreateEntryRequest.newBuilder()
                                .setDirectory(path.parent().toString())
                                .setEntry(entry.toBuilder().setName(path.name()))
                                .setOExcl(!options.contains(Creation.REPLACE))
                                .addAllSignatures(signatures))
                        .build());
        if (outcome.getRefusal() == EntryRefusal.ENTRY_EXISTS && outcome.hasEntry())
            return new Created(outcome.getEntry(), false);
        return new Created(FilerException.requireAccepted(outcome).getEntry(), true);
    }

    @Override
    public boolean delete(EntryPath path) throws IOException {
        return delete(path, false);
    }

    /**
     * Deletes an entry.
     *
     * @param recursive whether to delete a directory's contents, instead of failing with NOT_EMPTY
     * @return false if it did not exist
     */
    public boolean delete(EntryPath path, boolean recursive) throws IOException {
        return client().delete(new EntryName(path.parent().toString(), path.name())
                .deletion()
                .setIsRecursive(recursive)
                .addAllSignatures(signatures)
                .build());
    }

    @Override
    public void rename(EntryPath from, EntryPath to, boolean replaces) throws IOException {
        FilerException.requireAccepted(client().conditionally()
                .rename(ConditionalRename.newBuilder()
                        .setFrom(from.toString())
                        .setTo(to.toString())
                        .setReplaces(replaces)
                        .addAllSignatures(signatures)
                        .build()));
    }

    @Override
    public Entry modify(EntryPath path, EntryModification.Builder change) throws IOException {
        change.setPath(path.toString()).clearSignatures().addAllSignatures(signatures);
        return FilerException.requireAccepted(client().conditionally().modify(change.build()))
                .getEntry();
    }

    /** Returns whether the change with an id was committed. If not, it never will be. */
    public boolean isCommitted(ChangeId id) throws IOException {
        return client().conditionally().resolve(id).isPresent();
    }

    @Override
    public <P, T> T write(
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        return client().data().write(path.toString(), content, spec, preparation, step);
    }

    @Override
    public FileChunk storeChunk(EntryPath path, byte[] content, WriteSpec spec) throws IOException {
        return client().data().write(path.toString(), content, spec);
    }

    @Override
    public void discard(Collection<FileChunk> unused) throws IOException {
        client().data().discard(unused);
    }

    @Override
    public Entry fetch(EntryPath path, Entry entry) throws IOException {
        return EntryContent.isRemoteOnly(entry) ? client().fetchRemote(path.toString()) : entry;
    }

    @Override
    public List<KeyRange> keys(Entry file, long offset, long length) throws IOException {
        return client().keys(file, offset, length);
    }

    @Override
    public InputStream open(List<FileChunk> chunks, long offset, long length) throws IOException {
        return client().data().open(chunks, offset, length);
    }

    /**
     * Subscribes to other clients' changes below a directory.
     *
     * @param name identifies the subscriber in the filer's log
     * @param sinceNanos the exclusive start time, such as {@link FilerClient#latestChangeNanos}
     */
    public ChangeStream follow(String name, EntryPath directory, long sinceNanos) {
        return filer.follow(SubscribeMetadataRequest.newBuilder()
                .setClientName(name)
                .setSignature(signatures.isEmpty() ? 0 : signatures.get(0))
                .setPathPrefix(directory.isRoot() ? "/" : directory + "/")
                .setSinceNs(sinceNanos)
                .build());
    }
}
