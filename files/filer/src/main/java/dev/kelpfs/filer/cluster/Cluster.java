package dev.kelpfs.filer.cluster;

import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The servers running in one process. They are stopped in reverse order of addition. If a role has several members, its
 * accessor returns the most recently started member. Thread-safe.
 */
public final class Cluster implements AutoCloseable {
    private final List<Member> members = new CopyOnWriteArrayList<>();
    // Set by the factories in ServerFactory.
    volatile @Nullable Member master;
    volatile @Nullable Member volumeServer;
    volatile @Nullable Member filer;
    volatile @Nullable LocalFiles files;

    /**
     * Starts a server and adds it to the cluster. If it fails to start, the other members keep running.
     *
     * @param environment called for each start of the member
     */
    public Member add(ServerFactory factory, Supplier<ServerEnvironment> environment) throws IOException {
        Member member = new Member(this, factory, environment);
        member.start();
        members.add(member);
        return member;
    }

    /** Returns all members in the order they were added. */
    public List<Member> members() {
        return List.copyOf(members);
    }

    public Member master() {
        return Objects.requireNonNull(master, "the cluster has no master");
    }

    public Member volumeServer() {
        return Objects.requireNonNull(volumeServer, "the cluster has no volume servers");
    }

    public Member filer() {
        return Objects.requireNonNull(filer, "the cluster has no filer");
    }

    /** Returns the filer's file tree, for gateways in this process. */
    public LocalFiles files() {
        return Objects.requireNonNull(files, "the cluster has no filer");
    }

    /**
     * Waits for the filer, if there is one, to join its group and find a quorum. Gateways need that to
     * start.
     *
     * @return false if it still cannot serve after the timeout
     */
    public boolean awaitMetadata(Duration timeout) throws InterruptedException {
        LocalFiles local = files;
        try {
            if (local != null && !local.log().isCurrent())
                local.log().whenCurrent().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /** Deregisters all servers, which keep serving until {@link #close}. */
    public void leave() {
        for (Member member : members().reversed()) member.running().ifPresent(Server::leave);
    }

    @Override
    public void close() {
        for (Member member : members().reversed()) member.stop();
    }

    Optional<Server> localVolumeServer() {
        return Optional.ofNullable(volumeServer).flatMap(Member::running);
    }
}
