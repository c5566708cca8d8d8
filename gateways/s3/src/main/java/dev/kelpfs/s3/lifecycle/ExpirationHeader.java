package dev.kelpfs.s3.lifecycle;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Caches;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.HttpDates;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Handler;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.UriEncoding;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the {@code x-amz-expiration} header, which reports when a lifecycle rule will delete the object. Thread-safe.
 */
public final class ExpirationHeader {
    private static final Logger LOG = LoggerFactory.getLogger(ExpirationHeader.class);
    private static final int MAX_CACHED_DOCUMENTS = 1000;
    private static final int FIRST_REDIRECTION = 300;
    /** Upper bound for expiry dates, since HTTP dates have four-digit years. */
    private static final Instant MAX_DATE = Instant.parse("+10000-01-01T00:00:00Z");

    private final ObjectTree objects;
    /** Cache of parsed rules, keyed by document. */
    private final Cache<ByteString, List<LifecycleRule>> cache = Caches.bounded(MAX_CACHED_DOCUMENTS);

    public ExpirationHeader(ObjectTree objects) {
        this.objects = objects;
    }

    /** Wraps a handler so that its successful responses include the header. */
    public S3Handler addTo(S3Handler handler) {
        return call -> {
            Response response = handler.handle(call);
            if (response.status() < FIRST_REDIRECTION)
                value(call).ifPresent(value -> response.header("x-amz-expiration", value));
            return response;
        };
    }

    private Optional<String> value(S3Call call) {
        try {
            Optional<Entry> bucket = objects.files().find(objects.bucket(call.bucket()));
            ByteString document = bucket.map(
                            entry -> entry.getExtendedOrDefault(LifecycleHandlers.ATTRIBUTE, ByteString.EMPTY))
                    .orElse(ByteString.EMPTY);
            if (document.isEmpty()) return Optional.empty();
            String version = call.parameter("versionId");
            return objects.find(call.address())
                    .filter(latest -> version.isEmpty() || version.equals(latest.versionId()))
                    .flatMap(latest -> describe(rules(document), latest));
        } catch (IOException | S3Exception e) {
            // The request itself succeeded, so just omit the header.
            LOG.warn("cannot read the lifecycle rules of bucket {}: {}", call.bucket(), e.getMessage());
            return Optional.empty();
        }
    }

    private List<LifecycleRule> rules(ByteString document) {
        return cache.get(document, unknown -> {
            try {
                return LifecycleRules.ofStored(unknown.toByteArray());
            } catch (S3Exception e) {
                // Invalid rules expire nothing, and every lifecycle run logs the problem.
                return List.of();
            }
        });
    }

    /** Returns the header value for the rule that expires the object first. */
    private static Optional<String> describe(List<LifecycleRule> rules, StoredObject object) {
        Instant first = MAX_DATE;
        String value = "";
        for (LifecycleRule rule : rules) {
            Instant end = rule.expiry(object).orElse(Instant.MAX);
            if (!end.isBefore(first)) continue;
            first = end;
            value = "expiry-date=\"" + HttpDates.format(end) + "\", rule-id=\"" + UriEncoding.encode(rule.id(), false)
                    + "\"";
        }
        return Optional.of(value).filter(text -> !text.isEmpty());
    }
}
