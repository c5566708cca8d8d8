package dev.kelpfs.s3.monitoring;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.monitoring.Monitor.Outcome;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.UriEncoding;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * One request in a bucket's access log. Immutable.
 *
 * <p>Source: https://docs.aws.amazon.com/AmazonS3/latest/userguide/LogFormat.html
 */
final class AccessRecord {
    private static final String NONE = "-";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "'['dd/MMM/uuuu:HH:mm:ss Z']'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);
    /** Query parameters to redact, so that log readers cannot replay presigned URLs. */
    private static final Pattern SECRETS =
            Pattern.compile("(?i)([?&](?:X-Amz-Signature|X-Amz-Security-Token|Signature)=)[^&]*");

    private final RequestContext exchange;
    private final Entry bucket;
    private final Outcome outcome;
    private final long handledNanos;
    private final ResponseSummary response;

    /**
     * The logged properties of a response.
     *
     * @param bytes the body length, or for HEAD the length that GET would return; -1 if unknown
     * @param version the object's version ID; empty if there is none
     * @param range the content range; empty for the whole object
     */
    private record ResponseSummary(long bytes, String version, String range) {
        private static final ResponseSummary UNKNOWN = new ResponseSummary(-1, "", "");
    }

    private AccessRecord(
            RequestContext exchange, Entry bucket, Outcome outcome, long handledNanos, ResponseSummary response) {
        this.exchange = exchange;
        this.bucket = bucket;
        this.outcome = outcome;
        this.handledNanos = handledNanos;
        this.response = response;
    }

    /**
     * Creates a record.
     *
     * @param bucket the bucket's entry
     * @param nanos the time until the response started
     */
    static AccessRecord of(RequestContext exchange, Entry bucket, Outcome outcome, long nanos) {
        return new AccessRecord(exchange, bucket, outcome, nanos, ResponseSummary.UNKNOWN);
    }

    /** Returns a copy with the details of the response that is about to be sent. */
    AccessRecord with(Response sent) {
        ResponseSummary known = new ResponseSummary(
                sent.contentLength().orElse(-1), text(sent, "x-amz-version-id"), text(sent, "content-range"));
        return new AccessRecord(exchange, bucket, outcome, handledNanos, known);
    }

    private static String text(Response sent, String header) {
        return sent.header(header).map(CharSequence::toString).orElse("");
    }

    /** Returns the bucket's entry as of when the request arrived. */
    Entry bucket() {
        return bucket;
    }

    /**
     * Returns the log line for the request, plus one per key for a batch delete.
     *
     * @param owner the ID of the account that owns the bucket
     * @param begin when the request arrived
     * @param nanos the time until the response was fully sent
     */
    String lines(String owner, Instant begin, long nanos) {
        Request request = exchange.request;
        String key = exchange.address.map(address -> address.key()).orElse("");
        boolean isHead = request.method().equals(HttpMethod.HEAD);
        StringBuilder lines = new StringBuilder();
        append(
                lines,
                owner,
                begin,
                operation(),
                key,
                quoted(request.method() + " "
                        + SECRETS.matcher(request.rawTarget()).replaceAll("$1REDACTED") + " HTTP/1.1"),
                Integer.toString(outcome.status()),
                word(outcome.errorCode()),
                number(isHead ? 0 : response.bytes),
                number(objectBytes()),
                millis(nanos),
                millis(handledNanos),
                response.version);
        for (String deleted : exchange.deletions) {
            append(
                    lines,
                    owner,
                    begin,
                    "BATCH.DELETE.OBJECT",
                    deleted,
                    quoted(""),
                    "204",
                    NONE,
                    NONE,
                    NONE,
                    NONE,
                    NONE,
                    "");
        }
        return lines.toString();
    }

