package dev.kelpfs.s3;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.ConflictingStateException;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestBodyException;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.monitoring.Monitor;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Converts exceptions into XML error responses. Source: docs/protocol/s3.md, Errors. */
record S3Errors(RequestIds ids, BucketHosts hosts) implements ErrorResponses {
    @Override
    public Response responseTo(Request request, Throwable failure) {
        return describe(request, s3Exception(failure), xml -> xml);
    }

    /**
     * Returns the error document for an operation that fails after status 200 has been sent. minio-go, which {@code mc}
     * uses, ignores the root element of a copy result and would treat the error as a success without an ETag. The
     * document therefore includes an invalid timestamp, which makes minio-go fail and which other clients ignore.
     */
    Response afterStart(Request request, Throwable failure) {
        S3Exception s3Exception = s3Exception(failure);
        return describe(
                request,
                s3Exception,
                xml -> xml.text(
                        "LastModified",
                        "never, because of " + s3Exception.error().code()));
    }

    private Response describe(Request request, S3Exception s3Exception, UnaryOperator<XmlWriter> extraElements) {
        String existingId = s3Exception.headers().getOrDefault(S3Gateway.REQUEST_ID.toString(), "");
        String id = existingId.isEmpty() ? ids.next().toString() : existingId;
        XmlWriter xml = XmlWriter.plain("Error")
                .text("Code", s3Exception.error().code())
                .text("Message", s3Exception.reason());
        Map<String, String> details = new LinkedHashMap<>(s3Exception.details());
        details.put("Resource", request.path());
        details.put("RequestId", id);
        ObjectAddress address = address(request);
        if (address.hasKey()) details.putIfAbsent("Key", address.key());
        if (address.hasBucket()) details.putIfAbsent("BucketName", address.bucket());
        details.forEach(xml::text);
        Response response =
                XmlResponses.of(s3Exception.status(), extraElements.apply(xml)).header(S3Gateway.REQUEST_ID, id);
        s3Exception.headers().forEach(response::header);
        return ErrorResponses.withRetry(response);
    }

    /** Returns a request's target, or the service root if the target is invalid. */
    private ObjectAddress address(Request request) {
        try {
            return hosts.target(request);
        } catch (S3Exception e) {
            return new ObjectAddress("", "");
        }
    }

    /** Returns the status and error code for a failed request. */
    static Monitor.Outcome outcome(Throwable failure) {
        S3Exception s3Exception = s3Exception(failure);
        return new Monitor.Outcome(s3Exception.status(), s3Exception.error().code(), s3Exception.reason());
    }

    private static S3Exception s3Exception(Throwable failure) {
        return switch (failure) {
            case S3Exception rejected -> rejected;
            case ObjectException rejected -> of(rejected);
            case RequestBodyException body ->
                switch (body.status()) {
                    case 408 -> S3Error.REQUEST_TIMEOUT.failure();
                    case 413 -> S3Error.ENTITY_TOO_LARGE.failure();
                    default -> S3Error.INCOMPLETE_BODY.failure(ErrorResponses.messageOf(body));
                };
            case HttpException rejected ->
                switch (rejected.status()) {
                    case 503 -> S3Error.SLOW_DOWN.failure(rejected.reason());
                    case 405 -> S3Error.METHOD_NOT_ALLOWED.failure();
                    default ->
                        rejected.status() < 500
                                ? S3Error.INVALID_REQUEST.failure(rejected.reason())
                                : S3Error.INTERNAL_ERROR.failure();
                };
            case KelpException full
            when full.reason() == KelpException.Reason.NO_SPACE ->
                S3Error.SERVICE_UNAVAILABLE.failure("The cluster is out of space: " + full.explanation());
            case ConflictingStateException state -> S3Error.INVALID_REQUEST.failure(String.valueOf(state.getMessage()));
            case KelpException permanent
            when !isTransient(permanent) ->
                S3Error.INTERNAL_ERROR.failure("The data cannot be read or stored; see the gateway log for details.");
            // No filer, volume server or master was available; clients retry on 503.
            case KelpException unreachable -> S3Error.SERVICE_UNAVAILABLE.failure();
            case FilerException unreachable -> S3Error.SERVICE_UNAVAILABLE.failure();
            default -> S3Error.INTERNAL_ERROR.failure();
        };
    }

    /** Returns whether a retry may succeed once servers are back or less loaded. */
    private static boolean isTransient(KelpException failure) {
        int status = failure.httpStatus().orElse(0);
        return status == 429
                || status == 503
                || failure.reason() == KelpException.Reason.UNAVAILABLE
                || failure.getCause() instanceof IOException;
    }

    /** Returns the S3 error for a rejection by a bucket's rules or keys. */
    static S3Exception of(ObjectException rejected) {
        S3Error error = switch (rejected.error()) {
            case ACCESS_DENIED, QUOTA_EXCEEDED -> S3Error.ACCESS_DENIED;
            case INVALID_ARGUMENT -> S3Error.INVALID_ARGUMENT;
            case KEY_TOO_LONG -> S3Error.KEY_TOO_LONG;
            case NOT_IMPLEMENTED -> S3Error.NOT_IMPLEMENTED;
            case SLOW_DOWN -> S3Error.SLOW_DOWN;
            case KMS_NOT_FOUND -> S3Error.KMS_NOT_FOUND;
            case KMS_DISABLED -> S3Error.KMS_DISABLED;
            case KMS_INVALID_STATE -> S3Error.KMS_INVALID_STATE;
            case SERVICE_UNAVAILABLE -> S3Error.SERVICE_UNAVAILABLE;
            case INTERNAL_ERROR -> S3Error.INTERNAL_ERROR;
        };
        return error == S3Error.INTERNAL_ERROR ? error.failure() : error.failure(rejected.reason());
    }
}
