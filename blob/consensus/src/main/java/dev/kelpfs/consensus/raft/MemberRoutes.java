package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.ServerAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * How one member reaches the others. A member's id in the log contains the address that it joined with and never
 * changes; if the member has moved since, its incarnation maps to its current address. The mapping is not persisted,
 * because members announce themselves. Thread-safe.
 */
public final class MemberRoutes {
    /** Far more than any group has members. Members beyond this are reached at the address in their id. */
    private static final int MAX_MEMBERS = 1000;

    private final Map<String, ServerAddress> addresses = new ConcurrentHashMap<>();
    private volatile boolean isIsolated;

    /** Records the address at which a member is running now. */
    public void learn(MemberId member) {
        if (addresses.size() < MAX_MEMBERS || addresses.containsKey(member.incarnation()))
            addresses.put(member.incarnation(), member.address());
    }

    /** Returns a member with its current address. */
    public MemberId current(MemberId member) {
        ServerAddress address = addresses.get(member.incarnation());
        return address == null ? member : new MemberId(address, member.incarnation());
    }

    ServerAddress address(RaftPeerId id) {
        return current(MemberId.of(id)).address();
    }

    /**
     * Stops or resumes sending to the other members. An isolated member reports no leader, and the others elect one
     * among themselves. Unlike a regular step-down, this does not need the disk.
     */
    public void setIsolated(boolean isolated) {
        isIsolated = isolated;
    }

    boolean isIsolated() {
        return isIsolated;
    }
}
