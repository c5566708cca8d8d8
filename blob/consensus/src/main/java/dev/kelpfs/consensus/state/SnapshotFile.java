package dev.kelpfs.consensus.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A snapshot of the masters' state: a {@code kelp_pb.MasterSnapshot} in a {@link ChecksummedFile} with the magic
 * {@code KELPMSNP}.
 */
public final class SnapshotFile {
    private static final long MAGIC = 0x4B454C504D534E50L;
    private static final int BODY_OFFSET = 16;

    private SnapshotFile() {}

    /** Replaces the snapshot atomically; durable on return. */
    public static void write(Disk disk, Path path, MasterSnapshot snapshot) throws IOException {
        ChecksummedFile.write(disk, path, MAGIC, snapshot.toByteArray());
    }

    /**
     * Reads a snapshot.
     *
     * @throws CorruptStateException if the file is corrupt
     */
    public static MasterSnapshot read(Disk disk, Path path) throws IOException {
        try {
            return MasterSnapshot.parseFrom(ChecksummedFile.read(disk, path, MAGIC, "a Kelp master snapshot"));
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptStateException(path, BODY_OFFSET, String.valueOf(e.getMessage()));
        }
    }
}
