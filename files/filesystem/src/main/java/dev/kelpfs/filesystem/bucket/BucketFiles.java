package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.DecryptingStream;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.EntryEdit;
import dev.kelpfs.namespace.EntryTree;
import dev.kelpfs.namespace.EntryVisitor;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.Written;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.KeyRange;
import dev.kelpfs.wire.kelp.QuotaUsage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The namespace as the file protocols see it. Every write obeys its bucket's versioning, encryption, Object Lock and quota, and every read shows the latest version by its name. Where no rule applies, an operation is that of the {@link Namespace}, plus a local read of the bucket's entry. Thread-safe; calls block.
 *
 * <p>Source: docs/design/buckets.md, The view.
 */
public final class BucketFiles implements EntryTree {
    /** The bucket attribute that holds its event notification rules. */
    public static final String NOTIFICATIONS = "s3-bucket-notification-configuration-xml";

    /** How much a change may copy within the usual request timeout of a remote client. */
    static final long MAX_HURRIED_BYTES = 32 << 20;

    /** How often an operation gives up its locks to copy data or count a bucket. Then it keeps them, so that it ends. */
    private static final int MAX_ABORTS = 3;

    /**
     * The filer's components.
     *
     * @param stored the tree as it is stored
     * @param writer stores data as it is given
     * @param random for ids, not keys
     */
    public record Parts(
            Namespace namespace,
            ChangeLog log,
            BucketPaths buckets,
            FileTree stored,
            FileWriter writer,
            ChunkReader reader,
            ChunkManifests manifests,
            ManifestWriter manifestWriter,
            ObjectKeys keys,
            BucketUsage usage,
            InstantSource clock,
            RandomGenerator random) {}