    private void append(
            StringBuilder lines,
            String owner,
            Instant begin,
            String operation,
            String key,
            String uri,
            String status,
            String error,
            String sent,
            String objectBytes,
            String total,
            String turnAround,
            String version) {
        String signature = exchange.signatureVersion();
        boolean isSigned = signature.startsWith("SigV");
        String authType = exchange.request.headers().contains("authorization") ? "AuthHeader" : "QueryString";
        lines.append(String.join(
                        " ",
                        word(owner),
                        word(exchange.bucket()),
                        TIME.format(begin),
                        word(exchange.remoteAddress()),
                        exchange.requesterArn().map(AccessRecord::word).orElse(NONE),
                        exchange.id,
                        operation,
                        key.isEmpty() ? NONE : UriEncoding.encode(key, true),
                        uri,
                        status,
                        error,
                        sent,
                        objectBytes,
                        total,
                        turnAround,
                        quoted(header("referer")),
                        quoted(header("user-agent")),
                        word(version),
                        NONE,
                        isSigned ? signature : NONE,
                        NONE,
                        isSigned ? authType : NONE,
                        word(header("host")),
                        NONE,
                        NONE,
                        NONE))
                .append('\n');
    }

    private String header(String name) {
        return exchange.request.header(name).orElse("");
    }

    /** Returns the size of the whole object, or -1 if unknown. */
    private long objectBytes() {
        if (!outcome.errorCode().isEmpty()) return -1;
        return switch (exchange.operation.orElse(S3Operation.LIST_OBJECTS)) {
            case GET_OBJECT ->
                response.range.isEmpty()
                        ? response.bytes
                        : Long.parseLong(response.range.substring(response.range.indexOf('/') + 1));
            case PUT_OBJECT, UPLOAD_PART -> {
                String decoded = header("x-amz-decoded-content-length");
                yield decoded.matches("[0-9]{1,18}") ? Long.parseLong(decoded) : exchange.request.contentLength();
            }
            default -> -1;
        };
    }

    private String operation() {
        String method = exchange.request.method().name();
        return exchange.operation
                .map(known -> switch (known) {
                    case LIST_OBJECTS, LIST_OBJECTS_V2 -> "REST.GET.BUCKET";
                    case LIST_OBJECT_VERSIONS -> "REST.GET.BUCKETVERSIONS";
                    case LIST_MULTIPART_UPLOADS -> "REST.GET.UPLOADS";
                    case LIST_PARTS -> "REST.GET.UPLOAD";
                    case DELETE_OBJECTS -> "REST.POST.MULTI_OBJECT_DELETE";
                    case COPY_OBJECT -> "REST.COPY.OBJECT";
                    case RENAME_OBJECT -> "REST.RENAME.OBJECT";
                    case CREATE_MULTIPART_UPLOAD -> "REST.POST.UPLOADS";
                    case UPLOAD_PART -> "REST.PUT.PART";
                    case UPLOAD_PART_COPY -> "REST.COPY.PART";
                    case COMPLETE_MULTIPART_UPLOAD -> "REST.POST.UPLOAD";
                    case ABORT_MULTIPART_UPLOAD -> "REST.DELETE.UPLOAD";
                    case GET_OBJECT_ACL, PUT_OBJECT_ACL -> "REST." + method + ".ACL";
                    case GET_BUCKET_POLICY, PUT_BUCKET_POLICY, DELETE_BUCKET_POLICY ->
                        "REST." + method + ".BUCKETPOLICY";
                    case GET_BUCKET_LOGGING, PUT_BUCKET_LOGGING -> "REST." + method + ".LOGGING_STATUS";
                    // For example, GET_BUCKET_VERSIONING or PUT_OBJECT.
                    default -> "REST." + method + "." + known.name().replaceFirst("^[A-Z]+_(BUCKET_)?", "");
                })
                .orElse("REST." + method + (exchange.call.isPresent() ? ".CATALOG" : ".UNKNOWN"));
    }

    private static String number(long number) {
        return number <= 0 ? NONE : Long.toString(number);
    }

    private static String millis(long nanos) {
        return Long.toString(TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    private static String word(String text) {
        return text.isEmpty() ? NONE : text.replace("\"", "%22").replace(" ", "%20");
    }

    private static String quoted(String text) {
        return '"' + (text.isEmpty() ? NONE : text.replace("\"", "%22")) + '"';
    }
}
