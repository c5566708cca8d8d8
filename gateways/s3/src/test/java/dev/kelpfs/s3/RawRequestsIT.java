package dev.kelpfs.s3;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sends requests that no SDK would send, and checks the responses against the Amazon S3 API reference. The gateway has
 * no user access keys yet, so local clients need no credentials.
 */
@ExtendWith(TestDirectories.class)
class RawRequestsIT {
    private static final Pattern CODE = Pattern.compile("<Code>([A-Za-z0-9.]+)</Code>");
    private static final Pattern UPLOAD = Pattern.compile("<UploadId>([^<]+)</UploadId>");

    private static final String[] FORM = {"Content-Type", "multipart/form-data; boundary=mark"};

    private static S3Cluster cluster;
    private static HttpClient http;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        UnaryOperator<S3Config> options = config -> config.with(S3Config.ALLOWED_ORIGINS, List.of("https://a.example"))
                .with(S3Config.CREATES_BUCKETS, true)
                .with(S3Config.ENCRYPTS_DATA, true)
                .with(S3Config.CONCURRENT_UPLOAD_BYTES, 1L << 20)
                .with(S3Config.CONCURRENT_UPLOADS, 2);
        cluster = S3Cluster.start(directory, Identities.NONE, options);
        http = HttpClient.newHttpClient();
        assertThat(send("PUT /raw", "")).isEqualTo("200");
        assertThat(send("PUT /raw/k", "0123456789")).isEqualTo("200");
    }

    @AfterAll
    static void stop() throws Exception {
        http.close();
        cluster.close();
    }

    /**
     * Returns the status, followed by the error code if there is one.
     *
     * @param line the method and target, as in a request line
     */
    private static String send(String line, String body, String... headers) throws Exception {
        HttpResponse<String> response = exchange(line, body, headers);
        Matcher code = CODE.matcher(response.body());
        return response.statusCode() + (code.find() ? " " + code.group(1) : "");
    }

    private static HttpResponse<String> exchange(String line, String body, String... headers) throws Exception {
        int space = line.indexOf(' ');
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.url() + line.substring(space + 1)))
                .method(line.substring(0, space), BodyPublishers.ofString(body));
        if (headers.length > 0) request.headers(headers);
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** Checks rows that each consist of the expected response, the request line, the body and the headers. */
    private static void check(String[]... rows) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        for (String[] row : rows) {
            String[] headers = List.of(row).subList(3, row.length).toArray(String[]::new);
            softly.assertThat(send(row[1], row[2], headers))
                    .as("%s %s %s", row[1], row[2], List.of(headers))
                    .isEqualTo(row[0]);
        }
        softly.assertAll();
    }

    private static String[] row(String response, String line, String body, String... headers) {
        String[] row = new String[headers.length + 3];
        row[0] = response;
        row[1] = line;
        row[2] = body;
        System.arraycopy(headers, 0, row, 3, headers.length);
        return row;
    }

    @Test
    void encryptsVolumeDataWhenConfigured() throws Exception {
        assertThat(cluster.files()
                        .find(EntryPath.parse("/buckets/raw/k"))
                        .orElseThrow()
                        .getChunksList())
                .isNotEmpty()
                .noneMatch(chunk -> chunk.getCipherKey().isEmpty());
        assertThat(exchange("GET /raw/k", "").body()).isEqualTo("0123456789");
    }

    @Test
    void minioHealthChecksWorkUnlessShadowedByBucket() throws Exception {
        check(
                row("200", "GET /minio/health/live", ""),
                row("200", "GET /minio/health/ready", ""),
                row("200", "GET /minio/health/cluster?maintenance=true", ""),
                row("501 NotImplemented", "GET /minio/admin/v3/info", ""),
                row("200", "PUT /minio", ""),
                row("404 NoSuchKey", "GET /minio/health/ready", ""),
                row("200", "PUT /minio/admin/v3/info", "x"),
                row("200", "GET /minio/admin/v3/info", ""));
    }

    @Test
    void validatesBucketNames() throws Exception {
        String long63 = "a".repeat(63);
        check(
                row("400 InvalidBucketName", "PUT /ab", ""),
                row("400 InvalidBucketName", "PUT /Upper", ""),
                row("400 InvalidBucketName", "PUT /under_score", ""),
                row("400 InvalidBucketName", "PUT /10.1.2.3", ""),
                row("400 InvalidBucketName", "PUT /two..dots", ""),
                row("400 InvalidBucketName", "PUT /-hyphen", ""),
                row("400 InvalidBucketName", "PUT /" + long63 + "a", ""),
                row("400 InvalidBucketName", "PUT /" + long63.repeat(5), ""),
                row("200", "PUT /" + long63, ""),
                row("404 NoSuchBucket", "GET /" + long63.repeat(5), ""),
                row("404 NoSuchBucket", "GET /" + long63.repeat(5) + "/k", ""),
                row("409 BucketAlreadyOwnedByYou", "PUT /" + long63, ""),
                row("204", "DELETE /" + long63, ""));
    }

    @Test
    void unsupportedOperationsChangeNothing() throws Exception {
        check(
                row("400 InvalidArgument", "PUT /raw?website", "<WebsiteConfiguration/>"),
                row("501 NotImplemented", "DELETE /raw?analytics", ""),
                row("501 NotImplemented", "DELETE /raw/k?torrent", ""),
                row("501 NotImplemented", "POST /raw/k?select&select-type=2", ""),
                row(
                        "400 MalformedXML",
                        "PUT /raw?logging",
                        "<BucketLoggingStatus><LoggingEnabled/></BucketLoggingStatus>"),
                row("200", "PUT /raw?logging", "<BucketLoggingStatus/>"),
                row("200", "PUT /raw?notification", "<NotificationConfiguration/>"),
                row("405 MethodNotAllowed", "PATCH /raw/k", ""),
                row("200", "GET /raw/k", ""));
    }

    /** An upload either succeeds with every header applied, or stores nothing. */
    @Test
    void uploadHeadersAreAppliedOrRejected() throws Exception {
        Map<String, String> returned = Map.ofEntries(
                entry("Content-Type", "text/x-test"),
                entry("Cache-Control", "no-cache"),
                entry("Content-Disposition", "inline; filename=a"),
                entry("Content-Encoding", "identity"),
                entry("Content-Language", "de"),
                entry("Expires", "Wed, 01 Jan 2031 00:00:00 GMT"),
                entry("x-amz-meta-colour", "red"),
                entry("x-amz-storage-class", "STANDARD_IA"),
                entry("x-amz-server-side-encryption", "AES256"),
                entry("x-amz-website-redirect-location", "/other"));
        SoftAssertions softly = new SoftAssertions();
        for (Map.Entry<String, String> each : returned.entrySet()) {
            softly.assertThat(send("PUT /raw/effect", "x", each.getKey(), each.getValue()))
                    .as(each.getKey())
                    .isEqualTo("200");
            softly.assertThat(exchange("GET /raw/effect", "").headers().firstValue(each.getKey()))
                    .as(each.getKey())
                    .contains(each.getValue());
        }
        softly.assertThat(send("PUT /raw/effect", "x", "x-amz-tagging", "a=1&b=2"))
                .isEqualTo("200");
        softly.assertThat(exchange("GET /raw/effect", "").headers().firstValue("x-amz-tagging-count"))
                .contains("2");
        softly.assertAll();
        check(
                row("400 InvalidArgument", "PUT /raw/refused", "x", "x-amz-acl", "everybody"),
                row("400 InvalidStorageClass", "PUT /raw/refused", "x", "x-amz-storage-class", "CELLAR"),
                row("400 InvalidArgument", "PUT /raw/refused", "x", "x-amz-server-side-encryption", "rot13"),
                row("400 InvalidRequest", "PUT /raw/refused", "x", "x-amz-object-lock-legal-hold", "ON"),
                row("400 InvalidDigest", "PUT /raw/refused", "x", "Content-MD5", "short"),
                row("400 BadDigest", "PUT /raw/refused", "x", "Content-MD5", "rL0Y20xC+Fzt72VPzMSk2A=="),
                row("400 BadDigest", "PUT /raw/refused", "x", "x-amz-checksum-crc32", "AAAAAA=="),
                row(
                        "400 InvalidRequest",
                        "PUT /raw/refused",
                        "1\r\nx\r\n0\r\nx-amz-checksum-crc32:bad\r\n\r\n",
                        "x-amz-content-sha256",
                        "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
                        "x-amz-trailer",
                        "x-amz-checksum-crc32",
                        "x-amz-decoded-content-length",
                        "1"),
                row("400 InvalidTag", "PUT /raw/refused", "x", "x-amz-tagging", "a=1&a=2"),
                row("404 NoSuchKey", "PUT /raw/refused", "x", "If-Match", "*"),
                row("501 NotImplemented", "PUT /raw/refused", "x", "x-amz-write-offset-bytes", "1"),
                row("501 NotImplemented", "PUT /raw/refused", "x", "x-amz-mfa", "1 2"),
                row("404 NoSuchKey", "GET /raw/refused", ""));
    }

    /** The JavaScript SDK presigns uploads with the checksum of an empty body. */
    @Test
    void presignedUrlCarriesHeadersInQuery() throws Exception {
        String query =
                "?x-amz-meta-place=K%C3%B6ln&x-amz-storage-class=STANDARD_IA&x-amz-checksum-crc32=AAAAAA%3D%3D&Signature=any";
        check(
                row("200", "PUT /raw/signed" + query, "x"),
                row("400 InvalidArgument", "PUT /raw/odd?x-amz-meta-a=b%0Ac&Signature=any", "x"));
        HttpResponse<String> found = exchange("GET /raw/signed", "");
        assertThat(found.headers().firstValue("x-amz-storage-class")).contains("STANDARD_IA");
        assertThat(found.headers().firstValue("x-amz-meta-place")).isPresent();
    }

    /** Mirrors how boto3 and version 2 of the JavaScript SDK presign browser uploads. */
    @Test
    void presignedUrlCarriesContentHeaders() throws Exception {
        Map<String, String> all = Map.of(
                "Content-Type",
                "image/png",
                "Cache-Control",
                "max-age=7",
                "Content-Disposition",
                "inline",
                "Content-Encoding",
                "identity",
                "Content-Language",
                "de");
        StringBuilder query = new StringBuilder("?Signature=any");
        all.forEach((name, value) -> query.append('&')
                .append(name)
                .append('=')
                .append(value.replace("/", "%2F").replace("=", "%3D")));
        check(row("200", "PUT /raw/picture" + query, "x", "Content-Type", "text/plain"));
        HttpResponse<String> found = exchange("GET /raw/picture", "");
        all.forEach((name, value) ->
                assertThat(found.headers().firstValue(name)).as(name).contains(value));
        String sha256 = "&x-amz-checksum-sha256=";
        check(
                row("400 BadDigest", "PUT /raw/wrong?Signature=any&Content-MD5=rL0Y20xC%2BFzt72VPzMSk2A%3D%3D", "x"),
                row(
                        "400 BadDigest",
                        "PUT /raw/wrong?Signature=any" + sha256
                                + "LCa0a2j%2Fxo%2F5m0U8HTBBNBNCLXBkg7%2Bg%2BYpeiGJm564%3D",
                        "x"),
                row("404 NoSuchKey", "GET /raw/wrong", ""),
                row(
                        "200",
                        "PUT /raw/right?Signature=any" + sha256 + "LXEWQrcmsEQBYnyp%2B6wy9chTD7GQPMTbAiWHF5IaSIE%3D",
                        "x"),
                row("501 NotImplemented", "PUT /raw/wrong?Content-Type=image%2Fpng", "x"));
        assertThat(exchange("GET /raw/right", "", "x-amz-checksum-mode", "ENABLED")
                        .headers()
                        .firstValue("x-amz-checksum-sha256"))
                .contains("LXEWQrcmsEQBYnyp+6wy9chTD7GQPMTbAiWHF5IaSIE=");
    }

    /** Otherwise a policy could be evaluated against one value while the other takes effect. */
    @Test
    void rejectsDuplicateParameters() throws Exception {
        check(
                row("400 InvalidArgument", "GET /raw?prefix=a&prefix=b", ""),
                row("400 InvalidArgument", "GET /raw?max-keys=1&max-keys=1", ""),
                row("400 InvalidArgument", "GET /raw/k?versionId=null&versionId=null", ""),
                row("400 InvalidArgument", "PUT /raw/twice?Signature=any&Content-Type=a&content-type=b", "x"),
                row("200", "GET /raw?prefix=a", ""));
    }

    @Test
    void verifiesFullObjectMultipartChecksum() throws Exception {
        Matcher id = UPLOAD.matcher(exchange(
                        "POST /raw/parts?uploads",
                        "",
                        "x-amz-checksum-algorithm",
                        "CRC32",
                        "x-amz-checksum-type",
                        "FULL_OBJECT")
                .body());
        assertThat(id.find()).isTrue();
        String upload = "/raw/parts?uploadId=" + id.group(1);
        String parts =
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>781e5e245d69b566979b86e28d23f2c7</ETag></Part>"
                        + "</CompleteMultipartUpload>";
        check(
                row("200", "PUT " + upload + "&partNumber=1", "0123456789", "x-amz-sdk-checksum-algorithm", "CRC32"),
                row("400 BadDigest", "POST " + upload, parts, "x-amz-checksum-crc32", "AAAAAA=="),
                row("200", "POST " + upload, parts, "x-amz-checksum-crc32", "poTHxg=="),
                row("200", "GET /raw/parts", ""));
    }

    /** SDKs send a checksum with each part by default, even if the upload was created without an algorithm. */
    @Test
    void undeclaredChecksumIsVerifiedOrRejected() throws Exception {
        Matcher id = UPLOAD.matcher(exchange("POST /raw/later?uploads", "").body());
        assertThat(id.find()).isTrue();
        String upload = "/raw/later?uploadId=" + id.group(1);
        String part =
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>781e5e245d69b566979b86e28d23f2c7</ETag>%s</Part>"
                        + "</CompleteMultipartUpload>";
        String plain = part.formatted("");
        check(
                row("200", "PUT " + upload + "&partNumber=1", "0123456789"),
                row("400 InvalidRequest", "POST " + upload, plain, "x-amz-checksum-crc32", "poTHxg=="),
                row("400 InvalidRequest", "POST " + upload, part.formatted("<ChecksumCRC32>poTHxg==</ChecksumCRC32>")),
                row("200", "PUT " + upload + "&partNumber=1", "0123456789", "x-amz-sdk-checksum-algorithm", "CRC32"),
                row("400 BadDigest", "POST " + upload, plain, "x-amz-checksum-crc32", "AAAAAA=="),
                row("400 InvalidRequest", "POST " + upload, plain, "x-amz-checksum-sha1", "AAAAAA=="),
                row("200", "POST " + upload, plain, "x-amz-checksum-crc32", "poTHxg=="));
    }

    /** An 80 GB upload has this many parts, and SDKs send a checksum for each. */
    @Test
    void parsesMaximumPartList() throws Exception {
        StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
        for (int number = 1; number <= 10_000; number++) {
            parts.append("<Part><ETag>&quot;")
                    .append("0".repeat(32))
                    .append("&quot;</ETag><ChecksumSHA256>")
                    .append("A".repeat(44))
                    .append("</ChecksumSHA256><PartNumber>")
                    .append(number)
                    .append("</PartNumber></Part>");
        }
        assertThat(send(
                        "POST /raw/k?uploadId=none",
                        parts.append("</CompleteMultipartUpload>").toString()))
                .isEqualTo("404 NoSuchUpload");
    }

    /**
     * Clients depend on these details: one library uses the condition to detect an existing file, another uses the size
     * to detect an empty one.
     */
    @Test
    void errorsIncludeDocumentedDetails() throws Exception {
        check(row("200", "PUT /raw/empty", ""), row("200", "GET /raw/empty", "", "Range", "bytes=-13"));
        String upload = UPLOAD.matcher(exchange("POST /raw/small?uploads", "").body())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        for (int part = 1; part <= 2; part++)
            send("PUT /raw/small?uploadId=" + upload + "&partNumber=" + part, "0123456789");
        String parts =
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>781e5e245d69b566979b86e28d23f2c7</ETag></Part>"
                        + "<Part><PartNumber>%s</PartNumber><ETag>781e5e245d69b566979b86e28d23f2c7</ETag></Part></CompleteMultipartUpload>";
        SoftAssertions softly = new SoftAssertions();
        for (String[] each : new String[][] {
            row(
                    "<RangeRequested>bytes=0-9</RangeRequested><ActualObjectSize>0</ActualObjectSize>",
                    "GET /raw/empty",
                    "",
                    "Range",
                    "bytes=0-9"),
            row(
                    "At least one of the pre-conditions you specified did not hold</Message><Condition>If-None-Match</Condition>",
                    "PUT /raw/k",
                    "x",
                    "If-None-Match",
                    "*"),
            row("<Condition>If-Match</Condition>", "PUT /raw/k", "x", "If-Match", "\"other\""),
            row("<Condition>If-Match</Condition>", "GET /raw/k", "", "If-Match", "\"other\""),
            row(
                    "<Condition>If-Unmodified-Since</Condition>",
                    "GET /raw/k",
                    "",
                    "If-Unmodified-Since",
                    "Wed, 01 Jan 2020 00:00:00 GMT"),
            row(
                    "<Condition>x-amz-copy-source-If-None-Match</Condition>",
                    "PUT /raw/c",
                    "",
                    "x-amz-copy-source",
                    "raw/k",
                    "x-amz-copy-source-if-none-match",
                    "*"),
            row(
                    "<ProposedSize>10</ProposedSize><MinSizeAllowed>5242880</MinSizeAllowed><PartNumber>1</PartNumber>",
                    "POST /raw/small?uploadId=" + upload,
                    parts.formatted(2)),
            row(
                    "<UploadId>" + upload + "</UploadId><PartNumber>3</PartNumber>",
                    "POST /raw/small?uploadId=" + upload,
                    parts.formatted(3)),
            row("<UploadId>none</UploadId>", "GET /raw/k?uploadId=none", ""),
            row("<Key>missing</Key>", "GET /raw/missing", ""),
            row("<BucketName>nowhere</BucketName>", "GET /nowhere", ""),
            row(
                    "<CalculatedDigest>eB5eJF1ptWaXm4bijSPyxw==</CalculatedDigest>",
                    "PUT /raw/refused",
                    "0123456789",
                    "Content-MD5",
                    "rL0Y20xC+Fzt72VPzMSk2A=="),
            row(
                    "<StorageClassRequested>CELLAR</StorageClassRequested>",
                    "PUT /raw/refused",
                    "x",
                    "x-amz-storage-class",
                    "CELLAR"),
            row(
                    "<ArgumentName>max-keys</ArgumentName><ArgumentValue>many</ArgumentValue>",
                    "GET /raw?max-keys=many",
                    "")
        }) {
            softly.assertThat(exchange(
                                    each[1],
                                    each[2],
                                    List.of(each).subList(3, each.length).toArray(String[]::new))
                            .body())
                    .as(each[1])
                    .contains(each[0]);
        }
        softly.assertAll();
    }

    @Test
    void lifecycleRules() throws Exception {
        String head = "<LifecycleConfiguration><Rule><Status>Enabled</Status>";
        String end = "</Rule></LifecycleConfiguration>";
        String expiration = "<Expiration><Days>1</Days></Expiration>";
        check(
                row("200", "PUT /raw?lifecycle", head + "<Prefix>a</Prefix>" + expiration + end),
                row("400 MalformedXML", "PUT /raw?lifecycle", head + "<Prefix>a</Prefix><Filter/>" + expiration + end),
                row(
                        "400 MalformedXML",
                        "PUT /raw?lifecycle",
                        head + "<Filter/><Transition><Days>1</Days></Transition>" + end),
                row(
                        "400 InvalidArgument",
                        "PUT /raw?lifecycle",
                        head + "<Filter/><Expiration><Days>0</Days></Expiration>" + end),
                row("204", "DELETE /raw?lifecycle", ""));
    }

    /**
     * Terraform polls until the rules match what it sent, including the minimum object size that it sent or assumes.
     */
    @Test
    void lifecycleRulesRoundTrip() throws Exception {
        String size = "x-amz-transition-default-minimum-object-size";
        String rules = "<LifecycleConfiguration><Rule><ID>a</ID><Filter></Filter><Status>Enabled</Status>"
                + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>";
        check(
                row("501 NotImplemented", "PUT /raw?lifecycle", rules, size, "varies_by_storage_class"),
                row("404 NoSuchLifecycleConfiguration", "GET /raw?lifecycle", ""),
                row("200", "PUT /raw?lifecycle", rules, size, "all_storage_classes_128K"));
        HttpResponse<String> found = exchange("GET /raw?lifecycle", "");
        assertThat(found.body()).isEqualTo(rules);
        assertThat(found.headers().firstValue(size)).contains("all_storage_classes_128K");
        check(row("204", "DELETE /raw?lifecycle", ""));
    }

    @Test
    void tags() throws Exception {
        String tag = "<Tagging><TagSet><Tag><Key>%s</Key><Value>v</Value></Tag></TagSet></Tagging>";
        check(
                row("200", "PUT /raw/k?tagging", tag.formatted("a b")),
                row("400 InvalidTag", "PUT /raw/k?tagging", tag.formatted("aws:x")),
                row("400 InvalidTag", "PUT /raw/k?tagging", tag.formatted("k".repeat(129))),
                row("204", "DELETE /raw/k?tagging", ""));
    }

    @Test
    void adminUploadCreatesBucket() throws Exception {
        check(
                row("404 NoSuchBucket", "GET /made-by-upload/k", ""),
                row("200", "PUT /made-by-upload/k", "content"),
                row("200", "GET /made-by-upload/k", ""),
                row("400 InvalidBucketName", "PUT /Made/k", "content"));
    }

    /** Regression test: each of these requests used to succeed while doing something other than what was requested. */
    @Test
    void rejectsRequestsThatCannotBeHonored() throws Exception {
        assertThat(send("PUT /raw/whole", "0123456789")).isEqualTo("200");
        check(
                row("400 InvalidArgument", "PUT /raw/whole?partNumber=2", "a part"),
                row("400 InvalidArgument", "PUT /raw/whole?versionId=null", "another"),
                row("501 NotImplemented", "PUT /raw/whole", "tail", "Content-Range", "bytes 6-9/10"),
                row("400 InvalidRequest", "PUT /raw/whole", "x", "x-amz-checksum-sha512", "AAAA"),
                row("400 InvalidArgument", "PUT /raw/whole", "", "x-amz-copy-sourc", "raw/k"),
                row("400 InvalidRequest", "PUT /raw/whole", "content of a copy", "x-amz-copy-source", "raw/k"),
                row(
                        "400 MalformedXML",
                        "POST /raw?delete",
                        "<Delete><Object><Key>whole</Key><VersionID>a</VersionID></Object></Delete>"),
                row(
                        "400 MalformedXML",
                        "PUT /raw?tagging",
                        "<Tagging><TagSet><tag><Key>a</Key><Value>b</Value></tag></TagSet></Tagging>"),
                row("400 UnexpectedContent", "PUT /raw?acl", "<AccessControlPolicy/>", "x-amz-acl", "private"),
                row("400 MalformedXML", "POST /raw?delete", "<Delete><Object><Key></Key></Object></Delete>"),
                row("400 InvalidArgument", "GET /raw?list-type=2&continuation-token=nonsense", ""),
                row("400 InvalidArgument", "GET /raw?max-keys=99999999999", ""),
                row(
                        "400 InvalidRedirectLocation",
                        "PUT /raw/whole",
                        "x",
                        "x-amz-website-redirect-location",
                        "elsewhere"),
                row("400 InvalidArgument", "GET /raw/whole?X-Amz-Algorithm=any", "", "Authorization", "AWS any:any"),
                row(
                        "400 MalformedXML",
                        "PUT /raw?publicAccessBlock",
                        "<PublicAccessBlockConfiguration><BlockPublicAcl>true</BlockPublicAcl></PublicAccessBlockConfiguration>"));
        assertThat(exchange("GET /raw/whole", "").body()).isEqualTo("0123456789");
    }

    /** On AWS, buckets that accept customer-provided keys declare that they block no encryption type. */
    @Test
    void blockingEncryptionTypesIsUnsupported() throws Exception {
        String setting =
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>"
                        + "</ApplyServerSideEncryptionByDefault><BlockedEncryptionTypes><EncryptionType>%s</EncryptionType>"
                        + "</BlockedEncryptionTypes></Rule></ServerSideEncryptionConfiguration>";
        check(
                row("200", "PUT /all-kinds", ""),
                row("501 NotImplemented", "PUT /all-kinds?encryption", setting.formatted("SSE-C")),
                row("200", "PUT /all-kinds?encryption", setting.formatted("NONE")));
    }

    /**
     * s3cmd sends the directive when it starts copying an object over 1 GiB, and web apps send the range of a part or
     * of the whole object.
     */
    @Test
    void ignoresIrrelevantUploadHeaders() throws Exception {
        Matcher id = UPLOAD.matcher(exchange("POST /raw/pieces?uploads", "", "x-amz-metadata-directive", "COPY")
                .body());
        assertThat(id.find()).isTrue();
        check(
                row(
                        "200",
                        "PUT /raw/pieces?partNumber=1&uploadId=" + id.group(1),
                        "0123456789",
                        "Content-Range",
                        "bytes 0-9/20"),
                row("200", "PUT /raw/whole-range", "0123456789", "Content-Range", "bytes 0-9/10"));
    }

    @Test
    void copyAcceptsEmptyChunkedBody() throws Exception {
        HttpRequest copy = HttpRequest.newBuilder(URI.create(cluster.url() + "/raw/chunked"))
                .header("x-amz-copy-source", "raw/k")
                .PUT(BodyPublishers.ofInputStream(InputStream::nullInputStream))
                .build();
        assertThat(http.send(copy, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
        assertThat(exchange("GET /raw/chunked", "").body()).isEqualTo("0123456789");
    }

    @Test
    void copyUsesRedirectFromRequest() throws Exception {
        String header = "x-amz-website-redirect-location";
        assertThat(send("PUT /raw/from", "x", header, "/old")).isEqualTo("200");
        assertThat(send("PUT /raw/to", "", "x-amz-copy-source", "raw/from", header, "/new"))
                .isEqualTo("200");
        assertThat(send("PUT /raw/without", "", "x-amz-copy-source", "raw/from"))
                .isEqualTo("200");
        assertThat(exchange("GET /raw/to", "").headers().firstValue(header)).contains("/new");
        assertThat(exchange("GET /raw/without", "").headers().firstValue(header))
                .isEmpty();
    }

    /** Go clients encode a space in the copy source as a plus sign. */
    @Test
    void plusInCopySourceMeansSpaceIfObjectExists() throws Exception {
        check(
                row("200", "PUT /raw/my%20file", "blank"),
                row("200", "PUT /raw/my%2Bfile", "plus"),
                row("200", "PUT /raw/only%2Bplus", "only"));
        String[][] sources = {
            {"raw/my+file", "blank"}, {"raw/my%20file", "blank"}, {"raw/my%2Bfile", "plus"}, {"raw/only+plus", "only"}
        };
        for (String[] each : sources) {
            assertThat(send("PUT /raw/copied", "", "x-amz-copy-source", each[0]))
                    .as(each[0])
                    .isEqualTo("200");
            assertThat(exchange("GET /raw/copied", "").body()).as(each[0]).isEqualTo(each[1]);
        }
        check(row("404 NoSuchKey", "PUT /raw/copied", "", "x-amz-copy-source", "raw/no+file"));
    }

    @Test
    void renameSourceMayOmitBucket() throws Exception {
        String source = "x-amz-rename-source";
        check(
                row("200", "PUT /raw/name0", "x"),
                row("200", "PUT /raw/name1?renameObject", "", source, "name0"),
                row("200", "PUT /raw/name2?renameObject", "", source, "/raw/name1"),
                row("200", "PUT /raw/name%203?renameObject", "", source, "raw/name2"),
                row("200", "PUT /raw/name4?renameObject", "", source, "name+3"),
                row("200", "PUT /raw/drawer/other", "y"),
                row("400 InvalidRequest", "PUT /raw/drawer?renameObject", "", source, "name4"),
                row("400 InvalidRequest", "PUT /raw/drawer/?renameObject", "", source, "name4"),
                row("404 NoSuchKey", "GET /raw/name0", ""),
                row("200", "GET /raw/name4", ""));
    }

    /** Regression test: web apps that had worked with SeaweedFS buckets broke. */
    @Test
    void allowedOriginsNeedNoBucketCorsRule() throws Exception {
        check(row("200", "PUT /raw/seen", "x"));
        assertThat(exchange("GET /raw/seen", "", "Origin", "https://a.example")
                        .headers()
                        .firstValue("Access-Control-Allow-Origin"))
                .contains("https://a.example");
        assertThat(exchange("GET /raw/seen", "", "Origin", "https://b.example")
                        .headers()
                        .firstValue("Access-Control-Allow-Origin"))
                .isEmpty();
    }

    @Test
    void encodesNonAsciiMetadataLikeAws() throws Exception {
        String[][] texts = {
            {"=?UTF-8?B?S8O2bG4=?=", "=?UTF-8?B?S8O2bG4=?="},
            {"=?ISO-8859-1?Q?K=F6ln_am?= =?UTF-8?Q?_Rhein?=", "=?UTF-8?B?S8O2bG4gYW0gUmhlaW4=?="},
            {"plain", "plain"},
            {"=?x?B?!?=", "=?x?B?!?="}
        };
        for (String[] each : texts) {
            assertThat(send("PUT /raw/city?Signature=any&x-amz-meta-other=K%C3%B6ln", "x", "x-amz-meta-city", each[0]))
                    .isEqualTo("200");
            HttpResponse<String> found = exchange("GET /raw/city", "");
            assertThat(found.headers().firstValue("x-amz-meta-city"))
                    .as(each[0])
                    .contains(each[1]);
            assertThat(found.headers().firstValue("x-amz-meta-other")).contains("=?UTF-8?B?S8O2bG4=?=");
        }
    }

    @Test
    void keyWithTrailingSlashIsDistinctObject() throws Exception {
        for (List<String> order : List.of(List.of("m", "m/"), List.of("n/", "n"))) {
            for (String key : order)
                assertThat(send("PUT /raw/" + key, "content of " + key)).isEqualTo("200");
            for (String key : order)
                assertThat(exchange("GET /raw/" + key, "").body()).isEqualTo("content of " + key);
        }
        // The data would be stored on volume servers, where it is protected only by filer entries.
        assertThat(send("PUT /raw/m/", "x".repeat(5000))).isEqualTo("501 NotImplemented");
        assertThat(send("PUT /raw/large/", "x".repeat(5000))).isEqualTo("200");
        assertThat(send("PUT /raw/large", "x")).isEqualTo("501 NotImplemented");
        assertThat(exchange("GET /raw/large/", "").body()).hasSize(5000);
        assertThat(exchange("GET /raw/m/", "").body()).isEqualTo("content of m/");
    }

    @Test
    void formFieldsAreAppliedOrRejected() throws Exception {
        check(
                row("400 InvalidArgument", "POST /raw", form("x-amz-colour", "red"), FORM),
                row("400 BadDigest", "POST /raw", form("Content-MD5", "rL0Y20xC+Fzt72VPzMSk2A=="), FORM),
                row("404 NoSuchKey", "GET /raw/form", ""),
                row("204", "POST /raw", form("x-amz-tagging", "a=1&b=2"), FORM));
        assertThat(exchange("GET /raw/form", "").headers().firstValue("x-amz-tagging-count"))
                .contains("2");

        String policy = "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Deny\", \"Principal\": \"*\","
                + " \"Action\": \"s3:PutObject\", \"Resource\": \"arn:aws:s3:::strict/*\","
                + " \"Condition\": {\"StringNotEquals\": {\"s3:x-amz-storage-class\": \"STANDARD_IA\"}}}]}";
        check(
                row("200", "PUT /strict", ""),
                row("204", "PUT /strict?policy", policy),
                row("204", "POST /strict", form("x-amz-storage-class", "STANDARD_IA"), FORM),
                row(
                        "403 AccessDenied",
                        "POST /strict",
                        form("acl", "private"),
                        FORM[0],
                        FORM[1],
                        "x-amz-storage-class",
                        "STANDARD_IA"));
    }

    @Test
    void policiesEvaluateFormTags() throws Exception {
        String policy = "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Deny\", \"Principal\": \"*\","
                + " \"Action\": \"s3:PutObject\", \"Resource\": \"arn:aws:s3:::tagged/*\","
                + " \"Condition\": {\"StringNotEquals\": {\"s3:RequestObjectTag/owner\": \"a & b\"}}}]}";
        String tags = "<Tagging><TagSet><Tag><Key>owner</Key><Value>%s</Value></Tag></TagSet></Tagging>";
        check(
                row("200", "PUT /tagged", ""),
                row("204", "PUT /tagged?policy", policy),
                row("204", "POST /tagged", form("tagging", tags.formatted("a &amp; b")), FORM),
                row("403 AccessDenied", "POST /tagged", form("tagging", tags.formatted("b")), FORM),
                row("403 AccessDenied", "POST /tagged", form("acl", "private"), FORM),
                row(
                        "403 AccessDenied",
                        "PUT /tagged/copy",
                        "",
                        "x-amz-copy-source",
                        "raw/k",
                        "x-amz-tagging",
                        "owner=a%20%26%20b"));
        assertThat(exchange("GET /tagged/form?tagging", "").body()).contains("<Value>a &amp; b</Value>");
    }

    @Test
    void reportsWhyObjectIsUnreadable() throws Exception {
        EntryPath path = EntryPath.parse("/buckets/raw/elsewhere");
        Entry file = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setMtime(1)
                        .setFileMode(0644)
                        .setFileSize(3))
                .setRemoteEntry(RemoteEntry.newBuilder()
                        .setStorageName("gone")
                        .setRemoteSize(3)
                        .setRemoteETag("a"))
                .build();
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, file);
            return path;
        });
        HttpResponse<String> rejected = exchange("GET /raw/elsewhere", "");
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.body()).contains("<Code>ServiceUnavailable</Code>", "remote.mount");
        Entry lost = file.toBuilder()
                .clearRemoteEntry()
                .addChunks(FileChunk.newBuilder().setFileId("99,01637037d6").setSize(3))
                .build();
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, lost);
            return path;
        });
        assertThat(exchange("GET /raw/elsewhere", "").body())
                .as("must not look retryable")
                .contains("<Code>InternalError</Code>", "cannot be read");
        assertThat(send("DELETE /raw/elsewhere", "")).isEqualTo("204");
    }

    private static String form(String field, String value) {
        String part = "--mark\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n";
        return part.formatted("key", "form") + part.formatted(field, value) + part.formatted("file", "content")
                + "--mark--\r\n";
    }

    /** AWS rejects these too, because they give a false sense of protection. */
    @Test
    void rejectsPoliciesThatCanNeverMatch() throws Exception {
        String policy =
                "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"%s\","
                        + " \"Resource\": \"arn:aws:s3:::raw%s\"%s}]}";
        check(
                row("400 MalformedPolicy", "PUT /raw?policy", policy.formatted("s3:DeleteObjects", "/*", "")),
                row("400 MalformedPolicy", "PUT /raw?policy", policy.formatted("s3:ListBucket", "/*", "")),
                row("400 MalformedPolicy", "PUT /raw?policy", policy.formatted("s3:GetObject", "", "")),
                row(
                        "400 MalformedPolicy",
                        "PUT /raw?policy",
                        policy.formatted("s3:GetObject", "/*", ", \"Conditions\": {}")),
                row(
                        "400 MalformedPolicy",
                        "PUT /raw?policy",
                        policy.formatted(
                                "s3:GetObject",
                                "/*",
                                ", \"Condition\": {\"IpAddress\": {\"aws:SourceIp\": \"here\"}}")),
                row(
                        "400 MalformedPolicy",
                        "PUT /raw?policy",
                        policy.formatted(
                                "s3:GetObject", "/*", ", \"Condition\": {\"StringEquals\": {\"s3:Moon\": \"full\"}}")),
                row("204", "PUT /raw?policy", policy.formatted("s3:GetObject*", "/secret/*", "")),
                row("204", "DELETE /raw?policy", ""),
                row("400 InvalidArgument", "PUT /locked", "", "x-amz-bucket-object-lock-enabled", "yes"));
    }
}
