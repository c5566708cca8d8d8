package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.VolumeInformationMessage;

/**
 * One replica of a regular volume.
 *
 * @param info the server's report
 */
public record VolumeReplica(StorageServer server, DiskType diskType, VolumeInformationMessage info) {
    public VolumeId volume() {
        return new VolumeId(info.getId());
    }

    public ServerAddress address() {
        return server.address();
    }

    /** Returns the size of the data file. */
    public long bytes() {
        return info.getSize();
    }

    /** Returns the number of files stored since the last vacuum, including deleted files. */
    public long files() {
        return info.getFileCount();
    }

    /** Returns the number of files that were neither deleted nor overwritten. */
    public long liveFiles() {
        return Math.max(0, files() - info.getDeleteCount());
    }

    public boolean readOnly() {
        return info.getReadOnly();
    }

    /** Returns the time of the last write. */
    public long modifiedEpochSeconds() {
        return info.getModifiedAtSecond();
    }

    /** Returns whether the data is in a remote tier. */
    public boolean tiered() {
        return !info.getRemoteStorageName().isEmpty();
    }
}
