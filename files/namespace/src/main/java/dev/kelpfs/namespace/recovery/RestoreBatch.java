package dev.kelpfs.namespace.recovery;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.RecoveryChanges;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreStep.Action;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies some steps of a restore in one transaction, together with the job's progress.
 *
 * <p>Every chunk has one owner. A restored entry therefore keeps a chunk only if the entry that it replaces owns it, or
 * if this transaction takes it out of a held record. All other chunks are copied first. Single-use.
 */
final class RestoreBatch {
    /** An odd multiplier that spreads job ids over the inode numbers. */
    private static final long INODE_SPREAD = 0xd6e8feb86659fd93L;

    private static final int MAX_ATTEMPTS = 5;
    private static final int MAX_CHANGES = 10_000;
    private static final String VERSIONS = ".versions";

    private final RecoveryStore metadata;
    private final RecoveryData data;
    private final LatestVersionRule versionRule;
    private final RestoreScope scope;
    private final RestorePlan plan;
    private final List<RestorePlan.Step> steps;

    private final Map<Copy, List<FileChunk>> copies = new HashMap<>();
    private final Set<Copy> needed = new LinkedHashSet<>();
    private final Set<Copy> used = new HashSet<>();

    private record Copy(EntryPath path, FileChunk chunk, int ttlSeconds) {}

    /** Aborts the transaction, because no data is copied while it holds its locks. */
    private static final class CopiesNeeded extends IOException {
        private static final long serialVersionUID = 1;

        CopiesNeeded() {
            super("the files kept changing while their data was copied");
        }
    }

    RestoreBatch(
            RecoveryStore metadata,
            RecoveryData data,
            LatestVersionRule versionRule,
            RestoreScope scope,
            RestorePlan plan,
            List<RestorePlan.Step> steps) {
        this.metadata = metadata;
        this.data = data;
        this.versionRule = versionRule;
        this.scope = scope;
        this.plan = plan;
        this.steps = steps;
    }

