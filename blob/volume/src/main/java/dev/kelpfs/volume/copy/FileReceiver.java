package dev.kelpfs.volume.copy;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.wire.volume.ReceiveFileInfo;
import dev.kelpfs.wire.volume.ReceiveFileRequest;
import dev.kelpfs.wire.volume.ReceiveFileResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores one volume file uploaded by a client. The file gets its final name once it is complete and synced; an
 * incomplete upload is deleted. Errors are reported in the response, as in SeaweedFS. One instance per call.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes.
 */
final class FileReceiver implements StreamObserver<ReceiveFileRequest> {
    private static final Pattern SUFFIX = Pattern.compile("\\.[A-Za-z0-9]+");
    /** Extensions of the files that a mounted volume uses, which must not be replaced. */
    private static final Set<String> IN_USE = Set.of(".dat", ".idx", ".vif", ".cpd", ".cpx", ".cpc", ".note");

    private final Store store;
    private final StagedVolumes staged;
    private final Disk disk;
    private final StreamObserver<ReceiveFileResponse> out;
    private @Nullable DiskFile file;
    private @Nullable Path path;
    private long bytes;
    private String problem = "";

    FileReceiver(Store store, StagedVolumes staged, Disk disk, StreamObserver<ReceiveFileResponse> out) {
        this.store = store;
        this.staged = staged;
        this.disk = disk;
        this.out = out;
    }

    @Override
    public void onNext(ReceiveFileRequest message) {
        if (!problem.isEmpty()) return;
        try {
            switch (message.getDataCase()) {
                case INFO -> begin(message.getInfo());
                case FILE_CONTENT -> write(message);
                case DATA_NOT_SET -> problem = "unknown message type";
            }
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (!problem.isEmpty()) abort();
    }

    private void begin(ReceiveFileInfo info) throws IOException {
        if (file != null) {
            problem = "only one file is allowed per call; send each file in a separate call";
            return;
        }
        Optional<Path> destination = destination(info);
        if (destination.isEmpty()) return;
        path = destination.get();
        disk.delete(staged(destination.get()));
        file = disk.open(staged(destination.get()), Open.CREATE_NEW);
    }

    private static Path staged(Path path) {
        return path.resolveSibling(path.getFileName() + ".tmp");
    }

    /** Chooses the destination path, or returns empty if the file is rejected. */
    private Optional<Path> destination(ReceiveFileInfo info) throws IOException {
        VolumeName name;
        try {
            name = new VolumeName(new CollectionName(info.getCollection()), new VolumeId(info.getVolumeId()));
        } catch (IllegalArgumentException e) {
            problem = String.valueOf(e.getMessage());
            return Optional.empty();
        }
        if (!SUFFIX.matcher(info.getExt()).matches()) {
            problem = "extension must be a dot followed by letters or digits, got \"" + info.getExt() + "\"";
        } else if (info.getIsEcVolume()) {
            if (store.shards().volume(name.id()).isPresent())
                problem = "ec volume " + name.id() + " is mounted; unmount it first";
            else if (info.getDiskId() < 0 || info.getDiskId() >= store.shards().disks())
                problem = "invalid disk_id " + info.getDiskId();
            else
                return Optional.of(
                        store.shards().directoryFor(name, diskId(info)).resolve(name + info.getExt()));
        } else {
            Optional<Volume> volume = store.volume(name.id());
            if (volume.isEmpty() && !info.getDiskType().isEmpty()) {
                return Optional.of(
                        staged.stagingPath(name, info.getExt(), new DiskType(info.getDiskType()), info.getFileSize()));
            }
            if (volume.isEmpty()) problem = "not found volume id " + name.id();
            else if (IN_USE.contains(info.getExt()))
                problem = "volume " + name.id() + " is mounted and its " + info.getExt() + " file is in use";
            else
                return Optional.of(volume.get()
                        .files()
                        .dataDirectory()
                        .resolve(volume.get().files().name() + info.getExt()));
        }
        return Optional.empty();
    }

    private static OptionalInt diskId(ReceiveFileInfo info) {
        return info.getDiskId() == 0 ? OptionalInt.empty() : OptionalInt.of(info.getDiskId());
    }

    private void write(ReceiveFileRequest message) throws IOException {
        if (file == null) {
            problem = "file info must be sent first";
            return;
        }
        file.write(message.getFileContent().asReadOnlyByteBufferList().toArray(new ByteBuffer[0]), bytes);
        bytes += message.getFileContent().size();
    }

    @Override
    public void onCompleted() {
        if (problem.isEmpty() && path == null) problem = "file info must be sent first";
        if (problem.isEmpty()) finish();
        ReceiveFileResponse.Builder response = ReceiveFileResponse.newBuilder().setError(problem);
        out.onNext(problem.isEmpty() ? response.setBytesWritten(bytes).build() : response.build());
        out.onCompleted();
    }

    private void finish() {
        DiskFile complete = file;
        Path name = path;
        if (complete == null || name == null) return;
        try {
            complete.sync();
            complete.close();
            disk.rename(staged(name), name);
            disk.syncDirectory(Objects.requireNonNull(name.toAbsolutePath().getParent()));
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
            abort();
        }
    }

    /** Called when the client disconnects. */
    @Override
    public void onError(Throwable error) {
        abort();
    }

    private void abort() {
        try {
            if (file != null) file.close();
            if (path != null) disk.delete(staged(path));
        } catch (IOException e) {
            if (problem.isEmpty()) problem = String.valueOf(e.getMessage());
        }
    }
}
