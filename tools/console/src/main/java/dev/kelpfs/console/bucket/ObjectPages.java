package dev.kelpfs.console.bucket;

import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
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
    private static final Set<String> PICTURES = Set.of("image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "image/svg+xml");
    private static final int PIECE = 64 << 10;
    private static final int MOST_SHOWN = 16 << 10;
    private static final Duration LONGEST = Duration.ofDays(7);

    private final UserStorage storage;
    private final Optional<URI> publicGateway;
    private final ObjectCopies copies;

    /**
     * Creates the pages.
     *
     * @param publicGateway public S3 endpoint; empty to use the console's host name
     */
    public ObjectPages(UserStorage storage, Optional<URI> publicGateway, BucketRights rights) {
        this.storage = storage;
        this.publicGateway = publicGateway;
        this.copies = new ObjectCopies(storage, rights);
    }

    public List<Page> all() {
        return List.of(Page.of("object", "", this::show), Page.of("download", "", this::download),
                Page.of("object-copy", "", copies::copy));
    }

    private Response show(Visit visit) {
        String bucket = visit.requiredParameter("bucket");
        String key = visit.requiredParameter("key");
        String version = visit.parameter("version");
        HeadObjectResponse object = head(visit, bucket, key, version);
        String download = PageLinks.to("download", "bucket", bucket, "key", key, "version", version);
        return visit.show(ObjectList.name(key), Visit.command("fs.meta.cat ", "/buckets/" + bucket + "/" + key), Html.of("""
                {}
                <dl class="facts"><dt>Size<dd>{}<dt>Last modified<dd>{}<dt>Content type<dd>{}<dt>ETag<dd><code>{}</code>{}</dl>
                <p><a class="button" href="{}" download>Download</a></p>
                {}
                {}
                {}
                {}
                """, ObjectList.path(bucket, key), Amounts.size(object.contentLength()), Amounts.time(object.lastModified()), type(object),
                object.eTag().replace("\"", ""), tags(visit, bucket, key, object),
                download, share(visit, bucket, key, version), content(visit, object, download),
                new Versions(storage).of(visit.session(), bucket, key), version.isEmpty() ? copies.of(visit, bucket, key) : Html.NONE));
    }

    private Html tags(Visit visit, String bucket, String key, HeadObjectResponse object) {
        if (object.tagCount() == null || object.tagCount() == 0) return Html.NONE;
        try {
            return Html.of("<dt>Tags<dd>{}", storage.ask(s3 -> s3.getObjectTagging(of -> of.bucket(bucket).key(key)
                    .overrideConfiguration(UserStorage.as(visit.session())))).tagSet().stream().map(tag -> tag.key() + "=" + tag.value())
                    .collect(Collectors.joining(", ")));
        } catch (HttpException refused) {
            return Html.NONE;
        }
    }

    private HeadObjectResponse head(Visit visit, String bucket, String key, String version) {
        try {
            return storage.ask(s3 -> s3.headObject(wanted -> {
                wanted.bucket(bucket).key(key).overrideConfiguration(UserStorage.as(visit.session()));
                if (!version.isEmpty()) wanted.versionId(version);
            }));
        } catch (HttpException refused) {
            // A HEAD response has no body, so it carries no error message.
            if (refused.status() == 404) throw new HttpException(404, "object " + key + " not found in bucket " + bucket);
            if (refused.status() == 403) throw new HttpException(403, "access denied: cannot read " + key + " in bucket " + bucket);
            throw refused;
        }
    }

    private static String type(HeadObjectResponse object) {
        return object.contentType() == null ? "application/octet-stream" : object.contentType();
    }

    private Html share(Visit visit, String bucket, String key, String version) {
        URI host = host(visit);
        String hours = visit.parameter("hours");
        Optional<Duration> longest = visit.session().keyEnds().map(end -> Duration.between(visit.now(), end));
        Duration validity = hours.isEmpty() ? LONGEST : validity(hours);
        boolean isShorter = longest.filter(most -> most.compareTo(validity) < 0).isPresent();
        Duration works = isShorter ? longest.get() : validity;
        Html link = hours.isEmpty() ? Html.NONE : Html.of("""
                <p class="line"><input readonly value="{}" aria-label="Presigned URL" data-copy><button
                type="button" data-copies hidden>Copy</button></p>
                <p class="quiet">Anyone with this URL can download the object without credentials for {}{}.
                They need network access to {}.</p>
                """, UserStorage.signed(visit.session(), host, signer -> signer.presignGetObject(link_ -> link_
                        .signatureDuration(works).getObjectRequest(wanted -> {
                            wanted.bucket(bucket).key(key);
                            if (!version.isEmpty()) wanted.versionId(version);
                        })).url()), Amounts.span(works),
                isShorter ? " (limited by your " + visit.session().stored().way() + " session)" : "", host.getAuthority());
        return Html.of("""
                <section id="share"><h2>Share with a presigned URL</h2>
                <form method="get" action="object#share" class="line">
                <input type="hidden" name="bucket" value="{}"><input type="hidden" name="key" value="{}"><input type="hidden"
                name="version" value="{}">
                <label>Expires in <select name="hours">{}</select></label>
                <label>Endpoint <input name="host" value="{}" spellcheck="false"></label>
                <button class="main">Create presigned URL</button></form>
                {}</section>
                """, bucket, key, version, hours(hours), host, link);
    }

    private static Html hours(String chosen) {
        return Html.join(List.of("1", "24", "168").stream().map(hours -> Html.of("<option value=\"{}\"{}>{}", hours,
                hours.equals(chosen.isEmpty() ? "24" : chosen) ? new Html(" selected") : Html.NONE,
                hours.equals("1") ? "1 hour" : hours.equals("24") ? "1 day" : "7 days")));
    }

    private static Duration validity(String hours) {
        Duration wanted = hours.matches("[0-9]{1,3}") ? Duration.ofHours(Long.parseLong(hours)) : Duration.ZERO;
        if (wanted.isPositive() && wanted.compareTo(LONGEST) <= 0) return wanted;
        throw new HttpException(400, "expiration must be between 1 and 168 hours, got " + hours);
    }

    /**
     * Returns the public gateway endpoint: the one the user entered, else the configured one, else one on the host that
     * the browser used.
     */
    private URI host(Visit visit) {
        String given = visit.parameter("host");
        if (!given.isEmpty()) {
            if (given.matches("https?://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?/?")) {
                return URI.create(given.replaceFirst("/$", ""));
            }
            throw new HttpException(400, "the endpoint must be a URL such as http://files.example.org:8333, got " + given);
        }
        if (publicGateway.isPresent()) return publicGateway.get();
        URI gateway = storage.gateway();
        String host = visit.request().header("x-forwarded-host").or(() -> visit.request().header("host")).orElse("")
                .replaceFirst(":[0-9]+$", "");
        return host.matches("[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+]") ? URI.create(gateway.getScheme() + "://" + host + ":" + gateway.getPort())
                : gateway;
    }

    private Html content(Visit visit, HeadObjectResponse object, String download) {
        String type = type(object);
        if (PICTURES.contains(type)) return Html.of("<p><img class=\"content\" src=\"{}&amp;inline=on\" alt=\"Image preview\"></p>",
                download);
        if ((!type.startsWith("text/") && !type.equals("application/json")) || object.contentLength() == 0) return Html.NONE;
        byte[] start = storage.ask(s3 -> s3.getObjectAsBytes(wanted -> {
            wanted.bucket(visit.parameter("bucket")).key(visit.parameter("key")).range("bytes=0-" + (MOST_SHOWN - 1))
                    .overrideConfiguration(UserStorage.as(visit.session()));
            if (!visit.parameter("version").isEmpty()) wanted.versionId(visit.parameter("version"));
        })).asByteArray();
        return Html.of("<pre class=\"content\" tabindex=\"0\" aria-label=\"Text preview\">{}</pre>{}", new String(start,
                java.nio.charset.StandardCharsets.UTF_8),
                Html.of("<p class=\"quiet\">Showing the first {}.</p>", Amounts.bytes(MOST_SHOWN)).when(object.contentLength() > MOST_SHOWN));
    }

    private Response download(Visit visit) {
        String bucket = visit.requiredParameter("bucket");
        String key = visit.requiredParameter("key");
        String version = visit.parameter("version");
        HeadObjectResponse object = head(visit, bucket, key, version);
        boolean isShown = visit.parameter("inline").equals("on") && PICTURES.contains(type(object));
        // Uploaded content must not run with the console's privileges: no scripts, no forms, and a separate origin.
        Response response = PageLayout.guarded(Response.of(200)).header("Content-Security-Policy",
                "sandbox; default-src 'none'; style-src 'unsafe-inline'")
                .header("Content-Type", isShown ? type(object) : "application/octet-stream").header("Cache-Control", "no-store")
                .header("Content-Disposition", (isShown ? "inline" : "attachment") + "; filename*=UTF-8''"
                        + PercentCoding.encodePath(ObjectList.name(key)).replace("'", "%27").replace(";", "%3B"));
        long length = object.contentLength();
        if (!visit.request().method().name().equals("GET")) return response.headLength(length);
        return response.stream(length, sink -> {
            try (var content = storage.ask(s3 -> s3.getObject(wanted -> {
                wanted.bucket(bucket).key(key).ifMatch(object.eTag()).overrideConfiguration(UserStorage.as(visit.session()));
                if (!version.isEmpty()) wanted.versionId(version);
            }))) {
                byte[] piece = new byte[PIECE];
                for (int read = content.read(piece); read >= 0; read = content.read(piece)) sink.write(ByteBuffer.wrap(piece, 0, read));
            }
        });
    }
}
