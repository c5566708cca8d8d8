package dev.kelpfs.namespace.recovery;

import com.google.protobuf.TextFormat;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.PurgeResponse;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.kelp.RetentionRule;
import dev.kelpfs.wire.kelp.RetentionState;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retention window, restores and snapshots of a namespace. All their state is in the metadata store, so any filer
 * can serve any call. Thread-safe.
 *
 * <p>Requests that are invalid or no longer possible fail with a {@link NamespaceException} and change nothing.
 */
public final class Recovery {
    /** The share of a disk that eviction keeps free, unless another is configured. */
    private static final int DEFAULT_RESERVE_PERCENT = 10;

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final int MAX_RESERVE_PERCENT = 90;
    private static final int MAX_RULES = 1000;

    private final RecoveryStore metadata;
    private final RecoveryData data;
    private final HeldSweeper sweeper;
    private final RestoreJobs restores;
    private final Snapshots snapshots;

    public Recovery(
            EntryStore store,
            ChangeLog log,
            Namespace namespace,
            BucketPaths buckets,
            RecoveryData data,
            LatestVersionRule latest,
            InstantSource clock) {
        this.metadata = new RecoveryStore(store, log, namespace, buckets, clock);
        this.data = data;
        this.sweeper = new HeldSweeper(metadata, data);
        this.restores = new RestoreJobs(metadata, data, latest);
        this.snapshots = new Snapshots(metadata);
    }

