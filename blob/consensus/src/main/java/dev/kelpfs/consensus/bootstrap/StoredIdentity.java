package dev.kelpfs.consensus.bootstrap;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.state.ChecksummedFile;
import dev.kelpfs.consensus.state.CorruptStateException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.kelp.MasterIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * A master's identity, stored in the state directory's {@code identity} file. The whole file is replaced when the
 * master joins a cluster.
 *
 * @param incarnation a random id that identifies the state directory; it changes if the directory is recreated
 * @param cluster the cluster, or empty if the master has not joined a cluster yet
 */
public record StoredIdentity(String incarnation, Optional<Cluster> cluster) {
    private static final long MAGIC = 0x4B454C504D494459L;
    private static final int VERSION = 1;
    private static final int BODY_OFFSET = 16;
    private static final String FILE = "identity";

    /**
     * The cluster that a master belongs to.
     *
     * @param group the Raft group id
     * @param founders the founding members; empty for a master that was added later
     * @param clusterId the id that the first leader assigns to the cluster; empty for a master that was added later
     * @param seaweedVolumeId the highest volume id allocated by SeaweedFS masters
     */
    public record Cluster(UUID group, List<MemberId> founders, String clusterId, long seaweedVolumeId) {
        public Cluster {
            founders = List.copyOf(founders);
        }
    }

    /** Returns whether the directory belongs to a member of a Raft cluster. */
    public static boolean isClusterMember(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return disk.exists(file) && read(disk, file).cluster.isPresent();
    }

    /** Reads the identity, or creates and durably stores a new one. */
    public static StoredIdentity open(Disk disk, Path directory, RandomGenerator random) throws IOException {
        Path file = directory.resolve(FILE);
        if (disk.exists(file)) return read(disk, file);
        StoredIdentity created = new StoredIdentity(incarnation(random), Optional.empty());
        created.write(disk, directory);
        return created;
    }

    /**
     * Returns an identity with a new incarnation that keeps the Raft group id but is treated as never having been a
     * member.
     */
    public StoredIdentity withoutMembership(RandomGenerator random) {
        return new StoredIdentity(
                incarnation(random), cluster.map(known -> new Cluster(known.group, List.of(), "", 0)));
    }

    private static String incarnation(RandomGenerator random) {
        return Long.toHexString(random.nextLong() | Long.MIN_VALUE);
    }

    public void write(Disk disk, Path directory) throws IOException {
        MasterIdentity.Builder message =
                MasterIdentity.newBuilder().setVersion(VERSION).setIncarnation(incarnation);
        cluster.ifPresent(known -> {
            message.setGroupId(known.group.toString())
                    .setClusterId(known.clusterId)
                    .setReferenceVolumeId((int) known.seaweedVolumeId);
            known.founders.forEach(member -> message.addFounders(member.message()));
        });
        ChecksummedFile.write(
                disk, directory.resolve(FILE), MAGIC, message.build().toByteArray());
    }

    private static StoredIdentity read(Disk disk, Path file) throws IOException {
        try {
            MasterIdentity message =
                    MasterIdentity.parseFrom(ChecksummedFile.read(disk, file, MAGIC, "a Kelp master's identity"));
            if (message.getVersion() != VERSION) {
                throw new IOException(file + " has version " + message.getVersion() + ", but this release supports "
                        + VERSION + "; run the release that wrote it, or a newer one");
            }
            if (message.getGroupId().isEmpty()) return new StoredIdentity(message.getIncarnation(), Optional.empty());
            return new StoredIdentity(
                    message.getIncarnation(),
                    Optional.of(new Cluster(
                            UUID.fromString(message.getGroupId()),
                            message.getFoundersList().stream().map(MemberId::of).toList(),
                            message.getClusterId(),
                            Integer.toUnsignedLong(message.getReferenceVolumeId()))));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new CorruptStateException(file, BODY_OFFSET, String.valueOf(e.getMessage()));
        }
    }
}
