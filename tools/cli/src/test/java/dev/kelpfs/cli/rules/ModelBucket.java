package dev.kelpfs.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.kelpfs.cli.rules.BucketKind.Feature;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** A bucket, together with a model of what S3 would hold after the same changes. Not thread-safe. */
final class ModelBucket {
    private static final int LIFECYCLE_DAYS = 365;
    private static final byte[] CUSTOMER_KEY = new byte[32];
    private static final String KEY_TEXT = Base64.getEncoder().encodeToString(CUSTOMER_KEY);
    private static final String KEY_MD5 = Base64.getEncoder().encodeToString(Md5.of(CUSTOMER_KEY));
    private static final String ENCODING = "br";
    private static final int MIN_RECOGNIZABLE_BYTES = 16;

    /**
     * A version.
     *
     * @param content empty for a delete marker
     * @param isNull whether the next write replaces it
     * @param needsKey whether it is encrypted with the customer's key
     * @param isFresh whether all of its content was written after the first object, whose attributes it must not have
     */
    record Version(Optional<ByteString> content, boolean isNull, boolean needsKey, boolean isFresh) {}

    final BucketKind kind;
    private final String name;
    private final BucketCluster cluster;
    private final S3Client s3;
    private final FilerFiles stored;

    /** The versions of each key, newest first. */
    private final Map<String, List<Version>> versions = new TreeMap<>();

    private final Map<String, List<String>> events = new TreeMap<>();
    private boolean keepsVersions;

