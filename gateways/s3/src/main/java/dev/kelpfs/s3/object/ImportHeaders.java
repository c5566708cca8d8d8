package dev.kelpfs.s3.object;

import dev.kelpfs.filesystem.object.VersionId;
import dev.kelpfs.filesystem.object.VersionOrigin;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.S3Error;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;

/**
 * The headers with which {@code weed migrate} sets the ID, time and ETag of a version. They can rewrite history, so only
 * administrators may send them. Stateless.
 *
 * <p>Source: docs/protocol/s3.md, Imported versions.
 */
public final class ImportHeaders {
    private static final String IMPORT = "x-amz-kelp-import";
    private static final String VERSION = IMPORT + "-version-id";
    private static final String TIME = IMPORT + "-time";
    private static final String ORDER = IMPORT + "-order";
    private static final String ETAG = IMPORT + "-etag";
    private static final String SOURCE = IMPORT + "-source";
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);
    private static final Set<S3Operation> OPERATIONS = Set.of(
            S3Operation.LIST_BUCKETS,
            S3Operation.PUT_OBJECT,
            S3Operation.COMPLETE_MULTIPART_UPLOAD,
            S3Operation.DELETE_OBJECT);

    private ImportHeaders() {}

    /** Returns whether a request is part of an import. It has then passed {@link #authorize}. */
    public static boolean isImport(S3Call call) {
        return call.request().headers().contains(IMPORT);
    }

    /**
     * Checks a request for which {@link #isImport} holds.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception AccessDenied, or InvalidRequest for an operation that cannot import
     */
    public static void authorize(S3Call call, S3Operation operation) {
        if (call.isAnonymous() || !call.caller().mayImport())
            throw S3Error.ACCESS_DENIED.failure("Access Denied: only an administrator can import versions");
        if (!OPERATIONS.contains(operation))
            throw S3Error.INVALID_REQUEST.failure("this operation does not accept " + IMPORT);
    }

    /** Marks the response to an import, so that the client can tell Kelp from a server that ignores the headers. */
    public static Response acknowledge(Response response) {
        return response.header(IMPORT, "true");
    }

    /**
     * Returns the origin of the version that a request writes, or empty if it is not an import.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidArgument
     */
    public static Optional<VersionOrigin> origin(S3Call call, Instant now) {
        if (!isImport(call)) return Optional.empty();
        String id = call.header(VERSION);
        if (!VersionId.isValid(id)) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    VERSION + " must be null or 20 to 200 letters, digits and ._+=-, got \"" + id + "\"");
        }
        String etag = call.header(ETAG);
        if (!etag.matches("[0-9A-Za-z._-]{0,128}"))
            throw S3Error.INVALID_ARGUMENT.failure(ETAG + " must be an ETag without quotes, got " + etag);
        long order = Duration.between(Instant.EPOCH, time(call, ORDER, now)).toNanos();
        return Optional.of(new VersionOrigin(
                id, time(call, TIME, now), order, Optional.of(etag).filter(text -> !text.isEmpty()), source(call)));
    }

    /** Returns the name of the store that a request imports from, which may be empty. */
    static String source(S3Call call) {
        return call.header(SOURCE);
    }

    private static Instant time(S3Call call, String header, Instant now) {
        String problem = header + " must be a time between 1970 and tomorrow, such as 2024-12-31T00:00:00Z, got \""
                + call.header(header) + "\"";
        try {
            Instant time = Instant.parse(call.header(header));
            if (time.isAfter(Instant.EPOCH) && time.isBefore(now.plus(MAX_CLOCK_SKEW))) return time;
            throw S3Error.INVALID_ARGUMENT.failure(problem);
        } catch (DateTimeParseException e) {
            throw S3Error.INVALID_ARGUMENT.failure(problem);
        }
    }
}
