package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.core.ServerAddress;
import java.io.IOException;

/** Administrator-requested membership and leadership changes. Calls block and only work on the leader. Thread-safe. */
public interface MemberChanges {
    /**
     * Adds the master at this address. That master must already be running with {@code -peers} that point to this
     * cluster, because it has to send the join request.
     *
     * @throws IOException if it does not join in time; the message includes a remedy
     */
    void add(ServerAddress address) throws IOException, InterruptedException;

    /**
     * Removes a member.
     *
     * @throws IOException if there is no such member, or the change was not committed
     */
    void remove(ServerAddress address) throws IOException;

    /**
     * Transfers leadership to the given member.
     *
     * @return the new leader
     * @throws IOException if there is no such member, or it does not become leader in time
     */
    ServerAddress transferTo(ServerAddress address) throws IOException;

    /** Transfers leadership to any other responsive member. */
    ServerAddress transfer() throws IOException;
}
