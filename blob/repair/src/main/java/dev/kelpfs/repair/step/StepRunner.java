package dev.kelpfs.repair.step;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.volume.VolumeCopyRequest;
import dev.kelpfs.wire.volume.VolumeCopyResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeSyncStatusRequest;
import dev.kelpfs.wire.volume.VolumeTailReceiverRequest;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Runs individual steps of a plan. Thread-safe; steps for different volumes may run concurrently. */
public final class StepRunner {
    /**
     * Maximum number of digest comparisons after a copy. In-flight writes can make in-sync replicas appear to differ.
     */
    private static final int MAX_COMPARISONS = 5;

    private static final int IDLE_SECONDS = 1;

    private final VolumeServers servers;
    private final VolumeDigests digests;
    private final ReplicaReconciler reconciler;
    private final VolumeIdCollisions collisions;
    private final RandomGenerator random;
    private final Ticker ticker;
    private final LongSupplier bytesPerSecond;

    /**
     * Creates a runner.
     *
     * @param random must be thread-safe
     * @param bytesPerSecond rate limit per copy; 0 uses the target server's limit
     */
    public StepRunner(RpcChannels channels, RandomGenerator random, Ticker ticker, long bytesPerSecond) {
        this(channels, random, ticker, () -> bytesPerSecond);
    }

    /** Creates a runner with a variable rate limit. Each copy uses the limit in effect when it starts. */
    public StepRunner(RpcChannels channels, RandomGenerator random, Ticker ticker, LongSupplier bytesPerSecond) {
        this.random = random;
        this.ticker = ticker;
        this.servers = new VolumeServers(channels);
        this.digests = new VolumeDigests(channels, random);
        this.reconciler = new ReplicaReconciler(channels, random);
        this.collisions = new VolumeIdCollisions(channels, random);
        this.bytesPerSecond = bytesPerSecond;
    }

    /**
     * Runs a step.
     *
     * @param mayContinue checked before a replica is deleted; returns false if the admin lock is lost. The preceding
     *     copy may have taken hours, during which another administrator may have deleted the other replica
     * @param progress called with the number of bytes the target has received
     * @return a human-readable result
     * @throws StepFailedException on failure; existing replicas are kept
     */
    public String run(VolumeStep step, BooleanSupplier mayContinue, LongConsumer progress) throws StepFailedException {
        return run(step, mayContinue, progress, new Cancellation());
    }

    /**
     * Runs a cancellable step.
     *
     * @param cancellation cancels the copy, which fails the step unless the copy had already completed
     */
    public String run(VolumeStep step, BooleanSupplier mayContinue, LongConsumer progress, Cancellation cancellation)
            throws StepFailedException {
        return switch (step) {
            case VolumeStep.Add add -> add(add, progress, cancellation);
            case VolumeStep.Move move -> move(move, mayContinue, progress, cancellation);
            case VolumeStep.Trim trim -> trim(trim, mayContinue);
            case VolumeStep.Stuck stuck -> throw new StepFailedException(stuck.describe());
        };
    }

    private String add(VolumeStep.Add step, LongConsumer progress, Cancellation cancellation)
            throws StepFailedException {
        ServerAddress source = step.source().server().address();
        ServerAddress target = step.target().address();
        VolumeDigest digest =
                copy(step.volume().id(), step.source(), target, step.source().diskType(), progress, cancellation);
        return "volume " + step.volume().id() + " is in sync on " + source + " and " + target + ": " + digest;
    }

    /**
     * Moves a replica. The source is frozen during the move, so that the new replica misses no writes. After a crash
     * both replicas may remain, and {@code volume.fix.replication} removes the read-only source.
     */
    private String move(
            VolumeStep.Move step, BooleanSupplier mayContinue, LongConsumer progress, Cancellation cancellation)
            throws StepFailedException {
        VolumeId volume = step.volume().id();
        ServerAddress source = step.source().server().address();
        ServerAddress target = step.target().address();

        if (!step.isWithinServer() && isOn(volume, target))
            throw new StepFailedException(
                    "volume " + volume + " already exists on " + target + "; the plan is stale and must be recomputed");
        try (SourceFreeze freeze = SourceFreeze.acquire(servers, ticker, volume, source, random.nextLong())) {
            VolumeDigest digest;
            try {
                digest = copy(volume, step.source(), target, step.diskType(), progress, cancellation);
            } catch (StepFailedException e) {
                throw rollBack(step, freeze, mayContinue, e);
            }
            // The copy has replaced the frozen volume.
            if (step.isWithinServer())
                return "moved volume " + volume + " to a " + step.diskType().readable() + " disk of " + target + ": "
                        + digest;
            requireLock(mayContinue, volume, source);
            // After a restart, the source may have accepted writes. Both replicas are then left for repair to merge.
            freeze.confirm();
            delete(volume, source);
            return "moved volume " + volume + " from " + source + " to " + target + ": " + digest;
        }
    }

