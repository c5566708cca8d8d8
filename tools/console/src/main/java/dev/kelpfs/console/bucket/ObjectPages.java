package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.Tag;

/** Object pages: properties, content preview, download and presigned URLs. */
public final class ObjectPages {
    private static final Set<String> IMAGE_TYPES =
            Set.of("image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "image/svg+xml");
    private static final int BUFFER_BYTES = 64 << 10;

    public static final int MAX_PREVIEW_BYTES = 16 << 10;
    private static final Duration MAX_VALIDITY = Duration.ofDays(7);

    private final UserStorage storage;

    private final PublicEndpoint endpoint;
    private final BucketPermissions permissions;
    private final Versions versions;
    private final ObjectCopies copies;

    /**
     * An object, and what the user may do with it.
     *
     * @param version empty for the current version
     * @param tags empty if the user may not read them
     * @param text the start of the content, if it is text
     */
    public record Details(
            String bucket,
            String key,
            String version,
            HeadObjectResponse head,
            Optional<List<Tag>> tags,
            String text,
            boolean mayWrite,
            boolean mayDelete,
            boolean mayTag) {
        public String download() {
            return PageLinks.to("download", "bucket", bucket, "key", key, "version", version);
        }

        public boolean isImage() {
            return IMAGE_TYPES.contains(type(head));
        }

        /** Returns the properties that are set, by label. */
        public Map<String, String> properties() {
            Map<String, String> all = new LinkedHashMap<>();
            all.put("ETag", head.eTag().replace("\"", ""));
            all.put("Version ID", head.versionId());
            all.put("Storage class", head.storageClassAsString());
            all.put("Encryption", head.serverSideEncryptionAsString());
            if (head.objectLockMode() != null)
                all.put("Retention", head.objectLockModeAsString() + " until " + head.objectLockRetainUntilDate());
            all.put("Legal hold", head.objectLockLegalHoldStatusAsString());
            all.values().removeIf(Objects::isNull);
            return all;
        }

        /** Returns the stored headers that are set, by name. */
        public Map<String, String> metadata() {
            Map<String, String> all = new LinkedHashMap<>();
            all.put("Content-Type", type(head));
            all.put("Content-Encoding", head.contentEncoding());
            all.put("Content-Disposition", head.contentDisposition());
            all.put("Content-Language", head.contentLanguage());
            all.put("Cache-Control", head.cacheControl());
            new TreeMap<>(head.metadata()).forEach((name, value) -> all.put("x-amz-meta-" + name, value));
            all.values().removeIf(Objects::isNull);
            return all;
        }
    }

    /**
     * The form for a presigned URL, and its result.
     *
     * @param url empty until the form is submitted
     * @param expiry how long the URL is valid, in words
     */
    public record Share(URI endpoint, String hours, String url, String expiry) {}

    public ObjectPages(UserStorage storage, PublicEndpoint endpoint, BucketPermissions permissions, Versions versions) {
        this.storage = storage;
        this.endpoint = endpoint;
        this.permissions = permissions;
        this.versions = versions;
        this.copies = new ObjectCopies(storage);
    }

    public List<Page> all() {
        return List.of(
                Page.of("object", this::show),
                Page.of("object-tags", this::changeTags),
                Page.of("download", this::download),
                Page.of("object-copy", copies::copy));
    }

    private Response show(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String key = context.requiredParameter("key");
        String version = context.parameter("version");
        HeadObjectResponse head = head(context, bucket, key, version);
        Optional<List<Tag>> tags;
        try {
            tags = Optional.of(tags(context, bucket, key, version));
        } catch (HttpException e) {
            tags = Optional.empty();
        }
        Details details = new Details(
                bucket,
                key,
                version,
                head,
                tags,
                text(context, head),
                permissions.may(context, "s3:PutObject", bucket, key),
                permissions.may(context, "s3:DeleteObject", bucket, key),
                permissions.may(context, "s3:PutObjectTagging", bucket, key));
        return context.show(
                ObjectList.name(key),
                PageContext.command("fs.meta.cat ", "/buckets/" + bucket + "/" + key),
                TEMPLATES.bucketObject(
                        details, share(context, bucket, key, version), versions.of(context, bucket, key)));
    }

    private List<Tag> tags(PageContext context, String bucket, String key, String version) {
        return storage.call(s3 -> s3.getObjectTagging(of -> of.bucket(bucket)
                        .key(key)
                        .versionId(version.isEmpty() ? null : version)
                        .overrideConfiguration(UserStorage.as(context.session()))))
                .tagSet();
    }

    private Response changeTags(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String key = PageLinks.key(context.required("key"));
        String version = context.field("version");
        List<Tag> tags =
                TagForm.apply(context, tags(context, bucket, key, version), "object " + key + " in bucket " + bucket);
        storage.call(s3 -> s3.putObjectTagging(of -> of.bucket(bucket)
                .key(key)
                .versionId(version.isEmpty() ? null : version)
                .tagging(all -> all.tagSet(tags))
                .overrideConfiguration(UserStorage.as(context.session()))));
        return context.done("Tags saved.", PageLinks.to("object", "bucket", bucket, "key", key, "version", version));
    }

    private HeadObjectResponse head(PageContext context, String bucket, String key, String version) {
        try {
            return storage.call(s3 -> s3.headObject(builder -> {
                builder.bucket(bucket).key(key).overrideConfiguration(UserStorage.as(context.session()));
                if (!version.isEmpty()) builder.versionId(version);
            }));
        } catch (HttpException e) {
            // A HEAD response has no body, so it carries no error message.
            if (e.status() == 404) throw new HttpException(404, "object " + key + " not found in bucket " + bucket);
            if (e.status() == 403)
                throw new HttpException(403, "access denied: cannot read " + key + " in bucket " + bucket);
            throw e;
        }
    }

    private static String type(HeadObjectResponse object) {
        return object.contentType() == null ? "application/octet-stream" : object.contentType();
    }

    private Share share(PageContext context, String bucket, String key, String version) {
        URI host = host(context);
        String hours = context.parameter("hours");
        if (hours.isEmpty()) return new Share(host, "24", "", "");
        Duration validity = validity(hours);
        Optional<Duration> shorter = context.session()
                .keyExpiry()
                .map(end -> Duration.between(context.now(), end))
                .filter(remaining -> remaining.compareTo(validity) < 0);
        URL url = UserStorage.presign(
                context.session(),
                host,
                signer -> signer.presignGetObject(presign -> presign.signatureDuration(shorter.orElse(validity))
                                .getObjectRequest(
                                        of -> of.bucket(bucket).key(key).versionId(version.isEmpty() ? null : version)))
                        .url());
        return new Share(
                host,
                hours,
                url.toString(),
                shorter.map(left -> Amounts.span(left) + " (limited by your "
                                + context.session().stored().loginMethod() + " session)")
                        .orElse(Amounts.span(validity)));
    }

    private static Duration validity(String hours) {
        Duration validity = hours.matches("[0-9]{1,3}") ? Duration.ofHours(Long.parseLong(hours)) : Duration.ZERO;
        if (validity.isPositive() && validity.compareTo(MAX_VALIDITY) <= 0) return validity;
        throw new HttpException(400, "expiration must be between 1 and 168 hours, got " + hours);
    }

    /** Returns the endpoint that the user entered, or else the default one. */
    private URI host(PageContext context) {
        String given = context.parameter("host");
        if (given.isEmpty()) return endpoint.of(context);
        if (given.matches("https?://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?/?"))
            return URI.create(given.replaceFirst("/$", ""));
        throw new HttpException(400, "the endpoint must be a URL such as http://files.example.org:8333, got " + given);
    }

    private String text(PageContext context, HeadObjectResponse object) {
        String type = type(object);
        if ((!type.startsWith("text/") && !type.equals("application/json")) || object.contentLength() == 0) return "";
        byte[] start = storage.call(s3 -> s3.getObjectAsBytes(builder -> {
                    builder.bucket(context.parameter("bucket"))
                            .key(context.parameter("key"))
                            .range("bytes=0-" + (MAX_PREVIEW_BYTES - 1))
                            .overrideConfiguration(UserStorage.as(context.session()));
                    if (!context.parameter("version").isEmpty()) builder.versionId(context.parameter("version"));
                }))
                .asByteArray();
        return new String(start, UTF_8);
    }

    /** Returns the headers for uploaded content, which must not run with the console's privileges. */
    static Response file(String name, String type, boolean isInline) {
        return PageLayout.withSecurityHeaders(Response.of(200))
                .header("Content-Security-Policy", "sandbox; default-src 'none'; style-src 'unsafe-inline'")
                .header("Content-Type", type)
                .header("Cache-Control", "no-store")
                .header(
                        "Content-Disposition",
                        (isInline ? "inline" : "attachment") + "; filename*=UTF-8''"
                                + PercentCoding.encodePath(name)
                                        .replace("'", "%27")
                                        .replace(";", "%3B"));
    }

    private Response download(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String key = context.requiredParameter("key");
        String version = context.parameter("version");
        HeadObjectResponse object = head(context, bucket, key, version);
        boolean isInline = context.parameter("inline").equals("on") && IMAGE_TYPES.contains(type(object));
        Response response = file(ObjectList.name(key), isInline ? type(object) : "application/octet-stream", isInline);
        long length = object.contentLength();
        if (!context.request().method().name().equals("GET")) return response.headLength(length);
        return response.stream(length, sink -> {
            try (var content = storage.call(s3 -> s3.getObject(builder -> {
                builder.bucket(bucket)
                        .key(key)
                        .ifMatch(object.eTag())
                        .overrideConfiguration(UserStorage.as(context.session()));
                if (!version.isEmpty()) builder.versionId(version);
            }))) {
                byte[] buffer = new byte[BUFFER_BYTES];
                for (int read = content.read(buffer); read >= 0; read = content.read(buffer))
                    sink.write(ByteBuffer.wrap(buffer, 0, read));
            }
        });
    }
}
