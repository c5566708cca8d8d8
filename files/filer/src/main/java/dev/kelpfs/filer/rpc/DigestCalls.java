package dev.kelpfs.filer.rpc;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.copy.Digests;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.kelp.DigestsRequest;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import dev.kelpfs.wire.kelp.FilerDigestsGrpc;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;

/** The {@code kelp_pb.FilerDigests} gRPC service, used to compare metadata. Thread-safe. */
public final class DigestCalls extends FilerDigestsGrpc.FilerDigestsImplBase {
    private final Digests digests;
    private final Executor threads;

    /**
     * Creates the service.
     *
     * @param threads runs the calls
     */
    public DigestCalls(Namespace namespace, Executor threads) {
        this.digests = new Digests(namespace);
        this.threads = threads;
    }

    @Override
    public void digests(DigestsRequest request, StreamObserver<DirectoryDigest> out) {
        StreamingResponse<DirectoryDigest> stream = CallCompletion.sender(out);
        threads.execute(() -> CallCompletion.stream(
                stream, responses -> digests.of(EntryPath.parse(request.getDirectory()), responses::send)));
    }
}
