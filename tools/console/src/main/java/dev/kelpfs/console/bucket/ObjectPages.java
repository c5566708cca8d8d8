package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Response;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Object pages: properties, content preview, download and presigned URLs. */
public final class ObjectPages {
    private static final Set<String> IMAGE_TYPES =
            Set.of("image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "image/svg+xml");
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_PREVIEW_BYTES = 16 << 10;
    private static final Duration MAX_VALIDITY = Duration.ofDays(7);

    private final UserStorage storage;
    private final Optional<URI> publicGateway;
    private final ObjectCopies copies;

    /**
     * Creates the pages.
     *
     * @param publicGateway public S3 endpoint; empty to use the console's host name
     */
    public ObjectPages(UserStorage storage, Optional<URI> publicGateway, BucketPermissions permissions) {
        this.storage = storage;
        this.publicGateway = publicGateway;
        this.copies = new ObjectCopies(storage, permissions);
    }

    public List<Page> all() {
        return List.of(
                Page.of("object", "", this::show),
                Page.of("download", "", this::download),
                Page.of("object-copy", "", copies::copy));
    }

    private Response show(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String key = context.requiredParameter("key");
        String version = context.parameter("version");
        HeadObjectResponse object = head(context, bucket, key, version);
        String download = PageLinks.to("download", "bucket", bucket, "key", key, "version", version);
        return context.show(
                ObjectList.name(key),
                PageContext.command("fs.meta.cat ", "/buckets/" + bucket + "/" + key),
                Html.of(
                        """
                {}
                <dl class="properties"><dt>Size<dd>{}<dt>Last modified<dd>{}<dt>Content type<dd>{}<dt>ETag<dd><code>{}</code>{}</dl>
                <p><a class="button" href="{}" download>Download</a></p>
                {}
                {}
                {}
                {}
                """,
                        ObjectList.path(bucket, key),
                        Amounts.size(object.contentLength()),
                        Amounts.time(object.lastModified()),
                        type(object),
                        object.eTag().replace("\"", ""),
                        tags(context, bucket, key, object),
                        download,
                        share(context, bucket, key, version),
                        content(context, object, download),
                        new Versions(storage).of(context.session(), bucket, key),
                        version.isEmpty() ? copies.of(context, bucket, key) : Html.NONE));
    }

    private Html tags(PageContext context, String bucket, String key, HeadObjectResponse object) {
        if (object.tagCount() == null || object.tagCount() == 0) return Html.NONE;
        try {
            return Html.of(
                    "<dt>Tags<dd>{}",
                    storage
                            .call(s3 -> s3.getObjectTagging(of -> of.bucket(bucket)
                                    .key(key)
                                    .overrideConfiguration(UserStorage.as(context.session()))))
                            .tagSet()
                            .stream()
                            .map(tag -> tag.key() + "=" + tag.value())
                            .collect(Collectors.joining(", ")));
        } catch (HttpException e) {
            return Html.NONE;
        }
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

    private Html share(PageContext context, String bucket, String key, String version) {
        URI host = host(context);
        String hours = context.parameter("hours");
        Optional<Duration> sessionRemaining =
                context.session().keyExpiry().map(end -> Duration.between(context.now(), end));
        Duration validity = hours.isEmpty() ? MAX_VALIDITY : validity(hours);
        boolean isShorter = sessionRemaining
                .filter(remaining -> remaining.compareTo(validity) < 0)
                .isPresent();
        Duration expiresIn = isShorter ? sessionRemaining.get() : validity;
        Html link = hours.isEmpty()
                ? Html.NONE
                : Html.of(
                        """
                <p class="line"><input readonly value="{}" aria-label="Presigned URL" data-copy><button
                type="button" data-copy-button hidden>Copy</button></p>
                <p class="muted">This URL expires in {}{}. Until then, anyone who has it and can reach {} can download the object without credentials.</p>
                """,
                        UserStorage.presign(
                                context.session(),
                                host,
                                signer -> signer.presignGetObject(presign -> presign.signatureDuration(expiresIn)
                                                .getObjectRequest(builder -> {
                                                    builder.bucket(bucket).key(key);
                                                    if (!version.isEmpty()) builder.versionId(version);
                                                }))
                                        .url()),
                        Amounts.span(expiresIn),
                        isShorter
                                ? " (limited by your "
                                        + context.session().stored().loginMethod() + " session)"
                                : "",
                        host.getAuthority());
        return Html.of("""
                <section id="share"><h2>Share with a presigned URL</h2>
                <form method="get" action="object#share" class="line">
                <input type="hidden" name="bucket" value="{}"><input type="hidden" name="key" value="{}"><input type="hidden"
                name="version" value="{}">
                <label>Expires in <select name="hours">{}</select></label>
                <label>Endpoint <input name="host" value="{}" spellcheck="false"></label>
                <button class="primary">Create presigned URL</button></form>
                {}</section>
                """, bucket, key, version, hours(hours), host, link);
    }

    private static Html hours(String chosen) {
        return Html.join(List.of("1", "24", "168").stream()
                .map(hours -> Html.of(
                        "<option value=\"{}\"{}>{}",
                        hours,
                        hours.equals(chosen.isEmpty() ? "24" : chosen) ? new Html(" selected") : Html.NONE,
                        hours.equals("1") ? "1 hour" : hours.equals("24") ? "1 day" : "7 days")));
    }

    private static Duration validity(String hours) {
        Duration validity = hours.matches("[0-9]{1,3}") ? Duration.ofHours(Long.parseLong(hours)) : Duration.ZERO;
        if (validity.isPositive() && validity.compareTo(MAX_VALIDITY) <= 0) return validity;
        throw new HttpException(400, "expiration must be between 1 and 168 hours, got " + hours);
    }

    /**
     * Returns the public gateway endpoint: the one the user entered, else the configured one, else one on the host that
     * the browser used.
     */
    private URI host(PageContext context) {
        String given = context.parameter("host");
        if (!given.isEmpty()) {
            if (given.matches("https?://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?/?")) {
                return URI.create(given.replaceFirst("/$", ""));
            }
            throw new HttpException(
                    400, "the endpoint must be a URL such as http://files.example.org:8333, got " + given);
        }
        if (publicGateway.isPresent()) return publicGateway.get();
        URI gateway = storage.gateway();
        String host = context.request()
                .header("x-forwarded-host")
                .or(() -> context.request().header("host"))
                .orElse("")
                .replaceFirst(":[0-9]+$", "");
        return host.matches("[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+]")
                ? URI.create(gateway.getScheme() + "://" + host + ":" + gateway.getPort())
                : gateway;
    }

    private Html content(PageContext context, HeadObjectResponse object, String download) {
        String type = type(object);
        if (IMAGE_TYPES.contains(type))
            return Html.of("<p><img class=\"content\" src=\"{}&amp;inline=on\" alt=\"Image preview\"></p>", download);
        if ((!type.startsWith("text/") && !type.equals("application/json")) || object.contentLength() == 0)
            return Html.NONE;
        byte[] start = storage.call(s3 -> s3.getObjectAsBytes(builder -> {
                    builder.bucket(context.parameter("bucket"))
                            .key(context.parameter("key"))
                            .range("bytes=0-" + (MAX_PREVIEW_BYTES - 1))
                            .overrideConfiguration(UserStorage.as(context.session()));
                    if (!context.parameter("version").isEmpty()) builder.versionId(context.parameter("version"));
                }))
                .asByteArray();
        return Html.of(
                "<pre class=\"content\" tabindex=\"0\" aria-label=\"Text preview\">{}</pre>{}",
                new String(start, java.nio.charset.StandardCharsets.UTF_8),
                Html.of("<p class=\"muted\">Showing the first {}.</p>", Amounts.bytes(MAX_PREVIEW_BYTES))
                        .when(object.contentLength() > MAX_PREVIEW_BYTES));
    }

    private Response download(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String key = context.requiredParameter("key");
        String version = context.parameter("version");
        HeadObjectResponse object = head(context, bucket, key, version);
        boolean isInline = context.parameter("inline").equals("on") && IMAGE_TYPES.contains(type(object));
        // Uploaded content must not run with the console's privileges: no scripts, no forms, and a separate origin.
        Response response = PageLayout.withSecurityHeaders(Response.of(200))
                .header("Content-Security-Policy", "sandbox; default-src 'none'; style-src 'unsafe-inline'")
                .header("Content-Type", isInline ? type(object) : "application/octet-stream")
                .header("Cache-Control", "no-store")
                .header(
                        "Content-Disposition",
                        (isInline ? "inline" : "attachment") + "; filename*=UTF-8''"
                                + PercentCoding.encodePath(ObjectList.name(key))
                                        .replace("'", "%27")
                                        .replace(";", "%3B"));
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
