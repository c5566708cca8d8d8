package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.encryption.EncryptionAttributes;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.DefaultRetention;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The net change that a transaction makes to one file, from its plan to the stored entries. Not thread-safe. */
final class FileChange {
    final EntryPath path;
    private final BucketRules rules;
    private final ObjectView view;
    private final KeyLocation location;
    /** The file as stored before the transaction. */
    private final Optional<StoredObject> old;

    private Optional<DeleteOptions> deletion = Optional.empty();
    /** The file as its writer sent it; empty if the path ends up deleted. */
    private Optional<Entry> sent = Optional.empty();

    private WriteOptions options = WriteOptions.DEFAULT;
    private boolean replaces = true;
    private Draft draft = Draft.NONE;

    private Plan plan = Plan.DELETE;
    private EncryptionConfiguration encryption = EncryptionConfiguration.getDefaultInstance();
    private Optional<ContentCopies.Order> copy = Optional.empty();
    private List<FileChunk> ownChunks = List.of();
    private ByteString draftId = ByteString.EMPTY;
    private int chunkCount;

    private enum Plan {
        DELETE,
        /** Change the attributes of the stored file. */
        ATTRIBUTES,
        /** Store another file's entry as it is, which is how a transaction renames or links a file without versions. */
        MOVE,
        CONTENT
    }

    FileChange(EntryPath path, ObjectView view) throws IOException {
        this.path = path;
        this.view = view;
        this.rules = view.rules();
        this.location = rules.location(path);
        this.old = rules.isVersioned()
                ? view.latest(location)
                : view.entries().find(path).map(entry -> new StoredObject(location.key(), entry));
    }

    BucketRules rules() {
        return rules;
    }

    Optional<Entry> sent() {
        return sent;
    }

    Optional<Entry> old() {
        return old.map(StoredObject::entry);
    }

    /** Returns the value with which the writer can continue the file; empty if it is finished or not the writer's. */
    ByteString draftId() {
        return draftId;
    }

    void delete(DeleteOptions how) {
        if (deletion.isEmpty() && sent.isEmpty()) deletion = Optional.of(how);
        sent = Optional.empty();
        options = WriteOptions.DEFAULT.from(how.origin());
    }

    /**
     * Sets the file's new state.
     *
     * @param isReplacement whether it was created, rather than edited
     */
    void write(Entry file, WriteOptions how, boolean isReplacement, Draft state) {
        sent = Optional.of(file);
        replaces = isReplacement;
        // The caller has checked the precondition and the parents against the view.
        options = new WriteOptions(
                Precondition.NONE,
                rules.isVersioned() ? Parents.CREATED : how.parents(),
                how.durable(),
                how.isComplete(),
                how.isSameContent(),
                how.origin());
        // Retention must protect whatever has been acknowledged as durable.
        boolean mustFinish =
                how.durable() && DefaultRetention.of(rules.settings()).isPresent();
        draft = mustFinish ? new Draft(state.continued(), false) : state;
    }

    /** Returns whether the transaction may use the old file's data at other paths. */
    boolean releasesData() {
        return deletion.filter(how -> !how.deletesData()).isPresent()
                && old.filter(file -> !view.isRetained(file) && (!rules.isVersioned() || ownsData(file)))
                        .isPresent();
    }

    private static boolean ownsData(StoredObject file) {
        return file.entry().getHardLinkId().isEmpty()
                && !EntryMode.isDirectory(file.entry())
                && file.entry().getAttributes().getTtlSec() == 0;
    }

    /** Returns whether the old file is a draft that need not become a version: it is empty, or this writer's own. */
    private boolean dropsDraft(Instant now) {
        return old.filter(file -> view.isRetained(file)
                        && WriteAttributes.isDraft(file.entry())
                        && ownsData(file)
                        && (file.bytes() == 0 || draft.continues(file.entry()))
                        && !ObjectLock.of(file.entry()).isProtected(now, false))
                .isPresent();
    }

    /**
     * Decides how to store the file, and orders the copy that this needs.
     *
     * @param found the other files of the transaction, whose data the new content may include
     */
    void plan(FoundFiles found, ContentCopies copies, Instant now) throws NamespaceException, IOException {
        if (sent.isEmpty()) return;
        Entry file = sent.get();
        if (rules.isVersioned()) requireNoNewLink(file);
        boolean finishes = !draft.staysOpen() && old().filter(draft::continues).isPresent();
        if (deletion.isEmpty()
                && !finishes
                && old().filter(before -> FoundFiles.isSameContent(EntryContent.withSseTypes(before), file))
                        .isPresent()) {
            plan = Plan.ATTRIBUTES;
            return;
        }
        Optional<EntryPath> source = rules.isVersioned() ? Optional.empty() : found.otherPath(path, file);
        if (source.isPresent()) planMove(file, source.get());
        else planContent(file, found, copies, now);
    }

