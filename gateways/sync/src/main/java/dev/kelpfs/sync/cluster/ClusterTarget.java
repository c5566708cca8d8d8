package dev.kelpfs.sync.cluster;

import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.sync.cluster.ChunkReplicator.CopyResult;
import dev.kelpfs.sync.cluster.ClusterSync.Limits;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.follow.ChangeTarget.NotYetException;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import dev.kelpfs.wire.filer.WriteCondition.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the changes of one cluster to another.
 *
 * <p>A change is applied if the target still has the version that preceded it. Otherwise both sides have changed, and
 * the last writer wins ({@link LocalChanges#wins}). The opposite direction uses the same rule, so the clusters converge.
 * Writes are conditional on the version that was read, so concurrent changes are not lost.
 */
final class ClusterTarget implements ChangeTarget {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTarget.class);
    private static final int MAX_ATTEMPTS = 20;
    private static final Set<Reason> CHANGED = EnumSet.of(Reason.ALREADY_EXISTS, Reason.PRECONDITION_FAILED);

    private final Direction direction;
    private final FilerClient source;
    private final FilerClient target;
    private final LocalChanges localChanges;
    private final ChunkReplicator replicator;
    private final TargetBuckets buckets;
    private final ServerKeyFile serverKey;
    private final long startNanos;

    /**
     * Creates a target.
     *
     * @param startNanos the startup time; older changes may be replays that have already been applied and superseded
     */
    ClusterTarget(
            Direction direction,
            FilerClient source,
            FilerClient target,
            LocalChanges localChanges,
            Limits limits,
            long startNanos,
            Ticker ticker) {
        this.direction = direction;
        this.source = source;
        this.target = target;
        this.localChanges = localChanges;
        this.replicator = new ChunkReplicator(
                source, target, limits.chunks(), new ByteRate(limits.bytesPerSecond(), ticker), direction.placement());
        this.buckets = new TargetBuckets(direction, source, target, ticker);
        this.serverKey = new ServerKeyFile(direction, source, target);
        this.startNanos = startNanos;
    }

    @Override
    public boolean isOutage(IOException failure) {
        return failure instanceof FilerException filer && filer.isUnanswered();
    }

    @Override
    public void passed(long timeNanos) {
        localChanges.forget(timeNanos);
    }

    @Override
    public void apply(Change change) throws IOException {
        try {
            if (change.isRename()) {
                move(change, change.before().orElseThrow(), change.after().orElseThrow());
            } else if (change.after().isPresent()) {
                Located after = change.after().get();
                put(change, after, existing -> isApplicable(change, after, existing));
            } else if (direction.appliesDeletions()) {
                delete(change, change.before().orElseThrow());
            }
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while applying a change");
        }
    }

    /**
     * Copies an entry during the initial copy. There are no change events to compare, so the later modification time
     * wins. Paths that have changed at the target since the copy started are skipped; their own change events resolve
     * them.
     */
    @Override
    public void copy(Located incoming) throws IOException {
        Change change = new Change(startNanos, Optional.empty(), Optional.of(incoming), List.of());
        try {
            put(change, incoming, existing -> {
                localChanges.refresh();
                if (localChanges.latest(direction.targetPath(incoming.path())).isPresent()) return false;
                return existing.isEmpty()
                        || LocalChanges.wins(
                                modifiedNanos(incoming.entry()), direction.sourceSignature(),
                                modifiedNanos(existing.get()), direction.targetSignature());
            });
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while copying");
        }
    }

    private static long modifiedNanos(Entry entry) {
        long own = EpochNanos.of(
                entry.getAttributes().getMtime(), entry.getAttributes().getMtimeNs());
        return Math.max(own, TargetBuckets.latestVersionSeconds(entry) * EpochNanos.PER_SECOND);
    }

    private void move(Change change, Located before, Located after) throws IOException, InterruptedException {
        if (!direction.appliesDeletions()) {
            put(change, after, existing -> isApplicable(change, after, existing));
            return;
        }
        if (before.entry().getIsDirectory()) {
            put(change, after, existing -> isApplicable(change, after, existing));
            if (!deleteDirectory(change, before.path())) throw new NotYetException();
        } else if (!rename(change, before, after)) {
            put(change, after, existing -> isApplicable(change, after, existing));
            delete(change, before);
        }
        // A renamed directory's entries are moved one by one; moving the last entry also removes the old directory.
        for (String ancestor = parent(before.path());
                isBelowRoot(ancestor) && source.find(ancestor).isEmpty();
                ancestor = parent(ancestor)) {
            if (!deleteDirectory(change, ancestor)) return;
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Returns whether a source path is under the replicated directory. */
    private boolean isBelowRoot(String path) {
        return path.startsWith(direction.scope().prefix())
                && path.length() > direction.scope().prefix().length();
    }

    /**
     * Renames a file at the target without copying its data.
     *
     * @return false if the target has a conflicting entry at the old or the new path
     */
    private boolean rename(Change change, Located before, Located after) throws IOException, InterruptedException {
        String oldPath = direction.targetPath(before.path());
        String newPath = direction.targetPath(after.path());
        Optional<Entry> existing = target.find(oldPath);
        if (existing.isEmpty()
                || !EntryComparison.isCopy(before.entry(), existing.get())
                || target.find(newPath).isPresent()) return false;
        localChanges.refresh();
        if (isOverruled(change, after.path())) return false;
        try {
            target.rename(oldPath, newPath, direction.signatures(change));
            return true;
        } catch (FilerException e) {
            if (isOutage(e)) throw e;
            return false;
        }
    }

    /** Decides whether a source entry replaces the entry at the target. */
    @FunctionalInterface
    private interface Decision {
        boolean replaces(Optional<Entry> existing) throws IOException, InterruptedException;
    }

    /** Copies an entry to the target if the decision is to replace the existing one. */
    private void put(Change change, Located incoming, Decision decision) throws IOException, InterruptedException {
        String path = direction.targetPath(incoming.path());
        List<FileChunk> unused = new ArrayList<>();
        // Most changes are new files, so skip the lookup: the create request fails if the path exists.
        boolean looksUp = change.before().isPresent() || incoming.entry().getIsDirectory();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Entry> existing = looksUp || attempt > 0 ? target.find(path) : Optional.empty();
            boolean isDone = isDone(incoming.entry(), existing, change);
            if (isDone || !decision.replaces(existing)) {
                if (!isDone) serverKey.onTargetWins(path, incoming.entry());
                replicator.discard(path, unused);
                return;
            }
            serverKey.require(incoming);
            buckets.prepare(change, incoming);
            serverKey.beforeOverwrite(path, existing);
            List<FileChunk> present =
                    new ArrayList<>(existing.map(Entry::getChunksList).orElse(List.of()));
            present.addAll(unused);
            CopyResult copied = replicator.copy(path, incoming.entry().getChunksList(), present);
            unused.addAll(copied.newChunks());
            Entry entry = incoming.entry().toBuilder()
                    .setName(EntryName.of(path).name())
                    .clearChunks()
                    .addAllChunks(copied.chunks())
                    .build();
            try {
                target.create(request(change, path, entry, existing));
                return;
            } catch (FilerException e) {
                if (CHANGED.contains(e.reason())) continue;
                // If the response was lost, the entry may have been created and use these chunks.
                if (e.changedNothing()) replicator.discard(path, unused);
                throw e;
            }
        }
        replicator.discard(path, unused);
        throw new IOException(path + " changed " + MAX_ATTEMPTS + " times at the target while it was being written");
    }

    private static boolean isDone(Entry incoming, Optional<Entry> existing, Change change) {
        if (existing.isEmpty()) return false;
        // Do not recreate an existing directory, which would undo attribute changes. The exception is a versions
        // directory, which points to the latest version.
        boolean isKnownDirectory = incoming.getIsDirectory()
                && existing.get().getIsDirectory()
                && change.before().isEmpty()
                && !TargetBuckets.pointsToLatestVersion(incoming);
        return isKnownDirectory || EntryComparison.isCopy(incoming, existing.get());
    }

    private boolean isApplicable(Change change, Located incoming, Optional<Entry> existing)
            throws IOException, InterruptedException {
        boolean isBaseVersion = existing.isPresent()
                && change.before().isPresent()
                && EntryComparison.isCopy(change.before().get().entry(), existing.get());
        if (isBaseVersion) return true;
        localChanges.refresh();
        if (isOverruled(change, incoming.path())) return false;
        boolean mayBeStale = existing.isPresent() || change.timeNanos() < startNanos;
        return !mayBeStale
                || source.find(incoming.path())
                        .filter(now -> EntryComparison.isSame(now, incoming.entry()))
                        .isPresent();
    }

    private CreateEntryRequest request(Change change, String path, Entry entry, Optional<Entry> existing) {
        CreateEntryRequest.Builder request = EntryName.of(path)
                .creation(entry)
                .setIsFromOtherCluster(true)
                .addAllSignatures(direction.signatures(change));
        if (existing.isEmpty()) return request.setOExcl(true).build();
        List<String> ids =
                existing.get().getChunksList().stream().map(EntryComparison::id).toList();
        return request.setCondition(WriteCondition.newBuilder()
                        .addClauses(Clause.newBuilder()
                                .setKind(Kind.IF_CHUNKS_EQUAL)
                                .addAllFids(ids))
                        .addClauses(Clause.newBuilder()
                                .setKind(Kind.IF_UNMODIFIED_SINCE)
                                .setUnixTime(existing.get().getAttributes().getMtime())))
                .build();
    }

    private void delete(Change change, Located deleted) throws IOException, InterruptedException {
        String path = direction.targetPath(deleted.path());
        Optional<Entry> existing = target.find(path);
        if (existing.isEmpty()) return;
        // A retried delete carries only the path, not the old entry. The path may have been recreated before the retry
        // ran.
        boolean isRetry = deleted.entry().getName().isEmpty();
        boolean isDirectoryDelete = deleted.entry().getIsDirectory() || isRetry;
        if (existing.get().getIsDirectory()) {
            if (isRetry && source.find(deleted.path()).isPresent()) return;
            // If the directory is not empty, defer: its entries will either be deleted too, or be replicated to the
            // source, which recreates the directory there.
            if (isDirectoryDelete && !deleteDirectory(change, deleted.path())) throw new NotYetException();
            return;
        }
        boolean isBaseVersion = EntryComparison.isCopy(deleted.entry(), existing.get());
        if (!isBaseVersion) localChanges.refresh();
        if (!isBaseVersion && isOverruled(change, deleted.path())) return;
        // If the change is old or concurrent with another, the file may have been recreated.
        boolean mayBeStale = !isBaseVersion || change.timeNanos() < startNanos;
        if (mayBeStale && source.find(deleted.path()).isPresent()) return;
        serverKey.beforeOverwrite(path, existing);
        target.delete(request(change, path)
                .setIfNotModifiedAfter(existing.get().getAttributes().getMtime())
                .build());
    }

    /**
     * Deletes an empty directory. Its entries are deleted by their own change events.
     *
     * @return false if the directory is not empty at the target
     */
    private boolean deleteDirectory(Change change, String sourcePath) throws IOException, InterruptedException {
        localChanges.refresh();
        if (isOverruled(change, sourcePath)) return true;
        try {
            target.delete(request(change, direction.targetPath(sourcePath)).build());
            return true;
        } catch (FilerException e) {
            if (e.reason() != Reason.NOT_EMPTY) throw e;
            return false;
        }
    }

    private DeleteEntryRequest.Builder request(Change change, String path) {
        return EntryName.of(path).deletion().setIsFromOtherCluster(true).addAllSignatures(direction.signatures(change));
    }

    /** Returns whether this change loses to a later, concurrent change to the same path at the target. */
    private boolean isOverruled(Change change, String sourcePath) {
        Optional<Long> local = localChanges.latest(direction.targetPath(sourcePath));
        if (local.isEmpty()) return false;
        boolean wins = LocalChanges.wins(
                change.timeNanos(), direction.sourceSignature(), local.get(), direction.targetSignature());
        if (!wins)
            LOG.info("{}: conflict on {}; keeping the target's change, which is later", direction.name(), sourcePath);
        return !wins;
    }

    @Override
    public void close() {
        replicator.close();
    }
}
