package dev.kelpfs.filerclient;

import dev.kelpfs.core.Rejection;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.filer.FilerError;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when a request to an in-process or remote filer fails. The message describes the request and the reason. */
public final class FilerException extends IOException implements Rejection {
    private static final long serialVersionUID = 1L;

    /** Why a request failed. */
    public enum Reason {
        NOT_FOUND,
        ALREADY_EXISTS,
        /** A file was expected, but the path is a directory. */
        IS_DIRECTORY,
        /** A directory was expected, but the path is a file. */
        IS_FILE,
        NOT_EMPTY,
        PRECONDITION_FAILED,
        NAME_TOO_LONG,
        READ_ONLY,
        /** The file cannot be modified until its retention period ends. */
        WRITE_ONCE,
        /** A rename or hard link would cross the boundary of a bucket; the file must be copied instead. */
        CROSS_BUCKET,
        /** A rule of the bucket forbids it, such as a name that is reserved for versions or a key that is unavailable. */
        NOT_PERMITTED,
        /** The bucket's quota has no room for the data. */
        QUOTA_EXCEEDED,
        /** A concurrent change is taking too long; try again. */
        BUSY,
        /** The cluster has no space for the data; the message describes what is lacking. */
        NO_SPACE,
        /** Rejected for another reason, given in the message. Nothing was changed. */
        REJECTED,
        /** No filer was reachable. Nothing was changed. */
        UNREACHABLE,
        /** The connection was lost or the request timed out; the change may or may not have been applied. */
        OUTCOME_UNKNOWN
    }

    private static final String SEE_LOGS = "the filer rejected the request; see the server logs for details";

    private final Reason reason;
    private final String explanation;
    private final boolean isAfterUnansweredAttempt;
    private transient @Nullable Doubt doubt;
    private boolean needsTime;

    /** A change that failed without a known outcome, which a filer can decide once one responds again. */
    public interface Doubt {
        /** Returns the id under which the change was sent. */
        ChangeId id();

        /** Returns false once the filers may have forgotten the change, which takes hours. */
        boolean isResolvable();

        /** Returns the change's outcome if it was committed, or empty if it was not and never will be. */
        Optional<EntryOutcome> resolve() throws FilerException;
    }

    /** Creates an exception for a rejected request, using the filer's message verbatim. */
    public FilerException(Reason reason, String message) {
        super(message);
        this.reason = reason;
        this.explanation = message;
        this.isAfterUnansweredAttempt = false;
    }

    FilerException(Reason reason, String message, Throwable cause) {
        this(
                reason,
                message,
                reason == Reason.UNREACHABLE
                        ? "the filer is currently unreachable; try again later"
                        : "no response from the filer; check whether the request took effect before retrying",
                cause);
    }

    private FilerException(Reason reason, String message, String explanation, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        // Hide the details of a generic rejection: it may be a metadata store error that reveals a database address.
        this.explanation = reason == Reason.REJECTED ? SEE_LOGS : explanation;
        this.isAfterUnansweredAttempt = false;
    }

    private FilerException(FilerException rejected) {
        super(rejected.getMessage() + "; an earlier attempt got no response and may have taken effect", rejected);
        this.reason = rejected.reason;
        this.explanation = rejected.explanation;
        this.isAfterUnansweredAttempt = true;
    }

    /**
     * Returns a copy of this rejection, noting that an earlier attempt got no response. That attempt may have taken
     * effect and caused the rejection.
     */
    FilerException afterUnansweredAttempt() {
        return new FilerException(this);
    }

    /**
     * Returns the outcome of a change that the filer accepted.
     *
     * @throws FilerException if the filer rejected it
     */
    public static EntryOutcome requireAccepted(EntryOutcome outcome) throws FilerException {
        if (outcome.getRefusal() == EntryRefusal.ENTRY_ACCEPTED) return outcome;
        Reason reason = switch (outcome.getRefusal()) {
            case ENTRY_NOT_FOUND -> Reason.NOT_FOUND;
            case ENTRY_EXISTS -> Reason.ALREADY_EXISTS;
            case ENTRY_IS_FILE -> Reason.IS_FILE;
            case ENTRY_IS_DIRECTORY -> Reason.IS_DIRECTORY;
            case ENTRY_NOT_EMPTY -> Reason.NOT_EMPTY;
            case ENTRY_HAS_OTHER_WRITER -> Reason.PRECONDITION_FAILED;
            case ENTRY_NAME_TOO_LONG -> Reason.NAME_TOO_LONG;
            case ENTRY_READ_ONLY -> Reason.READ_ONLY;
            case ENTRY_WRITE_ONCE -> Reason.WRITE_ONCE;
            case ENTRY_BUSY -> Reason.BUSY;
            case ENTRY_NOT_PERMITTED -> Reason.NOT_PERMITTED;
            case ENTRY_QUOTA_EXCEEDED -> Reason.QUOTA_EXCEEDED;
            case ENTRY_CROSS_BUCKET -> Reason.CROSS_BUCKET;
            default -> Reason.REJECTED;
        };
        FilerException rejected = new FilerException(reason, outcome.getReason());
        rejected.needsTime = outcome.getNeedsTime();
        throw rejected;
    }

