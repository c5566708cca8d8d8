package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.KnownCluster;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.Introduction;
import java.util.Optional;
import java.util.UUID;

/** Converts between a master's status and its protobuf message. */
final class MasterStatusMessages {
    private MasterStatusMessages() {}

    static Introduction message(MasterStatus status) {
        Introduction.Builder message = Introduction.newBuilder()
                .setSelf(status.self().message())
                .setReferenceClusterId(status.seaweedClusterId())
                .setReferenceVolumeId((int) status.seaweedVolumeId())
                .setBootstrap(status.bootstrap());
        status.peers().forEach(peer -> message.addPeers(peer.withBothPorts()));
        status.endorsement().ifPresent(endorsement -> message.setEndorsement(endorsement.message()));
        status.cluster().ifPresent(known -> {
            message.setHasState(true)
                    .setGroupId(known.group().toString())
                    .setClusterId(known.clusterId())
                    .setLeader(known.leader().map(ServerAddress::withBothPorts).orElse(""))
                    .setTerm(known.term());
            known.members().forEach(member -> message.addMembers(member.message()));
        });
        return message.build();
    }

    /**
     * Parses a status message.
     *
     * @throws IllegalArgumentException if an address or id is malformed
     */
    static MasterStatus status(Introduction message) {
        Optional<KnownCluster> cluster = !message.getHasState()
                ? Optional.empty()
                : Optional.of(new KnownCluster(
                        UUID.fromString(message.getGroupId()),
                        message.getClusterId(),
                        message.getMembersList().stream().map(MemberId::of).toList(),
                        message.getLeader().isEmpty()
                                ? Optional.empty()
                                : Optional.of(ServerAddress.parse(message.getLeader())),
                        message.getTerm()));
        return new MasterStatus(
                MemberId.of(message.getSelf()),
                message.getPeersList().stream().map(ServerAddress::parse).toList(),
                cluster,
                message.getReferenceClusterId(),
                Integer.toUnsignedLong(message.getReferenceVolumeId()),
                message.getBootstrap(),
                message.hasEndorsement() ? Optional.of(Endorsement.of(message.getEndorsement())) : Optional.empty());
    }
}
