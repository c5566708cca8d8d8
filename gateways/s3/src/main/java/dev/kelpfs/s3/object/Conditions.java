package dev.kelpfs.s3.object;

import dev.kelpfs.content.EntityTags;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.HttpDates;
import dev.kelpfs.http.Request;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Evaluates conditional headers against the current object, inside the transaction that changes it. */
public final class Conditions {
    private static final List<String> WRITE_CONDITIONS = List.of("If-Match", "If-None-Match", "If-Unmodified-Since");

    private Conditions() {}

    /**
     * Checks the write conditions early, to fail before any content is copied. They are rechecked in the transaction.
     */
    static void requireWritableNow(S3Call call, ObjectTree objects) throws IOException {
        if (WRITE_CONDITIONS.stream().noneMatch(call.request().headers()::contains)) return;
        requireWritable(call.request(), objects.find(call.address()));
    }

    /**
     * Checks the conditions of a write.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception PreconditionFailed, or NoSuchKey if an ETag is expected and the object
     *     does not exist
     */
    public static void requireWritable(Request request, Optional<StoredObject> current) {
        if (current.isEmpty() && request.headers().contains("If-Match")) throw S3Error.NO_SUCH_KEY.failure();
        String tag = current.map(StoredObject::quotedEtag).orElse("");
        long modified = current.map(StoredObject::modifiedSeconds).orElse(0L);
        if (Preconditions.check(request, tag, modified) == Preconditions.Outcome.PROCEED) return;
        throw current.map(object -> failed(request, object)).orElseGet(S3Error.PRECONDITION_FAILED::failure);
    }

    /**
     * Returns a PreconditionFailed error that names the first failed condition. Client libraries use that name to
     * detect that an object already exists.
     */
    static S3Exception failed(Request request, StoredObject object) {
        return S3Error.PRECONDITION_FAILED.failure().with("Condition", failedHeader(request, object, ""));
    }

    /**
     * Returns the header name of the failed condition.
     *
     * @param prefix the header prefix for conditions on a copy source; empty for conditions on the target
     */
    private static String failedHeader(Request request, StoredObject object, String prefix) {
        Optional<String> match = request.header(prefix + "If-Match");
        if (match.isPresent() && !matchesEtag(match.get(), object)) return prefix + "If-Match";
        boolean isChanged = object.modifiedSeconds() > seconds(request, prefix + "If-Unmodified-Since", Long.MAX_VALUE);
        if (match.isEmpty() && isChanged) return prefix + "If-Unmodified-Since";
        return prefix + (request.headers().contains(prefix + "If-None-Match") ? "If-None-Match" : "If-Modified-Since");
    }

    /**
     * Checks the conditions of a delete. An empty ETag, size or time matches any object.
     *
     * @param tag the expected ETag
     * @throws dev.kelpfs.s3.protocol.S3Exception PreconditionFailed or NoSuchKey
     */
    static void requireExpected(String tag, String size, String time, Optional<StoredObject> current) {
        if (tag.isEmpty() && size.isEmpty() && time.isEmpty()) return;
        StoredObject object = current.orElseThrow(S3Error.NO_SUCH_KEY::failure);
        boolean isExpected = (tag.isEmpty() || matchesEtag(tag, object))
                && (size.isEmpty() || size.equals(Long.toString(object.bytes())))
                && (time.isEmpty()
                        || HttpDates.parse(time)
                                .map(Instant::getEpochSecond)
                                .equals(Optional.of(object.modifiedSeconds())));
        if (!isExpected) throw S3Error.PRECONDITION_FAILED.failure().with("Condition", "If-Match");
    }

    /**
     * Checks the conditions on the source of a copy or rename.
     *
     * @param header the header that names the source, which is also the prefix of the condition headers
     * @throws dev.kelpfs.s3.protocol.S3Exception PreconditionFailed
     */
    static void requireSource(Request request, StoredObject source, String header) {
        Optional<String> match = request.header(header + "-if-match");
        Optional<String> noneMatch = request.header(header + "-if-none-match");
        boolean holds = match.map(tags -> matchesEtag(tags, source))
                .orElseGet(() ->
                        source.modifiedSeconds() <= seconds(request, header + "-if-unmodified-since", Long.MAX_VALUE));
        boolean isNew = noneMatch
                .map(tags -> !matchesEtag(tags, source))
                .orElseGet(() ->
                        source.modifiedSeconds() > seconds(request, header + "-if-modified-since", Long.MIN_VALUE));
        if (!holds || !isNew)
            throw S3Error.PRECONDITION_FAILED.failure().with("Condition", failedHeader(request, source, header + "-"));
    }

    private static boolean matchesEtag(String tags, StoredObject object) {
        return tags.strip().equals("*") || EntityTags.contains(tags, object.quotedEtag(), false);
    }

    private static long seconds(Request request, String header, long defaultValue) {
        return request.header(header)
                .flatMap(HttpDates::parse)
                .map(Instant::getEpochSecond)
                .orElse(defaultValue);
    }
}
