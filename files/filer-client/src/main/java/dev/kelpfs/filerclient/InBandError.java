package dev.kelpfs.filerclient;

import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Classifies the error of one call that ends with status OK and reports its failure in the response's {@code error}
 * field.
 */
final class InBandError {
    private final AtomicReference<Metadata> trailers = new AtomicReference<>();
    private final String path;

    InBandError(String path) {
        this.path = path;
    }

    /** Returns a stub that records the trailers of the call, where Kelp filers send the error code. */
    SeaweedFilerBlockingStub capture(SeaweedFilerBlockingStub filer) {
        return filer.withInterceptors(MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers));
    }

    ErrorCode code(String message) {
        return ErrorCode.of(trailers.get(), message, List.of(path));
    }
}
