package dev.kelpfs.csi;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.csi.StageRequest;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes that are mounted on this node, each by its own process. A file records each one, so that the next driver
 * process starts their mount processes again. Thread-safe, if calls for one volume do not overlap.
 */
final class StagedVolumes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StagedVolumes.class);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(45);
    private static final int MAX_RECORD_BYTES = 1 << 20;
    private static final String SUFFIX = ".volume";

    private final CsiDriver.NodeOptions options;
    private final FilerClient filer;
    private final Disk disk;
    private final Path records;
    private final Disk.DiskLock lock;
    private final Map<Path, MountProcess> mounts = new ConcurrentHashMap<>();

    private StagedVolumes(CsiDriver.NodeOptions options, FilerClient filer, Disk disk) throws IOException {
        this.options = options;
        this.filer = filer;
        this.disk = disk;
        this.records = options.stateDirectory().resolve("staged");
        disk.createPrivateDirectory(records);
        // Two processes must never serve one kernel connection.
        this.lock = disk.lock(options.stateDirectory().resolve("lock"), "weed csi");
    }

    /** Resumes the volumes that are still mounted, without waiting for them. After a reboot, there are none. */
    static StagedVolumes open(CsiDriver.NodeOptions options, FilerClient filer, Disk disk) throws IOException {
        StagedVolumes volumes = new StagedVolumes(options, filer, disk);
        for (String name : disk.list(volumes.records)) {
            if (!name.endsWith(SUFFIX)) continue;
            Path record = volumes.records.resolve(name);
            try {
                StageRequest request = StageRequest.parseFrom(disk.read(record, MAX_RECORD_BYTES));
                if (MountTable.device(staging(request)).isPresent()) volumes.start(request);
                else disk.delete(record);
            } catch (IOException | StatusException e) {
                LOG.error("cannot resume the volume in {}: {}", record, e.getMessage());
            }
        }
        return volumes;
    }

    private static Path staging(StageRequest request) {
        return Path.of(request.getStagingTargetPath()).normalize();
    }

    private Path record(Path staging) {
        return records.resolve(VolumeSettings.safeName(staging.toString()) + SUFFIX);
    }

    private MountProcess start(StageRequest request) throws StatusException {
        List<String> command = new ArrayList<>(options.mountCommand());
        // Applications see an outage of the filers, such as an upgrade, as a pause.
        command.addAll(List.of("-umask=000", "-readRetryTime=60s"));
        command.addAll(VolumeSettings.flags(request.getVolumeContextMap()));
        for (String option : request.getVolumeCapability().getMount().getMountFlagsList())
            options.mountFlag().apply(option).ifPresent(command::add);
        command.addAll(List.of(
                "-filer.path=" + request.getVolumeId(),
                "-dir=" + staging(request),
                "-keeper=" + options.stateDirectory().resolve("keeper/keeper.sock"),
                "-cacheDirWrite=" + options.stateDirectory().resolve("spool")));
        MountProcess mount = MountProcess.start(request.getVolumeId(), command);
        mounts.put(staging(request), mount);
        return mount;
    }

    /** Mounts a volume unless it is mounted, and returns the mount's device numbers. */
    String stage(StageRequest request) throws StatusException, IOException, InterruptedException {
        Path staging = staging(request);
        MountProcess mount = mounts.get(staging);
        if (mount == null) mount(request);
        else mount.awaitServing();
        // Otherwise a pod would write to the node's disk.
        return MountTable.device(staging).orElseThrow(() -> new IOException(staging + " is not mounted"));
    }

    private void mount(StageRequest request) throws StatusException, IOException, InterruptedException {
        Path staging = staging(request);
        EntryPath directory = VolumeSettings.directory(filer, request.getVolumeId());
        boolean isShared = request.containsVolumeContext(VolumeSettings.PATH);
        if (isShared) directory = EntryPath.parse(request.getVolumeContextOrThrow(VolumeSettings.PATH));
        // With a doubled slash by mistake, /buckets//pictures would expose all buckets.
        else if (request.getVolumeId().contains(VolumeSettings.SHARED))
            throw Calls.invalid("expected a volume handle without a double slash, got " + request.getVolumeId());
        // A mount would create the directory, and so hide a wrong volumeHandle or a deleted volume.
        else if (filer.find(directory.toString()).isEmpty())
            throw Calls.failure(Status.NOT_FOUND, "volume " + directory + " does not exist");
        StageRequest resolved =
                request.toBuilder().setVolumeId(directory.toString()).build();
        if (MountTable.device(staging).isEmpty()) disk.createDirectories(staging);
        disk.replace(record(staging), resolved.toByteString().asReadOnlyByteBuffer());
        try {
            start(resolved).awaitServing();
        } catch (IOException e) {
            MountProcess failed = mounts.get(staging);
            if (failed != null) failed.terminate();
            unstage(staging);
            throw e;
        }
    }

    /** Unmounts a volume if it is mounted, and waits until its writes are committed or spooled. */
    void unstage(Path staging) throws IOException, InterruptedException {
        MountProcess mount = mounts.get(staging);
        if (mount != null) mount.retire();
        MountTable.unmount(staging);
        // The process exits when the kernel ends the connection, which any leftover reference to the mount prevents.
        if (mount != null && !mount.awaitExit(EXIT_TIMEOUT)) {
            mount.terminate();
            if (!mount.awaitExit(EXIT_TIMEOUT))
                throw new IOException("the mount process of " + staging + " has not exited");
        }
        mounts.remove(staging);
        disk.delete(record(staging));
    }

    /** Stops the mount processes, and leaves their directories mounted for the next driver process. */
    @Override
    public void close() throws IOException {
        mounts.values().forEach(MountProcess::terminate);
        try (lock) {
            for (MountProcess mount : mounts.values()) mount.awaitExit(EXIT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
