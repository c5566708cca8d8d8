package dev.kelpfs.admin.files;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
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
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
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
import io.grpc.Context;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Administers the retention window, restores and snapshots through a filer. Thread-safe. Source: docs/undelete.md, Undelete and restore. */
public final class RecoveryClient {
    /** For calls that read the whole change log or all held records. */
    private static final Duration SCAN_TIMEOUT = Duration.ofHours(12);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long a restore is followed while its filer is unreachable. */
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(30);

    private final ServerRpc servers;
    private final Ticker ticker;
    private final ServerAddress filer;

    /** Receives items one by one. */
    @FunctionalInterface
    public interface Visitor<T> {
        void visit(T item) throws IOException;
    }

    public RecoveryClient(Admin admin, ServerAddress filer) {
        this(admin.channels(), admin.ticker(), filer);
    }

    public RecoveryClient(RpcChannels channels, Ticker ticker, ServerAddress filer) {
        this.servers = new ServerRpc(channels);
        this.ticker = ticker;
        this.filer = filer;
    }

    /** Returns a client for the administrator's current filer. */
    public static RecoveryClient of(Admin admin) throws ServerCallException {
        return new RecoveryClient(admin, admin.filer().address());
    }

    /** Returns a client for the first of a group's filers that responds. */
    public static RecoveryClient ofAny(RpcChannels channels, Ticker ticker, List<ServerAddress> filers)
            throws ServerCallException {
        for (int i = 0; ; i++) {
            RecoveryClient client = new RecoveryClient(channels, ticker, filers.get(i));
            try {
                client.requireResponse("connection check");
                return client;
            } catch (ServerCallException e) {
                if (i == filers.size() - 1) throw e;
            }
        }
    }

    /** Returns a warning if a filer has snapshots, which a copy of its entries does not include. */
    public static Optional<String> copyWarning(RpcChannels channels, ServerAddress filer) {
        RetentionState state;
        try {
            state = new ServerRpc(channels)
                    .call(
                            "retention status",
                            "filer",
                            filer,
                            MasterRpc.SHORT_TIMEOUT,
                            RecoveryGrpc::newBlockingStub,
                            stub -> stub.status(RecoveryStatusRequest.getDefaultInstance()))
                    .getState();
        } catch (ServerCallException e) {
            // The copy itself reports a filer that does not respond.
            return Optional.empty();
        }
        if (state.getSnapshotsCount() == 0) return Optional.empty();
        return Optional.of("only live files are copied, and not the " + state.getSnapshotsCount() + " snapshots");
    }

    /** Returns the settings, the snapshots and the held bytes. */
    public RecoveryStatus status() throws ServerCallException {
        return call("retention status", TIMEOUT, stub -> stub.status(RecoveryStatusRequest.getDefaultInstance()));
    }

    /** Like {@link #status}, but an empty status for a SeaweedFS filer, which holds nothing. */
    public RecoveryStatus statusIfSupported() throws ServerCallException {
        try {
            return status();
        } catch (ServerCallException e) {
            if (e.code() == Status.Code.UNIMPLEMENTED) return RecoveryStatus.getDefaultInstance();
            throw e;
        }
    }

    /** Like {@link #status}, and also computes the bytes that only one snapshot holds. */
    public RecoveryStatus statusWithSnapshotBytes() throws ServerCallException {
        return call(
                "snapshot listing",
                SCAN_TIMEOUT,
                stub -> stub.status(RecoveryStatusRequest.newBuilder()
                        .setSnapshotBytes(true)
                        .build()));
    }

    public void configure(ConfigureRetentionRequest request) throws ServerCallException {
        call("retention change", TIMEOUT, stub -> stub.configure(request));
    }

    /** Visits the chunks that are held although no entry references them, with the content of their manifests. */
    public void visitHeld(Visitor<FileChunk> visitor) throws IOException {
        RecoveryStatus status = statusIfSupported();
        if (status.getHeldCount() == 0 && status.getState().getSnapshotsCount() == 0) return;
        stream(
                "listing of held data",
                stub -> stub.listHeld(ListHeldRequest.getDefaultInstance()),
                HeldChunks::getChunksList,
                visitor);
    }

    /** Visits what a restore would do now. */
    public void plan(RestoreRequest request, Visitor<RestoreStep> visitor) throws IOException {
        stream("restore plan", stub -> stub.plan(request), RestoreSteps::getStepsList, visitor);
    }

    /** Starts a restore, which continues without this client. */
    public RestoreJob start(RestoreRequest request) throws ServerCallException {
        return call("restore", TIMEOUT, stub -> stub.restore(request));
    }

    public RestoreJob restore(long id) throws ServerCallException {
        return call(
                "restore status",
                TIMEOUT,
                stub -> stub.getRestore(RestoreId.newBuilder().setId(id).build()));
    }

    public RestoreJob cancel(long id) throws ServerCallException {
        return call(
                "cancellation of a restore",
                TIMEOUT,
                stub -> stub.cancelRestore(RestoreId.newBuilder().setId(id).build()));
    }

