package dev.kelpfs.namespace.recovery;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * One page of the states that a restore goes back to. They come from the change log, in which the first event of a path
 * after a time has its entry at that time, or from a snapshot. Not thread-safe.
 */
final class PastStates {
    private static final String BUCKET_CREATOR = "s3-identity-id";

    /** The entries through which mounts delete the data of closed files, and in which WebDAV stages uploads. */
    private static final Pattern TEMPORARY = Pattern.compile("\\.closed-[0-9]+-[0-9]+|\\.webdav-[0-9a-f]+");

    /** A move deletes and creates its entries in one transaction, which has fewer steps than this. */
    private static final int MAX_RELEASED = 20_000;

    /**
     * The earlier state of a path.
     *
     * @param serialized the entry, which takes far less memory in this form; empty if the path did not exist
     * @param changedNanos when the state ended; 0 if that is unknown or it has not
     */
    record Past(ByteString serialized, long changedNanos) {
        Past(Optional<Entry> entry, long changedNanos) {
            this(entry.map(Entry::toByteString).orElse(ByteString.EMPTY), changedNanos);
        }

        Optional<Entry> entry() throws IOException {
            return serialized.isEmpty() ? Optional.empty() : Optional.of(Entry.parseFrom(serialized));
        }
    }

    /**
     * A file that was deleted without its data: it has either moved, or was still open.
     *
     * @param earlier the deletion at that path before it
     */
    private record Released(EntryPath path, long nanos, Optional<Past> earlier) {}

    final PathPage<Past> page;

    private final RecoveryStore metadata;
    private final RestoreScope scope;
    private final RetentionPolicy policy;
    private final SequencedMap<Object, Released> released = new LinkedHashMap<>();
    private final Map<EntryPath, Past> deletedAncestors = new HashMap<>();

    /** For each bucket that was deleted and created again, when its last predecessor was deleted. */
    private final Map<String, Long> predecessors = new HashMap<>();

    PastStates(RecoveryStore metadata, RestoreScope scope, Comparator<EntryPath> order, Optional<EntryPath> cursor)
            throws NamespaceException, IOException {
        this.metadata = metadata;
        this.scope = scope;
        this.policy = metadata.policy();
        this.page = new PathPage<>(order, cursor, past -> past.serialized.size());
        // Live entries are read first, so that the changes cover whatever happens to them meanwhile.
        if (!scope.isInPlace() && !scope.isUndelete()) addLiveEntries();
        metadata.log().moves().awaitNone(scope.root());
        if (scope.snapshot().isPresent()) addRows(scope.snapshot().get());
        else addEvents();
    }

    /** Returns whether a state belongs to an earlier bucket than the one that has its name now. */
    boolean isOfPredecessor(EntryPath path, Past past) {
        return metadata.buckets()
                .of(path)
                .map(predecessors::get)
                .filter(deleted -> past.changedNanos <= deleted)
                .isPresent();
    }

    private boolean covers(EntryPath path) {
        // An object's versions are stored beside it.
        boolean isVersion = scope.isInPlace() && (path + "/").startsWith(scope.root() + ".versions/");
        return (path.isWithin(scope.root()) || isVersion) && page.accepts(path) && !isExcluded(path);
    }

    private boolean isExcluded(EntryPath path) {
        return SecretDirectories.contains(path) || metadata.buckets().isUploads(path);
    }

