package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.BucketCannedACL;
import software.amazon.awssdk.services.s3.model.CORSRule;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.Permission;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Tests authorization (ACLs, policies, CORS rules and upload forms) with the SDK and with browser requests. */
@ExtendWith(TestDirectories.class)
class AccessIT {
    private static final String SECRET = "secret-of-anna";

    private static S3Cluster cluster;
    private static S3Client anna;
    private static S3Client ben;
    private static HttpClient browser;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.parse("""
                {"identities": [
                  {"name": "anna", "credentials": [{"accessKey": "ANNA", "secretKey": "secret-of-anna"}], "actions": ["Admin"]},
                  {"name": "carl", "credentials": [{"accessKey": "CARL", "secretKey": "secret-of-carl"}], "actions": ["Admin"]},
                  {"name": "ben", "credentials": [{"accessKey": "BEN", "secretKey": "secret-of-ben"}], "actions": ["List:own"]},
                  {"name": "dora", "credentials": [{"accessKey": "DORA", "secretKey": "secret-of-dora"}], "policyNames": ["makes"]},
                  {"name": "emil", "credentials": [{"accessKey": "EMIL", "secretKey": "secret-of-emil"}], "policyNames": ["at-home"]},
                  {"name": "lena", "credentials": [{"accessKey": "LENA", "secretKey": "secret-of-lena"}], "policyNames": ["lists"]},
                  {"name": "otto", "credentials": [{"accessKey": "OTTO", "secretKey": "secret-of-otto"}], "policyNames": ["blind"]},
                  {"name": "none", "credentials": [{"accessKey": "NONE", "secretKey": "secret-of-none"}]},
                  {"name": "drop", "credentials": [{"accessKey": "DROP", "secretKey": "secret-of-drop"}], "actions": ["Write:inbox"]}],
                 "serviceAccounts": [
                  {"id": "job", "parentUser": "ben", "actions": ["List"],
                   "credential": {"accessKey": "JOB", "secretKey": "secret-of-job"}}],
                 "policies": [{"name": "makes", "content":
                  "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:CreateBucket\\", \\"Resource\\": \\"*\\"}]}"},
                  {"name": "lists", "content": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Resource\\": \\"*\\", \\"Action\\": \
                  [\\"s3:ListAllMyBuckets\\", \\"s3:CreateBucket\\"]}]}"},
                  {"name": "blind", "content": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Resource\\": \\"*\\", \\"Action\\": \
                  \\"s3:ListAllMyBuckets\\"}]}"},
                  {"name": "at-home", "content": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:*\\", \
                  \\"Resource\\": \\"*\\", \\"Condition\\": {\\"StringNotEquals\\": {\\"aws:Referer\\": \\"abroad\\"}}}]}"}]}""", name -> ""));
        anna = client("ANNA", SECRET);
        ben = client("BEN", "secret-of-ben");
        browser = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() throws Exception {
        anna.close();
        ben.close();
        browser.close();
        cluster.close();
    }

    private static S3Client client(String id, String secret) {
        return S3Client.builder()
                .endpointOverride(cluster.url())
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret)))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static int statusOf(Runnable action) {
        try {
            action.run();
            return 200;
        } catch (S3Exception e) {
            return e.statusCode();
        }
    }

    private static HttpResponse<String> send(String method, String path, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(cluster.url() + path)).method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) request.headers(headers);
        return browser.send(request.build(), BodyHandlers.ofString());
    }

    @Test
    void explainsSignatureMismatch() throws Exception {
        String url =
                "/any?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=%s%%2F20200101%%2Fus-east-1%%2Fs3%%2Faws4_request"
                        + "&X-Amz-Date=20200101T000000Z&X-Amz-Expires=60&X-Amz-SignedHeaders=host&X-Amz-Signature=0";
        assertThat(send("GET", url.formatted("ANNA"), "").body())
                .contains("<Expires>2020-01-01T00:01:00Z</Expires>", "<ServerTime>");
        String today = DateTimeFormatter.ofPattern("yyyyMMdd").format(LocalDate.now(ZoneOffset.UTC));
        String time = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").format(LocalDateTime.now(ZoneOffset.UTC));
        String now = url.replace("20200101T000000Z", time).replace("20200101", today);
        assertThat(send("GET", now.formatted("ANNA"), "").body())
                .contains(
                        "<AWSAccessKeyId>ANNA</AWSAccessKeyId>",
                        "<StringToSign>AWS4-HMAC-SHA256",
                        "<CanonicalRequest>GET&#xa;/any");
        assertThat(send("GET", now.formatted("NOBODY"), "").body()).contains("<AWSAccessKeyId>NOBODY</AWSAccessKeyId>");
    }

    @Test
    void creatorOwnsBucket() {
        try (S3Client dora = client("DORA", "secret-of-dora")) {
            dora.createBucket(request -> request.bucket("doras"));
            dora.putObject(request -> request.bucket("doras").key("k"), RequestBody.fromString("x"));
            assertThat(dora.getObjectAsBytes(request -> request.bucket("doras").key("k"))
                            .asUtf8String())
                    .isEqualTo("x");
            dora.putBucketVersioning(
                    request -> request.bucket("doras").versioningConfiguration(set -> set.status("Enabled")));
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("doras").key("k"))))
                    .isEqualTo(403);
            dora.putBucketPolicy(
                    request -> request.bucket("doras")
                            .policy(
                                    "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": "
                                            + "\"Deny\", \"Principal\": \"*\", \"Action\": \"s3:*\", \"Resource\": \"arn:aws:s3:::doras*\"}]}"));
            assertThat(statusOf(() -> dora.getObjectAsBytes(
                            request -> request.bucket("doras").key("k"))))
                    .isEqualTo(403);
            dora.deleteBucketPolicy(request -> request.bucket("doras"));

            anna.createBucket(request -> request.bucket("annas"));
            anna.putObject(request -> request.bucket("annas").key("k"), RequestBody.fromString("x"));
            assertThat(statusOf(() -> dora.getObjectAsBytes(
                            request -> request.bucket("annas").key("k"))))
                    .isEqualTo(403);
            assertThat(statusOf(() -> dora.deleteBucket(request -> request.bucket("annas"))))
                    .isEqualTo(403);
        }
    }

    @Test
    void listBucketsShowsCallersBuckets() throws Exception {
        anna.createBucket(request -> request.bucket("annas-own"));
        try (S3Client lena = client("LENA", "secret-of-lena");
                S3Client otto = client("OTTO", "secret-of-otto")) {
            lena.createBucket(request -> request.bucket("lenas-own"));
            assertThat(lena.listBuckets().buckets()).extracting(Bucket::name).containsExactly("lenas-own");
            assertThat(anna.listBuckets().buckets()).extracting(Bucket::name).contains("lenas-own", "annas-own");
            assertThat(ben.listBuckets().buckets()).isEmpty();
            assertThat(statusOf(otto::listBuckets)).as("denied by a policy").isEqualTo(403);
            assertThat(statusOf(() -> ben.createBucket(request -> request.bucket("bens-own"))))
                    .isEqualTo(403);
        }
        assertThat(send("GET", "/", "").statusCode()).isEqualTo(403);
    }

    @Test
    void userWithoutPermissionsCannotCreateBuckets() {
        try (S3Client none = client("NONE", "secret-of-none")) {
            assertThat(statusOf(() -> none.createBucket(request -> request.bucket("from-nothing"))))
                    .isEqualTo(403);
        }
    }

    @Test
    void policyConditionsApplyToOwners() {
        try (S3Client emil = client("EMIL", "secret-of-emil")) {
            emil.createBucket(request -> request.bucket("emils"));
            emil.putObject(request -> request.bucket("emils").key("k"), RequestBody.fromString("x"));
            assertThat(statusOf(() -> emil.getObjectAsBytes(
                            request -> request.bucket("emils").key("k"))))
                    .isEqualTo(200);
            assertThat(statusOf(() -> emil.getObjectAsBytes(request -> request.bucket("emils")
                            .key("k")
                            .overrideConfiguration(more -> more.putHeader("Referer", "abroad")))))
                    .isEqualTo(403);
        }
    }

    @Test
    void headerOptionsRequireSeparatePermissions() {
        anna.createBucket(request -> request.bucket("several"));
        anna.putObject(request -> request.bucket("several").key("tagged").tagging("a=1"), RequestBody.fromString("x"));
        allowBen("several", "\"s3:PutObject\", \"s3:GetObject\"");
        PutObjectRequest plain =
                PutObjectRequest.builder().bucket("several").key("k").build();
        RequestBody body = RequestBody.fromString("x");
        assertThat(statusOf(() -> ben.putObject(plain, body))).isEqualTo(200);
        assertThat(statusOf(() -> ben.putObject(
                        plain.toBuilder()
                                .acl(ObjectCannedACL.BUCKET_OWNER_FULL_CONTROL)
                                .build(),
                        body)))
                .as("grants no additional access")
                .isEqualTo(200);
        List<Runnable> more = List.of(
                () -> ben.putObject(
                        plain.toBuilder().acl(ObjectCannedACL.PUBLIC_READ).build(), body),
                () -> ben.putObject(plain.toBuilder().grantRead("id=\"carl\"").build(), body),
                () -> ben.putObject(plain.toBuilder().tagging("a=1").build(), body),
                () -> ben.createMultipartUpload(
                        request -> request.bucket("several").key("k").tagging("a=1")),
                () -> ben.createMultipartUpload(
                        request -> request.bucket("several").key("k").acl(ObjectCannedACL.PUBLIC_READ)),
                () -> ben.copyObject(request -> request.sourceBucket("several")
                        .sourceKey("k")
                        .destinationBucket("several")
                        .destinationKey("copy")
                        .acl(ObjectCannedACL.PUBLIC_READ)),
                () -> ben.copyObject(request -> request.sourceBucket("several")
                        .sourceKey("tagged")
                        .destinationBucket("several")
                        .destinationKey("copy")));
        assertThat(more).allSatisfy(each -> assertThat(statusOf(each)).isEqualTo(403));
        allowBen(
                "several",
                "\"s3:PutObject\", \"s3:GetObject\", \"s3:PutObjectAcl\", \"s3:PutObjectTagging\", \"s3:GetObjectTagging\"");
        assertThat(more).allSatisfy(each -> assertThat(statusOf(each)).isEqualTo(200));

        Runnable attributes = () -> ben.getObjectAttributes(
                request -> request.bucket("several").key("k").objectAttributes(ObjectAttributes.OBJECT_SIZE));
        allowBen("several", "\"s3:GetObjectAttributes\"");
        assertThat(statusOf(attributes)).isEqualTo(403);
        allowBen("several", "\"s3:GetObjectAttributes\", \"s3:GetObject\"");
        assertThat(statusOf(attributes)).isEqualTo(200);
    }

    private static void allowBen(String bucket, String actions) {
        anna.putBucketPolicy(request -> request.bucket(bucket)
                .policy("{\"Version\": \"2012-10-17\", \"Statement\": [{"
                        + "\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"arn:aws:iam::000000000000:user/ben\"}, \"Action\": ["
                        + actions + "],"
                        + " \"Resource\": \"arn:aws:s3:::" + bucket + "/*\"}]}"));
    }

    @Test
    void serviceAccountIsLimitedToItsActions() {
        anna.createBucket(request -> request.bucket("shared"));
        anna.putObject(request -> request.bucket("shared").key("k"), RequestBody.fromString("x"));
        allowBen("shared", "\"s3:GetObject\"");
        try (S3Client job = client("JOB", "secret-of-job")) {
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("shared").key("k"))))
                    .isEqualTo(200);
            assertThat(statusOf(() -> job.getObjectAsBytes(
                            request -> request.bucket("shared").key("k"))))
                    .isEqualTo(403);
            anna.deleteBucketPolicy(request -> request.bucket("shared"));
            anna.putObjectAcl(request -> request.bucket("shared").key("k").acl(ObjectCannedACL.PUBLIC_READ));
            assertThat(statusOf(() -> job.getObjectAsBytes(
                            request -> request.bucket("shared").key("k"))))
                    .isEqualTo(403);
        }
    }

    /** A stolen backup application key must not allow reading older backups. */
    @Test
    void writeOnlyUserCannotReadOwnObjects() {
        anna.createBucket(request -> request.bucket("inbox"));
        try (S3Client drop = client("DROP", "secret-of-drop")) {
            drop.putObject(request -> request.bucket("inbox").key("k"), RequestBody.fromString("x"));
            assertThat(statusOf(() -> drop.getObjectAsBytes(
                            request -> request.bucket("inbox").key("k"))))
                    .isEqualTo(403);
        }
    }

    /**
     * A proxy forwards {@code /storage/bucket/key} as {@code /bucket/key} and passes the original address in headers.
     */
    @Test
    void verifiesSignatureAgainstProxyAddress() throws Exception {
        anna.createBucket(request -> request.bucket("proxied"));
        anna.putObject(request -> request.bucket("proxied").key("a b"), RequestBody.fromString("x"));
        URI asSigned;
        try (S3Presigner signer = S3Presigner.builder()
                .endpointOverride(URI.create("http://files.example.org/storage"))
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("ANNA", SECRET)))
                .build()) {
            asSigned = signer.presignGetObject(request -> request.signatureDuration(Duration.ofMinutes(1))
                            .getObjectRequest(object -> object.bucket("proxied")
                                    .key("a b")
                                    // "note" is signed before "note-2", even though "=" sorts after "-".
                                    .overrideConfiguration(more -> more.putRawQueryParameter("note", "1")
                                            .putRawQueryParameter("note-2", "2"))))
                    .url()
                    .toURI();
        }
        assertThat(asSigned.getRawPath()).isEqualTo("/storage/proxied/a%20b");
        String forwarded = "/proxied/a%20b?" + asSigned.getRawQuery();

        assertThat(send("GET", forwarded, "", "X-Forwarded-Host", "files.example.org", "X-Forwarded-Prefix", "/storage")
                        .body())
                .isEqualTo("x");
        anna.createBucket(request -> request.bucket("storage"));
        assertThat(send("GET", forwarded, "", "X-Forwarded-Host", "files.example.org", "X-Forwarded-Prefix", "/storage")
                        .statusCode())
                .as("the URL could refer to an object in the bucket named storage")
                .isEqualTo(403);
        anna.deleteBucket(request -> request.bucket("storage"));
        assertThat(send("GET", forwarded, "", "X-Forwarded-Host", "files.example.org")
                        .statusCode())
                .isEqualTo(403);
        assertThat(send("GET", forwarded, "", "X-Forwarded-Host", "files.example.org", "X-Forwarded-Prefix", "/other")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void policiesSeeClientAddressBehindProxy() throws Exception {
        anna.createBucket(request -> request.bucket("office"));
        anna.putObject(request -> request.bucket("office").key("k"), RequestBody.fromString("x"));
        anna.putBucketPolicy(request -> request.bucket("office").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                 "Resource": "arn:aws:s3:::office/*", "Condition": {"IpAddress": {"aws:SourceIp": "10.0.0.0/8"}}}]}"""));
        assertThat(send("GET", "/office/k", "", "X-Forwarded-For", "192.0.2.1, 10.1.2.3")
                        .statusCode())
                .isEqualTo(200);
        assertThat(send("GET", "/office/k", "", "X-Forwarded-For", "10.1.2.3, 192.0.2.1")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void allowsAnonymousReadsOfPublicResources() throws Exception {
        anna.createBucket(request -> request.bucket("lists"));
        anna.putObject(
                request -> request.bucket("lists").key("open").acl(ObjectCannedACL.PUBLIC_READ),
                RequestBody.fromString("o"));
        anna.putObject(request -> request.bucket("lists").key("shut"), RequestBody.fromString("s"));

        assertThat(send("GET", "/lists/open", "").body()).isEqualTo("o");
        assertThat(send("GET", "/lists/shut", "").statusCode()).isEqualTo(403);
        HttpResponse<String> denied = send("GET", "/lists", "");
        assertThat(denied.statusCode()).isEqualTo(403);
        assertThat(denied.headers().firstValue("x-amz-bucket-region"))
                .as("clients probe the region anonymously")
                .contains("us-east-1");
        anna.putBucketAcl(request -> request.bucket("lists").acl(BucketCannedACL.PUBLIC_READ));
        assertThat(send("GET", "/lists", "").statusCode()).isEqualTo(200);
        assertThat(send("PUT", "/lists/new", "n").statusCode()).isEqualTo(403);

        anna.putObjectAcl(request -> request.bucket("lists").key("shut").grantRead("id=\"ben\""));
        assertThat(ben.getObjectAsBytes(request -> request.bucket("lists").key("shut"))
                        .asUtf8String())
                .isEqualTo("s");
        assertThat(anna.getObjectAcl(request -> request.bucket("lists").key("shut"))
                        .grants())
                .anySatisfy(grant -> assertThat(grant.permission()).isEqualTo(Permission.READ));
    }

    @Test
    void publicVersionDoesNotExposeOlderVersions() throws Exception {
        anna.createBucket(request -> request.bucket("redacted"));
        anna.putObject(request -> request.bucket("redacted").key("k"), RequestBody.fromString("names"));
        anna.putBucketVersioning(
                request -> request.bucket("redacted").versioningConfiguration(set -> set.status("Enabled")));
        anna.putObject(
                request -> request.bucket("redacted").key("k").acl(ObjectCannedACL.PUBLIC_READ),
                RequestBody.fromString("none"));

        assertThat(send("GET", "/redacted/k", "").body()).isEqualTo("none");
        assertThat(send("GET", "/redacted/k?versionId=null", "").statusCode()).isEqualTo(403);
        assertThat(send("GET", "/redacted/k?versionId=null", "", "x-amz-copy-source", "redacted/k")
                        .statusCode())
                .isEqualTo(403);
    }

    /** These policies are meant to allow any caller with one of the account's keys. */
    @Test
    void anonymousCallerHasNoPrincipalKeys() throws Exception {
        anna.createBucket(request -> request.bucket("staff"));
        anna.putObject(request -> request.bucket("staff").key("k"), RequestBody.fromString("x"));
        for (String condition : new String[] {
            "aws:PrincipalArn\": \"arn:aws:iam::*:user/*",
            "aws:username\": \"*",
            "aws:userid\": \"*",
            "aws:PrincipalAccount\": \"*"
        }) {
            anna.putBucketPolicy(request -> request.bucket("staff")
                    .policy(
                            "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\","
                                    + " \"Action\": \"s3:GetObject\", \"Resource\": \"arn:aws:s3:::staff/*\","
                                    + " \"Condition\": {\"StringLike\": {\"" + condition + "\"}}}]}"));
            assertThat(send("GET", "/staff/k", "").statusCode()).as(condition).isEqualTo(403);
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("staff").key("k"))))
                    .as(condition)
                    .isEqualTo(200);
        }
    }

    @Test
    void blockPublicPolicyRejectsUnrestrictedPolicy() {
        anna.createBucket(request -> request.bucket("blocked"));
        anna.putPublicAccessBlock(request ->
                request.bucket("blocked").publicAccessBlockConfiguration(all -> all.blockPublicPolicy(true)));
        String policy =
                "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\":"
                        + " \"s3:GetObject\", \"Resource\": \"arn:aws:s3:::blocked/*\","
                        + " \"Condition\": {\"IpAddress\": {\"aws:SourceIp\": \"%s\"}}}]}";
        assertThat(statusOf(() -> anna.putBucketPolicy(
                        request -> request.bucket("blocked").policy(policy.formatted("0.0.0.0/0")))))
                .isEqualTo(403);
        assertThat(statusOf(() -> anna.putBucketPolicy(
                        request -> request.bucket("blocked").policy(policy.formatted("192.0.2.0/24")))))
                .isEqualTo(200);
    }

    @Test
    void bucketPolicyAppliesToAllAndCanBeRemoved() {
        anna.createBucket(request -> request.bucket("ruled"));
        anna.putObject(request -> request.bucket("ruled").key("k"), RequestBody.fromString("x"));
        assertThat(statusOf(() ->
                        ben.getObjectAsBytes(request -> request.bucket("ruled").key("k"))))
                .isEqualTo(403);

        anna.putBucketPolicy(request -> request.bucket("ruled").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::000000000000:user/ben"},
                  "Action": "s3:GetObject", "Resource": "arn:aws:s3:::ruled/*"}]}"""));
        assertThat(statusOf(() ->
                        ben.getObjectAsBytes(request -> request.bucket("ruled").key("k"))))
                .isEqualTo(200);
        assertThat(statusOf(() ->
                        ben.deleteObject(request -> request.bucket("ruled").key("k"))))
                .isEqualTo(403);

        anna.putBucketPolicy(request -> request.bucket("ruled").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:*",
                  "Resource": ["arn:aws:s3:::ruled", "arn:aws:s3:::ruled/*"]}]}"""));
        assertThat(statusOf(() ->
                        anna.getObjectAsBytes(request -> request.bucket("ruled").key("k"))))
                .isEqualTo(403);
        anna.deleteBucketPolicy(request -> request.bucket("ruled"));
        assertThat(statusOf(() ->
                        anna.getObjectAsBytes(request -> request.bucket("ruled").key("k"))))
                .isEqualTo(200);
    }

    @Test
    void crossOriginRequestsRequireCorsRule() throws Exception {
        anna.createBucket(request -> request.bucket("pages"));
        anna.putObject(
                request -> request.bucket("pages").key("k").acl(ObjectCannedACL.PUBLIC_READ),
                RequestBody.fromString("x"));
        CORSRule rule = CORSRule.builder()
                .allowedOrigins("https://*.example.org")
                .allowedMethods("GET")
                .exposeHeaders("ETag")
                .maxAgeSeconds(60)
                .build();
        anna.putBucketCors(request -> request.bucket("pages").corsConfiguration(rules -> rules.corsRules(rule)));

        assertThat(anna.getBucketCors(request -> request.bucket("pages"))
                        .corsRules()
                        .getFirst()
                        .maxAgeSeconds())
                .isEqualTo(60);
        HttpResponse<String> known = send("GET", "/pages/k", "", "Origin", "https://www.example.org");
        assertThat(known.headers().firstValue("Access-Control-Allow-Origin")).contains("https://www.example.org");
        assertThat(send("GET", "/pages/k", "", "Origin", "https://other.example")
                        .headers()
                        .firstValue("Access-Control-Allow-Origin"))
                .isEmpty();
        assertThat(send(
                                "OPTIONS",
                                "/pages/k",
                                "",
                                "Origin",
                                "https://www.example.org",
                                "Access-Control-Request-Method",
                                "GET")
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(
                                "OPTIONS",
                                "/pages/k",
                                "",
                                "Origin",
                                "https://www.example.org",
                                "Access-Control-Request-Method",
                                "PUT")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void adminHasFullAccessToOtherUsersBuckets() throws Exception {
        anna.createBucket(request -> request.bucket("hers").objectLockEnabledForBucket(true));
        assertThat(send("GET", "/hers?policyStatus", "").statusCode()).isEqualTo(403);
        assertThat(statusOf(() -> anna.getBucketPolicyStatus(request -> request.bucket("hers"))))
                .isEqualTo(404);
        anna.putBucketAcl(request -> request.bucket("hers").acl(BucketCannedACL.PUBLIC_READ));
        assertThat(anna.getBucketPolicyStatus(request -> request.bucket("hers"))
                        .policyStatus()
                        .isPublic())
                .isTrue();
        String version = anna.putObject(
                        request -> request.bucket("hers")
                                .key("k")
                                .objectLockMode(ObjectLockMode.GOVERNANCE)
                                .objectLockRetainUntilDate(Instant.now().plusSeconds(1000)),
                        RequestBody.fromString("x"))
                .versionId();
        try (S3Client carl = client("CARL", "secret-of-carl")) {
            assertThat(carl.getObjectAsBytes(request -> request.bucket("hers").key("k"))
                            .asUtf8String())
                    .isEqualTo("x");
            carl.putObjectAcl(request -> request.bucket("hers").key("k").acl(ObjectCannedACL.PRIVATE));
            carl.putBucketAcl(request -> request.bucket("hers").acl(BucketCannedACL.PRIVATE));
            carl.deleteObject(request ->
                    request.bucket("hers").key("k").versionId(version).bypassGovernanceRetention(true));
            carl.deleteBucket(request -> request.bucket("hers"));
        }
        assertThat(statusOf(() -> anna.headBucket(request -> request.bucket("hers"))))
                .isEqualTo(404);
    }

    @Test
    void withoutVersioningEveryObjectHasOneVersion() {
        anna.createBucket(request -> request.bucket("versions"));
        for (String key : new String[] {"a", "b"}) {
            anna.putObject(request -> request.bucket("versions").key(key), RequestBody.fromString(key));
        }
        assertThat(anna.listObjectVersions(request -> request.bucket("versions"))
                        .versions())
                .allMatch(version -> version.isLatest() && version.versionId().equals("null"))
                .hasSize(2);
        assertThat(anna.getBucketVersioning(request -> request.bucket("versions"))
                        .status())
                .isNull();
    }

    /** HTTP dates cannot go beyond the year 9999. */
    @Test
    void readsObjectExpiringAfterYear9999() {
        anna.createBucket(request -> request.bucket("eternal"));
        LifecycleRule rule = LifecycleRule.builder()
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix(""))
                .expiration(end -> end.days(Integer.MAX_VALUE))
                .build();
        anna.putBucketLifecycleConfiguration(
                request -> request.bucket("eternal").lifecycleConfiguration(rules -> rules.rules(rule)));
        anna.putObject(request -> request.bucket("eternal").key("k"), RequestBody.fromString("x"));
        assertThat(anna.headObject(request -> request.bucket("eternal").key("k"))
                        .expiration())
                .isNull();
    }

    @Test
    void lifecycleRulesDeleteObjectsAndIncompleteUploads() {
        anna.createBucket(request -> request.bucket("expiring"));
        assertThat(statusOf(() -> anna.getBucketLifecycleConfiguration(request -> request.bucket("expiring"))))
                .isEqualTo(404);
        for (String key : new String[] {"logs/1", "photos/1"}) {
            anna.putObject(request -> request.bucket("expiring").key(key), RequestBody.fromString(key));
        }
        anna.createMultipartUpload(request -> request.bucket("expiring").key("logs/2"));
        LifecycleRule rule = LifecycleRule.builder()
                .id("old logs")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix("logs/"))
                .expiration(end -> end.days(3))
                .abortIncompleteMultipartUpload(end -> end.daysAfterInitiation(1))
                .build();
        anna.putBucketLifecycleConfiguration(
                request -> request.bucket("expiring").lifecycleConfiguration(rules -> rules.rules(rule)));
        assertThat(anna.getBucketLifecycleConfiguration(request -> request.bucket("expiring"))
                        .rules())
                .containsExactly(rule);

        LifecycleRun run = new LifecycleRun(
                new ObjectTree(cluster.files(), InstantSource.system(), new Random()), LifecycleRun.DAY);
        run.runAll(Instant.now());
        assertThat(anna.listObjectsV2(request -> request.bucket("expiring")).contents())
                .hasSize(2);
        run.runAll(Instant.now().plus(Duration.ofDays(5)));
        assertThat(anna.listObjectsV2(request -> request.bucket("expiring")).contents())
                .extracting(S3Object::key)
                .containsExactly("photos/1");
        assertThat(anna.listMultipartUploads(request -> request.bucket("expiring"))
                        .uploads())
                .isEmpty();
    }

    /**
     * Signature Version 2 covers only a fixed list of parameters. A URL signed to read an object must not perform
     * another operation when a parameter is added.
     */
    @Test
    void signatureCoversSubresources() throws Exception {
        anna.createBucket(request -> request.bucket("older"));
        anna.putObject(request -> request.bucket("older").key("k"), RequestBody.fromString("x"));
        long end = Instant.now().plusSeconds(60).getEpochSecond();
        for (String method : new String[] {"GET", "PUT", "DELETE", "POST"}) {
            for (String path : new String[] {"/older", "/older/k"}) {
                String signature =
                        URLEncoder.encode(hmac(method + "\n\n\n" + end + "\n" + path), StandardCharsets.UTF_8);
                String url = path + "?AWSAccessKeyId=ANNA&Expires=" + end + "&Signature=" + signature;
                if (method.equals("GET"))
                    assertThat(send(method, url, "").statusCode()).isEqualTo(200);
                for (String name : new String[] {
                    "accelerate",
                    "acl",
                    "ACL",
                    "analytics",
                    "attributes",
                    "cors",
                    "delete",
                    "encryption",
                    "intelligent-tiering",
                    "inventory",
                    "legal-hold",
                    "lifecycle",
                    "location",
                    "logging",
                    "metrics",
                    "notification",
                    "object-lock",
                    "ownershipControls",
                    "policy",
                    "policyStatus",
                    "publicAccessBlock",
                    "renameObject",
                    "replication",
                    "requestPayment",
                    "restore",
                    "retention",
                    "tagging",
                    "uploadId",
                    "uploads",
                    "versioning",
                    "versions",
                    "website"
                }) {
                    assertThat(send(method, url + "&" + name, "").statusCode())
                            .as("%s %s?%s", method, path, name)
                            .isEqualTo(403);
                }
            }
        }
    }

    private static String hmac(String text) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
        return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void enforcesPostPolicy() throws Exception {
        anna.createBucket(request -> request.bucket("forms"));
        assertThat(post("in/${filename}", "hello", "in/", 10).statusCode()).isEqualTo(204);
        assertThat(anna.getObjectAsBytes(request -> request.bucket("forms").key("in/a.txt"))
                        .asUtf8String())
                .isEqualTo("hello");

        assertThat(post("elsewhere", "hello", "in/", 10).statusCode()).isEqualTo(403);
        assertThat(post("in/large", "hello", "in/", 4).statusCode()).isEqualTo(400);
        assertThat(anna.listObjectsV2(request -> request.bucket("forms")).contents())
                .hasSize(1);
    }

    private static HttpResponse<String> post(String key, String content, String prefix, int maxBytes) throws Exception {
        String policy = "{\"expiration\": \"" + Instant.now().plusSeconds(60)
                + "\", \"conditions\": [{\"bucket\": \"forms\"}," + "[\"starts-with\", \"$key\", \"" + prefix
                + "\"], [\"content-length-range\", 0, " + maxBytes + "]]}";
        String encoded = Base64.getEncoder().encodeToString(policy.getBytes(StandardCharsets.UTF_8));
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("key", key);
        fields.put("AWSAccessKeyId", "ANNA");
        fields.put("policy", encoded);
        fields.put("signature", hmac(encoded));
        StringBuilder form = new StringBuilder();
        fields.forEach((name, value) -> form.append("--mark\r\nContent-Disposition: form-data; name=\"")
                .append(name)
                .append("\"\r\n\r\n")
                .append(value)
                .append("\r\n"));
        form.append("--mark\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.txt\"\r\n\r\n")
                .append(content)
                .append("\r\n--mark--\r\n");
        return send("POST", "/forms", form.toString(), "Content-Type", "multipart/form-data; boundary=mark");
    }
}
