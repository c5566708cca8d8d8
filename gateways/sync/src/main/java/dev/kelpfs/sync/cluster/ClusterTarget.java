package dev.kelpfs.sync.cluster;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.sync.cluster.ChunkReplicator.Copied;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.follow.NotYetException;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import dev.kelpfs.wire.filer.WriteCondition.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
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
 * the last writer wins ({@link ConflictRule}). The opposite direction uses the same rule, so the clusters converge.
 * Writes are conditional on the version that was read, so concurrent changes are not lost.
 */
final class ClusterTarget implements ChangeTarget {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTarget.class);
    private static final int ATTEMPTS = 20;
    private static final Set<Reason> OUTAGE = EnumSet.of(Reason.UNREACHABLE, Reason.OUTCOME_UNKNOWN);
    private static final Set<Reason> CHANGED = EnumSet.of(Reason.ALREADY_EXISTS, Reason.PRECONDITION_FAILED);

    private final Direction direction;
    private final FilerClient source;
    private final FilerClient target;
    private final LocalChanges localChanges;
    private final ChunkReplicator copies;
    private final TargetBuckets buckets;
    private final ServerKeyFile serverKey;
    private final long startNanos;

    /**
     * Creates a target.
     *
     * @param startNanos the startup time; a change older than this may already have been applied, along with later ones
     */
    ClusterTarget(
            Direction direction, FilerClient source, FilerClient target, LocalChanges localChanges, ChunkReplicator copies,
            long startNanos, Ticker ticker) {
        this.direction = direction;
        this.source = source;
        this.target = target;
        this.localChanges = localChanges;
        this.copies = copies;
        this.buckets = new TargetBuckets(direction, source, target, ticker);
        this.serverKey = new ServerKeyFile(direction, source, target);
        this.startNanos = startNanos;
    }

    @Override
    public boolean isOutage(IOException failure) {
        return failure instanceof FilerException filer && OUTAGE.contains(filer.reason());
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
                put(change, after, there -> isApplicable(change, after, there));
            } else if (direction.appliesDeletions()) {
                delete(change, change.before().orElseThrow());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while applying a change");
        }
    }

    /**
     * Copies an entry during the initial copy. There are no change events to compare, so the later modification time
     * wins. Paths that the target has changed since the copy started are left to their own events.
     */
    @Override
    public void copy(Located wanted) throws IOException {
        Change change = new Change(startNanos, Optional.empty(), Optional.of(wanted), List.of());
        try {
            put(change, wanted, there -> {
                localChanges.refresh();
                if (localChanges.latest(direction.targetPath(wanted.path())).isPresent()) return false;
                return there.isEmpty() || ConflictRule.wins(
                        modifiedNanos(wanted.entry()), direction.sourceSignature(),
                        modifiedNanos(there.get()), direction.targetSignature());
            });
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while copying");
        }
    }

    private static long modifiedNanos(Entry entry) {
        long own = EpochNanos.of(entry.getAttributes().getMtime(), entry.getAttributes().getMtimeNs());
        return Math.max(own, TargetBuckets.latestVersionSeconds(entry) * EpochNanos.PER_SECOND);
    }

    private void move(Change change, Located before, Located after) throws IOException, InterruptedException {
        if (!direction.appliesDeletions()) {
            put(change, after, there -> isApplicable(change, after, there));
            return;
        }
        if (before.entry().getIsDirectory()) {
            put(change, after, there -> isApplicable(change, after, there));
            if (!deleteDirectory(change, before.path())) throw new NotYetException();
        } else if (!rename(change, before, after)) {
            put(change, after, there -> isApplicable(change, after, there));
            delete(change, before);
        }
        // A renamed directory's entries are moved one by one; the last one also removes the old directory.
        for (String above = parent(before.path()); isBelowRoot(above) && source.find(above).isEmpty(); above = parent(above)) {
            if (!deleteDirectory(change, above)) return;
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Returns whether a source path is under the replicated directory. */
    private boolean isBelowRoot(String path) {
        return path.startsWith(direction.scope().prefix()) && path.length() > direction.scope().prefix().length();
    }

    /**
     * Renames a file at the target without copying its data.
     *
     * @return false if the target has something else at either path
     */
    private boolean rename(Change change, Located before, Located after) throws IOException, InterruptedException {
        String oldPath = direction.targetPath(before.path());
        String newPath = direction.targetPath(after.path());
        Optional<Entry> there = target.find(oldPath);
        if (there.isEmpty() || !EntryComparison.isCopy(before.entry(), there.get()) || target.find(newPath).isPresent()) return false;
        localChanges.refresh();
        if (isOverruled(change, after.path())) return false;
        EntryName from = EntryName.of(oldPath);
        EntryName to = EntryName.of(newPath);
        try {
            target.rename(AtomicRenameEntryRequest.newBuilder()
                    .setOldDirectory(from.directory()).setOldName(from.name())
                    .setNewDirectory(to.directory()).setNewName(to.name())
                    .addAllSignatures(direction.signatures(change)).build());
            return true;
        } catch (FilerException refused) {
            if (isOutage(refused)) throw refused;
            return false;
        }
    }

    /** Decides whether a source entry replaces the entry at the target. */
    @FunctionalInterface
    private interface Decision {
        boolean replaces(Optional<Entry> there) throws IOException, InterruptedException;
    }

    /** Copies an entry to the target if the decision is to replace the existing one. */
    private void put(Change change, Located wanted, Decision decision) throws IOException, InterruptedException {
        String path = direction.targetPath(wanted.path());
        List<FileChunk> unused = new ArrayList<>();
        // Most changes are new files, so skip the lookup: the create request fails if the path exists.
        boolean looksUp = change.before().isPresent() || wanted.entry().getIsDirectory();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Entry> there = looksUp || attempt > 0 ? target.find(path) : Optional.empty();
            boolean isDone = isDone(wanted.entry(), there, change);
            if (isDone || !decision.replaces(there)) {
                if (!isDone) serverKey.stays(path, wanted.entry());
                copies.discard(path, unused);
                return;
            }
            serverKey.require(wanted);
            buckets.prepare(change, wanted);
            serverKey.goes(path, there);
            List<FileChunk> present = new ArrayList<>(there.map(Entry::getChunksList).orElse(List.of()));
            present.addAll(unused);
            Copied copied = copies.copy(path, wanted.entry().getChunksList(), present);
            unused.addAll(copied.isNew());
            Entry entry = wanted.entry().toBuilder()
                    .setName(EntryName.of(path).name()).clearChunks().addAllChunks(copied.chunks()).build();
            try {
                target.create(request(change, path, entry, there));
                return;
            } catch (FilerException refused) {
                if (CHANGED.contains(refused.reason())) continue;
                // If the response was lost, the entry may have been created and use these chunks.
                if (refused.changedNothing()) copies.discard(path, unused);
                throw refused;
            }
        }
        copies.discard(path, unused);
        throw new IOException(path + " changed " + ATTEMPTS + " times at the target while it was being written");
    }

    private static boolean isDone(Entry wanted, Optional<Entry> there, Change change) {
        if (there.isEmpty()) return false;
        // Do not recreate an existing directory, which would undo attribute changes. The exception is a versions
        // directory, which points to the latest version.
        boolean isKnownDirectory = wanted.getIsDirectory() && there.get().getIsDirectory() && change.before().isEmpty()
                && !TargetBuckets.namesLatestVersion(wanted);
        return isKnownDirectory || EntryComparison.isCopy(wanted, there.get());
    }

    private boolean isApplicable(Change change, Located wanted, Optional<Entry> there) throws IOException, InterruptedException {
        boolean isBasedOnIt = there.isPresent() && change.before().isPresent()
                && EntryComparison.isCopy(change.before().get().entry(), there.get());
        if (isBasedOnIt) return true;
        localChanges.refresh();
        if (isOverruled(change, wanted.path())) return false;
        boolean mayBeOld = there.isPresent() || change.timeNanos() < startNanos;
        return !mayBeOld || source.find(wanted.path()).filter(now -> EntryComparison.isSame(now, wanted.entry())).isPresent();
    }

    private CreateEntryRequest request(Change change, String path, Entry entry, Optional<Entry> there) {
        CreateEntryRequest.Builder request = CreateEntryRequest.newBuilder()
                .setDirectory(EntryName.of(path).directory()).setEntry(entry)
                .setIsFromOtherCluster(true).addAllSignatures(direction.signatures(change));
        if (there.isEmpty()) return request.setOExcl(true).build();
        List<String> ids = there.get().getChunksList().stream().map(EntryComparison::id).toList();
        return request.setCondition(WriteCondition.newBuilder()
                        .addClauses(Clause.newBuilder().setKind(Kind.IF_CHUNKS_EQUAL).addAllFids(ids))
                        .addClauses(Clause.newBuilder().setKind(Kind.IF_UNMODIFIED_SINCE)
                                .setUnixTime(there.get().getAttributes().getMtime())))
                .build();
    }

    private void delete(Change change, Located gone) throws IOException, InterruptedException {
        String path = direction.targetPath(gone.path());
        Optional<Entry> there = target.find(path);
        if (there.isEmpty()) return;
        // A retried change only says that the path did not exist. It may have been recreated before the retry ran.
        boolean isTriedAgain = gone.entry().getName().isEmpty();
        boolean isOfDirectory = gone.entry().getIsDirectory() || isTriedAgain;
        if (there.get().getIsDirectory()) {
            if (isTriedAgain && source.find(gone.path()).isPresent()) return;
            // Any remaining entries are either being replicated to the source, which recreates the directory there, or
            // will be deleted too.
            if (isOfDirectory && !deleteDirectory(change, gone.path())) throw new NotYetException();
            return;
        }
        boolean isBasedOnIt = EntryComparison.isCopy(gone.entry(), there.get());
        if (!isBasedOnIt) localChanges.refresh();
        if (!isBasedOnIt && isOverruled(change, gone.path())) return;
        // If the change is old or concurrent with another, the file may have been recreated.
        boolean mayBeOld = !isBasedOnIt || change.timeNanos() < startNanos;
        if (mayBeOld && source.find(gone.path()).isPresent()) return;
        serverKey.goes(path, there);
        target.delete(request(change, path).setIfNotModifiedAfter(there.get().getAttributes().getMtime()).build());
    }

    /**
     * Deletes an empty directory. Its entries are deleted by their own change events.
     *
     * @return false if the target has further entries in it
     */
    private boolean deleteDirectory(Change change, String sourcePath) throws IOException, InterruptedException {
        localChanges.refresh();
        if (isOverruled(change, sourcePath)) return true;
        try {
            target.delete(request(change, direction.targetPath(sourcePath)).build());
            return true;
        } catch (FilerException refused) {
            if (refused.reason() != Reason.NOT_EMPTY) throw refused;
            return false;
        }
    }

    private DeleteEntryRequest.Builder request(Change change, String path) {
        return DeleteEntryRequest.newBuilder()
                .setDirectory(EntryName.of(path).directory()).setName(EntryName.of(path).name()).setIsDeleteData(true)
                .setIsFromOtherCluster(true).addAllSignatures(direction.signatures(change));
    }

    /** Returns whether a later concurrent change to the same path at the target wins. */
    private boolean isOverruled(Change change, String sourcePath) {
        Optional<Long> local = localChanges.latest(direction.targetPath(sourcePath));
        if (local.isEmpty()) return false;
        boolean wins = ConflictRule.wins(
                change.timeNanos(), direction.sourceSignature(), local.get(), direction.targetSignature());
        if (!wins) LOG.info("{}: conflict on {}; keeping the target's change, which is later", direction.name(), sourcePath);
        return !wins;
    }
}
