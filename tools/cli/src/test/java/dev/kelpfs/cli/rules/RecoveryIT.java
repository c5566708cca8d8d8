package dev.kelpfs.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.core.Md5;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** Recovers, through the shell, what each protocol has deleted, and reads snapshots through each protocol. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecoveryIT {
    private final TestDirectory directory = TestDirectory.create("recovery");
    private final AllProtocolsCluster cluster = new AllProtocolsCluster(directory, RealDisk.create());
    private final ProtocolAdapter http = cluster.protocols().getFirst();
    private final S3Adapter s3 = cluster.protocols().stream()
            .filter(S3Adapter.class::isInstance)
            .map(S3Adapter.class::cast)
            .findFirst()
            .orElseThrow();

    RecoveryIT() throws Exception {
        shell("fs.retention -window=1h -strict");
    }

    @AfterAll
    void stop() throws IOException {
        try (directory) {
            cluster.close();
        }
    }

    private String shell(String line) throws Exception {
        InProcessCluster.ShellResult result = cluster.servers().shell(line);
        assertThat(result.succeeded()).as("%s: %s", line, result).isTrue();
        return result.out();
    }

    private static String read(ProtocolAdapter protocol, String path) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        protocol.read(path, 0, Operation.CONTENT.length(), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private FileChunk upload(String path) throws Exception {
        http.run(Operation.UPLOAD, "", path);
        return cluster.filer().find(path).orElseThrow().getChunks(0);
    }

    private int mode(String path) throws IOException {
        return cluster.filer().find(path).orElseThrow().getAttributes().getFileMode() & 0777;
    }

    private boolean isStored(FileChunk chunk) throws IOException {
        return cluster.filer().data().isStored(ChunkIds.of(chunk).orElseThrow());
    }

    @Test
    void deletedFilesAndBucketsSurviveFsckAndVacuum() throws Exception {
        List<String> paths = new ArrayList<>();
        for (ProtocolAdapter protocol : cluster.protocols()) {
            if (protocol.unsupported().contains(Operation.DELETE)) continue;
            paths.add("/buckets/undelete/file" + paths.size());
            upload(paths.getLast());
            protocol.run(Operation.DELETE, paths.getLast(), "");
        }
        shell("lock; s3.bucket.delete -name=undelete");
        Path saved = directory.resolve("saved.meta");
        upload("/saved/file");
        shell("fs.meta.save -o=" + saved + " /saved; fs.rm /saved/file");
        assertThat(cluster.servers().shell("lock; fs.meta.load " + saved).toString())
                .contains("use fs.undelete");
        assertThat(shell("fs.deleted -since=1h /buckets/undelete")).contains(paths);
        assertThat(shell("fs.retention"))
                .contains("held in bucket undelete: " + paths.size() * Operation.CONTENT.length());
        assertThat(
                        shell(
                                "lock; volume.fsck -cutoffTimeAgo=0 -reallyDeleteFromVolume -collection=undelete; volume.vacuum -garbageThreshold=0.0001"))
                .contains("no orphan data");

        String undo = shell("fs.undelete /buckets/undelete")
                .lines()
                .filter(line -> line.startsWith("to undo: "))
                .findAny()
                .orElseThrow();
        for (String path : paths) assertThat(read(http, path)).isEqualTo(Operation.CONTENT);
        FileChunk chunk = cluster.filer().find(paths.getFirst()).orElseThrow().getChunks(0);
        shell(undo.substring("to undo: ".length()));
        assertThat(cluster.filer().find("/buckets/undelete")).isEmpty();

        shell("lock; fs.purge /buckets/undelete");
        Await.until("purged data is deleted", Await.MAX_TIMEOUT, () -> !isStored(chunk));
        Await.until(
                "the bucket's volumes are deleted",
                Await.MAX_TIMEOUT,
                () -> !shell("collection.list").contains("undelete"));
        assertThat(cluster.servers()
                        .shell("fs.restore -at=2h /buckets/undelete")
                        .err())
                .contains("the earliest time is");
    }

    @Test
    void snapshotIsReadOnlyAndAuthorizedOnEveryProtocol() throws Exception {
        for (String name : List.of("open", "secret", "recent", "nested")) upload("/buckets/shots/" + name + "/file");
        Entry bucket = cluster.filer().find("/buckets/shots").orElseThrow().toBuilder()
                .putExtended("s3-bucket-policy", ByteString.copyFromUtf8("""
                        {"Statement": [
                         {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::shots/secret/*"},
                         {"Effect": "Deny", "Principal": "*", "Action": "s3:ReadSnapshot", "Resource": "arn:aws:s3:::shots/recent/*"}]}"""))
                .build();
        cluster.filer()
                .update(UpdateEntryRequest.newBuilder()
                        .setDirectory("/buckets")
                        .setEntry(bucket)
                        .build());
        shell("fs.snapshot.create -name=one /buckets/shots");
        assertThat(mode("/buckets/shots/.snapshot")).isEqualTo(0500);
        for (ProtocolAdapter protocol : cluster.protocols()) {
            if (protocol instanceof HadoopAdapter)
                assertThatThrownBy(() -> read(protocol, "/buckets/shots/.snapshot/one/open/file"))
                        .hasMessageContaining("may not read");
        }
        shell("fs.snapshot.allow -readers=all /buckets/shots");
        assertThat(mode("/buckets/shots/.snapshot")).isEqualTo(0555);
        http.run(Operation.DELETE, "/buckets/shots/open/file", "");

        shell("fs.snapshot.create -name=inner /buckets/shots/nested");
        s3.run(Operation.DELETE, "/buckets/shots/nested/file", "");
        assertThat(read(s3, "/buckets/shots/nested/.snapshot/inner/file")).isEqualTo(Operation.CONTENT);

        assertThat(s3.keys("shots", ".snapshot/one/open/", "")).containsExactly(".snapshot/one/open/file");
        for (String after : List.of(".snapshot/one/", ".snapshot-"))
            assertThat(s3.keys("shots", "", after)).containsExactly("recent/file", "secret/file");

        String shown = "/buckets/shots/.snapshot/one/";
        for (ProtocolAdapter protocol : cluster.protocols()) {
            assertThat(read(protocol, shown + "open/file")).as(protocol.name()).isEqualTo(Operation.CONTENT);
            for (Operation change : List.of(Operation.UPLOAD, Operation.DELETE)) {
                if (protocol.unsupported().contains(change)) continue;
                boolean isDelete = change == Operation.DELETE;
                assertThatThrownBy(
                                () -> protocol.run(
                                        change, isDelete ? shown + "recent/file" : "", isDelete ? "" : shown + "new"),
                                "%s %s",
                                protocol.name(),
                                change)
                        .isNotNull();
            }
            if (!protocol.hasUsers()) continue;
            assertThat(read(protocol, "/buckets/shots/recent/file")).isEqualTo(Operation.CONTENT);
            for (String denied : List.of("secret", "recent"))
                assertThatThrownBy(() -> read(protocol, shown + denied + "/file"), "%s %s", protocol.name(), denied)
                        .isNotNull();
        }
        assertThat(shell("fs.ls -a /buckets/shots")).doesNotContain(".snapshot");
        assertThat(shell("fs.snapshot.diff -from=one /buckets/shots")).contains("deleted /buckets/shots/open/file");
        assertThat(shell("fs.snapshot.list /")).contains("alone holds " + Operation.CONTENT.length());
        shell(
                "fs.restore -snapshot=one -to=/restored -apply /buckets/shots/open; lock; fs.snapshot.delete -name=one /buckets/shots");
        assertThat(read(http, "/restored/file")).isEqualTo(Operation.CONTENT);
        shell("fs.snapshot.create -name=one /buckets/shots");
        for (ProtocolAdapter protocol : cluster.protocols())
            assertThatThrownBy(() -> read(protocol, shown + "open/file"), protocol.name())
                    .isNotNull();
    }

    @Test
    void heldDataSurvivesMergeErasureCodingAndLifecycleRules() throws Exception {
        String bucket = "/buckets/moved/";
        long from = ChunkIds.of(upload(bucket + "in-snapshot"))
                .orElseThrow()
                .volume()
                .value();
        shell("volume.grow -collection=moved -count=1");
        long to = Await.value("a file is in another volume", Await.MAX_TIMEOUT, () -> {
            http.run(Operation.REPLACE, "", bucket + "expired");
            return ChunkIds.of(cluster.filer()
                            .find(bucket + "expired")
                            .orElseThrow()
                            .getChunks(0))
                    .map(id -> id.volume().value())
                    .filter(id -> id != from);
        });
        shell("fs.snapshot.create -name=s /buckets/moved");
        assertThat(shell("lock; fs.mergeVolumes -dir=/buckets/moved -fromVolumeId=" + from + " -toVolumeId=" + to
                        + " -apply"))
                .contains("keep their held data");
        http.run(Operation.DELETE, bucket + "in-snapshot", "");
        assertThat(cluster.servers().shell("lock; fs.purge /buckets/moved").err())
                .contains("snapshots still hold");
        s3.client()
                .putBucketLifecycleConfiguration(request -> request.bucket("moved")
                        .lifecycleConfiguration(rules -> rules.rules(LifecycleRule.builder()
                                .id("old")
                                .status(ExpirationStatus.ENABLED)
                                .filter(filter -> filter.prefix(""))
                                .expiration(end -> end.days(1))
                                .build())));
        new LifecycleRun(
                        new ObjectTree(
                                new LocalFileTree(cluster.servers().files().stored()),
                                InstantSource.system(),
                                new Random(1)),
                        LifecycleRun.DAY)
                .runAll(Instant.now().plus(Duration.ofDays(3)));
        assertThat(cluster.filer().find(bucket + "expired")).isEmpty();

        for (long volume : List.of(from, to)) shell("lock; ec.encode -force -ratio=2+1 -volumeId=" + volume);
        shell("lock; ec.vacuum -garbageThreshold=0 -apply; fs.undelete /buckets/moved");

        assertThat(read(http, bucket + ".snapshot/s/in-snapshot")).isEqualTo(Operation.CONTENT);
        assertThat(read(http, bucket + "expired")).isEqualTo(Operation.CONTENT);
    }

    @Test
    void heldObjectUsesNoQuotaAndReturnsWithItsProperties() throws Exception {
        s3.client().createBucket(request -> request.bucket("intact"));
        shell("s3.bucket.quota -name=intact -op=set -sizeMB=1");
        byte[] content = new Seed(1).bytes(700_000);
        byte[] key = new Seed(2).bytes(32);
        String keyText = Base64.getEncoder().encodeToString(key);
        String keyMd5 = Base64.getEncoder().encodeToString(Md5.of(key));
        String etag = s3.client()
                .putObject(
                        request -> request.bucket("intact")
                                .key("secret")
                                .metadata(Map.of("owner", "anna"))
                                .tagging("color=red")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(keyText)
                                .sseCustomerKeyMD5(keyMd5),
                        RequestBody.fromBytes(content))
                .eTag();
        Runnable putOther = () ->
                s3.client().putObject(request -> request.bucket("intact").key("other"), RequestBody.fromBytes(content));
        assertThatThrownBy(putOther::run).hasMessageContaining("quota");
        s3.client().deleteObject(request -> request.bucket("intact").key("secret"));
        putOther.run();

        shell("fs.undelete /buckets/intact");
        ResponseBytes<GetObjectResponse> restored = s3.client()
                .getObjectAsBytes(request -> request.bucket("intact")
                        .key("secret")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(keyText)
                        .sseCustomerKeyMD5(keyMd5));
        assertThat(restored.asByteArray()).isEqualTo(content);
        assertThat(restored.response().eTag()).isEqualTo(etag);
        assertThat(restored.response().metadata()).isEqualTo(Map.of("owner", "anna"));
        assertThat(restored.response().tagCount()).isOne();
        assertThatThrownBy(() -> s3.read("/buckets/intact/secret"), "without the key")
                .isNotNull();
    }

    private String putVersion(String key, String content) {
        return s3.client()
                .putObject(request -> request.bucket("versioned").key(key), RequestBody.fromString(content))
                .versionId();
    }

    /** Deletes a version, or adds a delete marker if the id is null. */
    private String deleteVersion(String key, String id) {
        return s3.client()
                .deleteObject(request -> request.bucket("versioned").key(key).versionId(id))
                .versionId();
    }

    private void setVersioning(BucketVersioningStatus status) {
        s3.client()
                .putBucketVersioning(
                        request -> request.bucket("versioned").versioningConfiguration(each -> each.status(status)));
    }

    @Test
    void undeletedVersionIsCurrentIfItIsTheNewest() throws Exception {
        s3.client().createBucket(request -> request.bucket("versioned"));
        putVersion("unversioned", "plain");
        setVersioning(BucketVersioningStatus.ENABLED);
        Map<String, String> oldest = new HashMap<>();
        for (String key : List.of("dir/latest", "superseded", "all", "unmarked", "marked", "null", "null-all"))
            oldest.put(key, putVersion(key, "old"));
        for (String key : List.of("dir/latest", "superseded", "all")) deleteVersion(key, putVersion(key, "deleted"));
        putVersion("superseded", "the newest");
        for (String key : List.of("unmarked", "marked", "unversioned")) deleteVersion(key, deleteVersion(key, null));
        setVersioning(BucketVersioningStatus.SUSPENDED);
        for (String key : List.of("null", "null-all")) {
            putVersion(key, "deleted");
            deleteVersion(key, "null");
        }
        for (String key : List.of("all", "marked", "null-all")) deleteVersion(key, oldest.get(key));

        shell("fs.undelete /buckets/versioned/dir/latest");
        assertThat(s3.read("/buckets/versioned/dir/latest")).asString().isEqualTo("deleted");
        shell("fs.undelete /buckets/versioned");

        Map<String, String> current = Map.of(
                "all",
                "deleted",
                "null",
                "deleted",
                "null-all",
                "deleted",
                "superseded",
                "the newest",
                "unmarked",
                "old",
                "unversioned",
                "plain");
        Map<String, Long> listed = new HashMap<>(Map.of("dir", FileClient.DIRECTORY));
        for (Map.Entry<String, String> each : current.entrySet()) {
            assertThat(s3.read("/buckets/versioned/" + each.getKey()))
                    .asString()
                    .as(each.getKey())
                    .isEqualTo(each.getValue());
            listed.put(each.getKey(), (long) each.getValue().length());
        }
        assertThat(s3.list("/buckets/versioned")).isEqualTo(listed);
    }

    @Test
    void lowDiskEvictsHeldDataAndIsReported() throws Exception {
        FileStore disk = Files.getFileStore(directory.path());
        assumeTrue(disk.getUsableSpace() < disk.getTotalSpace() * 0.85, "the disk is nearly empty");
        FileChunk chunk = upload("/evicted");
        http.run(Operation.DELETE, "/evicted", "");
        shell("fs.retention -strict=false -reserve=90");
        try {
            Await.until("held data is evicted", Await.MAX_TIMEOUT, () -> !isStored(chunk));
        } finally {
            shell("fs.retention -strict");
        }
        assertThat(cluster.servers().shell("cluster.check").out())
                .contains("was evicted before the end of its retention window");
        assertThat(cluster.servers().shell("fs.undelete /evicted").err()).contains("nothing was changed");
    }
}