    /** Waits until a restore is done or has failed, also across a restart of the filer, or until the timeout. */
    public RestoreJob await(RestoreJob started, ProgressMeter progress, Duration timeout)
            throws ServerCallException, InterruptedException {
        RestoreJob job = started;
        long startNanos = ticker.nanos();
        long reachedNanos = startNanos;
        for (long shown = 0, shownBytes = 0; job.getPhase() != Phase.DONE && job.getPhase() != Phase.FAILED; ) {
            if (ticker.since(startNanos).compareTo(timeout) > 0) break;
            ticker.sleep(POLL_INTERVAL);
            try {
                job = restore(job.getId());
                reachedNanos = ticker.nanos();
            } catch (ServerCallException e) {
                if (ticker.nanos() - reachedNanos > OUTAGE_TIMEOUT.toNanos()) throw e;
            }
            long done = job.getCreated()
                    + job.getOverwritten()
                    + job.getRemoved()
                    + job.getKeptNewer()
                    + job.getLost()
                    + job.getRejected();
            progress.withTotal(job.getPlanned(), 0).add(done - shown, job.getBytes() - shownBytes);
            shown = done;
            shownBytes = job.getBytes();
        }
        return job;
    }

    /** Summarizes the state of a restore in one line. */
    public static String describe(RestoreJob job) {
        StringBuilder text = new StringBuilder(
                "restore " + job.getId() + " of " + job.getRequest().getPath() + " "
                        + job.getPhase().name().toLowerCase(Locale.ROOT) + ": " + job.getCreated() + " restored");
        if (job.getOverwritten() > 0)
            text.append(", ").append(job.getOverwritten()).append(" overwritten");
        if (job.getRemoved() > 0) text.append(", ").append(job.getRemoved()).append(" removed");
        if (job.getKeptNewer() > 0) text.append(", ").append(job.getKeptNewer()).append(" newer kept");
        if (job.getLost() > 0) text.append(", ").append(job.getLost()).append(" lost");
        if (job.getRejected() > 0) text.append(", ").append(job.getRejected()).append(" rejected");
        return job.getProblem().isEmpty() ? text.toString() : text + "; " + job.getProblem();
    }

    public PurgeResponse purge(String path) throws ServerCallException {
        return call(
                "purge",
                SCAN_TIMEOUT,
                stub -> stub.purge(PurgeRequest.newBuilder().setPath(path).build()));
    }

    public DirectorySnapshot createSnapshot(String path, String name) throws ServerCallException {
        return call(
                "snapshot creation",
                TIMEOUT,
                stub -> stub.createSnapshot(
                        SnapshotName.newBuilder().setPath(path).setName(name).build()));
    }

    public void deleteSnapshot(String path, String name) throws ServerCallException {
        call(
                "snapshot deletion",
                TIMEOUT,
                stub -> stub.deleteSnapshot(
                        SnapshotName.newBuilder().setPath(path).setName(name).build()));
    }

    public void schedule(SnapshotSchedule schedule) throws ServerCallException {
        call("snapshot schedule", TIMEOUT, stub -> stub.scheduleSnapshots(schedule));
    }

    public void diff(SnapshotDiffRequest request, Visitor<SnapshotDifference> visitor) throws IOException {
        stream("snapshot diff", stub -> stub.diffSnapshot(request), SnapshotDifferences::getDifferencesList, visitor);
    }

    /** Visits a snapshot's state of each path that has changed since. Fails if the snapshot is deleted meanwhile. */
    public void export(DirectorySnapshot snapshot, Visitor<PreservedEntry> visitor) throws IOException {
        stream("snapshot export", stub -> stub.exportSnapshot(snapshot), PreservedEntries::getEntriesList, visitor);
    }

    /** Writes states into a snapshot, and returns it. */
    public DirectorySnapshot importSnapshot(SnapshotImport request) throws ServerCallException {
        return call("snapshot import", TIMEOUT, stub -> stub.importSnapshot(request));
    }

    /** Sends a request that may take long, after checking that the filer responds. */
    private <A> A call(String operation, Duration timeout, Function<RecoveryGrpc.RecoveryBlockingStub, A> call)
            throws ServerCallException {
        requireResponse(operation);
        return send(operation, timeout, call);
    }

    private void requireResponse(String operation) throws ServerCallException {
        servers.filer(
                operation,
                filer,
                MasterRpc.SHORT_TIMEOUT,
                stub -> stub.getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
    }

    private <A> A send(String operation, Duration timeout, Function<RecoveryGrpc.RecoveryBlockingStub, A> call)
            throws ServerCallException {
        return servers.call(operation, "filer", filer, timeout, RecoveryGrpc::newBlockingStub, call);
    }

    private <M, T> void stream(
            String operation,
            Function<RecoveryGrpc.RecoveryBlockingStub, Iterator<M>> call,
            Function<M, List<T>> items,
            Visitor<T> visitor)
            throws IOException {
        // Closing the context ends the call if the visitor fails.
        try (Context.CancellableContext context = Context.current().withCancellation()) {
            Iterator<M> messages;
            Context outer = context.attach();
            try {
                messages = call(operation, SCAN_TIMEOUT, call);
            } finally {
                context.detach(outer);
            }
            while (send(operation, SCAN_TIMEOUT, _ -> messages.hasNext())) {
                for (T item : items.apply(messages.next())) visitor.visit(item);
            }
        }
    }
}
