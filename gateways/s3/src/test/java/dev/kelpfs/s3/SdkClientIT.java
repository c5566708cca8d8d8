package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/**
 * Tests the AWS SDK for Java with its default settings: signed chunks with trailers, checksums and multipart uploads.
 */
@ExtendWith(TestDirectories.class)
class SdkClientIT {
    private static final int PART_BYTES = 5 << 20;

    private static S3Cluster cluster;
    private static S3Client client;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.NONE);
        AccessKey key = cluster.gateway().firstKey().orElseThrow();
        client = client(key.id(), key.secret());
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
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

    /**
     * While local clients need no credentials, an arbitrary key is accepted, but a session key still gets only its own
     * permissions.
     */
    @Test
    void sessionPolicyAppliesWhenAuthenticationIsOptional() {
        client.createBucket(request -> request.bucket("narrow"));
        client.putObject(request -> request.bucket("narrow").key("k"), RequestBody.fromString("x"));
        AccessKey key = cluster.gateway().firstKey().orElseThrow();
        try (StsClient sts = StsClient.builder()
                .endpointOverride(cluster.url())
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(key.id(), key.secret())))
                .httpClient(UrlConnectionHttpClient.create())
                .build()) {
            Credentials credentials = sts.getFederationToken(
                            request -> request.name("lister")
                                    .policy(
                                            "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:ListBucket\", \"Resource\": \"*\"}]}"))
                    .credentials();
            try (S3Client lister = S3Client.builder()
                    .endpointOverride(cluster.url())
                    .forcePathStyle(true)
                    .region(Region.US_EAST_1)
                    .credentialsProvider(StaticCredentialsProvider.create(AwsSessionCredentials.create(
                            credentials.accessKeyId(), credentials.secretAccessKey(), credentials.sessionToken())))
                    .httpClient(UrlConnectionHttpClient.create())
                    .build()) {
                assertThat(lister.listObjectsV2(request -> request.bucket("narrow"))
                                .keyCount())
                        .isEqualTo(1);
                assertThatThrownBy(() -> lister.getObjectAsBytes(
                                request -> request.bucket("narrow").key("k")))
                        .hasMessageContaining("federated-user/lister is not authorized to perform: s3:GetObject");
            }
        }
    }

    @Test
    void objectsRoundTrip() {
        client.createBucket(request -> request.bucket("pictures"));
        byte[] content = random(300_000);
        String etag = client.putObject(
                        request -> request.bucket("pictures")
                                .key("a b/cät+1.jpg")
                                .contentType("image/jpeg")
                                .metadata(Map.of("place", "Rome")),
                        RequestBody.fromBytes(content))
                .eTag();

        ResponseBytes<GetObjectResponse> found =
                client.getObjectAsBytes(request -> request.bucket("pictures").key("a b/cät+1.jpg"));
        assertThat(found.asByteArray()).isEqualTo(content);
        assertThat(found.response().eTag()).isEqualTo(etag);
        assertThat(found.response().contentType()).isEqualTo("image/jpeg");
        assertThat(found.response().metadata()).containsEntry("place", "Rome");
        assertThat(found.response().contentEncoding())
                .as("chunked framing is not a content encoding")
                .isNull();

        byte[] part = client.getObjectAsBytes(request ->
                        request.bucket("pictures").key("a b/cät+1.jpg").range("bytes=100000-100009"))
                .asByteArray();
        assertThat(part).isEqualTo(Arrays.copyOfRange(content, 100_000, 100_010));

        client.deleteObject(request -> request.bucket("pictures").key("a b/cät+1.jpg"));
        assertThatThrownBy(() -> client.getObjectAsBytes(
                        request -> request.bucket("pictures").key("a b/cät+1.jpg")))
                .isInstanceOf(NoSuchKeyException.class);
        client.deleteBucket(request -> request.bucket("pictures"));
        assertThat(client.listBuckets().buckets())
                .noneMatch(bucket -> bucket.name().equals("pictures"));
    }

    @Test
    void assemblesMultipartUpload() {
        client.createBucket(request -> request.bucket("films"));
        byte[] content = random(PART_BYTES + 1000);
        String id = client.createMultipartUpload(
                        request -> request.bucket("films").key("film").contentType("video/mp4"))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        // Upload the second part first: parts may arrive in any order.
        for (int number = 2; number > 0; number--) {
            int from = (number - 1) * PART_BYTES;
            byte[] part = Arrays.copyOfRange(content, from, Math.min(content.length, from + PART_BYTES));
            int each = number;
            String tag = client.uploadPart(
                            request -> request.bucket("films")
                                    .key("film")
                                    .uploadId(id)
                                    .partNumber(each),
                            RequestBody.fromBytes(part))
                    .eTag();
            parts.addFirst(CompletedPart.builder().partNumber(number).eTag(tag).build());
        }
        assertThat(client.listObjectsV2(request -> request.bucket("films")).contents())
                .as("not visible before completion")
                .isEmpty();
        assertThat(client.completeMultipartUpload(request -> request.bucket("films")
                                .key("film")
                                .uploadId(id)
                                .multipartUpload(upload -> upload.parts(parts)))
                        .location())
                .isEqualTo(cluster.url() + "/films/film");

        ResponseBytes<GetObjectResponse> found =
                client.getObjectAsBytes(request -> request.bucket("films").key("film"));
        assertThat(found.asByteArray()).isEqualTo(content);
        assertThat(found.response().contentType()).isEqualTo("video/mp4");
        assertThat(found.response().eTag()).endsWith("-2\"");
        ResponseBytes<GetObjectResponse> second = client.getObjectAsBytes(
                request -> request.bucket("films").key("film").partNumber(2));
        assertThat(second.asByteArray()).isEqualTo(Arrays.copyOfRange(content, PART_BYTES, content.length));
        assertThat(second.response().partsCount()).isEqualTo(2);
        assertThat(client.headObject(
                                request -> request.bucket("films").key("film").partNumber(2))
                        .contentLength())
                .isEqualTo(1000);
    }

    @Test
    void listsInKeyOrderForAnyPageSize() {
        client.createBucket(request -> request.bucket("letters"));
        List<String> keys = List.of(
                "a", "a b", "a!/x", "a-b", "a.txt", "a/", "a/b", "a/b/c", "a/c", "a0", "b/1", "b/2", "ä/1", "😀");
        List<String> shuffled = new ArrayList<>(keys);
        Collections.shuffle(shuffled, new Random(7));
        for (String key : shuffled)
            client.putObject(request -> request.bucket("letters").key(key), RequestBody.fromString(key));

        for (int size : new int[] {1, 3, keys.size() - 1, keys.size()}) {
            List<String> listed =
                    client
                            .listObjectsV2Paginator(
                                    request -> request.bucket("letters").maxKeys(size))
                            .contents()
                            .stream()
                            .map(S3Object::key)
                            .toList();
            assertThat(listed).as("pages of " + size).isEqualTo(keys);
        }
        for (int size : new int[] {1, 4}) {
            List<String> seen = new ArrayList<>();
            client.listObjectsV2Paginator(
                            request -> request.bucket("letters").delimiter("/").maxKeys(size))
                    .forEach(each -> {
                        each.contents().forEach(object -> seen.add(object.key()));
                        each.commonPrefixes().forEach(prefix -> seen.add(prefix.prefix()));
                    });
            assertThat(seen).containsExactlyInAnyOrder("a", "a b", "a!/", "a-b", "a.txt", "a/", "a0", "b/", "ä/", "😀");
        }
        for (String key : List.of("a", "a!/x", "a-b", "a/b", "b/2")) {
            ListObjectsV2Response rest =
                    client.listObjectsV2(request -> request.bucket("letters").startAfter(key));
            assertThat(rest.contents().stream().map(S3Object::key))
                    .as("after " + key)
                    .containsExactlyElementsOf(keys.subList(keys.indexOf(key) + 1, keys.size()));
        }
        assertThat(client.getObjectAsBytes(request -> request.bucket("letters").key("a"))
                        .asUtf8String())
                .isEqualTo("a");
        assertThat(client.getObjectAsBytes(request -> request.bucket("letters").key("a/"))
                        .asUtf8String())
                .isEqualTo("a/");

        List<ObjectIdentifier> all = keys.stream()
                .map(key -> ObjectIdentifier.builder().key(key).build())
                .toList();
        assertThat(client.deleteObjects(request -> request.bucket("letters").delete(wanted -> wanted.objects(all)))
                        .deleted())
                .hasSize(keys.size());
        assertThat(client.listObjectsV2(request -> request.bucket("letters").delimiter("/"))
                        .keyCount())
                .isZero();
        client.deleteBucket(request -> request.bucket("letters"));
    }

    @Test
    void copyPreservesTags() {
        client.createBucket(request -> request.bucket("tagged"));
        client.putObject(
                request -> request.bucket("tagged").key("a").tagging("place=Rome%26more&year="),
                RequestBody.fromString("a"));
        client.copyObject(request -> request.sourceBucket("tagged")
                .sourceKey("a")
                .destinationBucket("tagged")
                .destinationKey("b"));
        assertThat(client.getObjectTagging(request -> request.bucket("tagged").key("b"))
                        .tagSet())
                .extracting(tag -> tag.key() + "=" + tag.value())
                .containsExactly("place=Rome&more", "year=");

        client.putObjectTagging(request -> request.bucket("tagged")
                .key("b")
                .tagging(tags -> tags.tagSet(
                        List.of(Tag.builder().key("only").value("this").build()))));
        assertThat(client.getObjectTagging(request -> request.bucket("tagged").key("b"))
                        .tagSet())
                .singleElement()
                .satisfies(tag -> assertThat(tag.key()).isEqualTo("only"));
        client.deleteObjectTagging(request -> request.bucket("tagged").key("b"));
        assertThat(client.getObjectTagging(request -> request.bucket("tagged").key("b"))
                        .tagSet())
                .isEmpty();
        assertThat(client.getObjectAsBytes(request -> request.bucket("tagged").key("b"))
                        .asUtf8String())
                .isEqualTo("a");
    }

    /** Tools store a file's timestamp in its metadata, and update it later by copying the object onto itself. */
    @Test
    void metadataUpdateDoesNotRewriteData() throws Exception {
        client.createBucket(request -> request.bucket("noted"));
        client.putObject(
                request -> request.bucket("noted").key("a/b").metadata(Map.of("old", "1")),
                RequestBody.fromString("content"));
        EntryPath path = EntryPath.parse("/buckets/noted/a/b");
        List<FileChunk> chunks = cluster.files().find(path).orElseThrow().getChunksList();
        for (String changed : List.of("1", "2")) {
            client.copyObject(request -> request.sourceBucket("noted")
                    .sourceKey("a/b")
                    .destinationBucket("noted")
                    .destinationKey("a/b")
                    .metadataDirective(MetadataDirective.REPLACE)
                    .metadata(Map.of("new", changed))
                    .contentType("text/x-new"));
            ResponseBytes<GetObjectResponse> found =
                    client.getObjectAsBytes(request -> request.bucket("noted").key("a/b"));
            assertThat(found.asUtf8String()).isEqualTo("content");
            assertThat(found.response().metadata()).containsExactly(Map.entry("new", changed));
            assertThat(found.response().contentType()).isEqualTo("text/x-new");
            assertThat(cluster.files().find(path).orElseThrow().getChunksList()).isEqualTo(chunks);
        }
        client.putBucketVersioning(
                request -> request.bucket("noted").versioningConfiguration(set -> set.status("Enabled")));
        client.copyObject(request -> request.sourceBucket("noted")
                .sourceKey("a/b")
                .destinationBucket("noted")
                .destinationKey("a/b")
                .metadataDirective(MetadataDirective.REPLACE));
        assertThat(cluster.files().find(path).orElseThrow().getChunksList())
                .as("the old version keeps its data")
                .isEqualTo(chunks);
        client.deleteObject(request -> request.bucket("noted").key("a/b").versionId("null"));
        assertThat(client.getObjectAsBytes(request -> request.bucket("noted").key("a/b"))
                        .asUtf8String())
                .isEqualTo("content");
    }

    @Test
    void deliversObjectEventsInOrder() throws Exception {
        ReceivedEvents events = cluster.events();
        String target = events.define(cluster.files(), "all");
        client.createBucket(request -> request.bucket("told"));
        assertThatThrownBy(() -> configureNotifications("told", "arn:minio:sqs::nobody:test", "s3:ObjectCreated:*"))
                .hasMessageContaining("target arn:minio:sqs::nobody:test does not exist");
        client.putObject(
                request -> request.bucket("told").key("early"), RequestBody.fromString("nobody wants to know"));
        configureNotifications("told", target, "s3:ObjectCreated:*", "s3:ObjectRemoved:*", "s3:ObjectTagging:*");
        assertThat(client.getBucketNotificationConfiguration(request -> request.bucket("told"))
                        .queueConfigurations())
                .singleElement()
                .satisfies(rule -> assertThat(rule.queueArn()).isEqualTo(target));

        String key = "a b/ü+1";
        client.putObject(request -> request.bucket("told").key(key), RequestBody.fromString("content"));
        client.copyObject(request -> request.sourceBucket("told")
                .sourceKey("early")
                .destinationBucket("told")
                .destinationKey(key));
        String upload = client.createMultipartUpload(
                        request -> request.bucket("told").key(key))
                .uploadId();
        String part = client.uploadPart(
                        request ->
                                request.bucket("told").key(key).uploadId(upload).partNumber(1),
                        RequestBody.fromString("part"))
                .eTag();
        client.completeMultipartUpload(request -> request.bucket("told")
                .key(key)
                .uploadId(upload)
                .multipartUpload(parts -> parts.parts(
                        CompletedPart.builder().partNumber(1).eTag(part).build())));
        client.putObjectTagging(request -> request.bucket("told")
                .key(key)
                .tagging(tags -> tags.tagSet(Tag.builder().key("a").value("b").build())));
        client.deleteObject(request -> request.bucket("told").key(key));
        client.putBucketVersioning(
                request -> request.bucket("told").versioningConfiguration(set -> set.status("Enabled")));
        String version = client.putObject(request -> request.bucket("told").key(key), RequestBody.fromString("new"))
                .versionId();
        String marker =
                client.deleteObject(request -> request.bucket("told").key(key)).versionId();
        client.deleteObject(request -> request.bucket("told").key(key).versionId(version));
        client.putBucketVersioning(
                request -> request.bucket("told").versioningConfiguration(set -> set.status("Suspended")));
        client.putObject(request -> request.bucket("told").key(key), RequestBody.fromString("last"));
        client.deleteObject(request -> request.bucket("told").key(key));
        client.deleteObject(request -> request.bucket("told").key(key).versionId(marker));

        events.awaitNames("all", "told/" + key, 11);
        assertThat(events.names("all", "told/" + key))
                .containsExactly(
                        "ObjectCreated:Put",
                        "ObjectCreated:Copy",
                        "ObjectCreated:CompleteMultipartUpload",
                        "ObjectTagging:Put",
                        "ObjectRemoved:Delete",
                        "ObjectCreated:Put",
                        "ObjectRemoved:DeleteMarkerCreated",
                        "ObjectRemoved:Delete",
                        "ObjectCreated:Put",
                        "ObjectRemoved:DeleteMarkerCreated",
                        "ObjectRemoved:Delete");
        List<String> messages = events.messages("all");
        assertThat(messages.getFirst()).contains("\"Event\":\"s3:TestEvent\"", "\"Bucket\":\"told\"");
        assertThat(messages).noneMatch(json -> json.contains("early\""));
        assertThat(messages.get(1))
                .contains(
                        "\"key\":\"a+b/%C3%BC%2B1\",\"size\":7,\"eTag\":\"9a0364b9e99bb480dd25e1f0284c8555\",\"sequencer\":\"",
                        "\"sourceIPAddress\":\"127.0.0.1\"",
                        "\"principalId\":\"admin\"",
                        "\"arn\":\"arn:aws:s3:::told\"");
        assertThat(messages.get(6)).contains("\"versionId\":\"" + version + "\"");
        assertThat(messages.get(5)).as("source of the deletion").contains("\"sourceIPAddress\":\"127.0.0.1\"");
    }

    private static void configureNotifications(String bucket, String target, String... events) {
        client.putBucketNotificationConfiguration(request -> request.bucket(bucket)
                .notificationConfiguration(rules -> rules.queueConfigurations(QueueConfiguration.builder()
                        .queueArn(target)
                        .eventsWithStrings(events)
                        .build())));
    }

    @Test
    void rejectsWrongSecret() {
        String id = cluster.gateway().firstKey().orElseThrow().id();
        try (S3Client impostor = client(id, "wrong")) {
            assertThatThrownBy(impostor::listBuckets).isInstanceOfSatisfying(S3Exception.class, rejected -> {
                assertThat(rejected.awsErrorDetails().errorCode()).isEqualTo("SignatureDoesNotMatch");
                assertThat(rejected.requestId()).isNotEmpty();
            });
        }
    }

    private static byte[] random(int bytes) {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        return content;
    }
}
