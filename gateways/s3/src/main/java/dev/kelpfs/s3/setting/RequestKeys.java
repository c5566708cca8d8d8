package dev.kelpfs.s3.setting;

import dev.kelpfs.http.Request;
import dev.kelpfs.identity.CallerKeys;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.operation.RequestDocument;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.setting.Authorizer.TagSource;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Policy condition keys and their values for one request. Source: docs/protocol/s3.md, Policies. */
final class RequestKeys {
    private static final String EXISTING_TAG = "s3:existingobjecttag/";
    private static final DateTimeFormatter SIGNED = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);
    private static final String REQUEST_TAG = "s3:requestobjecttag/";
    /** Prefix of the condition keys that match a tag on the object or its bucket. */
    private static final String RESOURCE_TAG = "s3:resourcetag/";

    /** The supported {@code s3:} condition keys. */
    private static final Set<String> SUPPORTED_KEYS = Set.of(
            "s3:authtype",
            "s3:signatureversion",
            "s3:signatureage",
            "s3:prefix",
            "s3:delimiter",
            "s3:max-keys",
            "s3:versionid",
            "s3:requestobjecttagkeys",
            "s3:if-match",
            "s3:if-none-match",
            "s3:objectcreationoperation",
            "s3:object-lock-mode",
            "s3:object-lock-retain-until-date",
            "s3:object-lock-legal-hold",
            "s3:object-lock-remaining-retention-days");
    /**
     * Access point condition keys. They are accepted in policies but never set, because access points are not
     * supported.
     */
    private static final Set<String> ACCESS_POINT_KEYS = Set.of(
            "s3:dataaccesspointarn",
            "s3:dataaccesspointaccount",
            "s3:accesspointnetworkorigin",
            "s3:accessgrantsinstancearn");

    private final Request request;
    private final HttpHeaders headers;
    private final QueryParameters parameters;
    private final RequestDocument body;
    private final Caller caller;
    private final Instant now;
    private final boolean isSecure;
    private final TagSource tags;
    private final TagSource bucketTags;
    private final TagSource newTags;

    /**
     * The received request.
     *
     * @param headers the request headers, or the equivalent form fields
     */
    record RequestData(Request request, HttpHeaders headers, QueryParameters parameters, RequestDocument body) {}

    /**
     * The caller.
     *
     * @param isAnonymous whether the request is unsigned, in which case the identity only defines the anonymous
     *     permissions
     */
    record Caller(Identity identity, boolean isAnonymous) {}

    /**
     * Creates the keys for a request.
     *
     * @param tags the object's tags
     * @param bucketTags the bucket's tags
     * @param newTags the tags in the request body; those in the headers are added
     */
    RequestKeys(
            RequestData sent,
            Caller caller,
            Instant now,
            boolean isSecure,
            TagSource tags,
            TagSource bucketTags,
            TagSource newTags) {
        this.request = sent.request;
        this.headers = sent.headers;
        this.parameters = sent.parameters;
        this.body = sent.body;
        this.caller = caller;
        this.now = now;
        this.isSecure = isSecure;
        this.tags = tags;
        this.bucketTags = bucketTags;
        this.newTags = newTags;
    }

    /**
     * Returns the values of a condition key.
     *
     * @param key the lowercase key
     * @return the values, or an empty list if the request lacks the key
     */
    List<String> values(String key) {
        Optional<List<String>> callerValues = CallerKeys.of(caller.identity, caller.isAnonymous, key);
        if (callerValues.isPresent()) return callerValues.get();
        return switch (key) {
            case "aws:sourceip" -> List.of(BucketHosts.client(request));
            case "aws:currenttime" -> List.of(now.toString());
            case "aws:epochtime" -> List.of(Long.toString(now.getEpochSecond()));
            case "aws:securetransport" -> List.of(Boolean.toString(isSecure));
            case "aws:useragent" -> header("user-agent");
            case "aws:referer" -> header("referer");
            case "s3:prefix", "s3:delimiter", "s3:max-keys" -> parameters.all(key.substring(3));
            case "s3:versionid" -> parameters.all("versionId");
            case "s3:requestobjecttagkeys" -> List.copyOf(requestTags().keySet());
            case "s3:if-match", "s3:if-none-match" -> header(key.substring(3));
            case "s3:objectcreationoperation" -> List.of(Boolean.toString(createsObject()));
            case "s3:authtype" -> authentication();
            case "s3:signatureversion" ->
                authentication().isEmpty() ? List.of() : List.of(isVersion4() ? "AWS4-HMAC-SHA256" : "AWS");
            case "s3:signatureage" -> age();
            case "s3:object-lock-mode" -> objectLockValue(key, "retention", "Retention", "Mode");
            case "s3:object-lock-retain-until-date" ->
                objectLockValue(key, "retention", "Retention", "RetainUntilDate");
            case "s3:object-lock-legal-hold" -> objectLockValue(key, "legal-hold", "LegalHold", "Status");
            case "s3:object-lock-remaining-retention-days" -> remainingDays();
            default -> named(key);
        };
    }

    /**
     * Validates a condition key.
     *
     * @throws IllegalArgumentException if the key is unknown and so could never be set
     */
    static void requireKnown(String key) {
        boolean isKnown = key.startsWith("aws:")
                || SUPPORTED_KEYS.contains(key)
                || ACCESS_POINT_KEYS.contains(key)
                || Stream.of("s3:x-amz-", "sts:", EXISTING_TAG, REQUEST_TAG, RESOURCE_TAG)
                        .anyMatch(key::startsWith);
        if (!isKnown) throw new IllegalArgumentException("Policy has an invalid condition key: " + key);
    }

    private boolean createsObject() {
        boolean isUpload = parameters.has("uploadId");
        return (request.method().equals(HttpMethod.PUT) && !isUpload)
                || (request.method().equals(HttpMethod.POST) && (isUpload || isForm()));
    }

    private boolean isForm() {
        return request.header("content-type")
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .startsWith("multipart/form-data");
    }

    private List<String> authentication() {
        if (caller.isAnonymous) return List.of();
        if (parameters.has("X-Amz-Signature") || parameters.has("Signature")) return List.of("REST-QUERY-STRING");
        if (!request.header("authorization").orElse("").isBlank()) return List.of("REST-HEADER");
        return isForm() ? List.of("POST") : List.of();
    }

    private boolean isVersion4() {
        return parameters.has("X-Amz-Signature")
                || request.header("authorization").orElse("").startsWith("AWS4-")
                || headers.contains("x-amz-algorithm");
    }

    /**
     * Returns an Object Lock value from the request's document or headers.
     *
     * @param subresource the subresource of requests that carry the document
     */
    private List<String> objectLockValue(String key, String subresource, String root, String element) {
        if (!parameters.has(subresource)) return header("x-amz-" + key.substring(3));
        try {
            String value = XmlElement.parse(body.bytes(), root).text(element);
            return value.isEmpty() ? List.of() : List.of(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the remaining retention in days, rounded up. */
    private List<String> remainingDays() {
        try {
            List<String> until =
                    objectLockValue("s3:object-lock-retain-until-date", "retention", "Retention", "RetainUntilDate");
            if (until.isEmpty()) return List.of();
            Duration remaining = Duration.between(now, OffsetDateTime.parse(until.getFirst()));
            return List.of(Long.toString(
                    Math.ceilDiv(remaining.toMillis(), Duration.ofDays(1).toMillis())));
        } catch (DateTimeParseException e) {
            return List.of();
        }
    }

    /** Returns the age of a Signature Version 4 presigned URL in milliseconds. */
    private List<String> age() {
        if (caller.isAnonymous) return List.of();
        try {
            Instant signed =
                    LocalDateTime.parse(parameters.text("X-Amz-Date"), SIGNED).toInstant(ZoneOffset.UTC);
            return List.of(Long.toString(Duration.between(signed, now).toMillis()));
        } catch (DateTimeParseException e) {
            return List.of();
        }
    }

    private List<String> named(String key) {
        if (key.startsWith("s3:x-amz-")) return header(key.substring(3));
        if (key.startsWith(REQUEST_TAG)) return value(requestTags(), key.substring(REQUEST_TAG.length()));
        if (key.startsWith(RESOURCE_TAG)) {
            List<String> objectValues = value(read(tags), key.substring(RESOURCE_TAG.length()));
            return objectValues.isEmpty()
                    ? value(read(bucketTags), key.substring(RESOURCE_TAG.length()))
                    : objectValues;
        }
        if (!key.startsWith(EXISTING_TAG)) return List.of();
        return value(read(tags), key.substring(EXISTING_TAG.length()));
    }

    private List<String> header(String name) {
        String value = headers.get(name);
        return value == null ? List.of() : List.of(value);
    }

    private Map<String, String> requestTags() {
        // A copy inherits the tags of its source, unless it replaces them.
        boolean hasOwn = !headers.contains("x-amz-copy-source")
                || headers.get("x-amz-tagging-directive", "").equals("REPLACE");
        QueryParameters tags = QueryParameters.parse(hasOwn ? headers.get("x-amz-tagging", "") : "");
        Map<String, String> all = new LinkedHashMap<>(read(newTags));
        tags.names().forEach(name -> all.put(name, tags.text(name)));
        return all;
    }

    private static Map<String, String> read(TagSource source) {
        try {
            return source.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the values of a tag. The name is matched case-insensitively, because condition keys are passed in lower
     * case.
     */
    private static List<String> value(Map<String, String> tags, String name) {
        List<String> values = new ArrayList<>();
        tags.forEach((key, value) -> {
            if (key.toLowerCase(Locale.ROOT).equals(name)) values.add(value);
        });
        return values;
    }
}