    /** Ends an operation that went straight to the namespace, but turns out to need a bucket's rules. */
    private static final class Governed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Governed() {
            super(null, null, false, false);
        }
    }

    private final Parts parts;
    private final Namespace namespace;
    private final EntryLookup lookup;
    private final ObjectVersions versions;

    public BucketFiles(Parts parts) {
        this.parts = parts;
        this.namespace = parts.namespace;
        this.lookup = parts.stored;
        this.versions = new ObjectVersions(lookup, parts.random);
    }

    Parts parts() {
        return parts;
    }

    /** Returns the entries as they are stored, for path rules and for work that leaves all content as it is. */
    public Namespace stored() {
        return namespace;
    }

    BucketRules rules(EntryPath path) throws IOException {
        Optional<EntryPath> bucket = parts.buckets.of(path).map(parts.buckets.directory()::child);
        return bucket.isEmpty() ? BucketRules.NONE : rulesOfBucket(bucket.get(), namespace.findBucket(bucket.get()));
    }

    BucketRules rulesOfBucket(EntryPath bucket, Optional<Entry> settings) {
        if (bucket.name().startsWith(".")) return BucketRules.NONE;
        return new BucketRules(bucket, settings.filter(EntryMode::isDirectory).orElse(Entry.getDefaultInstance()));
    }

    /** Returns the view at a path, for reads without locks. */
    ObjectView view(EntryPath path) throws IOException {
        return new ObjectView(lookup, versions, rules(path));
    }

    /** Returns whether a path is a bucket or a directory above all buckets. */
    boolean holdsBuckets(EntryPath path) {
        return path.isIn(parts.buckets.directory()) || parts.buckets.directory().isWithin(path);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        if (parts.buckets.of(path).isEmpty()) return namespace.find(path).map(EntryContent::withSseTypes);
        return parts.log.current(() -> view(path).find(path));
    }

    @Override
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        Optional<EntryPath> bucket = parts.buckets.of(path).map(parts.buckets.directory()::child);
        if (bucket.isEmpty()) return namespace.findNow(path).map(EntryContent::withSseTypes);
        Optional<Entry> settings = namespace.findNow(bucket.get());
        BucketRules rules = rulesOfBucket(bucket.get(), settings);
        if (settings.isEmpty() || rules.isVersioned() || rules.hides(path)) return Optional.empty();
        return namespace.findNow(path).map(ObjectView::showUnversioned);
    }

    @Override
    public void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException {
        if (!directory.isBelow(parts.buckets.directory())) {
            namespace.list(directory, range, entry -> visitor.visit(EntryContent.withSseTypes(entry)));
            return;
        }
        parts.log.current(() -> {
            boolean isBucket = directory.isIn(parts.buckets.directory());
            BucketRules rules = isBucket ? rulesOfBucket(directory, namespace.findBucket(directory)) : rules(directory);
            new ObjectView(lookup, versions, rules).list(directory, range, visitor);
            return directory;
        });
    }

    /** Like {@link Namespace#create}, for a complete file. */
    public Written create(EntryPath path, Entry entry, WriteOptions options) throws NamespaceException, IOException {
        return create(path, entry, options, Draft.NONE);
    }

    /** Like {@link Namespace#create}. */
    public Written create(EntryPath path, Entry entry, WriteOptions options, Draft draft)
            throws NamespaceException, IOException {
        return write(path, _ -> entry, options, true, draft);
    }

    /** Like {@link Namespace#edit}, for a complete file. */
    public Written edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException {
        return edit(path, edit, options, Draft.NONE);
    }

    /** Like {@link Namespace#edit}. The edit may combine the file's chunks with new ones, even if it is a version or encrypted. */
    public Written edit(EntryPath path, EntryEdit edit, WriteOptions options, Draft draft)
            throws NamespaceException, IOException {
        return write(path, edit, options, false, draft);
    }

    private Written write(EntryPath path, EntryEdit edit, WriteOptions options, boolean replaces, Draft draft)
            throws NamespaceException, IOException {
        Precondition isPlain = current -> {
            BucketRules rules = lockedRules(path);
            rules.requireWritable(path);
            if (rules.governWrites() || current.filter(BucketRules::governs).isPresent()) throw new Governed();
        };
        WriteOptions direct = new WriteOptions(
                isPlain.and(options.precondition()),
                options.parents(),
                options.durable(),
                options.isComplete(),
                options.isSameContent(),
                options.origin());
        try {
            return replaces
                    ? namespace.create(path, edit.apply(Optional.empty()), direct)
                    : namespace.edit(path, edit, direct);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (Governed e) {
            return run(List.of(path), changes -> {
                changes.actFor(options.origin());
                BucketChanges.Result result = changes.write(path, edit, options, replaces, draft);
                changes.flush();
                Entry written =
                        changes.view(path).find(path).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
                boolean isChanged = replaces || !result.before().equals(Optional.of(written));
                ByteString draftId = result.change().map(FileChange::draftId).orElse(ByteString.EMPTY);
                Entry reported = draftId.isEmpty()
                        ? written
                        : written.toBuilder()
                                .putExtended(WriteAttributes.DRAFT, draftId)
                                .build();
                changes.report(reported);
                return new Written(
                        reported,
                        Optional.of(FileEvents.of(path, result.before(), Optional.of(written)))
                                .filter(_ -> isChanged));
            });
        }
    }

    /** Returns the rules from within a precondition, where the path's lock keeps them from changing. */
    private BucketRules lockedRules(EntryPath path) {
        try {
            return rules(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<SubscribeMetadataResponse> delete(EntryPath path, DeleteOptions options)
            throws NamespaceException, IOException {
        Precondition isPlain = current -> {
            BucketRules rules = lockedRules(path);
            rules.requireVisible(path);
            boolean isSpecial = current.isPresent()
                    && (holdsBuckets(path)
                            || Directories.objectOf(current.get()).isPresent());
            if (rules.isVersioned() || isSpecial) throw new Governed();
        };
        try {
            return namespace.delete(
                    path,
                    new DeleteOptions(
                            isPlain.and(options.precondition()),
                            options.recursive(),
                            options.deletesData(),
                            options.origin()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (Governed e) {
            return run(List.of(path), changes -> {
                changes.actFor(options.origin());
                Optional<Entry> before = changes.find(path);
                changes.delete(path, options);
                return before.map(_ -> FileEvents.of(path, before, Optional.empty()));
            });
        }
    }

    /**
     * Deletes the object that has the same name as a directory, which {@link #delete} leaves in place. S3 allows both
     * {@code a} and {@code a/b}.
     *
     * @return false if there is no such object
     */
    public boolean deleteObjectAt(EntryPath directory, DeleteOptions options) throws NamespaceException, IOException {
        return run(List.of(directory), changes -> changes.deleteObjectAt(directory, options));
    }

    @Override
    public Optional<SubscribeMetadataResponse> rename(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        if (parts.buckets.of(from).isEmpty() && parts.buckets.of(to).isEmpty())
            return namespace.rename(from, to, options);
        return parts.log.<Optional<SubscribeMetadataResponse>, NamespaceException>current(() -> {
            BucketRules rules = rules(from);
            rules.requireVisible(from);
            if (!parts.buckets.of(from).equals(parts.buckets.of(to))) {
                if (find(from).isEmpty()) throw new NamespaceException(Reason.NOT_FOUND, from);
                throw BucketPaths.crossing(from, to);
            }
            rules.requireWritable(to);
            try {
                if (!rules.isVersioned()) return renameStored(from, to, options);
            } catch (Governed e) {
                // Versioning has just been enabled.
            }
            Entry moved = new VersionedMove(this, from, to, options).run();
            return Optional.of(FileEvents.of(from, Optional.of(moved), Optional.empty()))
                    .filter(_ -> !from.equals(to));
        });
    }

    private Optional<SubscribeMetadataResponse> renameStored(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        Precondition isUnversioned = _ -> {
            if (lockedRules(to).isVersioned()) throw new Governed();
        };
        try {
            return namespace.rename(
                    from,
                    to,
                    new RenameOptions(
                            options.replaces(),
                            options.createsParents(),
                            isUnversioned.and(options.target()),
                            options.origin()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Namespace.Transactional<T> body)
            throws NamespaceException, IOException {
        return run(paths, body::run);
    }

    @FunctionalInterface
    interface Body<T> {
        T run(BucketChanges changes) throws NamespaceException, IOException;
    }

    /** Runs a transaction, and between its attempts the slow work that it needs. */
    <T> T run(Collection<EntryPath> paths, Body<T> body) throws NamespaceException, IOException {
        ContentCopies copies = new ContentCopies(parts);
        try {
            for (int aborts = 0; ; aborts++) {
                try {
                    return attempt(paths, body, copies, aborts < MAX_ABORTS);
                } catch (BucketChanges.Unprepared e) {
                    for (BucketRules each : e.uncounted)
                        parts.usage.require(each.bucket(), each.settings().getQuota(), 0);
                    if (e.uncounted.isEmpty() && !tryCopy(copies)) aborts = MAX_ABORTS;
                }
            }
        } catch (ObjectException e) {
            copies.restart();
            throw rejection(e);
        } catch (NamespaceException e) {
            copies.restart();
            throw e;
        } finally {
            copies.discardUnused();
        }
    }

    /** Returns false if a copy failed, perhaps because its source was replaced. The next one is made under the locks. */
    private static boolean tryCopy(ContentCopies copies) throws InterruptedIOException {
        try {
            copies.makeOrdered();
            return true;
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            return false;
        }
    }

    private <T> T attempt(Collection<EntryPath> paths, Body<T> body, ContentCopies copies, boolean mayAbort)
            throws NamespaceException, IOException {
        List<BucketChanges> attempts = new ArrayList<>(1);
        try {
            T outcome = namespace.change(paths, stored -> {
                attempts.forEach(BucketChanges::end);
                copies.restart();
                BucketChanges changes = new BucketChanges(this, stored, copies, mayAbort);
                attempts.add(changes);
                try {
                    T result = body.run(changes);
                    changes.flush();
                    return result;
                } catch (StoredEntries.Rejected e) {
                    throw e.rejection;
                }
            });
            attempts.getLast().largeVersions().forEach(parts.manifestWriter::written);
            return outcome;
        } finally {
            attempts.forEach(BucketChanges::end);
        }
    }

    private static NamespaceException rejection(ObjectException rejected) {
        Reason reason = switch (rejected.error()) {
            case QUOTA_EXCEEDED -> Reason.QUOTA_EXCEEDED;
            case KEY_TOO_LONG -> Reason.NAME_TOO_LONG;
            case SLOW_DOWN, SERVICE_UNAVAILABLE, INTERNAL_ERROR -> Reason.BUSY;
            case ACCESS_DENIED, KMS_NOT_FOUND, KMS_DISABLED, KMS_INVALID_STATE -> Reason.NOT_PERMITTED;
            case INVALID_ARGUMENT, NOT_IMPLEMENTED -> Reason.INVALID;
        };
        return new NamespaceException(reason, rejected.reason());
    }

    /** Returns whether data for a path must be encrypted before it leaves its writer. */
    public boolean encrypts(EntryPath path) throws IOException {
        return knownRules(path).encrypts();
    }

    /** Returns the rules without asking the group's leader, for writers that have just read the path, and whose commit checks them again. */
    private BucketRules knownRules(EntryPath path) throws IOException {
        return parts.buckets.of(path).isEmpty() ? BucketRules.NONE : parts.log.assumingCurrent(() -> rules(path));
    }

    /**
     * Rejects a whole file before its content is stored, if the bucket would reject its entry.
     *
     * @param bytes the file's size, or a negative number if it is unknown
     */
    public void requireRoom(EntryPath path, long bytes) throws NamespaceException, IOException {
        BucketRules rules = knownRules(path);
        rules.requireWritable(path);
        try {
            if (rules.encrypts()) parts.keys.requireGatewaySettings(ObjectKeys.bucketDefault(rules.settings()));
        } catch (ObjectException e) {
            throw rejection(e);
        }
        if (rules.settings().getQuota() <= 0 || bytes <= 0) return;
        long replaced = find(path).map(BucketUsage::size).orElse(0L);
        try {
            parts.usage
                    .require(rules.bucket(), rules.settings().getQuota(), bytes - replaced)
                    .release();
        } catch (ObjectException e) {
            throw rejection(e);
        }
    }

    /** Returns the quota of the bucket that is or contains a path and its use, or zeros if there is no quota. */
    public QuotaUsage quota(EntryPath path) throws IOException {
        // Rules apply to what is inside a bucket.
        BucketRules rules = knownRules(path.child("any"));
        long quota = rules.settings().getQuota();
        if (quota <= 0 || !path.isWithin(rules.bucket())) return QuotaUsage.getDefaultInstance();
        return QuotaUsage.newBuilder()
                .setQuotaBytes(quota)
                .setUsedBytes(parts.usage.usedBytes(rules.bucket()))
                .build();
    }

    /** Returns the keys that decrypt a range of a file, for a {@link DecryptingStream}. */
    public List<KeyRange> keys(Entry file, long offset, long length) throws NamespaceException, IOException {
        try {
            if (EntryContent.isEncryptedInline(file)) return parts.keys.inlineRanges(file);
            List<FileChunk> chunks = parts.manifests.resolve(file.getChunksList(), offset, offset + length);
            return parts.keys.ranges(chunks, offset, offset + length, _ -> file);
        } catch (ObjectException e) {
            throw rejection(e);
        }
    }

    /** Returns a file's inline content, decrypted if necessary. */
    public ByteString inlineContent(Entry file) throws NamespaceException, IOException {
        try {
            return parts.keys.inlineContent(file);
        } catch (ObjectException e) {
            throw rejection(e);
        }
    }

    /** Returns a chunked file's content. It fails now, and not in the middle of a response, if a key is unavailable. */
    public RangeSource content(Entry file) throws NamespaceException, IOException {
        if (!EntryContent.isEncryptedByGateway(file))
            return (from, count) -> parts.reader.open(file.getChunksList(), from, count);
        List<KeyRange> keys = keys(file, 0, EntryContent.size(file));
        return (from, count) -> new DecryptingStream(parts.reader.open(file.getChunksList(), from, count), keys, from);
    }

    /** Returns a translator for one subscriber. */
    public FileEvents events() {
        return new FileEvents(this);
    }
}
