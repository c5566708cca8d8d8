package dev.kelpfs.filerclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
import dev.kelpfs.wire.filer.AtomicRenameEntryResponse;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.LookupDirectoryEntryResponse;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.UpdateEntryResponse;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the client against a gRPC server that replays the error messages of a SeaweedFS filer, which carry no error
 * code.
 */
class SeaweedFilerErrorsTest {
    private static final AtomicInteger RENAMES = new AtomicInteger();

    private static Server server;
    private static FilerClient client;

    private static final class FailingFiler extends SeaweedFilerGrpc.SeaweedFilerImplBase {
        @Override
        public void lookupDirectoryEntry(
                LookupDirectoryEntryRequest request, StreamObserver<LookupDirectoryEntryResponse> out) {
            String message = request.getDirectory().equals("/broken")
                    ? "get /broken/" + request.getName() + ": connection reset"
                    : "filer: no entry is found in filer store";
            out.onError(Status.UNKNOWN.withDescription(message).asException());
        }

        @Override
        public void deleteEntry(DeleteEntryRequest request, StreamObserver<DeleteEntryResponse> out) {
            String path = request.getDirectory() + "/" + request.getName();
            out.onNext(DeleteEntryResponse.newBuilder()
                    .setError("delete directory " + path + ": fail to delete non-empty folder: " + path)
                    .build());
            out.onCompleted();
        }

        @Override
        public void updateEntry(UpdateEntryRequest request, StreamObserver<UpdateEntryResponse> out) {
            String path = request.getDirectory() + "/" + request.getEntry().getName();
            out.onError(Status.UNKNOWN
                    .withDescription(path + ": existing entry is a directory")
                    .asException());
        }

        @Override
        public void atomicRenameEntry(AtomicRenameEntryRequest request, StreamObserver<AtomicRenameEntryResponse> out) {
            RENAMES.incrementAndGet();
            out.onError(Status.UNAVAILABLE.withDescription("connection lost").asException());
        }
    }

    @BeforeAll
    static void start() throws IOException {
        server = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new FailingFiler())
                .build()
                .start();
        client = FilerClient.connect(FilerClientOptions.of(new ServerAddress("127.0.0.1", 1, server.getPort())));
    }

    @AfterAll
    static void stop() {
        client.close();
        server.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "not found",
                "already exists",
                "a: filer: no entry is found in filer store",
                "a: read only"
            })
    void reasonDoesNotDependOnThePath(String name) throws IOException {
        DeleteEntryRequest rmdir =
                DeleteEntryRequest.newBuilder().setDirectory("/d").setName(name).build();
        UpdateEntryRequest update = UpdateEntryRequest.newBuilder()
                .setDirectory("/d")
                .setEntry(Entry.newBuilder().setName(name))
                .build();

        assertThat(client.find("/d/" + name)).isEmpty();
        assertThat(catchThrowableOfType(FilerException.class, () -> client.delete(rmdir))
                        .reason())
                .isEqualTo(Reason.NOT_EMPTY);
        assertThat(catchThrowableOfType(FilerException.class, () -> client.update(update))
                        .reason())
                .isEqualTo(Reason.IS_DIRECTORY);
        // A store failure must not be mistaken for a missing entry.
        assertThat(catchThrowableOfType(FilerException.class, () -> client.find("/broken/" + name))
                        .reason())
                .isEqualTo(Reason.REJECTED);
    }

    @Test
    void renameIsNotRetriedAfterLostResponse() {
        FilerException failure = catchThrowableOfType(FilerException.class, () -> client.rename("/a", "/b"));

        assertThat(failure.reason()).isEqualTo(Reason.OUTCOME_UNKNOWN);
        assertThat(failure.changedNothing()).isFalse();
        assertThat(RENAMES).hasValue(1);
    }
}
