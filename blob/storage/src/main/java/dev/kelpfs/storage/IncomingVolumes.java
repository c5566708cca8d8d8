package dev.kelpfs.storage;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.IncomingFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The replicas that a store is receiving, and their target directories. Guarded by the store's monitor. */
final class IncomingVolumes {
    private final Store store;
    private final List<DataDirectory> directories;
    private final Map<VolumeId, IncomingVolume> incoming = new HashMap<>();

    IncomingVolumes(Store store, List<DataDirectory> directories) {
        this.store = store;
        this.directories = directories;
    }

    boolean has(VolumeId id) {
        return incoming.containsKey(id);
    }

    /** Records that volumes were deleted, so that in-flight copies do not resurrect them. */
    void deleted(Predicate<VolumeName> filter) {
        incoming.values().stream()
                .filter(volume -> filter.test(volume.files().name()))
                .forEach(IncomingVolume::deleted);
    }

    void ended(IncomingVolume volume) {
        if (!incoming.remove(volume.id(), volume)) return;
        store.volume(volume.id()).ifPresent(old -> old.setBeingReplaced(false));
    }

    ReceiveResult receive(
            VolumeName name, DiskType type, long bytes, long sizeLimitBytes, boolean preallocating, boolean isDecoded)
            throws IOException {
        if (has(name.id()))
            return new ReceiveResult.Conflict("this server is already receiving a copy of volume " + name.id());
        Optional<Volume> old = store.volume(name.id());
        for (DataDirectory directory : directories) {
            for (VolumeName found : directory.find(name.id())) {
                if (old.isPresent() && found.equals(old.get().files().name())) continue;
                if (isDecoded
                        && found.equals(name)
                        && !directory.disk().exists(directory.files(name).dat())) continue;
                Optional<String> remains = VolumeOpener.describeFiles(directory.disk(), directory.files(found));
                if (remains.isEmpty()) continue;
                return new ReceiveResult.Conflict(
                        "this server has unserved files for volume " + found + ": " + remains.get());
            }
        }
        List<String> reasons = new ArrayList<>();
        Optional<DataDirectory> chosen = directories.stream()
                .filter(directory -> {
                    Optional<String> rejection =
                            rejectionReason(directory, name.id(), type, bytes, sizeLimitBytes, preallocating);
                    rejection.ifPresent(
                            reason -> reasons.add(directory.options().path() + reason));
                    return rejection.isEmpty();
                })
                // Prefer the directory that already has the volume, so that it is replaced atomically.
                .min(Comparator.comparing((DataDirectory directory) ->
                                !directory.volumes().containsKey(name.id()))
                        .thenComparingInt(directory -> directory.volumes().size()
                                - directory.effectiveMaxVolumes(sizeLimitBytes, preallocating)));
        if (chosen.isEmpty()) {
            return new ReceiveResult.NoSpace("no space left for disk type " + type.readable() + " and " + bytes
                    + " bytes: " + String.join("; ", reasons));
        }
        IncomingFiles files =
                IncomingFiles.begin(chosen.get().disk(), chosen.get().files(name));
        IncomingVolume volume = new IncomingVolume(store, chosen.get(), files);
        incoming.put(name.id(), volume);
        old.ifPresent(before -> before.setBeingReplaced(true));
        return new ReceiveResult.Receiving(volume);
    }

    private static Optional<String> rejectionReason(
            DataDirectory directory,
            VolumeId id,
            DiskType type,
            long bytes,
            long sizeLimitBytes,
            boolean preallocating) {
        boolean replaces = directory.volumes().containsKey(id);
        return DirectorySelection.rejectionReason(directory, type, replaces ? 1 : 0, sizeLimitBytes, preallocating)
                .or(() -> directory.lowSpaceReason(bytes));
    }

    /** Installs the received files in place of the old replica, which must already be unmounted. */
    void install(IncomingVolume volume) throws IOException {
        volume.install();
        for (DataDirectory directory : directories) {
            if (directory == volume.directory()) continue;
            for (VolumeName name : directory.find(volume.id())) {
                VolumeRemoval.removeAll(directory.disk(), directory.files(name));
            }
        }
    }

    /**
     * Checks that a received volume can still be installed.
     *
     * @throws IOException if the volume was deleted during the transfer
     */
    void check(IncomingVolume volume) throws IOException {
        if (incoming.get(volume.id()) != volume)
            throw new IllegalStateException("the transfer of volume " + volume.id() + " has already ended");
        if (volume.isDeleted()) throw new IOException("volume " + volume.id() + " was deleted during the transfer");
    }
}
