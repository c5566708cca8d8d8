package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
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
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.NoncurrentVersionTransition;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.s3.model.Transition;
import software.amazon.awssdk.services.s3.model.TransitionStorageClass;

/** Tests versioning, delete markers, Object Lock and lifecycle rules for versions, using the AWS SDK. */
@ExtendWith(TestDirectories.class)
class VersionsIT {
    private static final List<String> KEYS =
            List.of("a", "a b", "a-b", "a-b.txt", "a.txt", "a.v", "a/", "a/b", "a/b-1", "a0", "ä/1");

    private static S3Cluster cluster;
    private static S3Client client;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.NONE);
        AccessKey key = cluster.gateway().firstKey().orElseThrow();
        client = S3Client.builder()
                .endpointOverride(cluster.url())
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(key.id(), key.secret())))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        cluster.close();
    }

    private static void create(String bucket, BucketVersioningStatus status) {
        client.createBucket(request -> request.bucket(bucket));
        set(bucket, status);
    }

    private static void set(String bucket, BucketVersioningStatus status) {
        client.putBucketVersioning(
                request -> request.bucket(bucket).versioningConfiguration(setting -> setting.status(status)));
    }

    private static String put(String bucket, String key, String content) {
        return client.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(content))
                .versionId();
    }

    private static String get(String bucket, String key, @Nullable String version) {
        return client.getObjectAsBytes(
                        request -> request.bucket(bucket).key(key).versionId(version))
                .asUtf8String();
    }

    private static ObjectIdentifier version(String key, @Nullable String id) {
        return ObjectIdentifier.builder().key(key).versionId(id).build();
    }

    private static String codeOf(Runnable request) {
        try {
            request.run();
            return "";
        } catch (S3Exception e) {
            // HEAD responses have no body, and therefore no error code.
            return e.awsErrorDetails().errorCode() == null
                    ? "" + e.statusCode()
                    : e.awsErrorDetails().errorCode();
        }
    }

    /** Applies random writes and deletes, and compares the result with a simple model. */
    @Test
    void versionHistoryMatchesModel() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        VersionModel model = new VersionModel();
        client.createBucket(request -> request.bucket("model"));
        for (String key : KEYS.subList(0, KEYS.size() / 2)) {
            put("model", key, "first");
            model.put(key, null, "first");
        }
        boolean isEnabled = true;
        set("model", BucketVersioningStatus.ENABLED);
        for (int step = 0; step < 250; step++) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            switch (random.nextInt(10)) {
                case 0 -> {
                    isEnabled = !isEnabled;
                    set("model", isEnabled ? BucketVersioningStatus.ENABLED : BucketVersioningStatus.SUSPENDED);
                }
                case 1, 2 -> {
                    DeleteObjectResponse deleted = client.deleteObject(
                            request -> request.bucket("model").key(key));
                    assertThat(deleted.deleteMarker()).isTrue();
                    model.put(key, deleted.versionId(), null);
                }
                case 3, 4 ->
                    model.any(key, random).ifPresent(version -> {
                        client.deleteObject(
                                request -> request.bucket("model").key(key).versionId(version));
                        model.delete(key, version);
                    });
                default -> {
                    String content = "step " + step;
                    String version = put("model", key, content);
                    if (!isEnabled)
                        assertThat(version)
                                .as("the null version id is returned only on reads")
                                .isNull();
                    model.put(key, version, content);
                }
            }
        }
        for (int size : new int[] {1, 2, 7, 1000}) {
            List<String> versions = new ArrayList<>();
            List<String> markers = new ArrayList<>();
            for (ListObjectVersionsResponse page : client.listObjectVersionsPaginator(
                    request -> request.bucket("model").maxKeys(size))) {
                assertThat(page.versions().size() + page.deleteMarkers().size()).isLessThanOrEqualTo(size);
                page.versions()
                        .forEach(each -> versions.add(each.key() + " " + each.versionId() + " " + each.isLatest()));
                page.deleteMarkers()
                        .forEach(each -> markers.add(each.key() + " " + each.versionId() + " " + each.isLatest()));
            }
            assertThat(versions)
                    .as("versions in pages of %d, seed %d", size, seed)
                    .isEqualTo(model.list(KEYS, false));
            assertThat(markers)
                    .as("delete markers in pages of %d, seed %d", size, seed)
                    .isEqualTo(model.list(KEYS, true));
            assertThat(client.listObjectsV2Paginator(
                                    request -> request.bucket("model").maxKeys(size))
                            .contents())
                    .as("objects in pages of %d, seed %d", size, seed)
                    .extracting(object -> object.key())
                    .isEqualTo(KEYS.stream()
                            .filter(key -> model.latest(key).isPresent())
                            .toList());
        }
        for (String key : KEYS) {
            assertThat(codeOf(() -> get("model", key, null)))
                    .as("%s, seed %d", key, seed)
                    .isEqualTo(model.latest(key).isPresent() ? "" : "NoSuchKey");
            model.contents(key)
                    .forEach((version, content) -> assertThat(get("model", key, version))
                            .as("%s %s, seed %d", key, version, seed)
                            .isEqualTo(content));
        }
    }

    @Test
    void concurrentWritesLoseNoVersion() throws Exception {
        create("race", BucketVersioningStatus.ENABLED);
        List<Future<String>> writes = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (int i = 0; i < 64; i++) {
                String content = "write " + i;
                writes.add(threads.submit(() -> put("race", "k", content)));
            }
        }
        List<ObjectVersion> versions =
                client.listObjectVersions(request -> request.bucket("race")).versions();
        assertThat(versions).hasSize(64);
        for (int i = 0; i < 64; i++)
            assertThat(get("race", "k", writes.get(i).get())).isEqualTo("write " + i);
        assertThat(client.headObject(request -> request.bucket("race").key("k")).versionId())
                .isEqualTo(versions.getFirst().versionId());
    }

    @Test
    void requestsTargetSpecificVersion() {
        create("one", BucketVersioningStatus.ENABLED);
        String first = put("one", "k", "first");
        String second = put("one", "k", "second");
        client.putObjectTagging(request -> request.bucket("one")
                .key("k")
                .versionId(first)
                .tagging(tags ->
                        tags.tagSet(Tag.builder().key("of").value("first").build())));
        assertThat(client.getObjectTagging(request -> request.bucket("one").key("k"))
                        .tagSet())
                .isEmpty();
        assertThat(client.getObjectTagging(
                                request -> request.bucket("one").key("k").versionId(first))
                        .tagSet())
                .hasSize(1);

        var copy = client.copyObject(request -> request.sourceBucket("one")
                .sourceKey("k")
                .sourceVersionId(first)
                .destinationBucket("one")
                .destinationKey("k"));
        assertThat(copy.copySourceVersionId()).isEqualTo(first);
        assertThat(get("one", "k", copy.versionId())).isEqualTo("first");
        assertThat(get("one", "k", second)).isEqualTo("second");

        String marker =
                client.deleteObject(request -> request.bucket("one").key("k")).versionId();
        assertThat(codeOf(() -> get("one", "k", null))).isEqualTo("NoSuchKey");
        assertThat(codeOf(() -> get("one", "k", marker))).isEqualTo("MethodNotAllowed");
        assertThat(codeOf(() -> get("one", "k", "0".repeat(32)))).isEqualTo("NoSuchVersion");
        assertThat(codeOf(() -> get("one", "k", "../k"))).isEqualTo("InvalidArgument");
        assertThat(codeOf(() -> client.copyObject(request -> request.sourceBucket("one")
                        .sourceKey("k")
                        .sourceVersionId(marker)
                        .destinationBucket("one")
                        .destinationKey("l"))))
                .isEqualTo("InvalidRequest");

        client.putObject(request -> request.bucket("one").key("k").ifNoneMatch("*"), RequestBody.fromString("third"));
        assertThat(codeOf(() -> client.putObject(
                        request -> request.bucket("one").key("k").ifNoneMatch("*"), RequestBody.fromString("x"))))
                .isEqualTo("PreconditionFailed");
        assertThat(client.deleteObjects(request -> request.bucket("one")
                                .delete(wanted -> wanted.objects(version("k", marker), version("k", null))))
                        .deleted())
                .allMatch(each ->
                        each.deleteMarker() && !each.deleteMarkerVersionId().isEmpty())
                .hasSize(2);
        assertThat(codeOf(() -> client.deleteBucket(request -> request.bucket("one"))))
                .isEqualTo("BucketNotEmpty");
    }

    @Test
    void multipartUploadCreatesVersion() {
        create("parts", BucketVersioningStatus.ENABLED);
        String before = put("parts", "k", "before");
        String id = client.createMultipartUpload(
                        request -> request.bucket("parts").key("k"))
                .uploadId();
        String tag = client.uploadPart(
                        request -> request.bucket("parts").key("k").uploadId(id).partNumber(1),
                        RequestBody.fromString("in parts"))
                .eTag();
        String version = client.completeMultipartUpload(request -> request.bucket("parts")
                        .key("k")
                        .uploadId(id)
                        .multipartUpload(upload -> upload.parts(
                                CompletedPart.builder().partNumber(1).eTag(tag).build())))
                .versionId();
        assertThat(get("parts", "k", version)).isEqualTo("in parts");
        assertThat(get("parts", "k", before)).isEqualTo("before");
    }

    /**
     * The first SeaweedFS releases with versioning encoded plain timestamps in version ids, and stored null version
     * times in seconds.
     */
    @Test
    void readsLegacySeaweedVersions() throws Exception {
        create("old", BucketVersioningStatus.ENABLED);
        EntryPath folder = cluster.files().buckets().child("old").child("k.versions");
        List<String> ids = List.of("185c8a0000000000" + "a".repeat(16), "185c8b0000000000" + "0".repeat(16));
        cluster.files().change(List.of(folder), changes -> {
            for (String id : ids) {
                changes.put(
                        folder.child("v_" + id),
                        Entry.newBuilder()
                                .setContent(ByteString.copyFromUtf8(id))
                                .setAttributes(FuseAttributes.newBuilder()
                                        .setMtime(1_755_000_000)
                                        .setFileMode(0660)
                                        .setFileSize(id.length()))
                                .putExtended("Seaweed-X-Amz-Version-Id", ByteString.copyFromUtf8(id))
                                .putExtended("Seaweed-X-Amz-ETag", ByteString.copyFromUtf8("0".repeat(32)))
                                .build());
            }
            return true;
        });
        assertThat(get("old", "k", null)).isEqualTo(ids.getLast());
        String next = put("old", "k", "new");
        assertThat(client.listObjectVersionsPaginator(
                                request -> request.bucket("old").maxKeys(1))
                        .versions())
                .extracting(ObjectVersion::versionId)
                .containsExactly(next, ids.getLast(), ids.getFirst());

        Entry pointer = cluster.files().find(folder).orElseThrow();
        assertThat(pointer.getExtendedOrThrow("Seaweed-X-Amz-Latest-Version-Id").toStringUtf8())
                .isEqualTo(next);
        assertThat(pointer.getExtendedOrThrow("Seaweed-X-Amz-Latest-Version-File-Name")
                        .toStringUtf8())
                .isEqualTo("v_" + next);
        assertThat(pointer.getExtendedOrThrow("Seaweed-X-Amz-Latest-Version-Size")
                        .toStringUtf8())
                .isEqualTo("3");
        assertThat(pointer.getExtendedOrThrow("Seaweed-X-Amz-Latest-Version-Is-Delete-Marker")
                        .toStringUtf8())
                .isEqualTo("false");
    }

    @Test
    void lockedVersionCannotBeDeleted() throws Exception {
        client.createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true));
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        client.putObjectLockConfiguration(request -> request.bucket("locked")
                .objectLockConfiguration(setting -> setting.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(each ->
                                each.mode(ObjectLockRetentionMode.GOVERNANCE).days(1)))));
        String kept = put("locked", "k", "kept");
        assertThat(client.headObject(request -> request.bucket("locked").key("k"))
                        .objectLockMode())
                .isEqualTo(ObjectLockMode.GOVERNANCE);
        assertThat(codeOf(() -> client.deleteObject(
                        request -> request.bucket("locked").key("k").versionId(kept))))
                .isEqualTo("AccessDenied");
        assertThat(client.deleteObjects(request ->
                                request.bucket("locked").delete(wanted -> wanted.objects(version("k", kept))))
                        .errors())
                .hasSize(1);
        assertThat(codeOf(() -> set("locked", BucketVersioningStatus.SUSPENDED)))
                .isEqualTo("InvalidBucketState");
        client.deleteObject(request -> request.bucket("locked").key("k"));
        new LifecycleRun(new ObjectTree(cluster.files(), InstantSource.system(), new Random()), LifecycleRun.DAY)
                .runAll(Instant.now());
        assertThat(get("locked", "k", kept)).isEqualTo("kept");

        String strict = client.putObject(
                        request -> request.bucket("locked")
                                .key("s")
                                .objectLockMode(ObjectLockMode.COMPLIANCE)
                                .objectLockRetainUntilDate(tomorrow),
                        RequestBody.fromString("strict"))
                .versionId();
        assertThat(codeOf(() -> client.deleteObject(request ->
                        request.bucket("locked").key("s").versionId(strict).bypassGovernanceRetention(true))))
                .isEqualTo("AccessDenied");
        // Deleting a parent directory directly on the filer must fail too.
        for (String above : List.of("/buckets/locked/s.versions", "/buckets/locked", "/buckets")) {
            RawHttpClient.RawResponse response =
                    RawHttpClient.send(cluster.filer(), "DELETE", above + "?recursive=true", Map.of(), new byte[0]);
            assertThat(response.status())
                    .as(above + ": " + response.text())
                    .isEqualTo(above.endsWith(".versions") ? 403 : 409);
        }
        client.putObjectLegalHold(request -> request.bucket("locked")
                .key("k")
                .versionId(kept)
                .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON)));
        assertThat(codeOf(() -> client.deleteObject(request ->
                        request.bucket("locked").key("k").versionId(kept).bypassGovernanceRetention(true))))
                .isEqualTo("AccessDenied");
        client.putObjectLegalHold(request -> request.bucket("locked")
                .key("k")
                .versionId(kept)
                .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.OFF)));
        client.deleteObject(
                request -> request.bucket("locked").key("k").versionId(kept).bypassGovernanceRetention(true));
        assertThatThrownBy(() -> get("locked", "k", kept)).hasMessageContaining("version");
    }

    /** The upload carries the lock settings for the final object, but must still be removed on completion. */
    @Test
    void multipartUploadCreatesLockedObject() {
        client.createBucket(request -> request.bucket("locked-parts").objectLockEnabledForBucket(true));
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        String upload = client.createMultipartUpload(request -> request.bucket("locked-parts")
                        .key("k")
                        .objectLockMode(ObjectLockMode.COMPLIANCE)
                        .objectLockRetainUntilDate(tomorrow)
                        .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON))
                .uploadId();
        String part = client.uploadPart(
                        request -> request.bucket("locked-parts")
                                .key("k")
                                .uploadId(upload)
                                .partNumber(1),
                        RequestBody.fromString("x"))
                .eTag();
        client.completeMultipartUpload(request -> request.bucket("locked-parts")
                .key("k")
                .uploadId(upload)
                .multipartUpload(all -> all.parts(
                        CompletedPart.builder().partNumber(1).eTag(part).build())));
        assertThat(client.headObject(request -> request.bucket("locked-parts").key("k"))
                        .objectLockMode())
                .isEqualTo(ObjectLockMode.COMPLIANCE);
        assertThat(client.listMultipartUploads(request -> request.bucket("locked-parts"))
                        .uploads())
                .isEmpty();
    }

    @Test
    void lifecycleRulesDeleteOldVersionsAndLoneMarkers() {
        create("tidy", BucketVersioningStatus.ENABLED);
        LifecycleRule old = LifecycleRule.builder()
                .id("old versions")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix(""))
                .noncurrentVersionExpiration(end -> end.noncurrentDays(2).newerNoncurrentVersions(1))
                .build();
        LifecycleRule markers = LifecycleRule.builder()
                .id("markers")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix("g"))
                .expiration(end -> end.expiredObjectDeleteMarker(true))
                .build();
        client.putBucketLifecycleConfiguration(
                request -> request.bucket("tidy").lifecycleConfiguration(rules -> rules.rules(old, markers)));
        assertThat(client.getBucketLifecycleConfiguration(request -> request.bucket("tidy"))
                        .rules())
                .containsExactly(old, markers);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 4; i++) ids.add(put("tidy", "k", "version " + i));
        String gone = put("tidy", "gone", "x");
        client.deleteObject(request -> request.bucket("tidy").key("gone"));
        client.deleteObject(request -> request.bucket("tidy").key("gone").versionId(gone));

        LifecycleRun run = new LifecycleRun(
                new ObjectTree(cluster.files(), InstantSource.system(), new Random()), LifecycleRun.DAY);
        run.runAll(Instant.now());
        ListObjectVersionsResponse left = client.listObjectVersions(request -> request.bucket("tidy"));
        assertThat(left.versions()).hasSize(4);
        assertThat(left.deleteMarkers()).extracting(DeleteMarkerEntry::key).isEmpty();
        run.runAll(Instant.now().plus(Duration.ofDays(4)));
        assertThat(new HashSet<>(client.listObjectVersions(request -> request.bucket("tidy")).versions().stream()
                        .map(ObjectVersion::versionId)
                        .toList()))
                .isEqualTo(new HashSet<>(ids.subList(2, 4)));
    }

    @Test
    void lifecycleTransitionIsVisibleInListings() {
        create("archive", BucketVersioningStatus.ENABLED);
        LifecycleRule rule = LifecycleRule.builder()
                .id("cold")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.objectSizeGreaterThan(1L))
                .transitions(Transition.builder()
                        .days(30)
                        .storageClass(TransitionStorageClass.GLACIER)
                        .build())
                .noncurrentVersionTransitions(NoncurrentVersionTransition.builder()
                        .noncurrentDays(10)
                        .storageClass(TransitionStorageClass.STANDARD_IA)
                        .build())
                .build();
        client.putBucketLifecycleConfiguration(
                request -> request.bucket("archive").lifecycleConfiguration(rules -> rules.rules(rule)));
        String old = put("archive", "k", "old version");
        String latest = put("archive", "k", "latest");
        LifecycleRun run = new LifecycleRun(
                new ObjectTree(cluster.files(), InstantSource.system(), new Random()), LifecycleRun.DAY);

        run.runAll(Instant.now().plus(Duration.ofDays(12)));
        assertThat(client.headObject(request -> request.bucket("archive").key("k"))
                        .storageClassAsString())
                .isNull();
        assertThat(client.headObject(
                                request -> request.bucket("archive").key("k").versionId(old))
                        .storageClassAsString())
                .isEqualTo("STANDARD_IA");

        run.runAll(Instant.now().plus(Duration.ofDays(32)));
        assertThat(client.listObjectsV2(request -> request.bucket("archive"))
                        .contents()
                        .getFirst()
                        .storageClassAsString())
                .isEqualTo("GLACIER");
        assertThat(get("archive", "k", latest)).isEqualTo("latest");
        assertThat(get("archive", "k", old)).isEqualTo("old version");
    }

    /** Settings read at the start of a request must not determine the write at its end. */
    @Test
    void writeUsesCurrentBucketSettings() throws Exception {
        client.createBucket(request -> request.bucket("switched"));
        List<EntryPath> reads = new ArrayList<>();
        // A transaction restarts when it needs more locks.
        AtomicInteger attempts = new AtomicInteger();
        FileTree counted = new ForwardingFileTree(cluster.files()) {
            @Override
            public Optional<Entry> find(EntryPath path) throws IOException {
                reads.add(path);
                return super.find(path);
            }
        };
        ObjectTree tree = new ObjectTree(new BucketCacheTree(counted), InstantSource.system(), new Random());
        Entry empty = Entry.newBuilder()
                .setAttributes(StoredObject.times(Instant.now()))
                .build();

        ObjectAddress address = new ObjectAddress("switched", "k");
        StoredObject written = BucketCacheTree.during(() -> {
            for (int i = 0; i < 3; i++) assertThat(tree.hasVersions("switched")).isFalse();
            set("switched", BucketVersioningStatus.ENABLED);
            return tree.files().change(List.of(tree.path(address)), changes -> {
                attempts.incrementAndGet();
                assertThat(tree.find(changes, address)).isEmpty();
                return tree.put(changes, address, empty);
            });
        });

        assertThat(written.versionId()).isNotEmpty();
        assertThat(reads).filteredOn(tree.bucket("switched")::equals).hasSize(1 + attempts.get());
    }
}