    private void planMove(Entry file, EntryPath source) throws IOException {
        plan = Plan.MOVE;
        // The view has hidden that the file is a draft, which its writer must still be able to finish.
        view.entries()
                .find(source)
                .filter(WriteAttributes::isDraft)
                .ifPresent(open -> sent = Optional.of(file.toBuilder()
                        .putExtended(WriteAttributes.DRAFT, WriteAttributes.draftOf(open))
                        .build()));
    }

    private void requireNoNewLink(Entry file) throws NamespaceException {
        int before = old().map(Entry::getHardLinkCounter).orElse(0);
        if (!replaces || file.getHardLinkId().isEmpty() || file.getHardLinkCounter() <= before) return;
        throw new NamespaceException(
                Reason.NOT_PERMITTED,
                path + " is in a versioned bucket, which has no hard links; copy the file instead");
    }

    private void planContent(Entry file, FoundFiles found, ContentCopies copies, Instant now)
            throws NamespaceException, IOException {
        plan = Plan.CONTENT;
        if (EntryContent.isRemoteOnly(file))
            throw new NamespaceException(
                    Reason.INVALID, "content of " + path + " is in remote storage; fetch it first (remote.cache)");
        boolean keepsOwn = !rules.isVersioned()
                || dropsDraft(now)
                || old.filter(each -> !view.isRetained(each) && ownsData(each)).isPresent();
        found.index();
        ownChunks = found.ownChunks(file);
        boolean sharesData =
                rules.isVersioned() && found.sharesData(file, keepsOwn ? Optional.of(path) : Optional.empty());
        if (rules.isVersioned() && file.getAttributes().getTtlSec() > 0) {
            if (!found.hasTtl(file.getAttributes().getTtlSec()))
                throw new NamespaceException(
                        Reason.NOT_PERMITTED,
                        path + " is in a versioned bucket, where files have no TTL; use a lifecycle rule");
            sent = Optional.of(file.toBuilder()
                    .setAttributes(file.getAttributes().toBuilder().clearTtlSec())
                    .build());
        }
        // The attributes of an old key do not apply to new inline content.
        if (!file.getContent().isEmpty() && !found.hasInlineContent(file.getContent()))
            sent = sent.map(
                    entry -> ContentAttributes.withoutVersion(entry.toBuilder()).build());
        Function<FileChunk, Entry> objects = chunk -> found.objectOf(chunk).orElse(file);
        Optional<Entry> encrypted = file.getChunksList().stream()
                .filter(chunk -> chunk.getSseType() != SSEType.NONE)
                .findFirst()
                .map(objects)
                .or(() -> sent.filter(EntryContent::isEncryptedInline));
        if (EntryContent.needsCustomerKey(sent.orElseThrow()))
            throw new NamespaceException(Reason.NOT_PERMITTED, path + " is " + EncryptedContentException.REASON);
        if (EntryMode.isRegular(file)) encryption = encryption(file, encrypted);
        boolean encrypts = !encryption.getSseAlgorithm().isEmpty();
        if (encrypts && draft.staysOpen()) copies.requireKeys(encryption);
        if (!sharesData && encrypted.isEmpty() && (!encrypts || draft.staysOpen())) return;
        copy = Optional.of(ContentCopies.Order.of(path, sent.orElseThrow(), encryption, draft.staysOpen()));
        copies.order(copy.get(), objects);
    }

    /** Returns how to encrypt new content: like the content that it builds on, or else by the bucket's default. */
    private EncryptionConfiguration encryption(Entry file, Optional<Entry> encrypted) throws IOException {
        if (encrypted.isPresent()) return ObjectKeys.settingOf(encrypted.get());
        if (file.containsExtended(WriteAttributes.ENCRYPTION))
            return EncryptionConfiguration.parseFrom(file.getExtendedOrThrow(WriteAttributes.ENCRYPTION));
        boolean extendsEmpty = !replaces
                && !ObjectKeys.isPlain(file)
                && EncryptionAttributes.customerMd5(file.getExtendedMap()).isEmpty();
        return extendsEmpty ? ObjectKeys.settingOf(file) : ObjectKeys.bucketDefault(rules.settings());
    }

    /** Returns whether a writer is about to fill the file, which it has just created or emptied. */
    boolean startsDraft() {
        return plan == Plan.CONTENT && draft.staysOpen() && BucketUsage.size(sent.orElseThrow()) == 0;
    }

    /** Returns by how many bytes the bucket grows. */
    long growth(Instant now) {
        if (plan == Plan.ATTRIBUTES) return 0;
        long freed = old.filter(file -> !view.isRetained(file) || dropsDraft(now))
                .map(StoredObject::bytes)
                .orElse(0L);
        return sent.map(BucketUsage::size).orElse(0L) - freed;
    }

    /** Deletes the old file unless it becomes a version. This precedes all writes, so that they can take over its data. */
    void deleteOld(Changes changes) throws IOException {
        if (old.isEmpty() || deletion.isEmpty() || (rules.isVersioned() && !releasesData())) return;

        new StoredEntries(changes, options, replaces, deletion.get().deletesData()).delete(path);
    }