    public RestoreJobs restores() {
        return restores;
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    public SnapshotTransfer transfer() {
        return new SnapshotTransfer(metadata, snapshots);
    }

    /** Returns the settings, the snapshots and the held bytes of each bucket. */
    public RecoveryStatus status(RecoveryStatusRequest request) throws IOException {
        RetentionPolicy policy = metadata.policy();
        Map<Long, Long> exclusive = new HashMap<>();
        if (request.getSnapshotBytes() && !policy.snapshots().isEmpty()) {
            HeldJournal.read(metadata.store(), Journal.HELD, 0, (_, held) -> {
                List<Long> pins = policy.pins(held);
                if (pins.size() == 1) exclusive.merge(pins.getFirst(), HeldJournal.bytes(held), Long::sum);
                return true;
            });
        }
        return RecoveryStatus.newBuilder()
                .setState(
                        policy.state().getReservePercent() > 0
                                ? policy.state()
                                : policy.state().toBuilder()
                                        .setReservePercent(DEFAULT_RESERVE_PERCENT)
                                        .build())
                .addAllHeld(metadata.held().usage().values())
                .putAllSnapshotBytes(exclusive)
                .setNowNanos(metadata.nowNanos())
                .setMaxWindowSeconds(metadata.store().eventRetention().toSeconds())
                .build();
    }

    /** Changes a window or the eviction settings. A shorter window also applies to the data that is already held. */
    public RetentionState configure(ConfigureRetentionRequest request) throws NamespaceException, IOException {
        String path = EntryPath.parse(request.getPath().isEmpty() ? "/" : request.getPath())
                .toString();
        long maxSeconds = metadata.store().eventRetention().toSeconds();
        if (request.getWindowSeconds() < 0 || request.getWindowSeconds() > maxSeconds) {
            throw RecoveryStore.invalid("the window must be between 0 and "
                    + Duration.ofSeconds(maxSeconds).toHours() + "h, the retention of this store's change log, got "
                    + request.getWindowSeconds() + "s");
        }
        if (request.hasReservePercent()
                && (request.getReservePercent() < 1 || request.getReservePercent() > MAX_RESERVE_PERCENT)) {
            throw RecoveryStore.invalid("the reserve must be between 1 and " + MAX_RESERVE_PERCENT + " percent, got "
                    + request.getReservePercent());
        }
        RetentionState state = metadata.change((changes, policy, _) -> {
            RetentionState.Builder next = policy.state().toBuilder();
            if (request.hasWindowSeconds() || request.getRemoveRule()) {
                next.clearRules();
                policy.state().getRulesList().stream()
                        .filter(rule -> !rule.getPath().equals(path))
                        .forEach(next::addRules);
            }
            if (request.hasWindowSeconds())
                next.addRules(RetentionRule.newBuilder().setPath(path).setWindowSeconds(request.getWindowSeconds()));
            if (next.getRulesCount() > MAX_RULES)
                throw RecoveryStore.invalid("at most " + MAX_RULES + " paths can have a window of their own");
            if (request.hasStrict()) next.setStrict(request.getStrict());
            if (request.hasReservePercent()) next.setReservePercent(request.getReservePercent());
            if (request.hasSnapshotReaders()) {
                if (policy.snapshotsOf(EntryPath.parse(path)).isEmpty())
                    throw RecoveryStore.invalid(path + " has no snapshots");
                for (DirectorySnapshot.Builder snapshot : next.getSnapshotsBuilderList()) {
                    if (snapshot.getPath().equals(path)) snapshot.setReaders(request.getSnapshotReaders());
                }
            }
            return policy.replace(changes.steps(), next);
        });
        LOG.info(
                "retention settings changed: {}",
                TextFormat.printer().emittingSingleLine(true).printToString(request));
        return state;
    }

    /** Visits the chunks of held records and of the entries that snapshots preserve, with the content of manifests. */
    public void visitHeld(ItemVisitor<FileChunk> visitor) throws IOException {
        metadata.log().awaitCurrent();
        HeldJournal.read(metadata.store(), Journal.HELD, 0, (_, held) -> {
            for (FileChunk chunk : data.expand(held.getChunksList())) visitor.visit(withoutKeys(chunk));
            return true;
        });
        // Data that was deleted with its chunks kept has no record.
        for (DirectorySnapshot snapshot : metadata.policy().state().getSnapshotsList()) {
            Snapshots.visitChanged(metadata.store(), snapshot, path -> {
                List<FileChunk> chunks = metadata.namespace()
                        .find(snapshot, path)
                        .map(Entry::getChunksList)
                        .orElse(List.of());
                for (FileChunk chunk : data.expand(chunks)) visitor.visit(withoutKeys(chunk));
            });
        }
    }

    private static FileChunk withoutKeys(FileChunk chunk) {
        return chunk.toBuilder().clearCipherKey().clearSseMetadata().build();
    }

    /**
     * Makes everything that has been deleted at or below a path unrecoverable, and queues its data for deletion. Data
     * that a snapshot references goes with that snapshot.
     */
    public PurgeResponse purge(EntryPath path) throws NamespaceException, IOException {
        PurgeResponse purged = sweeper.purge(path);
        LOG.info("purged {} bytes of deleted data at {}", purged.getPurgedBytes(), path);
        return purged;
    }

    /**
     * Releases held data before its window ends, oldest first, unless the policy is strict. Data that a snapshot or a
     * running restore needs is kept.
     *
     * @param volumes selects the data that has a chunk in one of these volumes, also through a manifest
     * @param bytes how much to release
     * @return the number of records that were released
     */
    public long evict(Set<VolumeId> volumes, long bytes) throws NamespaceException, IOException {
        // The selection is repeated in a transaction, which must not wait for a volume server.
        Map<FileChunk, Boolean> manifests = new HashMap<>();
        return sweeper.evict(
                held -> isInAny(held.getChunksList(), volumes)
                        || held.getChunksList().stream()
                                .filter(FileChunk::getIsChunkManifest)
                                .anyMatch(chunk -> manifests.computeIfAbsent(chunk, _ -> listsAny(chunk, volumes))),
                bytes);
    }

    private boolean listsAny(FileChunk manifest, Set<VolumeId> volumes) {
        try {
            return isInAny(data.expand(List.of(manifest)), volumes);
        } catch (IOException e) {
            LOG.debug("cannot read a manifest of held data", e);
            return false;
        }
    }

    private static boolean isInAny(List<FileChunk> chunks, Set<VolumeId> volumes) {
        return RestorePlan.ids(chunks).stream().anyMatch(chunk -> volumes.contains(chunk.volume()));
    }

    /** Like {@link #evict}, for all data of a bucket, whose volumes are deleted if the bucket no longer exists. */
    public long evictBucket(String name) throws NamespaceException, IOException {
        EntryPath bucket = metadata.buckets().directory().child(name);
        return sweeper.evict(held -> EntryPath.parseStored(held.getPath()).isWithin(bucket), Long.MAX_VALUE);
    }

    /**
     * Like {@link #evict}, for all data of one volume that has nothing else, so that the volume can be deleted.
     *
     * @param liveChunks the candidates, with the number of their chunks that are not deleted
     * @return the volume whose held data is oldest, or empty if none qualifies
     */
    public Optional<VolumeId> evictVolume(Map<VolumeId, Long> liveChunks) throws NamespaceException, IOException {
        RetentionPolicy policy = metadata.policy();
        Map<VolumeId, Long> remaining = new HashMap<>(liveChunks);
        List<VolumeId> emptied = new ArrayList<>();
        HeldJournal.read(metadata.store(), Journal.HELD, 0, (number, held) -> {
            if (!policy.pins(held).isEmpty() || policy.isLeased(number)) return true;
            // Such a record lists chunks that are still in use, until the sweeper has rewritten it.
            if (held.getKeptCount() > 0) return true;
            for (FileId chunk : RestorePlan.ids(data.expand(held.getChunksList()))) {
                Long left = remaining.computeIfPresent(chunk.volume(), (_, count) -> count - 1);
                if (left != null && left == 0) emptied.add(chunk.volume());
            }
            return emptied.isEmpty();
        });
        return !emptied.isEmpty() && evict(Set.of(emptied.getFirst()), Long.MAX_VALUE) > 0
                ? Optional.of(emptied.getFirst())
                : Optional.empty();
    }

    /** Returns whether a bucket exists. */
    public boolean hasBucket(String name) throws IOException {
        return metadata.namespace()
                .find(metadata.buckets().directory().child(name))
                .isPresent();
    }

    /**
     * Releases the data whose window has passed, and follows the snapshot schedules. The leader calls this periodically,
     * from one thread; it is safe if a deposed leader still does.
     */
    public void maintain() throws NamespaceException, IOException {
        sweeper.expire();
        snapshots.maintain();
    }
}
