package dev.kelpfs.filer.replication;

import dev.kelpfs.consensus.state.ChecksummedFile;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.kelp.FilerMembership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * A filer's Raft state on disk: the directory {@code <store>.raft} beside its store, which holds the Raft library's
 * files and the file {@code member}. The filer is a member from the moment that file exists.
 */
record MembershipFile(Disk disk, Path directory) {
    private static final long MAGIC = 0x4b454c5046494c52L; // KELPFILR

    static MembershipFile beside(Path store, Disk disk) {
        return new MembershipFile(disk, store.resolveSibling(store.getFileName() + ".raft"));
    }

    private Path path() {
        return directory.resolve("member");
    }

    Path log() {
        return directory.resolve("log");
    }

    Optional<FilerMembership> read() throws IOException {
        if (!disk.exists(path())) return Optional.empty();
        return Optional.of(
                FilerMembership.parseFrom(ChecksummedFile.read(disk, path(), MAGIC, "a filer's membership file")));
    }

    /** Stores the first membership, removing what an interrupted forced recovery may have left. */
    void create(FilerMembership membership) throws IOException {
        disk.deleteTree(directory);
        disk.createPrivateDirectory(directory);
        disk.syncDirectory(Objects.requireNonNull(directory.toAbsolutePath().getParent()));
        write(membership);
    }

    void write(FilerMembership membership) throws IOException {
        ChecksummedFile.write(disk, path(), MAGIC, membership.toByteArray());
    }

    /** Ends the membership, and deletes the log. */
    void delete() throws IOException {
        if (!disk.isDirectory(directory)) return;
        disk.delete(path());
        disk.syncDirectory(directory);
        disk.deleteTree(directory);
    }
}