    /**
     * Rolls back a move: deletes the replica on the target and releases the source.
     *
     * @return the failure to report
     */
    private StepFailedException rollBack(
            VolumeStep.Move step, SourceFreeze freeze, BooleanSupplier mayContinue, StepFailedException cause) {
        VolumeId volume = step.volume().id();
        ServerAddress source = step.source().server().address();
        ServerAddress target = step.target().address();
        try {
            boolean isCopied = !step.isWithinServer() && isOn(volume, target);
            // A new holder of the lock may rely on the copy, or on a read-only mark for a move of its own.
            if (isCopied || !freeze.isLeased()) requireLock(mayContinue, volume, target);
            // A copy that has grown has accepted a write or a deletion, so repair must merge the two.
            if (isCopied && datBytes(volume, target) > datBytes(volume, source))
                throw new StepFailedException("volume " + volume + " has already been modified on " + target);
            if (isCopied) delete(volume, target);
            freeze.release();
            return cause;
        } catch (StepFailedException e) {
            StepFailedException failure = freeze.isLeased()
                    ? cause
                    : new StepFailedException(
                            cause.getMessage() + "; volume " + volume + " stays read-only on " + source
                                    + " until you run volume.fix.replication -apply and, if it is still there, volume.mark -node="
                                    + source + " -volumeId=" + volume + " -writable",
                            cause.getCause());
            failure.addSuppressed(e);
            return failure;
        }
    }

    private VolumeDigest copy(
            VolumeId volume,
            VolumeReplica from,
            ServerAddress target,
            DiskType diskType,
            LongConsumer progress,
            Cancellation cancellation)
            throws StepFailedException {
        ServerAddress source = from.server().address();
        if (!target.equals(source) && isOn(volume, target))
            throw new StepFailedException(
                    "volume " + volume + " already exists on " + target + "; the plan is stale and must be recomputed");
        VolumeCopyRequest request = VolumeCopyRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setSourceDataNode(source.withBothPorts())
                .setDiskType(diskType.readable())
                .setIoBytePerSecond(bytesPerSecond.getAsLong())
                .build();
        try {
            long lastAppend = cancellation.runCancellable(() -> servers.invoke(
                    "copy volume " + volume + " from " + source,
                    target,
                    VolumeServers.LONG_TIMEOUT,
                    stub -> receive(stub.volumeCopy(request), progress)));
            // Deletions from a tiered volume append no records, so they cannot be tailed.
            return from.tiered() ? reconcile(volume, source, target) : catchUp(volume, source, target, lastAppend);
        } catch (StepFailedException e) {
            if (!cancellation.isCancelled() || target.equals(source) || !isOn(volume, target)) throw e;
            // The copy completed before it could be cancelled, and may be missing later writes.
            return reconcile(volume, source, target);
        }
    }

    private VolumeDigest reconcile(VolumeId volume, ServerAddress source, ServerAddress target)
            throws StepFailedException {
        ReplicaReconciler.Result result =
                reconciler.reconcile(volume, List.of(source, target), ReplicaReconciler.Mode.RECONCILE);
        if (!result.equal()) throw new StepFailedException(result.text());
        return digests.of(volume, target);
    }

    /**
     * Consumes the copy's progress stream.
     *
     * @return the append time of the last record copied
     */
    private static long receive(Iterator<VolumeCopyResponse> responses, LongConsumer progress) {
        long last = 0;
        while (responses.hasNext()) {
            VolumeCopyResponse message = responses.next();
            last = Math.max(last, message.getLastAppendAtNs());
            if (message.getProcessedBytes() > 0) progress.accept(message.getProcessedBytes());
        }
        return last;
    }

