package dev.kelpfs.csi;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.csi.ServiceCapabilities;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the driver's calls and maps their failures to the status codes of the specification. Thread-safe. */
final class Calls {
    private static final Logger LOG = LoggerFactory.getLogger(Calls.class);

    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    /** The body of a call. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws StatusException, IOException, CommandException, InterruptedException;
    }

    static <T> void respond(StreamObserver<T> out, Work<T> work) {
        try {
            out.onNext(work.run());
            out.onCompleted();
        } catch (StatusException e) {
            out.onError(e);
        } catch (EntryPathException e) {
            out.onError(invalid(String.valueOf(e.getMessage())));
        } catch (IOException | CommandException e) {
            LOG.warn("a call failed: {}", e.getMessage());
            boolean isTransient = e instanceof FilerException failure && failure.isUnanswered();
            out.onError(failure(isTransient ? Status.UNAVAILABLE : Status.INTERNAL, String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            out.onError(failure(Status.UNAVAILABLE, "the driver is shutting down"));
        }
    }

    /** Like {@link #respond}, but fails with ABORTED while another call has the same subject, which must not be empty. */
    <T> void respondExclusively(String subject, StreamObserver<T> out, Work<T> work) {
        respond(out, () -> {
            if (!busy.add(required("the name or id", subject)))
                throw failure(Status.ABORTED, "another operation on " + subject + " is in progress");
            try {
                return work.run();
            } finally {
                busy.remove(subject);
            }
        });
    }

    static String required(String field, String value) throws StatusException {
        if (value.isEmpty()) throw invalid(field + " is required");
        return value;
    }

    static StatusException invalid(String problem) {
        return failure(Status.INVALID_ARGUMENT, problem);
    }

    static StatusException failure(Status status, String problem) {
        return status.withDescription(problem).asException();
    }

    static ServiceCapabilities capabilities(int... types) {
        ServiceCapabilities.Builder all = ServiceCapabilities.newBuilder();
        for (int type : types) all.addCapabilitiesBuilder().getRpcBuilder().setType(type);
        return all.build();
    }
}
