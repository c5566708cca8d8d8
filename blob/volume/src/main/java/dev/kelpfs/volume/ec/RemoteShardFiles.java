package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.storage.ec.EcFileSource;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.copy.FileFetcher;
import dev.kelpfs.wire.volume.CopyFileRequest;
import java.util.function.BooleanSupplier;

/** Reads files of erasure-coded volumes from other servers. */
final class RemoteShardFiles {
    /** Revision value that matches any compaction revision. */
    private static final int ANY_REVISION = -1;

    private RemoteShardFiles() {}

    /**
     * Returns a source for one server's files.
     *
     * @param bytesPerSecond the combined rate limit for all files; 0 for none
     */
    static EcFileSource from(
            ServerAddress server, VolumeName name, FileFetcher files, long bytesPerSecond, BooleanSupplier cancelled) {
        return from(server, name, files, files.transfer(bytesPerSecond, cancelled, _ -> {}), true);
    }

    /** Returns a source for the files of a server's regular replica. */
    static EcFileSource fromReplica(ServerAddress server, VolumeName name, FileFetcher files) {
        return from(server, name, files, files.transfer(0, () -> false, _ -> {}), false);
    }

    private static EcFileSource from(
            ServerAddress server, VolumeName name, FileFetcher files, FileFetcher.Transfer transfer, boolean ofShards) {
        return (suffix, target) -> {
            CopyFileRequest request = CopyFileRequest.newBuilder()
                    .setVolumeId(name.id().bits())
                    .setCollection(name.collection().text())
                    .setExt(suffix)
                    .setIsEcVolume(ofShards)
                    .setCompactionRevision(ANY_REVISION)
                    .setStopOffset(Long.MAX_VALUE)
                    .setIgnoreSourceFileNotFound(true)
                    .build();
            return files.fetch(server, request, target, transfer).isPresent();
        };
    }
}