    private void addLiveEntries() throws NamespaceException, IOException {
        Optional<Entry> top = metadata.namespace().find(scope.root());
        if (top.isPresent()) addLive(scope.root(), top.get());
        metadata.namespace().walk(scope.root(), new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws IOException {
                addLive(path, entry);
                return page.reachesBelow(path) && !isExcluded(path);
            }

            @Override
            public void leave(EntryPath path, Entry directory) {}
        });
    }

    private void addLive(EntryPath path, Entry entry) throws IOException {
        if (!covers(path)) return;
        boolean mayHaveChanged =
                scope.snapshot().isPresent() && !entry.getHardLinkId().isEmpty();
        page.put(
                path,
                new Past(
                        mayHaveChanged
                                ? metadata.namespace().find(scope.snapshot().get(), path)
                                : Optional.of(entry),
                        0));
    }

    private void addRows(DirectorySnapshot snapshot) throws IOException {
        Snapshots.visitChanged(metadata.store(), snapshot, path -> {
            if (covers(path)) page.put(path, new Past(metadata.namespace().find(snapshot, path), 0));
        });
    }

    private void addEvents() throws NamespaceException, IOException {
        long until = scope.isInPlace() || scope.isUndelete()
                ? scope.startedNanos()
                : metadata.log().latestNanos();
        metadata.log().read(scope.afterNanos(), event -> {
            if (event.getTsNs() > until) return false;
            add(event);
            return true;
        });
        if (metadata.log().droppedUntilNanos() > scope.afterNanos()) {
            throw RecoveryStore.invalid(
                    "the change log no longer reaches back to " + RecoveryStore.text(scope.afterNanos()));
        }
        if (scope.isInPlace() && page.values().values().stream().anyMatch(past -> !past.serialized.isEmpty()))
            deletedAncestors.forEach(page::put);
    }

    private void add(SubscribeMetadataResponse event) throws IOException {
        EventNotification change = event.getEventNotification();
        if (change.hasOldEntry()) {
            Entry old = change.getOldEntry();
            EntryPath path = EntryPath.parseStored(event.getDirectory()).child(old.getName());
            if (!change.hasNewEntry()) addDeletion(path, old, change.getDeleteChunks(), event.getTsNs());
            addFirst(path, Optional.of(old), event.getTsNs());
        }
        if (change.hasNewEntry()) {
            Entry entry = change.getNewEntry();
            EntryPath path = EntryPath.parseStored(change.getNewParentPath()).child(entry.getName());
            if (!TEMPORARY.matcher(path.name()).matches()) addSuccessor(entry);
            addFirst(path, change.hasOldEntry() ? Optional.empty() : formerFile(entry), event.getTsNs());
        }
    }

    private void addFirst(EntryPath path, Optional<Entry> entry, long nanos) {
        if (scope.isUndelete() || !covers(path)) return;
        Past known = page.values().get(path);
        if (known == null || known.changedNanos == 0) page.put(path, new Past(entry, nanos));
    }

    /** An object becomes a directory when a key is stored below it. The event shows only a new directory with data. */
    private static Optional<Entry> formerFile(Entry created) {
        if (!EntryMode.isDirectory(created)
                || (created.getChunksCount() == 0 && created.getContent().isEmpty())) return Optional.empty();
        Entry.Builder file = created.toBuilder().setIsDirectory(false);
        file.getAttributesBuilder()
                .setFileMode(created.getAttributes().getFileMode() & ~(EntryMode.DIRECTORY | EntryMode.SEARCHABLE));
        return Optional.of(file.build());
    }

    private void addDeletion(EntryPath path, Entry old, boolean deletesData, long nanos) throws IOException {
        boolean isDirectory = EntryMode.isDirectory(old);
        if (isDirectory
                && scope.root().isBelow(path)
                && metadata.store().find(path).isEmpty()) deletedAncestors.put(path, new Past(Optional.of(old), nanos));
        if (isDirectory
                && metadata.buckets().isBucket(path)
                && metadata.store()
                        .find(path)
                        .filter(current -> !isSameBucket(old, current))
                        .isPresent()) predecessors.put(path.name(), nanos);
        if (!scope.isUndelete()
                || !covers(path)
                || nanos <= policy.horizonNanos(path, scope.startedNanos())
                || TEMPORARY.matcher(path.name()).matches()) return;
        Optional<Past> earlier = Optional.ofNullable(page.values().get(path));
        page.put(path, new Past(Optional.of(old), nanos));
        if (deletesData || isDirectory) return;
        released.put(identity(old), new Released(path, nanos, earlier));
        if (released.size() > MAX_RELEASED) released.pollFirstEntry();
    }

    /** Takes back the deletion of files that turn out to have moved into a new entry. */
    private void addSuccessor(Entry entry) {
        if (released.isEmpty()) return;
        List<Object> identities = new ArrayList<>(RestorePlan.ids(entry.getChunksList()));
        identities.add(identity(entry));
        for (Object identity : identities) {
            Released moved = released.remove(identity);
            Past known = moved == null ? null : page.values().get(moved.path);
            if (moved != null && known != null && known.changedNanos == moved.nanos)
                page.put(moved.path, moved.earlier.orElse(new Past(Optional.empty(), moved.nanos)));
        }
    }

    private static Object identity(Entry file) {
        List<FileId> chunks = RestorePlan.ids(file.getChunksList());
        return chunks.isEmpty()
                ? List.of(file.getContent(), file.getAttributes().getMtime())
                : chunks.getFirst();
    }

    private static boolean isSameBucket(Entry one, Entry other) {
        return one.getAttributes().getCrtime() == other.getAttributes().getCrtime()
                && Objects.equals(
                        one.getExtendedMap().get(BUCKET_CREATOR),
                        other.getExtendedMap().get(BUCKET_CREATOR));
    }
}
