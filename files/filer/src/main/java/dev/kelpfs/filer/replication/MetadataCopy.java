package dev.kelpfs.filer.replication;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.kelp.DigestsRequest;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import dev.kelpfs.wire.kelp.FilerReplicationGrpc;
import dev.kelpfs.wire.kelp.FollowedFiler;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Copies a running filer's metadata into a local store, keeps the store in sync, and verifies it against the filer. An
 * aborted copy keeps the entries copied so far. Not thread-safe.
 */
public final class MetadataCopy implements AutoCloseable {
    private static final Duration RECHECK_INTERVAL = Duration.ofMillis(200);
    /** Maximum number of comparison attempts for directories that change constantly. */
    private static final int MAX_COMPARISONS = 50;

    private final ServerAddress filer;
    private final Replication.Parts parts;
    private final PeerFollower follower;
    private final Digests digests;

    public MetadataCopy(ServerAddress filer, Replication.Parts parts) {
        this.filer = filer;
        this.parts = parts;
        this.follower = new PeerFollower(filer, parts);
        this.digests = new Digests(parts.namespace());
    }

    /**
     * Blocks until the initial copy is complete, then keeps following changes. Another thread may call {@link #applied}
     * in the meantime.
     */
    public void copy() throws IOException {
        follower.copy();
        follower.start();
    }

    /**
     * Starts a background thread that copies all metadata and then follows changes until closed, retrying while the
     * filer is unreachable. {@link #status} reports progress.
     */
    public void follow() {
        follower.start();
    }

    /** Returns the number of changes applied to the store. */
    public long applied() {
        return follower.status().getApplied();
    }

    /** Returns the replication status, including the lag and any current error. */
    public FollowedFiler status() {
        return follower.status();
    }

    /**
     * The result of a comparison.
     *
     * @param directories the number of directories compared
     * @param different the directories that differed on every attempt, which may include constantly changing ones
     */
    public record Comparison(long directories, List<String> different) {}

    /** Compares all directories. Mismatches are rechecked, because changes may be in flight. */
    public Comparison compare() throws IOException {
        List<String> different = new ArrayList<>();
        long directories = 0;
        Iterator<DirectoryDigest> all = digestsOf("/");
        while (hasNext(all)) {
            directories++;
            DirectoryDigest remote = all.next();
            if (!remote.equals(localDigest(remote.getDirectory()))) different.add(remote.getDirectory());
        }
        for (int i = 0; i < MAX_COMPARISONS && !different.isEmpty(); i++) {
            pause();
            for (String directory : List.copyOf(different)) {
                if (isEqual(directory)) different.remove(directory);
            }
        }
        return new Comparison(directories, different);
    }

    private boolean isEqual(String directory) throws IOException {
        Context.CancellableContext first = Context.current().withCancellation();
        Context before = first.attach();
        try {
            Iterator<DirectoryDigest> remote = digestsOf(directory);
            return hasNext(remote) && remote.next().equals(localDigest(directory));
        } finally {
            first.detach(before);
            first.cancel(null);
        }
    }

    private DirectoryDigest localDigest(String directory) throws IOException {
        return digests.digest(EntryPath.parse(directory));
    }

    private Iterator<DirectoryDigest> digestsOf(String directory) {
        return FilerReplicationGrpc.newBlockingStub(parts.channels().to(filer))
                .digests(DigestsRequest.newBuilder().setDirectory(directory).build());
    }

    private boolean hasNext(Iterator<DirectoryDigest> digests) throws IOException {
        try {
            return digests.hasNext();
        } catch (StatusRuntimeException e) {
            throw new IOException(
                    "failed to compare metadata with filer " + filer + ": " + GrpcStatusText.of(e.getStatus()), e);
        }
    }

    private void pause() throws IOException {
        try {
            parts.ticker().sleep(RECHECK_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        follower.close();
    }
}
