package dev.kelpfs.iceberg.route;

import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestBodyException;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why a request failed, in terms that each protocol can translate.
 *
 * @param reason empty if the server failed, in which case a change may or may not have been applied
 * @param isTransient whether a server that the request needs is unavailable
 */
public record Failure(Optional<Reason> reason, boolean isTransient, String message) {
    private static final Logger LOG = LoggerFactory.getLogger(Failure.class);

    /** How a protocol reports a failure. */
    public record ErrorType(int status, String name) {}

    /** Classifies an exception, and logs it unless it is a rejection. */
    public static Failure of(Request request, Exception thrown) {
        String message = String.valueOf(thrown.getMessage());
        return switch (thrown) {
            case TableException e -> rejected(e.reason(), message);
            case EntryPathException e -> rejected(Reason.INVALID, message);
            case RequestBodyException e -> rejected(Reason.INVALID, message);
            case ObjectException e
            when e.error() == ObjectError.QUOTA_EXCEEDED -> rejected(Reason.FORBIDDEN, e.reason());
            case S3Exception e when e.error() == S3Error.SLOW_DOWN -> rejected(Reason.THROTTLED, e.reason());
            case HttpException e when e.status() == 403 -> rejected(Reason.FORBIDDEN, e.reason());
            case HttpException e when e.status() < 500 -> rejected(Reason.INVALID, e.reason());
            case HttpException e -> new Failure(Optional.empty(), true, e.reason());
            case IOException e -> {
                LOG.warn("{} {} failed: {}", request.method(), request.rawPath(), e.toString());
                yield new Failure(Optional.empty(), true, "The metadata cannot be read or stored; see the gateway log");
            }
            default -> {
                LOG.error("{} {} failed", request.method(), request.rawPath(), thrown);
                yield new Failure(Optional.empty(), false, "Internal error; see the gateway log");
            }
        };
    }

    private static Failure rejected(Reason reason, String message) {
        return new Failure(Optional.of(reason), false, message);
    }
}
