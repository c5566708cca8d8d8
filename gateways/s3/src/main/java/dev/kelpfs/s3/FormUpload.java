package dev.kelpfs.s3;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.body.ChecksumStream;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectHeaders;
import dev.kelpfs.s3.object.ObjectTags;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.object.ObjectWriter;
import dev.kelpfs.s3.object.UploadAttributes;
import dev.kelpfs.s3.operation.Permissions;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.TagSet;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.s3.setting.Authorizer;
import dev.kelpfs.s3.signature.FormSignatures;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Handles PostObject, an upload from an HTML form. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, POST uploads.
 */
final class FormUpload {
    private static final Set<String> HEADERS = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-md5",
            "expires",
            "x-amz-acl",
            "x-amz-storage-class",
            "x-amz-tagging",
            "x-amz-website-redirect-location");
    private static final List<String> HEADER_GROUPS = List.of(
            "x-amz-grant-", "x-amz-meta-", "x-amz-object-lock-", "x-amz-server-side-encryption", PostPolicy.CHECKSUMS);
    /**
     * Accepted fields that are not object headers: the signature fields, and requester pays, which has no effect here.
     */
    private static final Set<String> NON_HEADER_FIELDS = Set.of(
            "x-amz-algorithm",
            "x-amz-credential",
            "x-amz-date",
            "x-amz-request-payer",
            "x-amz-security-token",
            "x-amz-signature");

    private final ObjectWriter writer;
    private final UploadAttributes attributes;
    private final FormSignatures signatures;
    private final Authorizer access;
    private final InstantSource clock;
    private final ObjectTree objects;
    private final Encryption encryption;

    FormUpload(
            ObjectWriter writer,
            UploadAttributes attributes,
            FormSignatures signatures,
            Authorizer access,
            InstantSource clock,
            ObjectTree objects,
            Encryption encryption) {
        this.objects = objects;
        this.encryption = encryption;
        this.writer = writer;
        this.attributes = attributes;
        this.signatures = signatures;
        this.access = access;
        this.clock = clock;
    }

    Response handle(S3Call call) throws IOException {
        FormFields form = FormFields.read(call.request());
        String sentKey = form.text("key").replace("${filename}", form.fileName());
        if (sentKey.isEmpty()) throw S3Error.INVALID_ARGUMENT.failure("Bucket POST must contain a field named 'key'.");
        Optional<Identity> signer = signatures.signer(form::raw);
        InputStream content = form.content();
        if (signer.isPresent()) {
            PostPolicy policy = PostPolicy.parse(form.raw("policy"));
            policy.require(form, call.bucket(), sentKey, clock.instant());
            content = new BoundedStream(content, policy.minBytes(), policy.maxBytes());
        }
        String key = ObjectAddress.key(sentKey);
        HttpHeaders headers = headers(form);
        Permissions permissions = access.of(
                call.request(),
                policyHeaders(call.request(), form, headers),
                call.parameters(),
                call.body(),
                signer.orElse(call.caller()),
                signer.isEmpty() && call.isAnonymous());
        permissions.require(S3Operation.POST_OBJECT, headers, call.bucket(), key);
        ObjectTree.requireWritable(key);
        Map<String, ByteString> all = attributes.of(headers, signer.orElse(call.caller()), call.bucket());
        String type = form.raw("content-type");
        ChecksumStream checksummed = ChecksumStream.expecting(content, headers);
        StoredObject stored = writer.write(
                call.address().with(key),
                checksummed,
                -1,
                type.isEmpty() ? ObjectAttributes.DEFAULT_TYPE : type,
                encryption.forObject(headers, objects.requireBucket(call.bucket())),
                () -> {
                    checksummed.checksum().ifPresent(sum -> ObjectAttributes.putChecksum(all, sum));
                    return all;
                },
                current -> {});
        String path = call.request().path().replaceAll("/+$", "") + "/" + key;
        String url = BucketHosts.url(call.request(), access.isSecure(call.request()), path);
        return ObjectHeaders.describeNew(stored, response(form, call.bucket(), sentKey, url, stored));
    }

    /**
     * Returns the headers that policies are evaluated against. They are built from the form fields, since the request's
     * own headers do not affect the object.
     */
    private static HttpHeaders policyHeaders(Request request, FormFields form, HttpHeaders headers) {
        HttpHeaders policyHeaders = headers.copy();
        for (String name : List.of("user-agent", "referer"))
            request.header(name).ifPresent(value -> policyHeaders.set(name, value));
        if (!form.raw("x-amz-algorithm").isEmpty()) policyHeaders.set("x-amz-algorithm", form.raw("x-amz-algorithm"));
        return policyHeaders;
    }

    /**
     * Converts form fields to the equivalent PutObject headers.
     *
     * @throws S3Exception if a field is unsupported, rather than silently ignoring it
     */
    private static HttpHeaders headers(FormFields form) {
        HttpHeaders headers = new DefaultHttpHeaders();
        try {
            form.values().forEach((name, value) -> {
                boolean isHeader =
                        HEADERS.contains(name) || HEADER_GROUPS.stream().anyMatch(name::startsWith);
                if (isHeader) headers.set(name, value);
                else if (name.startsWith("x-amz-") && !NON_HEADER_FIELDS.contains(name)) {
                    throw S3Error.INVALID_ARGUMENT.failure(
                            "field " + name + " is not supported in a form upload; nothing was stored");
                }
            });
            if (form.names().contains("acl") && headers.contains("x-amz-acl")) {
                throw S3Error.INVALID_ARGUMENT.failure("a form cannot have both acl and x-amz-acl");
            }
            if (form.names().contains("acl")) headers.set("x-amz-acl", form.raw("acl"));
            if (!form.raw("tagging").isEmpty()) {
                if (headers.contains("x-amz-tagging")) {
                    throw S3Error.INVALID_ARGUMENT.failure("a form cannot have both tagging and x-amz-tagging");
                }
                Map<String, String> tags =
                        TagSet.parse(form.raw("tagging").getBytes(StandardCharsets.ISO_8859_1), ObjectTags.MAX_TAGS);
                headers.set(
                        "x-amz-tagging",
                        tags.entrySet().stream()
                                .map(tag -> encoded(tag.getKey()) + "=" + encoded(tag.getValue()))
                                .collect(Collectors.joining("&")));
            }
        } catch (IllegalArgumentException e) {
            throw S3Error.INVALID_ARGUMENT.failure("a form field is not a valid header: " + e.getMessage());
        }
        return headers;
    }

    private static Response response(FormFields form, String bucket, String key, String url, StoredObject stored) {
        String target = form.text("success_action_redirect");
        if (target.isEmpty()) target = form.text("redirect");
        if (target.startsWith("http://") || target.startsWith("https://")) {
            String query =
                    "bucket=" + encoded(bucket) + "&key=" + encoded(key) + "&etag=" + encoded(stored.quotedEtag());
            return Response.of(303)
                    .header("Location", target + (target.contains("?") ? "&" : "?") + query)
                    .header("ETag", stored.quotedEtag());
        }
        Response response = switch (form.raw("success_action_status")) {
            case "200" -> Response.of(200);
            case "201" ->
                XmlResponses.of(
                        201,
                        XmlWriter.plain("PostResponse")
                                .text("Location", url)
                                .text("Bucket", bucket)
                                .text("Key", key)
                                .text("ETag", stored.quotedEtag()));
            default -> Response.of(204);
        };
        return response.header("ETag", stored.quotedEtag());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
