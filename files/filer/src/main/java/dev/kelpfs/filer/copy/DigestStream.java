package dev.kelpfs.filer.copy;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.copy.MetadataCopy.CopyRejectedException;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.kelp.DigestsRequest;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import dev.kelpfs.wire.kelp.FilerDigestsGrpc;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads a filer's digests of a directory and its descendants. Not thread-safe. */
final class DigestStream implements AutoCloseable {
    private static final long TIMEOUT_HOURS = 24;
    /** A path that normally does not exist, so that its digest is cheap. */
    private static final EntryPath PROBE = EntryPath.parse("/.kelp-digest-probe");

    private final Context.CancellableContext call = Context.ROOT.withCancellation();
    private final Iterator<DirectoryDigest> digests;

    DigestStream(Channel filer, EntryPath directory) {
        Context before = call.attach();
        try {
            this.digests = FilerDigestsGrpc.newBlockingStub(filer)
                    .withDeadlineAfter(TIMEOUT_HOURS, TimeUnit.HOURS)
                    .digests(DigestsRequest.newBuilder()
                            .setDirectory(directory.toString())
                            .build());
        } finally {
            call.detach(before);
        }
    }

    /** Checks that the filer serves digests, before a long copy that could not be verified without them. */
    static void requireSupported(Channel filer) throws IOException {
        try (DigestStream probe = new DigestStream(filer, PROBE)) {
            probe.next();
        }
    }

    /** Returns the next digest, or empty at the end. */
    Optional<DirectoryDigest> next() throws IOException {
        try {
            return digests.hasNext() ? Optional.of(digests.next()) : Optional.empty();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED)
                throw new CopyRejectedException("the source must be a Kelp filer, but it serves no digests");
            throw new IOException("failed to read the filer's digests: " + GrpcStatusText.of(e.getStatus()), e);
        }
    }

    @Override
    public void close() {
        call.cancel(null);
    }
}