    /** Tails the source, applying the changes made since the copy until the new replica is in sync. */
    private VolumeDigest catchUp(VolumeId volume, ServerAddress source, ServerAddress target, long sinceEpochNanos)
            throws StepFailedException {
        VolumeTailReceiverRequest request = VolumeTailReceiverRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setSourceVolumeServer(source.withBothPorts())
                .setSinceNs(sinceEpochNanos)
                .setIdleTimeoutSeconds(IDLE_SECONDS)
                .build();
        for (int comparison = 0; ; comparison++) {
            // Data files are append-only, so equal sizes prove that nothing has changed since the copy, not even a
            // same-length overwrite.
            boolean complete = comparison > 0 || datBytes(volume, source) == datBytes(volume, target);
            VolumeDigest sourceDigest = digests.of(volume, source);
            VolumeDigest targetDigest = digests.of(volume, target);
            if (complete && VolumeDigest.areEqual(List.of(sourceDigest, targetDigest))) return targetDigest;
            if (comparison == MAX_COMPARISONS) {
                throw new StepFailedException(
                        "volume " + volume + " was copied but its replicas differ: " + source + " has " + sourceDigest
                                + ", " + target + " has " + targetDigest + "; run volume.check.disk to reconcile them");
            }
            servers.invoke(
                    "tail volume " + volume + " on " + source,
                    target,
                    VolumeServers.LONG_TIMEOUT,
                    stub -> stub.volumeTailReceiver(request));
        }
    }

    private long datBytes(VolumeId volume, ServerAddress server) throws StepFailedException {
        VolumeSyncStatusRequest request =
                VolumeSyncStatusRequest.newBuilder().setVolumeId(volume.bits()).build();
        return servers.invoke(
                        "report the status of volume " + volume,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeSyncStatus(request))
                .getTailOffset();
    }

    private String trim(VolumeStep.Trim step, BooleanSupplier mayContinue) throws StepFailedException {
        VolumeId volume = step.volume().id();
        ServerAddress surplus = step.surplus().server().address();
        collisions.requireNone(
                volume,
                step.volume().servers().stream().map(StorageServer::address).toList(),
                true);
        List<ServerAddress> kept =
                step.kept().stream().map(replica -> replica.server().address()).toList();
        merge(volume, surplus, kept);
        new ReplicaScrubs(servers, volume).requireDispensable(surplus, kept);
        // The scrub takes a while, and the surplus replica still accepts writes.
        merge(volume, surplus, kept);
        requireLock(mayContinue, volume, surplus);
        delete(volume, surplus);
        return "removed volume " + volume + " from " + surplus + "; "
                + step.kept().size() + " replicas remain";
    }

    private void merge(VolumeId volume, ServerAddress surplus, List<ServerAddress> kept) throws StepFailedException {
        for (ServerAddress other : kept) {
            if (VolumeDigest.areEqual(digests.ofReplicas(volume, List.of(surplus, other)))) continue;
            // After a crash, the surplus replica may hold a file or a deletion that never reached the other replicas.
            reconciler.copyMissingFiles(volume, surplus, other);
            reconciler.copyDeletions(volume, surplus, other);
            compare(volume, surplus, other);
        }
    }

    private static void requireLock(BooleanSupplier mayContinue, VolumeId volume, ServerAddress server)
            throws StepFailedException {
        if (mayContinue.getAsBoolean()) return;
        throw new StepFailedException(
                "admin lock lost; volume " + volume + " was not deleted from " + server + ". Run the command again");
    }

    private void delete(VolumeId volume, ServerAddress server) throws StepFailedException {
        VolumeDeleteRequest request = VolumeDeleteRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setKeepRemoteData(true)
                .build();
        servers.invoke(
                "delete volume " + volume, server, VolumeServers.LONG_TIMEOUT, stub -> stub.volumeDelete(request));
    }

    /**
     * Checks that the surplus replica is safe to delete.
     *
     * @throws StepFailedException if the surplus replica has a file that the kept replica has neither stored nor
     *     deleted
     */
    private void compare(VolumeId volume, ServerAddress surplus, ServerAddress kept) throws StepFailedException {
        ReplicaReconciler.MissingFiles missing = reconciler.missingFiles(volume, surplus, kept);
        if (missing.count() == 0) return;
        throw new StepFailedException("not removing volume " + volume + " from " + surplus + ": " + missing.count()
                + " of its files are missing on " + kept
                + (missing.files().isEmpty()
                        ? ""
                        : " (for example key "
                                + new NeedleKey(missing.files().getFirst().keyBits()) + ")")
                + "; run volume.check.disk to reconcile the replicas");
    }

    private boolean isOn(VolumeId volume, ServerAddress server) throws StepFailedException {
        try {
            digests.of(volume, server);
            return true;
        } catch (StepFailedException failure) {
            if (ErrorCode.of(failure) == ErrorCode.VOLUME_NOT_FOUND) return false;
            throw failure;
        }
    }
}