    /**
     * Applies the steps.
     *
     * @return the job with its new progress, whose cursor may be before the last step
     * @throws NamespaceException PRECONDITION_FAILED if the job was cancelled or another filer has advanced it
     */
    RestoreJob apply(RestoreJob job) throws NamespaceException, IOException {
        Set<EntryPath> paths = new LinkedHashSet<>();
        for (RestorePlan.Step step : steps) {
            EntryPath path = scope.destination(step.path());
            paths.add(path);
            // Each lock that is missing would restart the whole batch.
            Optional<EntryPath> versions = step.action() == Action.CREATE ? versionsOf(path) : Optional.empty();
            if (versions.isPresent() && metadata.store().find(versions.get()).isPresent()) paths.add(versions.get());
        }
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    return metadata.change(paths, (changes, _, held) -> apply(job, changes, held));
                } catch (NamespaceException e) {
                    used.clear();
                    throw e;
                } catch (CopiesNeeded e) {
                    used.clear();
                    if (attempt == MAX_ATTEMPTS) throw e;
                    for (Copy copy : needed)
                        copies.put(copy, data.copy(copy.path, List.of(copy.chunk), Ttl.covering(copy.ttlSeconds)));
                }
            }
        } finally {
            // If the outcome is unknown, entries may reference the used copies.
            copies.keySet().removeAll(used);
            data.discard(copies.values().stream().flatMap(List::stream).toList());
        }
    }

    private RestoreJob apply(RestoreJob job, RecoveryChanges changes, HeldJournal held)
            throws NamespaceException, IOException {
        RestoreJobs.requireUnchanged(changes.steps(), job);
        needed.clear();
        used.clear();
        RestoreJob.Builder progress = job.toBuilder();
        for (RestorePlan.Step step : steps) {
            if (changes.steps().size() >= MAX_CHANGES || metadata.log().mayPreserveMuch(changes.steps())) break;
            progress.setCursor(step.path().toString());
            try {
                if (job.getPhase() == Phase.REMOVING) remove(step, changes, progress);
                else restore(step, changes, held, progress);
            } catch (NamespaceException e) {
                if (e.reason() == Reason.BUSY) throw e;
                if (e.reason() == Reason.IS_FILE || e.reason() == Reason.NOT_EMPTY) {
                    progress.setKeptNewer(progress.getKeptNewer() + 1);
                } else {
                    if (progress.getRejected() == 0) progress.setProblem(step.path() + ": " + e.getMessage());
                    progress.setRejected(progress.getRejected() + 1);
                }
            }
        }
        if (!needed.isEmpty()) throw new CopiesNeeded();
        return RestoreJobs.put(changes.steps(), progress);
    }

    private void remove(RestorePlan.Step step, RecoveryChanges changes, RestoreJob.Builder progress)
            throws NamespaceException, IOException {
        Optional<Entry> current = changes.find(step.path());
        if (current.isEmpty()
                || step.past().entry().map(EntryMode::isDirectory).equals(current.map(EntryMode::isDirectory))) return;
        changes.delete(step.path(), DeleteOptions.DEFAULT);
        progress.setRemoved(progress.getRemoved() + 1);
    }

    private void restore(RestorePlan.Step step, RecoveryChanges changes, HeldJournal held, RestoreJob.Builder progress)
            throws NamespaceException, IOException {
        EntryPath path = scope.destination(step.path());
        Optional<Entry> past = step.past().entry();
        Optional<Entry> current = changes.find(path);
        Action action = RestorePlan.writes(step.action())
                ? scope.decide(past, current, metadata.buckets().isBucket(path))
                : step.action();
        if (action == Action.LOST) progress.setLost(progress.getLost() + 1);
        if (action == Action.KEEP_NEWER) progress.setKeptNewer(progress.getKeptNewer() + 1);
        if (!RestorePlan.writes(action)) return;
        // A directory that the removal had to keep.
        if (current.filter(EntryMode::isDirectory).isPresent() && !EntryMode.isDirectory(past.orElseThrow())) return;
        if (!write(path, past.orElseThrow(), current, changes, held, progress.getId())) return;
        if (current.isEmpty()) progress.setCreated(progress.getCreated() + 1);
        else progress.setOverwritten(progress.getOverwritten() + 1);
        progress.setBytes(progress.getBytes() + past.get().getAttributes().getFileSize());
        if (current.isEmpty() && !EntryMode.isDirectory(past.get())) updateLatestVersion(path, changes);
    }

    private void updateLatestVersion(EntryPath restored, RecoveryChanges changes)
            throws NamespaceException, IOException {
        Optional<EntryPath> versions = versionsOf(restored);
        if (versions.isEmpty() || changes.steps().entries().find(versions.get()).isEmpty()) return;
        // Locks the directory, as every change of the object's versions does.
        changes.find(versions.get());
        EntryPath bucket = metadata.buckets()
                .directory()
                .child(metadata.buckets().of(restored).orElseThrow());
        Optional<Entry> changed = versionRule.afterRestore(
                changes.steps().entries(), bucket, versions.get(), restored, scope.isUndelete());
        if (changed.isPresent()) changes.reinstate(versions.get(), changed.get());
    }

    /** Returns where the versions would be of the object that a file is a version of, or empty outside buckets. */
    private Optional<EntryPath> versionsOf(EntryPath file) {
        if (metadata.buckets().of(file).isEmpty()) return Optional.empty();
        if (file.parent().name().endsWith(VERSIONS) && !metadata.buckets().isBucket(file.parent()))
            return Optional.of(file.parent());
        String name = file.name() + VERSIONS;
        return name.getBytes(StandardCharsets.UTF_8).length > EntryPath.MAX_NAME_BYTES
                ? Optional.empty()
                : Optional.of(file.parent().child(name));
    }

    /** Returns false if data must be copied first. */
    private boolean write(
            EntryPath path, Entry past, Optional<Entry> current, RecoveryChanges changes, HeldJournal held, long jobId)
            throws NamespaceException, IOException {
        // A hard-linked file keeps its chunks for its other paths.
        Set<FileId> owned = new HashSet<>(
                RestorePlan.ids(current.filter(entry -> entry.getHardLinkId().isEmpty())
                        .map(Entry::getChunksList)
                        .orElse(List.of())));
        Map<Long, Set<FileId>> taken = scope.isInPlace() ? available(past, held) : Map.of();
        taken.values().forEach(owned::addAll);

        Entry.Builder entry = past.toBuilder()
                .clearChunks()
                .clearHardLinkId()
                .clearHardLinkCounter()
                .clearRemoteEntry();
        // The original may live on under another name.
        entry.getAttributesBuilder().setInode(past.getAttributes().getInode() ^ (jobId * INODE_SPREAD));
        List<Copy> own = new ArrayList<>();
        for (FileChunk chunk : past.getChunksList()) {
            if (ChunkIds.of(chunk).filter(owned::contains).isPresent()) entry.addChunks(chunk);
            else own.add(new Copy(path, chunk, Math.max(0, past.getAttributes().getTtlSec())));
        }
        own.stream().filter(copy -> !copies.containsKey(copy)).forEach(needed::add);
        if (!needed.isEmpty()) return false;
        own.forEach(copy -> entry.addAllChunks(copies.getOrDefault(copy, List.of())));
        changes.reinstate(path, entry.build());

        used.addAll(own);
        for (Map.Entry<Long, Set<FileId>> each : taken.entrySet()) {
            DataDeletion record = held.find(each.getKey()).orElseThrow();
            Map<Boolean, List<FileChunk>> byTaken = record.getChunksList().stream()
                    .collect(Collectors.partitioningBy(chunk ->
                            ChunkIds.of(chunk).filter(each.getValue()::contains).isPresent()));
            held.replace(each.getKey(), record, byTaken.getOrDefault(false, List.of()));
            changes.steps()
                    .shared()
                    .pin(metadata.log().retention(changes.steps()).pins(record), byTaken.getOrDefault(true, List.of()));
        }
        return true;
    }

    /** Returns the chunks of an entry that held records own outright, by record. */
    private Map<Long, Set<FileId>> available(Entry entry, HeldJournal held) throws IOException {
        Map<FileId, Boolean> isManifest = new HashMap<>();
        entry.getChunksList()
                .forEach(chunk -> ChunkIds.of(chunk).ifPresent(id -> isManifest.put(id, chunk.getIsChunkManifest())));
        Map<Long, Set<FileId>> available = new HashMap<>();
        for (long number : isManifest.keySet().stream()
                .flatMap(id -> plan.recordsOf(id).stream())
                .distinct()
                .toList()) {
            // With exceptions, or without the manifest flag, a record does not own what a manifest lists.
            List<FileChunk> listed = held.find(number)
                    .filter(record -> record.getKeptCount() == 0)
                    .map(DataDeletion::getChunksList)
                    .orElse(List.of());
            for (FileChunk chunk : listed) {
                ChunkIds.of(chunk)
                        .filter(id -> Objects.equals(isManifest.get(id), chunk.getIsChunkManifest()))
                        .ifPresent(id -> available
                                .computeIfAbsent(number, _ -> new HashSet<>())
                                .add(id));
            }
        }
        return available;
    }
}
