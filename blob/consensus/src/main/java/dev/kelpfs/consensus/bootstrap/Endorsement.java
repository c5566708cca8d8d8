package dev.kelpfs.consensus.bootstrap;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.state.ChecksummedFile;
import dev.kelpfs.consensus.state.CorruptStateException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.kelp.FoundingEndorsement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * A bootstrap vote: the promise of a master without a cluster to take part in exactly one bootstrap attempt. It is
 * persisted in the state directory's {@code endorsement} file before it is sent, and kept until the master belongs to a
 * cluster. A founder endorses itself first.
 *
 * @param founder the master that may create the cluster
 * @param group the id of the Raft group that the founder would create; unique per attempt
 */
public record Endorsement(MemberId founder, UUID group) {
    private static final long MAGIC = 0x4B454C50454E444FL;
    private static final int VERSION = 1;
    private static final int BODY_OFFSET = 16;
    private static final String FILE = "endorsement";

    @Override
    public boolean equals(Object other) {
        return other instanceof Endorsement that && founder.equals(that.founder) && group.equals(that.group);
    }

    @Override
    public int hashCode() {
        return 31 * founder.hashCode() + group.hashCode();
    }

    /**
     * Reads the endorsement from a state directory, if there is one.
     *
     * @throws CorruptStateException if the file is corrupt
     */
    public static Optional<Endorsement> read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!disk.exists(file)) return Optional.empty();
        try {
            FoundingEndorsement message = FoundingEndorsement.parseFrom(
                    ChecksummedFile.read(disk, file, MAGIC, "a Kelp master's bootstrap endorsement"));
            return Optional.of(of(message));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new CorruptStateException(file, BODY_OFFSET, String.valueOf(e.getMessage()));
        }
    }

    /** Writes the endorsement, replacing any previous one. Durable on return. */
    void write(Disk disk, Path directory) throws IOException {
        ChecksummedFile.write(disk, directory.resolve(FILE), MAGIC, message().toByteArray());
    }

    /** Removes the endorsement, if there is one; durable on return. */
    static void remove(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!disk.exists(file)) return;
        disk.delete(file);
        disk.syncDirectory(directory);
    }

    /**
     * Parses an endorsement message.
     *
     * @throws IllegalArgumentException if an id is malformed, or a newer release wrote it
     */
    static Endorsement of(FoundingEndorsement message) {
        if (message.getVersion() != VERSION) {
            throw new IllegalArgumentException("the endorsement has version " + message.getVersion()
                    + ", but this release supports " + VERSION + "; run the release that wrote it, or a newer one");
        }
        return new Endorsement(MemberId.of(message.getFounder()), UUID.fromString(message.getGroupId()));
    }

    FoundingEndorsement message() {
        return FoundingEndorsement.newBuilder()
                .setVersion(VERSION)
                .setFounder(founder.message())
                .setGroupId(group.toString())
                .build();
    }

    /**
     * Explains how an operator can withdraw the endorsement if the founder is permanently lost, and the risk of doing
     * so.
     *
     * @param endorser the master that gave the endorsement
     */
    public String revocationInstructions(ServerAddress endorser) {
        return "If " + founder.address().http() + " is permanently lost and never created a cluster, stop "
                + endorser.http() + ", remove m" + endorser.httpPort() + "/kelp/" + FILE
                + " from its -mdir and restart it; if " + founder.address().http()
                + " did create a cluster, this will result in two clusters";
    }
}
