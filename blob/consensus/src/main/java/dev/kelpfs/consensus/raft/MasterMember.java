package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.RaftMember;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * A master as a member of the Raft group. A new state directory has a new incarnation, so that votes cast from a lost
 * directory never count for its replacement.
 *
 * @param incarnation a random string without slashes, stored in the state directory
 */
public record MasterMember(ServerAddress address, String incarnation) {
    private static final char SEPARATOR = '/';
    /** Substitute for colons in ids, which the library uses in JMX names that must not contain colons. */
    private static final char COLON_SUBSTITUTE = '!';

    public MasterMember {
        if (incarnation.isEmpty() || incarnation.indexOf(SEPARATOR) >= 0) {
            throw new IllegalArgumentException(
                    "incarnation must be non-empty and contain no slash, got \"" + incarnation + "\"");
        }
    }

    public static MasterMember of(RaftMember message) {
        return new MasterMember(ServerAddress.parse(message.getAddress()), message.getIncarnation());
    }

    /** Parses an id created by {@link #id}. */
    static MasterMember of(RaftPeerId id) {
        String text = id.toString();
        int separator = text.lastIndexOf(SEPARATOR);
        if (separator < 0) throw new IllegalArgumentException("invalid master id: " + text);
        return new MasterMember(
                ServerAddress.parse(text.substring(0, separator).replace(COLON_SUBSTITUTE, ':')),
                text.substring(separator + 1));
    }

    public RaftMember message() {
        return RaftMember.newBuilder()
                .setAddress(address.withBothPorts())
                .setIncarnation(incarnation)
                .build();
    }

    RaftPeerId id() {
        return RaftPeerId.valueOf(address.withBothPorts().replace(':', COLON_SUBSTITUTE) + SEPARATOR + incarnation);
    }

    RaftPeer peer() {
        return RaftPeer.newBuilder().setId(id()).setAddress(address.grpc()).build();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MasterMember that
                && address.equals(that.address)
                && incarnation.equals(that.incarnation);
    }

    @Override
    public int hashCode() {
        return 31 * address.hashCode() + incarnation.hashCode();
    }

    @Override
    public String toString() {
        return address + "/" + incarnation;
    }
}
