package dev.kelpfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.Md5;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.kms.KmsSettings;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.fs.WholeFiles;
import dev.kelpfs.s3.event.EventType;
import dev.kelpfs.s3.event.ObjectChanges;
import dev.kelpfs.s3.event.ObjectEvent;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.kms.TransitServer;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** Objects that S3 clients and the file API both read and write. */
@ExtendWith(TestDirectories.class)
class FileApiObjectsIT {
    private static TransitServer service;
    private static S3Cluster cluster;
    private static S3Client s3;
    private static FileTree files;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        service = new TransitServer("invoices");
        KeySource keys = KeySource.FILER.withService(
                KmsSettings.of(Configuration.of(service.settings()), file -> Optional.empty()));
        cluster = S3Cluster.start(directory, EncryptionIT.ANNA, keys);
        s3 = EncryptionIT.client(cluster.gateway(), 1);
        files = cluster.view();
        s3.createBucket(request -> request.bucket("plain"));
    }

    @AfterAll
    static void stop() throws Exception {
        s3.close();
        cluster.close();
        service.close();
    }

    private static EntryPath path(String name) {
        return EntryPath.parse("/buckets/" + name);
    }

    private static OpenFile open(EntryPath path) throws IOException {
        Entry entry = files.create(path, blank().build()).entry();
        WriteSpec data = WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1).withChunksOf(1 << 20);
        return new OpenFile(
                files,
                new OpenFile.Settings(data, 2, Runnable::run, InstantSource.system()),
                () -> path,
                files.readable(path, entry),
                BlockPool.forOneFile());
    }

    private static Entry.Builder blank() {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setMtime(1_600_000_000));
    }

    private static void put(EntryPath path, String content) throws IOException {
        WholeFiles.write(
                files, path, new ByteArrayInputStream(content.getBytes(UTF_8)), WriteSpec.of("", -1), _ -> blank());
    }

    private static ByteBuffer buffer(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES256", "aws:kms"})
    void aMultipartObjectKeepsItsEncryptionWhenItIsChanged(String method) throws IOException {
        String key = "parts-" + method;
        String keyName = method.equals("AES256") ? null : "alias/invoices";
        // The second part does not start at a cipher block.
        int split = (5 << 20) + 7;
        byte[] content = new byte[split + 100];
        new Random(1).nextBytes(content);
        String upload = s3.createMultipartUpload(request -> request.bucket("plain")
                        .key(key)
                        .serverSideEncryption(method)
                        .ssekmsKeyId(keyName))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (byte[] part : List.of(Arrays.copyOf(content, split), Arrays.copyOfRange(content, split, content.length))) {
            int number = parts.size() + 1;
            String etag = s3.uploadPart(
                            request -> request.bucket("plain")
                                    .key(key)
                                    .uploadId(upload)
                                    .partNumber(number),
                            RequestBody.fromBytes(part))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        s3.completeMultipartUpload(
                request -> request.bucket("plain").key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
        EntryPath path = path("plain/" + key);

        assertThat(files.open(files.find(path).orElseThrow(), split - 9, 50))
                .hasBinaryContent(Arrays.copyOfRange(content, split - 9, split + 41));
        OpenFile file = open(path);
        file.resize(split + 50);
        file.commit(path, true);
        file.write(split + 53, buffer("!"));
        file.finish(path);

        byte[] expected = Arrays.copyOf(Arrays.copyOf(content, split + 50), split + 54);
        expected[split + 53] = '!';
        assertThat(Arrays.mismatch(
                        s3.getObjectAsBytes(request -> request.bucket("plain").key(key))
                                .asByteArray(),
                        expected))
                .isNegative();
        HeadObjectResponse head =
                s3.headObject(request -> request.bucket("plain").key(key));
        assertThat(head.serverSideEncryptionAsString()).isEqualTo(method);
        assertThat(head.ssekmsKeyId()).isEqualTo(keyName);
        assertThat(head.eTag()).contains(HexFormat.of().formatHex(Md5.of(expected)));
    }

    @Test
    void anAbandonedFileGetsItsEventAndKmsKey(TestDirectory directory) throws Exception {
        try (S3Cluster other = S3Cluster.startWithFiler(
                        directory,
                        EncryptionIT.ANNA,
                        config -> config.with(FilerConfig.DRAFT_TIMEOUT, Duration.ofSeconds(2)));
                S3Client client = EncryptionIT.client(other.gateway(), 1)) {
            createEncrypted(client, "left", "aws:kms");
            long start = other.files().latestChange();
            EntryPath path = path("left/f");
            other.view()
                    .modify(
                            path,
                            EntryModification.newBuilder()
                                    .setCreated(blank().getAttributes())
                                    .setStaysOpen(true)
                                    .addPieces(ContentPiece.newBuilder()
                                            .setContent(ByteString.copyFromUtf8("left open"))));

            Await.until(
                    "the file is finished",
                    Duration.ofMinutes(1),
                    () -> "aws:kms"
                            .equals(client.headObject(
                                            request -> request.bucket("left").key("f"))
                                    .serverSideEncryptionAsString()));

            assertThat(client.getObjectAsBytes(request -> request.bucket("left").key("f"))
                            .asUtf8String())
                    .isEqualTo("left open");
            ObjectChanges changes = new ObjectChanges(EntryPath.parse("/buckets"));
            List<ObjectEvent> events = new ArrayList<>();
            other.files().readChanges(start, other.files().latestChange(), change -> events.addAll(changes.of(change)));
            assertThat(events).map(ObjectEvent::type).containsExactly(EventType.PUT);
        }
    }

    private static void createEncrypted(S3Client client, String bucket, String method) {
        client.createBucket(request -> request.bucket(bucket));
        client.putBucketEncryption(request -> request.bucket(bucket)
                .serverSideEncryptionConfiguration(setting -> setting.rules(ServerSideEncryptionRule.builder()
                        .applyServerSideEncryptionByDefault(rule -> rule.sseAlgorithm(method))
                        .build())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES256", "aws:kms"})
    void aFilerWithOtherKeysThanTheGatewayWritesNothing(String method, TestDirectory directory) throws Exception {
        KeySource own = new KeySource(
                "",
                "only on the filer",
                "",
                KmsSettings.of(Configuration.of(service.settings()), file -> Optional.empty()));
        try (S3Cluster other = S3Cluster.startWithFiler(
                        directory, EncryptionIT.ANNA, config -> config.with(FilerConfig.ENCRYPTION, own));
                S3Client client = EncryptionIT.client(other.gateway(), 1)) {
            createEncrypted(client, "keys", method);
            EntryPath path = path("keys/f");

            for (Entry.Builder file : List.of(blank(), blank().setContent(ByteString.copyFromUtf8("content"))))
                assertThatExceptionOfType(FilerException.class)
                        .isThrownBy(() -> other.view().create(path, file.build()))
                        .withMessageContaining("same s3.sse and kms settings")
                        .returns(true, FilerException::changedNothing);
            assertThat(other.files().find(path)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"right", "wrong", ""})
    void aPassphraseCreatesNoKeyAtStartupAndAFilerNeedsTheSameOne(String passphrase, TestDirectory directory)
            throws Exception {
        EntryPath key = EntryPath.parse("/etc/s3/sse_kek");
        try (S3Cluster other = S3Cluster.startWithFiler(
                        directory,
                        EncryptionIT.ANNA,
                        config -> config.with(
                                FilerConfig.ENCRYPTION, new KeySource("", "", passphrase, Optional.empty())));
                S3Client client = EncryptionIT.client(
                        other.startGateway(config ->
                                config.with(S3Config.ENCRYPTION, new KeySource("", "", "right", Optional.empty()))),
                        1)) {
            EntryPath settings = key.parent().child("sse_settings");
            Await.until(
                    "the gateway has recorded its settings",
                    Duration.ofMinutes(1),
                    () -> other.files().find(settings).isPresent());
            assertThat(other.files().find(key)).isEmpty();
            createEncrypted(client, "keys", "AES256");
            Entry file = blank().setContent(ByteString.copyFromUtf8("content")).build();
            if (passphrase.equals("right")) {
                other.view().create(path("keys/f"), file);
                assertThat(client.getObjectAsBytes(
                                        request -> request.bucket("keys").key("f"))
                                .asUtf8String())
                        .isEqualTo("content");
            } else {
                assertThatExceptionOfType(FilerException.class)
                        .isThrownBy(() -> other.view().create(path("keys/f"), file))
                        .withMessageContaining("same s3.sse and kms settings");
                assertThat(other.files().find(key)).isEmpty();
            }
        }
    }

    /** File protocols used to remove the ETag of the object that they replaced, but not its key. */
    @Test
    void aPlainFileWithTheKeyOfAnEarlierObjectIsNotDecrypted() throws IOException {
        s3.createBucket(request -> request.bucket("stale"));
        s3.putObject(
                request -> request.bucket("stale").key("f").serverSideEncryption("AES256"),
                RequestBody.fromString("old"));
        EntryPath path = path("stale/f");
        Entry old = cluster.files().find(path).orElseThrow();
        assertThat(ContentAttributes.identifiesContent(old)).isTrue();
        byte[] plain = {'n', 'e', 'w'};
        Entry replaced = ContentAttributes.remove(old.toBuilder())
                .clearContent()
                .clearChunks()
                .addChunks(cluster.files().storeChunk(path, plain, WriteSpec.of("", 3)))
                .build();
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, replaced);
            return path;
        });
        FileTree view = cluster.view();

        assertThat(view.text(view.find(path).orElseThrow())).isEqualTo("new");
        assertThat(s3.getObjectAsBytes(request -> request.bucket("stale").key("f"))
                        .asUtf8String())
                .isEqualTo("new");
        view.modify(
                path,
                EntryModification.newBuilder()
                        .setAppendedAt(0)
                        .addPieces(ContentPiece.newBuilder().setContent(ByteString.copyFromUtf8("er"))));
        assertThat(view.text(view.find(path).orElseThrow())).isEqualTo("newer");
    }

    @Test
    void newContentInheritsNothingFromTheOld() throws IOException {
        s3.putObject(
                request -> request.bucket("plain")
                        .key("old")
                        .serverSideEncryption("AES256")
                        .contentEncoding("gzip")
                        .metadata(Map.of("md5chksum", "x")),
                RequestBody.fromString("first"));
        OpenFile file = open(path("plain/old"));
        file.resize(0);
        file.write(0, buffer("other"));
        file.finish(path("plain/old"));

        assertThat(s3.getObjectAsBytes(request -> request.bucket("plain").key("old"))
                        .asUtf8String())
                .isEqualTo("other");
        HeadObjectResponse head =
                s3.headObject(request -> request.bucket("plain").key("old"));
        assertThat(head.serverSideEncryption()).isNull();
        assertThat(head.contentEncoding()).isNull();
        assertThat(head.metadata()).isEmpty();
    }

    @Test
    void anObjectWithACustomersKeyCanOnlyBeReplaced() throws IOException {
        byte[] key = new byte[32];
        s3.putObject(
                request -> request.bucket("plain")
                        .key("own")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(Base64.getEncoder().encodeToString(key))
                        .sseCustomerKeyMD5(Base64.getEncoder().encodeToString(Md5.of(key))),
                RequestBody.fromString("secret"));
        EntryPath path = path("plain/own");
        Entry before = files.find(path).orElseThrow();

        assertThatExceptionOfType(EncryptedContentException.class).isThrownBy(() -> files.readable(path, before));
        assertThatExceptionOfType(FilerException.class)
                .isThrownBy(() -> files.open(before, 0, 6))
                .returns(FilerException.Reason.NOT_PERMITTED, FilerException::reason);
        assertThatExceptionOfType(FilerException.class)
                .isThrownBy(
                        () -> files.modify(path, EntryModification.newBuilder().setCutTo(2)))
                .returns(FilerException.Reason.NOT_PERMITTED, FilerException::reason);
        assertThat(files.find(path)).contains(before);
        put(path, "public");
        assertThat(s3.getObjectAsBytes(request -> request.bucket("plain").key("own"))
                        .asUtf8String())
                .isEqualTo("public");
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "Enabled", "Suspended"})
    void everyCompletedWriteYieldsOneEvent(String versioning) throws IOException {
        String bucket = "events-" + versioning.toLowerCase(Locale.ROOT);
        s3.createBucket(request -> request.bucket(bucket));
        if (!versioning.equals("off"))
            s3.putBucketVersioning(
                    request -> request.bucket(bucket).versioningConfiguration(state -> state.status(versioning)));
        cluster.files().change(List.of(path(bucket)), changes -> {
            changes.put(
                    path(bucket),
                    changes.require(path(bucket)).toBuilder()
                            .putExtended(
                                    BucketFiles.NOTIFICATIONS, ByteString.copyFromUtf8("<NotificationConfiguration/>"))
                            .build());
            return true;
        });
        EntryPath path = path(bucket + "/f");
        long start = files.latestChange();

        OpenFile file = open(path);
        file.append(buffer("12"));
        file.commit(path, true);
        file.append(buffer("345"));
        file.finish(path);
        put(path, "abc");
        put(path, "abc");
        files.modify(path, EntryModification.newBuilder().setModifiedNs(1).setFileMode(0600));
        files.delete(path);

        List<String> events = new ArrayList<>();
        ObjectChanges changes = new ObjectChanges(files.buckets());
        files.readChanges(
                start,
                files.latestChange(),
                change -> changes.of(change)
                        .forEach(event ->
                                events.add(event.type() + " " + event.object().bytes())));
        assertThat(events)
                .containsExactly(
                        "PUT 5", "PUT 3", "PUT 3", versioning.equals("off") ? "DELETION 3" : "DELETE_MARKER 0");
    }

    @Test
    void aNullVersionKeepsItsPlaceWhateverItsModificationTime() throws IOException {
        s3.createBucket(request -> request.bucket("order"));
        List<String> ids = new ArrayList<>();
        for (String state : List.of("Enabled", "Suspended", "Enabled")) {
            s3.putBucketVersioning(
                    request -> request.bucket("order").versioningConfiguration(all -> all.status(state)));
            put(path("order/f"), state);
            ids.addFirst(
                    s3.headObject(request -> request.bucket("order").key("f")).versionId());
        }

        assertThat(s3.listObjectVersions(request -> request.bucket("order")).versions())
                .extracting(ObjectVersion::versionId)
                .isEqualTo(ids);
        s3.deleteObject(request -> request.bucket("order").key("f").versionId(ids.getFirst()));
        assertThat(files.open(files.find(path("order/f")).orElseThrow(), 0, 9)).hasContent("Suspended");
    }
}