    boolean needsTime() {
        return needsTime;
    }

    /** Returns the exception for a change that failed, but may have been committed. */
    public static FilerException inDoubt(String message, Throwable cause, Doubt doubt) {
        FilerException failure = new FilerException(Reason.OUTCOME_UNKNOWN, message, cause);
        failure.setDoubt(doubt);
        return failure;
    }

    /** Returns the means to learn the outcome later, if this is a change of unknown outcome. */
    public Optional<Doubt> doubt() {
        return Optional.ofNullable(doubt);
    }

    void setDoubt(Doubt value) {
        doubt = value;
    }

    public Reason reason() {
        return reason;
    }

    /**
     * Returns a description that is safe to show to gateway users: unlike the message, it contains no server addresses.
     */
    public String explanation() {
        return explanation;
    }

    @Override
    public boolean changedNothing() {
        // A failing metadata store may still have applied the change. Rejections with a known reason happen before the
        // store is called.
        boolean isStoreError = reason == Reason.REJECTED && getCause() != null;
        return reason != Reason.OUTCOME_UNKNOWN && !isStoreError && !isAfterUnansweredAttempt;
    }

    /** Returns whether a subscription failed because the requested events are older than the change log retention. */
    public boolean isLogTruncated() {
        return ErrorCode.of(this) == ErrorCode.LOG_TRUNCATED;
    }

    /**
     * Creates the exception for a call that ended with an error status.
     *
     * @param paths the absolute paths in the request
     */
    static FilerException of(String request, Object filer, StatusRuntimeException failure, List<String> paths) {
        Status status = failure.getStatus();
        String description = GrpcStatusText.of(status);
        Reason reason = status.getCode() == Status.Code.FAILED_PRECONDITION
                ? Reason.PRECONDITION_FAILED
                : reasonOf(ErrorCode.of(failure, paths));
        return new FilerException(reason, request + " at filer " + filer + ": " + description, description, failure);
    }

    /** Creates the exception for an error that is reported inside a response. */
    static FilerException of(String request, Object filer, ErrorCode code, String error) {
        String message = request + " at filer " + filer + ": " + error;
        return switch (code) {
            case NO_SPACE -> new FilerException(Reason.NO_SPACE, message, ServerAddress.redact(error), null);
            case CLUSTER_UNAVAILABLE ->
                new FilerException(
                        Reason.UNREACHABLE, message, "the volume servers are unavailable; try again later", null);
            default -> new FilerException(reasonOf(code), message, error, null);
        };
    }

    /**
     * Maps an error code from a SeaweedFS {@code CreateEntry} response; returns {@code fallback} if there is no
     * equivalent.
     */
    static ErrorCode codeOf(FilerError code, ErrorCode fallback) {
        return switch (code) {
            case ENTRY_NAME_TOO_LONG -> ErrorCode.NAME_TOO_LONG;
            case PARENT_IS_FILE, EXISTING_IS_FILE -> ErrorCode.IS_FILE;
            case EXISTING_IS_DIRECTORY -> ErrorCode.IS_DIRECTORY;
            case ENTRY_ALREADY_EXISTS -> ErrorCode.ENTRY_EXISTS;
            case PRECONDITION_FAILED -> ErrorCode.PRECONDITION_FAILED;
            default -> fallback;
        };
    }

    private static Reason reasonOf(ErrorCode code) {
        return switch (code) {
            case ENTRY_NOT_FOUND -> Reason.NOT_FOUND;
            case ENTRY_EXISTS -> Reason.ALREADY_EXISTS;
            case IS_DIRECTORY -> Reason.IS_DIRECTORY;
            case IS_FILE -> Reason.IS_FILE;
            case NOT_EMPTY -> Reason.NOT_EMPTY;
            case PRECONDITION_FAILED -> Reason.PRECONDITION_FAILED;
            case NAME_TOO_LONG -> Reason.NAME_TOO_LONG;
            case READ_ONLY -> Reason.READ_ONLY;
            case WRITE_ONCE -> Reason.WRITE_ONCE;
            case BUSY -> Reason.BUSY;
            case NOT_PERMITTED -> Reason.NOT_PERMITTED;
            case QUOTA_EXCEEDED -> Reason.QUOTA_EXCEEDED;
            case CROSS_BUCKET -> Reason.CROSS_BUCKET;
            default -> Reason.REJECTED;
        };
    }

    /** Returns whether no filer responded, so that a later attempt may succeed. */
    public boolean isUnanswered() {
        return reason == Reason.UNREACHABLE || reason == Reason.OUTCOME_UNKNOWN;
    }
}
