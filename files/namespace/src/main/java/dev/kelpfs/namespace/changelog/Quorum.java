package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The consensus log that orders the commits of a group of filers. Thread-safe. */
public interface Quorum {
    /**
     * Returns once a command is committed, possibly more than once. Each copy reaches {@link Replica#apply} on every
     * member.
     *
     * @param isApplied reports whether this member has already applied the command
     * @throws IOException if it was not confirmed in time, in which case it may still be committed
     */
    void propose(ByteString command, BooleanSupplier isApplied) throws IOException;

    /**
     * Returns a future that completes once this member has applied every command committed before the call. It fails
     * within seconds if there is no quorum. Callers must not complete it.
     */
    CompletableFuture<Void> readBarrier();

    /** Returns whether this member is the leader. May be slightly out of date, so two members can both return true. */
    boolean isLeader();

    /** Returns the incarnations of all members. */
    Set<String> members();

    /** Returns the maximum size of a command. */
    int maxCommandBytes();
}
