package dev.kelpfs.csi;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.files.Edit;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreRequest;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Volume snapshots, which are the filer's directory snapshots. An id is the path at which the snapshot can be read. Thread-safe. */
final class Snapshots {
    /** The attribute of a restored volume that holds the id of the running restore, or {@link #COMPLETE}. */
    private static final String RESTORE = "Kelp-Csi-Restore";

    private static final String COMPLETE = "complete";
    /** Shorter than the provisioner's deadline for a call. */
    private static final Duration RESTORE_WAIT = Duration.ofSeconds(5);

    private final FilerClient filer;
    private final CsiDriver.Administration cluster;

    Snapshots(FilerClient filer, CsiDriver.Administration cluster) {
        this.filer = filer;
        this.cluster = cluster;
    }

    static String id(DirectorySnapshot snapshot) {
        return snapshot.getPath() + "/.snapshot/" + snapshot.getName();
    }

    private Optional<DirectorySnapshot> find(Predicate<DirectorySnapshot> matches) throws IOException {
        try (Admin admin = cluster.connect()) {
            return RecoveryClient.of(admin).status().getState().getSnapshotsList().stream()
                    .filter(matches)
                    .findFirst();
        }
    }

    DirectorySnapshot require(String id) throws IOException, StatusException {
        return find(each -> id(each).equals(id))
                .orElseThrow(() -> Calls.failure(Status.NOT_FOUND, "snapshot " + id + " does not exist"));
    }

    void requireNone(EntryPath volume) throws IOException, StatusException {
        Optional<DirectorySnapshot> snapshot = find(each -> each.getPath().equals(volume.toString()));
        if (snapshot.isPresent())
            throw Calls.failure(Status.FAILED_PRECONDITION, "the volume still has the snapshot " + id(snapshot.get()));
    }

    DirectorySnapshot create(EntryPath volume, String name) throws IOException, StatusException {
        Optional<DirectorySnapshot> existing = find(each -> each.getName().equals(name));
        if (existing.isPresent()) {
            if (existing.get().getPath().equals(volume.toString())) return existing.get();
            throw Calls.failure(Status.ALREADY_EXISTS, "another volume has the snapshot " + id(existing.get()));
        }
        try (Admin admin = cluster.connect()) {
            return RecoveryClient.of(admin).createSnapshot(volume.toString(), name);
        }
    }

    void delete(String id) throws IOException {
        Optional<DirectorySnapshot> snapshot = find(each -> id(each).equals(id));
        if (snapshot.isEmpty()) return;
        try (Admin admin = cluster.connect()) {
            RecoveryClient.of(admin)
                    .deleteSnapshot(snapshot.get().getPath(), snapshot.get().getName());
        }
    }

    /**
     * Copies a snapshot into a new volume. The filers do the work, and the volume records its progress, so a repeated call
     * resumes waiting.
     *
     * @throws StatusException ABORTED while the copy is running
     */
    void restore(String id, EntryPath volume)
            throws IOException, StatusException, CommandException, InterruptedException {
        String state = filer.find(volume.toString())
                .map(entry -> Buckets.text(entry, RESTORE))
                .orElse("");
        if (state.equals(COMPLETE)) return;
        try (Admin admin = cluster.connect()) {
            RecoveryClient recovery = RecoveryClient.of(admin);
            RestoreJob job;
            if (state.isEmpty()) {
                DirectorySnapshot source = require(id);
                job = recovery.start(RestoreRequest.newBuilder()
                        .setPath(source.getPath())
                        .setSnapshot(source.getName())
                        .setTarget(volume.toString())
                        .build());
                record(volume, Long.toString(job.getId()));
            } else {
                job = recovery.restore(Long.parseLong(state));
            }
            job = recovery.await(job, ProgressMeter.NONE, RESTORE_WAIT);
            if (job.getPhase() != RestoreJob.Phase.DONE && job.getPhase() != RestoreJob.Phase.FAILED)
                throw Calls.failure(Status.ABORTED, RecoveryClient.describe(job));
            boolean isComplete = job.getPhase() == RestoreJob.Phase.DONE && job.getLost() + job.getRejected() == 0;
            record(volume, isComplete ? COMPLETE : "");
            if (!isComplete) throw Calls.failure(Status.INTERNAL, RecoveryClient.describe(job));
        }
    }

    private void record(EntryPath volume, String state) throws IOException, CommandException {
        Edit.apply(filer, volume, entries -> {
            Entry entry = entries.find(volume).orElseThrow(() -> new CommandException(volume + " was deleted"));
            entries.put(
                    volume,
                    entry.toBuilder()
                            .putExtended(RESTORE, ByteString.copyFromUtf8(state))
                            .build());
            return state;
        });
    }
}
