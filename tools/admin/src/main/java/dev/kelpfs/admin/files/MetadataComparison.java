package dev.kelpfs.admin.files;

import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.DigestsRequest;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import dev.kelpfs.wire.kelp.FilerDigestsGrpc;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Compares the metadata of two filers. */
public final class MetadataComparison {
    private static final long COMPARISON_TIMEOUT_HOURS = 24;

    private final RpcChannels channels;

    public MetadataComparison(RpcChannels channels) {
        this.channels = channels;
    }

    /**
     * A directory whose contents differ between two filers.
     *
     * @param entries entry count on the first filer; -1 if the directory is missing there
     * @param otherEntries entry count on the second filer; -1 if the directory is missing there
     */
    public record Difference(String directory, long entries, long otherEntries) {}

    /**
     * Compares a directory and all its subdirectories.
     *
     * @param limit maximum number of differences to return
     */
    public List<Difference> compare(ServerAddress first, ServerAddress other, String directory, int limit)
            throws ServerCallException {
        List<Difference> found = new ArrayList<>();
        Digests left = new Digests(first, directory);
        Digests right = new Digests(other, directory);
        while (found.size() < limit && (left.next.isPresent() || right.next.isPresent())) {
            int order = left.next.isEmpty()
                    ? 1
                    : right.next.isEmpty()
                            ? -1
                            : Arrays.compareUnsigned(sortKey(left.next.get()), sortKey(right.next.get()));
            if (order < 0) {
                found.add(new Difference(
                        left.next.get().getDirectory(), left.next.get().getEntries(), -1));
            } else if (order > 0) {
                found.add(new Difference(
                        right.next.get().getDirectory(), -1, right.next.get().getEntries()));
            } else if (!left.next.get().getDigest().equals(right.next.get().getDigest())) {
                found.add(new Difference(
                        left.next.get().getDirectory(),
                        left.next.get().getEntries(),
                        right.next.get().getEntries()));
            }
            if (order <= 0) left.advance();
            if (order >= 0) right.advance();
        }
        left.close();
        right.close();
        return found;
    }

    /**
     * Replaces slashes with NUL so that paths sort in traversal order, with a directory's contents before its next
     * sibling.
     */
    private static byte[] sortKey(DirectoryDigest digest) {
        byte[] key = digest.getDirectoryBytes().toByteArray();
        for (int i = 0; i < key.length; i++) if (key[i] == '/') key[i] = 0;
        return key;
    }

    /** A stream of directory digests from one filer. */
    private final class Digests {
        private final ServerAddress filer;
        private final Context.CancellableContext call = Context.current().withCancellation();
        private final Iterator<DirectoryDigest> digests;
        Optional<DirectoryDigest> next = Optional.empty();

        Digests(ServerAddress filer, String directory) throws ServerCallException {
            this.filer = filer;
            DigestsRequest request =
                    DigestsRequest.newBuilder().setDirectory(directory).build();
            Context before = call.attach();
            try {
                this.digests = FilerDigestsGrpc.newBlockingStub(channels.to(filer))
                        .withDeadlineAfter(COMPARISON_TIMEOUT_HOURS, TimeUnit.HOURS)
                        .digests(request);
            } finally {
                call.detach(before);
            }
            advance();
        }

        void advance() throws ServerCallException {
            try {
                next = digests.hasNext() ? Optional.of(digests.next()) : Optional.empty();
            } catch (StatusRuntimeException e) {
                throw ServerCallException.of("metadata comparison", "filer " + filer, e);
            }
        }

        void close() {
            call.cancel(null);
        }
    }
}