    /** Creates the bucket. Call {@link #finishSetup} after storing its first objects. */
    ModelBucket(BucketCluster cluster, BucketKind kind, String name) throws IOException {
        this.cluster = cluster;
        this.kind = kind;
        this.name = name;
        this.s3 = cluster.s3().client();
        this.stored = new FilerFiles(cluster.filer(), List.of());
        this.keepsVersions = kind.has(Feature.VERSIONING);
        s3.createBucket(request -> request.bucket(name).objectLockEnabledForBucket(kind.has(Feature.RETENTION)));
        if (keepsVersions) setVersioning(BucketVersioningStatus.ENABLED);
        if (kind.has(Feature.RETENTION))
            s3.putObjectLockConfiguration(request -> request.bucket(name)
                    .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                            .rule(rule -> rule.defaultRetention(
                                    retention -> retention.mode("COMPLIANCE").days(1)))));
        if (encryption().isPresent())
            s3.putBucketEncryption(request -> request.bucket(name)
                    .serverSideEncryptionConfiguration(all -> all.rules(ServerSideEncryptionRule.builder()
                            .applyServerSideEncryptionByDefault(
                                    rule -> rule.sseAlgorithm(encryption().get())
                                            .kmsMasterKeyID(kind.has(Feature.SSE_KMS) ? BucketCluster.KMS_KEY : null))
                            .build())));
        if (kind.has(Feature.LIFECYCLE))
            s3.putBucketLifecycleConfiguration(request -> request.bucket(name)
                    .lifecycleConfiguration(all -> all.rules(LifecycleRule.builder()
                            .status("Enabled")
                            .filter(filter -> filter.prefix(""))
                            .expiration(expiration -> expiration.days(LIFECYCLE_DAYS))
                            .build())));
        if (kind.has(Feature.EVENTS)) subscribe();
        if (kind.has(Feature.QUOTA)) setQuota(1L << 40);
    }

    private Optional<ServerSideEncryption> encryption() {
        if (kind.has(Feature.SSE_KMS)) return Optional.of(ServerSideEncryption.AWS_KMS);
        return kind.has(Feature.SSE_S3) ? Optional.of(ServerSideEncryption.AES256) : Optional.empty();
    }

    private void setVersioning(BucketVersioningStatus status) {
        s3.putBucketVersioning(request -> request.bucket(name).versioningConfiguration(all -> all.status(status)));
    }

    private void subscribe() throws IOException {
        Entry.Builder target = Entry.newBuilder().setContent(ByteString.copyFromUtf8("{\"kind\": \"test\"}"));
        target.getAttributesBuilder().setCrtime(Instant.now().getEpochSecond()).setFileMode(0600);
        edit(EntryPath.parse("/etc/s3/events/" + name + ".json"), _ -> target.build());
        s3.putBucketNotificationConfiguration(request -> request.bucket(name)
                .notificationConfiguration(rules -> rules.queueConfigurations(QueueConfiguration.builder()
                        .queueArn("arn:minio:sqs::" + name + ":test")
                        .eventsWithStrings("s3:ObjectCreated:*", "s3:ObjectRemoved:*")
                        .build())));
    }

    void setQuota(long bytes) throws IOException {
        edit(
                EntryPath.parse(path("")),
                bucket -> bucket.toBuilder().setQuota(bytes).build());
    }

    private void edit(EntryPath path, UnaryOperator<Entry> edit) throws IOException {
        stored.change(List.of(path), changes -> {
            changes.put(path, edit.apply(changes.find(path).orElse(Entry.getDefaultInstance())));
            return path;
        });
    }

    /** Stores one of the first objects through S3, with attributes that describe its content. */
    void store(String key, byte[] content) {
        store(key, content, false);
    }

    /** Like {@link #store(String, byte[])}, optionally with a {@code Content-Encoding}. */
    void store(String key, byte[] content, boolean isEncoded) {
        boolean needsKey = kind.has(Feature.SSE_C);
        s3.putObject(
                request -> {
                    request.bucket(name)
                            .key(key)
                            .contentEncoding(isEncoded ? ENCODING : null)
                            .checksumAlgorithm(ChecksumAlgorithm.CRC32);
                    if (needsKey)
                        request.sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(KEY_TEXT)
                                .sseCustomerKeyMD5(KEY_MD5);
                },
                RequestBody.fromBytes(content));
        add(key, new Version(Optional.of(ByteString.copyFrom(content)), !keepsVersions, needsKey, false));
    }

    /** Stores a folder marker, so that a directory stays when its last object is deleted. */
    void makeDirectory(String key) {
        s3.putObject(request -> request.bucket(name).key(key + "/"), RequestBody.empty());
    }

    void finishSetup() throws IOException {
        if (kind.has(Feature.FULL_QUOTA)) setQuota(1);
        if (!kind.has(Feature.SUSPENSION)) return;
        setVersioning(BucketVersioningStatus.SUSPENDED);
        keepsVersions = false;
    }

    String path(String key) {
        return "/buckets/" + name + (key.isEmpty() ? "" : "/" + key);
    }

    Optional<ByteString> content(String key) {
        return latest(key).flatMap(Version::content);
    }

    private Optional<Version> latest(String key) {
        return versions.getOrDefault(key, List.of()).stream().findFirst();
    }

    /** Records a write of the whole content. */
    void written(String key, ByteString content) {
        add(key, new Version(Optional.of(content), !keepsVersions, false, true));
    }

    /** Records a write whose content and attributes derive from an existing object. */
    void derived(String source, String key, UnaryOperator<ByteString> change) {
        Version old = latest(source).orElseThrow();
        add(key, new Version(old.content().map(change), !keepsVersions, old.needsKey(), old.isFresh()));
    }

    void deleted(String key) {
        add(key, new Version(Optional.empty(), !keepsVersions, false, true));
        if (!kind.has(Feature.VERSIONING)) versions.remove(key);
    }

    private void add(String key, Version version) {
        List<Version> all = versions.computeIfAbsent(key, _ -> new ArrayList<>());
        if (version.isNull()) all.removeIf(Version::isNull);
        all.addFirst(version);
        events.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(version.content()
                        .map(content -> "created " + content.size())
                        .orElse("removed"));
    }

    /** Checks that a client reads what the model holds. */
    void verifyContent(FileClient reader, String key) throws Exception {
        String description = key + " read through " + reader.name();
        if (content(key).isEmpty() || latest(key).orElseThrow().needsKey()) {
            Throwable failure = catchThrowable(() -> reader.read(path(key)));
            if (failure instanceof UnsupportedOperationException unsupported) throw unsupported;
            assertThat(failure).as(description).isInstanceOf(RejectedException.class);
        } else {
            assertThat(summary(reader.read(path(key))))
                    .as(description)
                    .isEqualTo(summary(content(key).get().toByteArray()));
        }
    }

    /** Checks that a client lists exactly the objects in a directory that has no subdirectories. */
    void verifyListing(FileClient reader, String directory) throws Exception {
        Map<String, Long> expected = new TreeMap<>();
        for (String key : versions.keySet()) {
            if (key.startsWith(directory + "/"))
                content(key)
                        .ifPresent(
                                content -> expected.put(key.substring(directory.length() + 1), (long) content.size()));
        }
        assertThat(reader.list(path(directory)))
                .as("%s listed through %s", directory, reader.name())
                .isEqualTo(expected);
    }

    /** Checks the versions of a key and their attributes through S3. */
    void verifyVersions(String key) {
        List<Version> expected = versions.getOrDefault(key, List.of());
        ListObjectVersionsResponse listed =
                s3.listObjectVersions(request -> request.bucket(name).prefix(key));
        List<ObjectVersion> found = listed.versions().stream()
                .filter(each -> each.key().equals(key))
                .toList();
        List<Version> objects =
                expected.stream().filter(each -> each.content().isPresent()).toList();
        assertThat(found.stream().map(ObjectVersion::size))
                .as("sizes of the versions of %s", key)
                .isEqualTo(objects.stream()
                        .map(each -> (long) each.content().get().size())
                        .toList());
        assertThat(listed.deleteMarkers().stream()
                        .filter(each -> each.key().equals(key))
                        .count())
                .as("delete markers of %s", key)
                .isEqualTo(expected.size() - objects.size());
        for (int i = 0; i < objects.size(); i++) verify(key, found.get(i), objects.get(i));
    }

    private void verify(String key, ObjectVersion listed, Version expected) {
        String description = "version " + listed.versionId() + " of " + key;
        byte[] content = expected.content().orElseThrow().toByteArray();
        ResponseBytes<GetObjectResponse> read = s3.getObjectAsBytes(request -> {
            request.bucket(name).key(key).checksumMode(ChecksumMode.ENABLED);
            if (kind.has(Feature.VERSIONING)) request.versionId(listed.versionId());
            if (expected.needsKey())
                request.sseCustomerAlgorithm("AES256").sseCustomerKey(KEY_TEXT).sseCustomerKeyMD5(KEY_MD5);
        });
        GetObjectResponse object = read.response();
        assertThat(summary(read.asByteArray())).as(description).isEqualTo(summary(content));
        assertThat(listed.eTag()).as("listed ETag of %s", description).isEqualTo(object.eTag());
        // As in S3, the ETag is not a digest if the key comes from a KMS or the customer.
        if (object.eTag().matches("\"[0-9a-f]{32}\"") && !expected.needsKey() && !kind.has(Feature.SSE_KMS))
            assertThat(object.eTag())
                    .as("ETag of %s", description)
                    .contains(HexFormat.of().formatHex(Md5.of(content)));
        if (expected.isFresh())
            assertThat(object.contentEncoding())
                    .as("encoding of %s", description)
                    .isNull();
        assertThat(Optional.ofNullable(object.serverSideEncryption()))
                .as("encryption of %s", description)
                .isEqualTo(encryption());
        if (kind.has(Feature.RETENTION)) {
            assertThat(object.objectLockMode())
                    .as("retention of %s", description)
                    .isEqualTo(ObjectLockMode.COMPLIANCE);
            assertThat(object.objectLockRetainUntilDate()).isAfter(Instant.now().plus(Duration.ofHours(20)));
        }
        if (kind.has(Feature.LIFECYCLE) && listed.isLatest()) {
            assertThat(object.expiration()).as("expiry of %s", description).isNotNull();
            ZonedDateTime expiry =
                    ZonedDateTime.parse(object.expiration().split("\"")[1], DateTimeFormatter.RFC_1123_DATE_TIME);
            assertThat(expiry.toInstant())
                    .as("expiry of %s", description)
                    .isAfter(Instant.now().plus(Duration.ofDays(LIFECYCLE_DAYS - 1)));
        }
    }

    /** Checks that no plaintext is stored below a directory of an encrypted bucket. */
    void verifyEncrypted(String directory) throws IOException {
        if (encryption().isEmpty()) return;
        Set<ByteString> plaintexts = versions.values().stream()
                .flatMap(List::stream)
                .flatMap(version -> version.content().stream())
                .filter(content -> content.size() >= MIN_RECOGNIZABLE_BYTES)
                .flatMap(content -> Stream.of(
                        content.substring(0, MIN_RECOGNIZABLE_BYTES),
                        content.substring(content.size() - MIN_RECOGNIZABLE_BYTES)))
                .collect(Collectors.toSet());
        verifyEncrypted(EntryPath.parse(path(directory)), plaintexts);
    }

    private void verifyEncrypted(EntryPath directory, Set<ByteString> plaintexts) throws IOException {
        for (Listing entries = cluster.filer().list(directory.toString()); entries.hasNext(); ) {
            Entry entry = entries.next();
            if (EntryMode.isDirectory(entry)) verifyEncrypted(directory.child(entry.getName()), plaintexts);
            List<ByteString> pieces = new ArrayList<>(List.of(entry.getContent()));
            for (FileChunk chunk : entry.getChunksList()) {
                // A chunk with a key of its own is encrypted on the volume server, and the client would decrypt it.
                if (!chunk.getCipherKey().isEmpty()) continue;
                try (InputStream in = cluster.filer().data().open(List.of(chunk), chunk.getOffset(), chunk.getSize())) {
                    pieces.add(ByteString.readFrom(in));
                }
            }
            assertThat(pieces)
                    .as("stored data of %s/%s", directory, entry.getName())
                    .noneMatch(piece ->
                            plaintexts.stream().anyMatch(plain -> piece.startsWith(plain) || piece.endsWith(plain)));
        }
    }

    /**
     * Describes the keys whose changes did not cause exactly one event each. This overwrites them, because only the event of a
     * later change shows that no more are on their way.
     */
    List<String> wrongEvents(List<String> keys) throws InterruptedException {
        if (!kind.has(Feature.EVENTS)) return List.of();
        List<String> wrong = new ArrayList<>();
        byte[] last = new byte[7];
        for (String key : keys) {
            s3.putObject(request -> request.bucket(name).key(key), RequestBody.fromBytes(last));
            written(key, ByteString.copyFrom(last));
        }
        for (String key : keys) {
            Await.until(
                    "the last event of " + key + " arrives",
                    Await.MAX_TIMEOUT,
                    () -> delivered(key).contains("created " + last.length));
            if (!delivered(key).equals(events.get(key)))
                wrong.add(kind + " " + key + ": expected the events " + events.get(key) + ", got " + delivered(key));
        }
        return wrong;
    }

    private List<String> delivered(String key) {
        return cluster.events(name, key).stream()
                .map(json -> json.contains("ObjectCreated:")
                        ? json.replaceFirst("(?s).*\"size\":([0-9]+).*", "created $1")
                        : "removed")
                .toList();
    }

    private static String summary(byte[] content) {
        return content.length + " bytes with MD5 " + HexFormat.of().formatHex(Md5.of(content));
    }
}
