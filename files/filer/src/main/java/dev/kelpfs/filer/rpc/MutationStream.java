package dev.kelpfs.filer.rpc;

import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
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
    private static final int NO_SUCH_ENTRY = 2;
    private static final int NOT_PERMITTED = 1;
    private static final int INPUT_OUTPUT = 5;
    private static final int READ_ONLY_FILES = 30;
    private static final int NO_DIRECTORY = 20;
    private static final int IS_DIRECTORY = 21;
    private static final int INVALID = 22;
    private static final int NAME_TOO_LONG = 36;
    private static final int NOT_EMPTY = 39;

    private final EntryCalls entries;
    private final ListingCalls listings;
    private final ResponseStream<StreamMutateEntryResponse> out;
    private final QueuedRequests<StreamMutateEntryRequest> requests;

    private MutationStream(EntryCalls entries, ListingCalls listings, StreamObserver<StreamMutateEntryResponse> responses) {
        this.entries = entries;
        this.listings = listings;
        this.out = new ResponseStream<>(responses);
        this.requests = new QueuedRequests<>(responses);
    }

    static StreamObserver<StreamMutateEntryRequest> open(
            EntryCalls entries, ListingCalls listings, StreamObserver<StreamMutateEntryResponse> responses, Executor threads) {
        MutationStream stream = new MutationStream(entries, listings, responses);
        threads.execute(() -> CallCompletion.stream(stream.out, same -> stream.run()));
        return stream.requests;
    }

    private void run() throws IOException {
        for (var next = requests.next(); next.isPresent(); next = requests.next()) respond(next.get());
    }

    private void respond(StreamMutateEntryRequest request) throws IOException {
        StreamMutateEntryResponse.Builder answer =
                StreamMutateEntryResponse.newBuilder().setRequestId(request.getRequestId()).setIsLast(true);
        try {
            change(request, answer);
        } catch (NamespaceException refused) {
            fail(request, answer, String.valueOf(refused.getMessage()), number(refused.reason()));
        } catch (EntryPathException noPath) {
            fail(request, answer, String.valueOf(noPath.getMessage()), noPath.isTooLong() ? NAME_TOO_LONG : INVALID);
        } catch (StatusException refused) {
            Status status = refused.getStatus();
            fail(request, answer, String.valueOf(status.getDescription()), INVALID);
        } catch (InterruptedIOException over) {
            throw over;
        } catch (IOException store) {
            fail(request, answer, String.valueOf(store.getMessage()), INPUT_OUTPUT);
        }
        out.send(answer.build());
    }

    private void change(StreamMutateEntryRequest request, StreamMutateEntryResponse.Builder answer)
            throws StatusException, NamespaceException, IOException {
        switch (request.getRequestCase()) {
            case CREATE_REQUEST -> {
                CreateEntryResponse made = entries.create(request.getCreateRequest(), WriteOptions.DEFAULT);
                answer.setCreateResponse(made);
                if (!made.getError().isEmpty()) answer.setError(made.getError()).setErrno(INPUT_OUTPUT);
            }
            case UPDATE_REQUEST -> answer.setUpdateResponse(entries.update(request.getUpdateRequest()));
            case DELETE_REQUEST -> {
                DeleteEntryResponse deleted = entries.delete(request.getDeleteRequest());
                answer.setDeleteResponse(deleted);
                if (!deleted.getError().isEmpty()) answer.setError(deleted.getError()).setErrno(INPUT_OUTPUT);
            }
            case RENAME_REQUEST -> {
                listings.rename(request.getRenameRequest(), moved -> out.send(StreamMutateEntryResponse.newBuilder()
                        .setRequestId(request.getRequestId()).setRenameResponse(moved).build()));
                answer.setRenameResponse(StreamRenameEntryResponse.getDefaultInstance());
            }
            case REQUEST_NOT_SET -> answer.setError("unknown or empty request").setErrno(INVALID);
        }
    }

    /** Sets an error. Clients expect the response type that matches their request, even for errors. */
    private static void fail(StreamMutateEntryRequest request, StreamMutateEntryResponse.Builder answer, String reason, int number) {
        answer.setError(reason).setErrno(number);
        switch (request.getRequestCase()) {
            case CREATE_REQUEST -> answer.setCreateResponse(CreateEntryResponse.newBuilder().setError(reason));
            case UPDATE_REQUEST -> answer.setUpdateResponse(UpdateEntryResponse.getDefaultInstance());
            case DELETE_REQUEST -> answer.setDeleteResponse(DeleteEntryResponse.newBuilder().setError(reason));
            case RENAME_REQUEST -> answer.setRenameResponse(StreamRenameEntryResponse.getDefaultInstance());
            case REQUEST_NOT_SET -> { }
        }
    }

    private static int number(NamespaceException.Reason reason) {
        return switch (reason) {
            case NOT_FOUND -> NO_SUCH_ENTRY;
            case NOT_EMPTY -> NOT_EMPTY;
            case IS_FILE -> NO_DIRECTORY;
            case IS_DIRECTORY -> IS_DIRECTORY;
            case INVALID -> INVALID;
            case NAME_TOO_LONG -> NAME_TOO_LONG;
            case WRITE_ONCE -> NOT_PERMITTED;
            case READ_ONLY -> READ_ONLY_FILES;
            case ALREADY_EXISTS, PRECONDITION_FAILED, BUSY -> INPUT_OUTPUT;
        };
    }
}
