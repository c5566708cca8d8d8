package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.RaftMember;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * A master or filer as a member of a Raft group. A new state directory has a new incarnation, so that votes cast from a lost
 * directory never count for its replacement.
 *
 * @param incarnation a random string without slashes, stored in the state directory
 */
public record MemberId(ServerAddress address, String incarnation) {
    private static final char SEPARATOR = '/';
    /** Substitute for colons in ids, which the library uses in JMX names that must not contain colons. */
    private static final char COLON_SUBSTITUTE = '!';

    public MemberId {
        if (incarnation.isEmpty() || incarnation.indexOf(SEPARATOR) >= 0) {
            throw new IllegalArgumentException(
                    "incarnation must be non-empty and contain no slash, got \"" + incarnation + "\"");
        }
    }

    public static MemberId of(RaftMember message) {
        return new MemberId(ServerAddress.parse(message.getAddress()), message.getIncarnation());
    }

    /** Parses an id created by {@link #id}. */
    static MemberId of(RaftPeerId id) {
        String text = id.toString();
        int separator = text.lastIndexOf(SEPARATOR);
        if (separator < 0) throw new IllegalArgumentException("invalid member id: " + text);
        return new MemberId(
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
        return other instanceof MemberId that && address.equals(that.address) && incarnation.equals(that.incarnation);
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
