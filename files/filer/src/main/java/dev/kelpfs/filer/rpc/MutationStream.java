package dev.kelpfs.filer.rpc;

import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.DeleteEntryResponse;
import dev.kelpfs.wire.filer.StreamMutateEntryRequest;
import dev.kelpfs.wire.filer.StreamMutateEntryResponse;
import dev.kelpfs.wire.filer.StreamRenameEntryResponse;
import dev.kelpfs.wire.filer.UpdateEntryResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Executor;

/**
 * Applies the mutations of one mount client in order, on a single thread. Flow control bounds the number of queued
 * requests. Source: docs/protocol/filer.md, Mutation streams.
 */
final class MutationStream {
    /** Linux errno values. */
    private static final int ENOENT = 2;

    private static final int EPERM = 1;
    private static final int EIO = 5;
    private static final int EROFS = 30;
    private static final int EXDEV = 18;
    private static final int ENOTDIR = 20;
    private static final int EISDIR = 21;
    private static final int EINVAL = 22;
    private static final int ENAMETOOLONG = 36;
    private static final int ENOTEMPTY = 39;

    private final EntryCalls entries;
    private final ListingCalls listings;
    private final StreamingResponse<StreamMutateEntryResponse> out;
    private final QueuedRequests<StreamMutateEntryRequest> requests;

    private MutationStream(
            EntryCalls entries, ListingCalls listings, StreamObserver<StreamMutateEntryResponse> responses) {
        this.entries = entries;
        this.listings = listings;
        this.out = CallCompletion.sender(responses);
        this.requests = new QueuedRequests<>(responses);
    }

    static StreamObserver<StreamMutateEntryRequest> open(
            EntryCalls entries,
            ListingCalls listings,
            StreamObserver<StreamMutateEntryResponse> responses,
            Executor threads) {
        MutationStream stream = new MutationStream(entries, listings, responses);
        threads.execute(() -> CallCompletion.stream(stream.out, _ -> stream.run()));
        return stream.requests;
    }

    private void run() throws IOException {
        for (var next = requests.next(); next.isPresent(); next = requests.next()) respond(next.get());
    }

    private void respond(StreamMutateEntryRequest request) throws IOException {
        StreamMutateEntryResponse.Builder response = StreamMutateEntryResponse.newBuilder()
                .setRequestId(request.getRequestId())
                .setIsLast(true);
        try {
            change(request, response);
        } catch (NamespaceException e) {
            fail(request, response, String.valueOf(e.getMessage()), errno(e.reason()));
        } catch (EntryPathException e) {
            fail(request, response, String.valueOf(e.getMessage()), e.isTooLong() ? ENAMETOOLONG : EINVAL);
        } catch (StatusException e) {
            Status status = e.getStatus();
            fail(request, response, String.valueOf(status.getDescription()), EINVAL);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            fail(request, response, String.valueOf(e.getMessage()), EIO);
        }
        out.send(response.build());
    }

    private void change(StreamMutateEntryRequest request, StreamMutateEntryResponse.Builder response)
            throws StatusException, NamespaceException, IOException {
        switch (request.getRequestCase()) {
            case CREATE_REQUEST -> {
                CreateEntryResponse created = entries.create(request.getCreateRequest(), WriteOptions.DEFAULT);
                response.setCreateResponse(created);
                if (!created.getError().isEmpty())
                    response.setError(created.getError()).setErrno(EIO);
            }
            case UPDATE_REQUEST -> response.setUpdateResponse(entries.update(request.getUpdateRequest()));
            case DELETE_REQUEST -> {
                DeleteEntryResponse deleted = entries.delete(request.getDeleteRequest());
                response.setDeleteResponse(deleted);
                if (!deleted.getError().isEmpty())
                    response.setError(deleted.getError()).setErrno(EIO);
            }
            case RENAME_REQUEST -> {
                listings.rename(
                        request.getRenameRequest(),
                        moved -> out.send(StreamMutateEntryResponse.newBuilder()
                                .setRequestId(request.getRequestId())
                                .setRenameResponse(moved)
                                .build()));
                response.setRenameResponse(StreamRenameEntryResponse.getDefaultInstance());
            }
            case REQUEST_NOT_SET ->
                response.setError("unknown or empty request").setErrno(EINVAL);
        }
    }

    /** Sets an error on the response. Clients expect the response type that matches their request, even for errors. */
    private static void fail(
            StreamMutateEntryRequest request, StreamMutateEntryResponse.Builder response, String reason, int errno) {
        response.setError(reason).setErrno(errno);
        switch (request.getRequestCase()) {
            case CREATE_REQUEST ->
                response.setCreateResponse(CreateEntryResponse.newBuilder().setError(reason));
            case UPDATE_REQUEST -> response.setUpdateResponse(UpdateEntryResponse.getDefaultInstance());
            case DELETE_REQUEST ->
                response.setDeleteResponse(DeleteEntryResponse.newBuilder().setError(reason));
            case RENAME_REQUEST -> response.setRenameResponse(StreamRenameEntryResponse.getDefaultInstance());
            case REQUEST_NOT_SET -> {}
        }
    }

    private static int errno(NamespaceException.Reason reason) {
        return switch (reason) {
            case NOT_FOUND -> ENOENT;
            case NOT_EMPTY -> ENOTEMPTY;
            case IS_FILE -> ENOTDIR;
            case IS_DIRECTORY -> EISDIR;
            case INVALID -> EINVAL;
            case CROSS_BUCKET -> EXDEV;
            case NAME_TOO_LONG -> ENAMETOOLONG;
            case WRITE_ONCE, NOT_PERMITTED, QUOTA_EXCEEDED -> EPERM;
            case READ_ONLY -> EROFS;
            case ALREADY_EXISTS, PRECONDITION_FAILED, BUSY -> EIO;
        };
    }
}
