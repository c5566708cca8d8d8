package dev.kelpfs.filer.rpc;

import com.google.protobuf.MessageLite;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.recovery.ItemVisitor;
import dev.kelpfs.namespace.recovery.Recovery;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.HeldChunks;
import dev.kelpfs.wire.kelp.ListHeldRequest;
import dev.kelpfs.wire.kelp.PreservedEntries;
import dev.kelpfs.wire.kelp.PreservedEntry;
import dev.kelpfs.wire.kelp.PurgeRequest;
import dev.kelpfs.wire.kelp.PurgeResponse;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.kelp.RestoreId;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.RestoreStep;
import dev.kelpfs.wire.kelp.RestoreSteps;
import dev.kelpfs.wire.kelp.RetentionState;
import dev.kelpfs.wire.kelp.SnapshotDiffRequest;
import dev.kelpfs.wire.kelp.SnapshotDifference;
import dev.kelpfs.wire.kelp.SnapshotDifferences;
import dev.kelpfs.wire.kelp.SnapshotImport;
import dev.kelpfs.wire.kelp.SnapshotName;
import dev.kelpfs.wire.kelp.SnapshotSchedule;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The {@code kelp_pb.Recovery} gRPC service. Thread-safe. */
public final class RecoveryCalls extends RecoveryGrpc.RecoveryImplBase {
    private static final int MESSAGE_BYTES = 32 << 10;

    private final Recovery recovery;
    private final Executor threads;

    /**
     * Creates the service.
     *
     * @param threads runs the streaming calls
     */
    public RecoveryCalls(Recovery recovery, Executor threads) {
        this.recovery = recovery;
        this.threads = threads;
    }

    @Override
    public void status(RecoveryStatusRequest request, StreamObserver<RecoveryStatus> out) {
        CallCompletion.respond(out, () -> recovery.status(request));
    }

    @Override
    public void configure(ConfigureRetentionRequest request, StreamObserver<RetentionState> out) {
        CallCompletion.respond(out, () -> recovery.configure(request));
    }

    @Override
    public void listHeld(ListHeldRequest request, StreamObserver<HeldChunks> out) {
        this.<FileChunk, HeldChunks>stream(
                out, chunks -> HeldChunks.newBuilder().addAllChunks(chunks).build(), recovery::visitHeld);
    }

    @Override
    public void plan(RestoreRequest request, StreamObserver<RestoreSteps> out) {
        this.<RestoreStep, RestoreSteps>stream(
                out,
                steps -> RestoreSteps.newBuilder().addAllSteps(steps).build(),
                visitor -> recovery.restores().plan(request, visitor));
    }

    @Override
    public void restore(RestoreRequest request, StreamObserver<RestoreJob> out) {
        CallCompletion.respond(out, () -> recovery.restores().start(request));
    }

    @Override
    public void getRestore(RestoreId request, StreamObserver<RestoreJob> out) {
        CallCompletion.respond(out, () -> recovery.restores().get(request.getId()));
    }

    @Override
    public void cancelRestore(RestoreId request, StreamObserver<RestoreJob> out) {
        CallCompletion.respond(out, () -> recovery.restores().cancel(request.getId()));
    }

    @Override
    public void purge(PurgeRequest request, StreamObserver<PurgeResponse> out) {
        CallCompletion.respond(out, () -> recovery.purge(EntryPath.parse(request.getPath())));
    }

    @Override
    public void createSnapshot(SnapshotName request, StreamObserver<DirectorySnapshot> out) {
        CallCompletion.respond(
                out, () -> recovery.snapshots().create(EntryPath.parse(request.getPath()), request.getName()));
    }

    @Override
    public void deleteSnapshot(SnapshotName request, StreamObserver<DirectorySnapshot> out) {
        CallCompletion.respond(
                out, () -> recovery.snapshots().delete(EntryPath.parse(request.getPath()), request.getName()));
    }

    @Override
    public void scheduleSnapshots(SnapshotSchedule request, StreamObserver<RetentionState> out) {
        CallCompletion.respond(out, () -> recovery.snapshots().schedule(request));
    }

    @Override
    public void diffSnapshot(SnapshotDiffRequest request, StreamObserver<SnapshotDifferences> out) {
        this.<SnapshotDifference, SnapshotDifferences>stream(
                out,
                found -> SnapshotDifferences.newBuilder()
                        .addAllDifferences(found)
                        .build(),
                visitor -> recovery.snapshots().diff(request, visitor));
    }

    @Override
    public void exportSnapshot(DirectorySnapshot request, StreamObserver<PreservedEntries> out) {
        this.<PreservedEntry, PreservedEntries>stream(
                out,
                entries -> PreservedEntries.newBuilder().addAllEntries(entries).build(),
                visitor -> recovery.transfer().export(request.getId(), visitor));
    }

    @Override
    public void importSnapshot(SnapshotImport request, StreamObserver<DirectorySnapshot> out) {
        CallCompletion.respond(out, () -> recovery.transfer().apply(request));
    }

    private interface Source<T> {
        void visit(ItemVisitor<T> visitor) throws NamespaceException, IOException;
    }

    private <T extends MessageLite, M> void stream(
            StreamObserver<M> out, Function<List<T>, M> message, Source<T> source) {
        StreamingResponse<M> stream = CallCompletion.sender(out);
        threads.execute(() -> CallCompletion.stream(stream, responses -> {
            List<T> items = new ArrayList<>();
            int[] bytes = new int[1];
            source.visit(item -> {
                items.add(item);
                bytes[0] += item.getSerializedSize();
                if (bytes[0] < MESSAGE_BYTES) return;
                bytes[0] = 0;
                responses.send(message.apply(items));
                items.clear();
            });
            if (!items.isEmpty()) responses.send(message.apply(items));
        }));
    }
}
