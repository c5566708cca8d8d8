package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.object.DefaultRetention;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.OpenDrafts;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finishes the drafts whose writers have died or gone idle. A draft is finished where it is stored, so it keeps its
 * version id and inode, and a writer that returns simply starts the next version. Safe to run on several filers at once.
 *
 * <p>Source: docs/design/buckets.md, Drafts.
 */
public final class AbandonedDrafts {
    private static final int PAGE_ROWS = 1000;
    /** The content stays the same, so neither Object Lock nor path rules forbid the change. */
    private static final WriteOptions IN_PLACE =
            WriteOptions.DEFAULT.withSameContent().with(Parents.IGNORED);

    private final BucketFiles files;
    private final BucketFiles.Parts parts;
    private final EntryReader store;

    public AbandonedDrafts(BucketFiles files, EntryReader store) {
        this.files = files;
        this.parts = files.parts();
        this.store = store;
    }

    /**
     * Finishes all drafts that have had no commit for a period, as long as this filer leads.
     *
     * @throws IOException for the first draft that could not be finished, after the others have been
     */
    public void finish(Duration idle) throws IOException {
        Instant limit = parts.clock().instant().minus(idle);
        IOException failure = null;
        List<OpenDrafts.Row> page = List.of();
        while (parts.log().isLeader()) {
            page = OpenDrafts.page(store, page, PAGE_ROWS);
            for (OpenDrafts.Row row : page) {
                try {
                    if (!row.committed().isAfter(limit)) finish(row.path());
                } catch (InterruptedIOException e) {
                    throw e;
                } catch (IOException | NamespaceException | ObjectException | StoredEntries.Rejected e) {
                    Exception cause = e instanceof StoredEntries.Rejected rejected ? rejected.rejection : e;
                    if (failure == null) failure = new IOException(row.path() + ": " + cause.getMessage(), cause);
                }
            }
            if (page.size() < PAGE_ROWS) break;
        }
        if (failure != null) throw failure;
    }

    private void finish(EntryPath path) throws NamespaceException, IOException {
        Optional<Entry> seen = parts.namespace().find(path).filter(WriteAttributes::isUnfinished);
        ContentCopies copies = new ContentCopies(parts);
        try {
            Optional<ContentCopies.Order> copy = seen.isEmpty() ? Optional.empty() : encrypt(path, seen.get(), copies);
            parts.namespace().recover(List.of(path), changes -> {
                copies.restart();
                Optional<Entry> current = changes.find(path).filter(WriteAttributes::isUnfinished);
                if (current.isEmpty()) OpenDrafts.remove(changes.steps(), path);
                else if (current.equals(seen)) {
                    Entry.Builder file = current.get().toBuilder();
                    copy.ifPresent(order -> copies.takeInto(order, file));
                    store(changes, path, current.get(), file);
                }
                return path;
            });
        } catch (NamespaceException | StoredEntries.Rejected e) {
            copies.restart();
            throw e;
        } finally {
            copies.discardUnused();
        }
    }

    /** Makes the encrypted copy that a draft needs, if any. No locks are held. */
    private static Optional<ContentCopies.Order> encrypt(EntryPath path, Entry draft, ContentCopies copies)
            throws IOException {
        if (!draft.containsExtended(WriteAttributes.ENCRYPTION)) return Optional.empty();
        EncryptionConfiguration setting =
                EncryptionConfiguration.parseFrom(draft.getExtendedOrThrow(WriteAttributes.ENCRYPTION));
        ContentCopies.Order order = ContentCopies.Order.of(path, draft, setting, false);
        copies.order(order, _ -> draft);
        copies.makeOrdered();
        return Optional.of(order);
    }

    private void store(Changes changes, EntryPath path, Entry draft, Entry.Builder file)
            throws NamespaceException, IOException {
        file.removeExtended(WriteAttributes.DRAFT).removeExtended(WriteAttributes.ENCRYPTION);
        if (file.containsExtended(StoredObject.ETAG))
            file.putExtended(
                    StoredObject.ETAG,
                    ByteString.copyFromUtf8(EntryContent.etag(file.build()).orElse("")));
        BucketRules rules = files.rules(path);
        Entry finished = DefaultRetention.of(rules.settings())
                .filter(_ -> WriteAttributes.isDraft(draft))
                .map(retention -> retention.protect(file.build(), parts.clock().instant()))
                .orElseGet(file::build);
        Optional<EntryPath> object = rules.objectOfVersion(path);
        if (object.isPresent()) {
            KeyLocation location = rules.location(object.get());
            new ObjectVersions(StoredEntries.lookup(changes), parts.random())
                    .updateSummary(
                            new StoredEntries(changes, IN_PLACE, false, true),
                            location,
                            new StoredObject(location.key(), draft),
                            finished);
        }
        changes.edit(path, _ -> finished, IN_PLACE);
    }
}
