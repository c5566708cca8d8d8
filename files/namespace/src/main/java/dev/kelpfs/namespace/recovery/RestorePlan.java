package dev.kelpfs.namespace.recovery;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.RestoreStep.Action;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One page of what a restore would do now, and where the data for it is. Not thread-safe. */
final class RestorePlan {
    /** What happens to a path at the source. */
    record Step(EntryPath path, PastStates.Past past, Action action) {}

    final List<Step> steps = new ArrayList<>();

    /** The cursor of the next page, or empty if this is the last. */
    final Optional<EntryPath> next;

    private final RecoveryStore metadata;
    private final RecoveryData data;
    private final RestoreScope scope;

    /** For each chunk that must come back, the held records that list it. */
    private final Map<FileId, List<Long>> records = new HashMap<>();

    private final Set<FileId> deleting = new HashSet<>();
    private final Map<VolumeId, Boolean> volumes = new HashMap<>();

    RestorePlan(
            RecoveryStore metadata,
            RecoveryData data,
            RestoreScope scope,
            Comparator<EntryPath> order,
            Optional<EntryPath> cursor)
            throws NamespaceException, IOException {
        this.metadata = metadata;
        this.data = data;
        this.scope = scope;
        PastStates states = new PastStates(metadata, scope, order, cursor);
        this.next = states.page.next();
        metadata.log().<Boolean, NamespaceException>current(() -> {
            for (Map.Entry<EntryPath, PastStates.Past> each :
                    states.page.values().entrySet()) add(each.getKey(), each.getValue(), states);
            return true;
        });
        locateData();
        RetentionPolicy policy = metadata.policy();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (writes(step.action) && isLost(step, policy)) steps.set(i, new Step(step.path, step.past, Action.LOST));
        }
    }

    static boolean writes(Action action) {
        return action == Action.CREATE || action == Action.OVERWRITE;
    }

    /** Returns the numbers of the held records that listed a chunk when the plan was made. */
    List<Long> recordsOf(FileId chunk) {
        return records.getOrDefault(chunk, List.of());
    }

    private void add(EntryPath path, PastStates.Past past, PastStates states) throws IOException {
        Optional<Entry> entry = past.entry();
        // The data of an expired file has gone with its volume.
        if (entry.filter(old -> Expiry.isExpired(old, metadata.clock().instant().getEpochSecond()))
                .isPresent()) return;
        EntryPath destination = scope.destination(path);
        Action action = scope.decide(
                entry,
                metadata.namespace().find(destination),
                metadata.buckets().isBucket(destination));
        if (action == Action.UNCHANGED) return;
        boolean isForeign = writes(action)
                && scope.isInPlace()
                && !scope.request().getOverwrite()
                && states.isOfPredecessor(path, past);
        steps.add(new Step(path, past, isForeign ? Action.KEEP_NEWER : action));
        if (writes(action)) ids(entry.orElseThrow().getChunksList()).forEach(id -> records.put(id, List.of()));
    }

    /** Reads the journals in the order in which a record passes through them, so that none is missed. */
    private void locateData() throws IOException {
        if (records.isEmpty()) return;
        HeldJournal.read(metadata.store(), Journal.HELD, scope.afterNanos(), (number, held) -> {
            for (FileId id : ids(held.getChunksList()))
                records.computeIfPresent(
                        id,
                        (_, known) ->
                                Stream.concat(known.stream(), Stream.of(number)).toList());
            return true;
        });
        HeldJournal.read(metadata.store(), Journal.DELETIONS, scope.afterNanos(), (_, deletion) -> {
            if (deletion.getKeptCount() == 0)
                ids(deletion.getChunksList()).stream()
                        .filter(records::containsKey)
                        .forEach(deleting::add);
            return true;
        });
    }

    private boolean isLost(Step step, RetentionPolicy policy) throws IOException {
        Entry entry = step.past.entry().orElseThrow();
        long changed = step.past.changedNanos();
        boolean isPastWindow = changed != 0 && changed <= policy.horizonNanos(step.path, scope.startedNanos());
        if ((isPastWindow && !EntryMode.isDirectory(entry)) || EntryContent.isRemoteOnly(entry)) return true;
        for (FileId chunk : ids(entry.getChunksList())) {
            if (deleting.contains(chunk) || !hasVolume(chunk.volume())) return true;
            if (recordsOf(chunk).isEmpty() && !data.isStored(chunk)) return true;
        }
        return false;
    }

    private boolean hasVolume(VolumeId volume) throws IOException {
        if (!volumes.containsKey(volume)) volumes.put(volume, data.hasVolume(volume));
        return volumes.getOrDefault(volume, false);
    }

    static List<FileId> ids(List<FileChunk> chunks) {
        return chunks.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList();
    }
}
