package dev.kelpfs.admin.backup;

import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.admin.files.RecoveryClient.Visitor;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.PinnedChunks;
import dev.kelpfs.wire.kelp.PreservedEntry;
import dev.kelpfs.wire.kelp.RetentionRule;
import dev.kelpfs.wire.kelp.RetentionState;
import dev.kelpfs.wire.kelp.SnapshotImport;
import dev.kelpfs.wire.kelp.SnapshotSchedule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Restores the {@link SavedSnapshots} after the volumes and the live entries. Every step can be repeated. Takes memory
 * for each chunk of the preserved entries. Single-use and not thread-safe.
 *
 * <p>Source: docs/design/undelete.md, Backups and key rotation.
 */
final class SnapshotRestore {
    private static final int BATCH_BYTES = 256 << 10;

    private final SavedCluster saved;
    private final FilerClient filer;
    private final RecoveryClient recovery;
    private final Reporter reporter;
    private final Visitor<String> lost;

    /** The registered snapshots by their saved ids. */
    private final Map<Long, DirectorySnapshot> snapshots = new LinkedHashMap<>();

    private final Map<FileId, Needed> needed = new LinkedHashMap<>();
    private final SnapshotImport.Builder batch = SnapshotImport.newBuilder();
    private int batchBytes;

    /** A chunk that preserved entries reference. */
    private static final class Needed {
        final String path;
        final FileChunk chunk;
        final Set<Long> snapshots = new TreeSet<>();
        boolean isLive;

        Needed(String path, FileChunk chunk) {
            this.path = path;
            // The chunks of a manifest are listed themselves, and may have other owners.
            this.chunk = chunk.getIsChunkManifest()
                    ? chunk.toBuilder().clearIsChunkManifest().clearSize().build()
                    : chunk;
        }
    }

    /**
     * Creates the restore.
     *
     * @param lost receives a description of each file that is left out because its data is missing
     */
    SnapshotRestore(
            SavedCluster saved, FilerClient filer, RecoveryClient recovery, Reporter reporter, Visitor<String> lost) {
        this.saved = saved;
        this.filer = filer;
        this.recovery = recovery;
        this.reporter = reporter;
        this.lost = lost;
    }

    /** Returns the number of snapshots. */
    int run() throws IOException {
        SavedSnapshots file = saved.snapshots();
        Optional<RetentionState> state = file.state();
        if (state.isEmpty()) return 0;
        for (DirectorySnapshot snapshot : state.get().getSnapshotsList()) {
            snapshots.put(
                    snapshot.getId(),
                    recovery.importSnapshot(SnapshotImport.newBuilder()
                            .setSnapshot(snapshot.toBuilder().clearId())
                            .build()));
        }
        file.read(this::addEntry);
        if (!needed.isEmpty()) saved.metadata().read(record -> pinLive(record.getEntry()));
        for (Needed each : needed.values()) {
            if (!each.isLive) addPins(each.snapshots, each.chunk, each.path);
        }
        flush();
        restoreSettings(state.get());
        return snapshots.size();
    }

    private void addEntry(DirectorySnapshot original, PreservedEntry preserved) throws IOException {
        DirectorySnapshot snapshot = Objects.requireNonNull(snapshots.get(original.getId()));
        Optional<List<FileChunk>> chunks = expand(preserved.getEntry().getChunksList());
        if (chunks.isEmpty()) lost.visit(SavedSnapshots.describe(original, preserved));
        for (FileChunk chunk : chunks.orElse(List.of())) {
            ChunkIds.of(chunk)
                    .ifPresent(id -> needed.computeIfAbsent(id, _ -> new Needed(preserved.getPath(), chunk))
                            .snapshots
                            .add(snapshot.getId()));
        }
        if (batchBytes >= BATCH_BYTES || !batch.getSnapshot().equals(snapshot)) flush();
        batch.setSnapshot(snapshot)
                .addEntries(
                        chunks.isEmpty() ? preserved.toBuilder().clearEntry().build() : preserved);
        batchBytes += preserved.getSerializedSize();
    }

    /** Pins the chunks through which a live entry owns preserved data. */
    private void pinLive(Entry entry) throws IOException {
        for (FileChunk chunk : entry.getChunksList()) {
            Set<Long> pins = new TreeSet<>();
            for (FileChunk part : expand(List.of(chunk)).orElse(List.of())) {
                ChunkIds.of(part).map(needed::get).ifPresent(shared -> {
                    shared.isLive = true;
                    pins.addAll(shared.snapshots);
                });
            }
            if (!pins.isEmpty()) addPins(pins, chunk, "");
        }
    }

    /** Returns the chunks with all that their manifests list, or empty if any is missing from the backup. */
    private Optional<List<FileChunk>> expand(List<FileChunk> chunks) throws IOException {
        if (!saved.hasAll(chunks)) return Optional.empty();
        List<FileChunk> all = new ArrayList<>();
        filer.data().visitChunks(Entry.newBuilder().addAllChunks(chunks).build(), all::add);
        return saved.hasAll(all) ? Optional.of(all) : Optional.empty();
    }

    private void addPins(Set<Long> pins, FileChunk chunk, String formerPath) throws IOException {
        if (batchBytes >= BATCH_BYTES) flush();
        PinnedChunks pinned = PinnedChunks.newBuilder()
                .addAllSnapshots(pins)
                .addChunks(chunk)
                .setFormerPath(formerPath)
                .build();
        batch.addPins(pinned);
        batchBytes += pinned.getSerializedSize();
    }

    private void flush() throws IOException {
        if (batchBytes > 0) recovery.importSnapshot(batch.build());
        batch.clearEntries().clearPins();
        batchBytes = 0;
    }

    private void restoreSettings(RetentionState state) throws IOException {
        // The new cluster's initial window must not replace the saved one, even if that was none.
        recovery.configure(ConfigureRetentionRequest.newBuilder()
                .setRemoveRule(true)
                .setStrict(state.getStrict())
                .setReservePercent(state.getReservePercent())
                .build());
        long maxSeconds = recovery.status().getMaxWindowSeconds();
        for (RetentionRule rule : state.getRulesList()) {
            if (rule.getWindowSeconds() > maxSeconds) {
                reporter.warning("the retention window of " + rule.getPath() + " was shortened to "
                        + Duration.ofSeconds(maxSeconds).toHours() + "h, the maximum of this metadata store");
            }
            recovery.configure(ConfigureRetentionRequest.newBuilder()
                    .setPath(rule.getPath())
                    .setWindowSeconds(Math.min(rule.getWindowSeconds(), maxSeconds))
                    .build());
        }
        for (SnapshotSchedule schedule : state.getSchedulesList()) {
            if (filer.find(schedule.getPath()).isPresent()) recovery.schedule(schedule);
        }
    }
}