    /** Changes the stored entries. */
    void apply(Changes changes, ContentCopies copies, Instant now, RandomGenerator random) throws IOException {
        StoredEntries stored = new StoredEntries(changes, options, replaces, true);
        switch (plan) {
            case DELETE -> {
                if (old.isEmpty()) return;
                if (rules.isVersioned()) deleteVersioned(stored, now);
                else if (deletion.isEmpty()) stored.delete(path);
            }
            case ATTRIBUTES -> putAttributes(stored, old.orElseThrow(), sent.orElseThrow());
            case MOVE -> stored.put(path, sent.orElseThrow());
            case CONTENT -> putContent(stored, newContent(copies, random), now);
        }
    }

    /** Adds the new version if it has so many chunks that they belong in manifests. */
    void addLargeVersion(Map<EntryPath, Entry> versions) throws IOException {
        if (!rules.isVersioned() || chunkCount < ChunkManifests.CHUNKS_PER_MANIFEST) return;
        EntryPath stored = ObjectVersions.path(location, view.latest(location).orElseThrow());
        view.entries().find(stored).ifPresent(version -> versions.put(stored, version));
    }

    private void deleteVersioned(StoredEntries stored, Instant now) throws IOException {
        if (dropsDraft(now)) {
            view.versions().remove(stored, location, old.orElseThrow());
            if (view.latest(location).isEmpty()) return;
        }
        view.versions().delete(stored, rules.settings(), location, "", now);
    }

    private void putAttributes(StoredEntries stored, StoredObject version, Entry file) throws IOException {
        Entry before = version.entry();
        Entry.Builder changed = ContentAttributes.withoutVersion(file.toBuilder());
        before.getExtendedMap().forEach((name, value) -> {
            if (ContentAttributes.belongsToVersion(name)) changed.putExtended(name, value);
        });
        // The view may have added types to the chunks.
        changed.clearChunks().addAllChunks(before.getChunksList());
        changed.getAttributesBuilder().setMd5(before.getAttributes().getMd5());
        if (draft.continues(before)) draftId = draft.continued();
        if (!rules.isVersioned()) {
            stored.put(path, changed.build());
            return;
        }
        changed.getAttributesBuilder().setTtlSec(before.getAttributes().getTtlSec());
        if (version.isPlain()) StoredObject.keepOrder(changed, version.versionNanos());
        if (file.getAttributes().getMtime() != version.modifiedSeconds())
            view.versions().updateSummary(stored, location, version, changed.build());
        ObjectVersions.replace(stored, location, version, changed.build());
    }

    private Entry newContent(ContentCopies copies, RandomGenerator random) {
        Entry.Builder file =
                ContentAttributes.withoutVersion(sent.orElseThrow().toBuilder()).clearRemoteEntry();
        copy.ifPresent(order -> copies.takeInto(order, file));
        ByteString id = ByteString.copyFromUtf8(HexFormat.of().toHexDigits(random.nextLong()));
        file.putExtended(WriteAttributes.ID, id);
        if (draft.staysOpen()) {
            draftId = ByteString.copyFromUtf8(HexFormat.of().toHexDigits(random.nextLong()));
            file.putExtended(WriteAttributes.DRAFT, draftId);
            if (!encryption.getSseAlgorithm().isEmpty())
                file.putExtended(WriteAttributes.ENCRYPTION, encryption.toByteString());
        }
        if (!rules.isVersioned()) return file.build();
        // Listings read the ETag from a summary, without the chunks.
        file.putExtended(
                StoredObject.ETAG,
                ByteString.copyFromUtf8(EntryContent.etag(file.build()).orElse("")));
        boolean inheritsInode = old().filter(before -> before.getAttributes().getInode()
                        == file.getAttributes().getInode())
                .isPresent();
        if (file.getAttributes().getInode() == 0 || (replaces && inheritsInode))
            file.getAttributesBuilder().setInode(random.nextLong(2, Long.MAX_VALUE));
        return file.clearHardLinkId()
                .clearHardLinkCounter()
                .clearWormEnforcedAtTsNs()
                .build();
    }

    private void putContent(StoredEntries stored, Entry file, Instant now) throws IOException {
        chunkCount = file.getChunksCount();
        if (copy.isPresent()) stored.changes().deleteData(path, ownChunks, file);
        if (!rules.isVersioned()) {
            stored.put(path, file);
            return;
        }
        if (dropsDraft(now)) {
            view.versions().remove(stored.keepingData(), location, old.orElseThrow());
            stored.changes().deleteData(path, old.orElseThrow().entry().getChunksList(), file);
        }
        if (rules.versioning() == Versioning.SUSPENDED) {
            // Overwriting a noncurrent null version would give the file that version's inode.
            boolean isNoncurrent = old.filter(StoredObject::isPlain).isEmpty();
            if (isNoncurrent
                    && stored.find(path)
                            .filter(entry -> !EntryMode.isDirectory(entry))
                            .isPresent()) stored.delete(path);
        }
        view.versions().put(stored, rules.settings(), location, file, now);
    }
}
