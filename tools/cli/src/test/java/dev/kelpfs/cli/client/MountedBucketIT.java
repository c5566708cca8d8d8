package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.remote.ListingStamp;
import dev.kelpfs.remote.MetadataRule;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.remote.WriteBack;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that content stored only in a mounted bucket, or only locally, is never lost, whatever happens to its entries.
 */
@ExtendWith(TestDirectories.class)
class MountedBucketIT {
    private static final Duration TIME_OFFSET = Duration.ofHours(1);

    @Test
    void contentSurvivesLeavingMountedDirectory(TestDirectory directory) throws Exception {
        try (FlakyStorage storage = new FlakyStorage("moved", bytes("moved"));
                InProcessCluster cluster = new InProcessCluster(directory)) {
            storage.disableFaults();
            for (String key : "dir/below dir/deep/er linked renamed read deleted ours theirs vanishes".split(" ")) {
                storage.store(key, bytes(key), Instant.now().minus(TIME_OFFSET));
            }
            cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                runOk(
                        cluster,
                        "remote.configure -name=c -s3.endpoint=" + storage.endpoint()
                                + "; remote.mount -dir=/near -remote=c/b");
                assertThat(cluster.shell("remote.configure -name=c -delete").err())
                        .contains("is still mounted at /near");
                runOk(cluster, "remote.cache -dir=/near -include=read; remote.cache -dir=/near -include=vanishes");
                changeBothSides(filer, storage);
                try (Follower writing = WriteBack.start(
                        filer,
                        "/near",
                        0,
                        Optional.empty(),
                        InstantSource.system(),
                        Ticker.system(),
                        new SplittableRandom(1))) {
                    Await.until(
                            "the first copy is done, " + writing,
                            Await.MAX_TIMEOUT,
                            () -> storage.has("ours", bytes("changed here later")));
                    link(filer, "linked", "/album/link");
                    filer.rename("/near/moved", "/album/moved");
                    filer.rename("/near/dir", "/album/dir");
                    filer.rename("/near/renamed", "/near/other");
                    filer.rename("/near/read", "/album/read");
                    delete(filer, "linked");
                    delete(filer, "deleted");
                    Await.until(
                            "the remote holds only objects that are still mounted or may be needed, " + storage.keys(),
                            Await.MAX_TIMEOUT,
                            () -> storage.keys().equals(Set.of("linked", "other", "ours", "theirs", "vanishes")));
                    Await.until(
                            "the newer remote change wins",
                            Await.MAX_TIMEOUT,
                            () -> content(filer, "/near/theirs").equals("replaced there later"));
                }
                for (String name : new String[] {"moved", "dir/below", "dir/deep/er", "read"}) {
                    assertThat(content(filer, "/album/" + name)).isEqualTo(name);
                    assertThat(filer.find("/album/" + name).orElseThrow().hasRemoteEntry())
                            .as("%s is independent", name)
                            .isFalse();
                }
                assertThat(content(filer, "/album/link")).isEqualTo("linked");
                assertThat(content(filer, "/near/other")).isEqualTo("renamed");
                assertOneOffSync(cluster, filer, storage);
                assertKeepsContentLostRemotely(cluster, filer, storage);
                assertMountsAllBuckets(cluster, filer);
                assertRemoteHasLatestVersions(cluster, filer, storage);
                assertLoadsOnFirstUse(cluster, filer, storage);
                assertRefreshesListings(cluster, filer, storage);
            }
        }
    }

    private static void assertLoadsOnFirstUse(InProcessCluster cluster, FilerClient filer, FlakyStorage storage)
            throws Exception {
        runOk(cluster, "remote.mount -dir=/lazy -remote=c/b/lazy -metadataStrategy=lazy");
        // Stored after the mount, so only a later listing can find them.
        for (String key : "top a/b/read a/deleted moved/deep/file unused/file".split(" "))
            storage.store("lazy/" + key, bytes(key));

        assertThat(content(filer, "/lazy/a/b/read")).isEqualTo("a/b/read");
        assertThat(filer.list("/lazy").toList())
                .extracting(Entry::getName)
                .containsExactly("a", "moved", "top", "unused");
        runOk(cluster, "fs.rm /lazy/a/deleted");
        assertThat(filer.find("/lazy/a/deleted"))
                .as("a deleted file is not loaded again")
                .isEmpty();
        assertThatThrownBy(() ->
                        filer.delete(new EntryName("/lazy", "moved").deletion().build()))
                .isInstanceOfSatisfying(
                        FilerException.class, e -> assertThat(e.reason()).isEqualTo(FilerException.Reason.NOT_EMPTY));
        filer.rename("/lazy/moved", "/album/lazy");
        assertThat(content(filer, "/album/lazy/deep/file")).isEqualTo("moved/deep/file");
        store(filer, "/lazy/written", "written");
        try (Follower writing = WriteBack.start(
                filer,
                "/lazy",
                0,
                Optional.empty(),
                InstantSource.system(),
                Ticker.system(),
                new SplittableRandom(2))) {
            Await.until(
                    "the last file is written back, " + writing.status(),
                    Await.MAX_TIMEOUT,
                    () -> storage.has("lazy/written", bytes("written"))
                            && MetadataRule.isUnchanged(
                                    filer.find("/lazy/written").orElseThrow()));
        }
        assertThat(filer.find("/lazy/unused").filter(ListingStamp::isPending))
                .as("nothing has loaded it")
                .isPresent();
        runOk(cluster, "remote.unmount -dir=/lazy");
        assertThat(filer.list("/lazy").toList()).isEmpty();
    }

    private static void assertRefreshesListings(InProcessCluster cluster, FilerClient filer, FlakyStorage storage)
            throws Exception {
        storage.store("fresh/edited", bytes("remote"), Instant.now().minus(TIME_OFFSET));
        for (String name : "overtaken late versioned marked".split(" ")) storage.store("fresh/" + name, bytes(name));
        runOk(cluster, "remote.mount -dir=/fresh -remote=c/b/fresh -listingCacheTTL=1");
        storage.listAs("fresh/overtaken", bytes("old"));
        // What write-back leaves after a new version and a delete marker. The null versions then exist only here.
        for (String name : "versioned marked".split(" ")) {
            assertThat(content(filer, "/fresh/" + name)).isEqualTo(name);
            store(filer, "/fresh/" + name + ".versions/v_1", "latest");
        }
        storage.store("fresh/versioned", bytes("latest"));
        storage.delete("fresh/marked");
        store(filer, "/fresh/edited", "local");
        storage.store("fresh/dir/new", bytes("new"));
        Await.until(
                "the new object is listed",
                Await.MAX_TIMEOUT,
                () -> filer.find("/fresh/dir/new").isPresent());
        assertThat(content(filer, "/fresh/edited")).isEqualTo("local");
        assertThat(filer.find("/fresh/overtaken").orElseThrow().getRemoteEntry().getRemoteSize())
                .as("an outdated listing is ignored")
                .isEqualTo("overtaken".length());
        storage.unlist("fresh/late");
        runOk(cluster, "remote.meta.sync -dir=/fresh -delete");
        assertThat(filer.find("/fresh/overtaken").orElseThrow().getRemoteEntry().getRemoteSize())
                .as("the command ignores an outdated listing too")
                .isEqualTo("overtaken".length());
        assertThat(filer.find("/fresh/late"))
                .as("an object that the listing missed")
                .isPresent();
        assertThat(filer.find("/fresh/versioned").orElseThrow().getRemoteEntry().getRemoteSize())
                .as("the null version is not replaced by the latest")
                .isEqualTo("versioned".length());
        assertThat(filer.find("/fresh/marked"))
                .as("the null version below a delete marker")
                .isPresent();

        assertThat(cluster.shell("remote.configure -name=w -type=wasabi -s3.storage_class=COLD")
                        .out())
                .contains("warning: -s3.storage_class does not apply");
    }

    /** Changes both sides while write-back is not running. */
    private static void changeBothSides(FilerClient filer, FlakyStorage storage) throws Exception {
        store(filer, "/near/ours", "changed here later");
        storage.store("ours", bytes("replaced there earlier"), Instant.now().minus(TIME_OFFSET));
        store(filer, "/near/theirs", "changed here earlier");
        storage.store("theirs", bytes("replaced there later"), Instant.now().plus(TIME_OFFSET));
    }

    /** Tests one-off updates of the bucket while write-back is not running. */
    private static void assertOneOffSync(InProcessCluster cluster, FilerClient filer, FlakyStorage storage)
            throws Exception {
        storage.store("unread", bytes("unread"));
        runOk(cluster, "remote.meta.sync -dir=/near; fs.mv /near/unread /album");
        storage.store("of others", bytes("of others"));
        store(filer, "/near/new/file", "new");
        store(filer, "/near/new/draft.tmp", "new");
        assertThat(cluster.shell("remote.copy.local -dir=/near -exclude=*.tmp -delete -dryRun")
                        .out())
                .contains("COPY: /near/new/file\n", "DELETE: /near/of others\n")
                .doesNotContain("draft", "/near/ours");
        assertThat(storage.keys()).contains("of others").doesNotContain("new/file");
        runOk(cluster, "remote.copy.local -dir=/near -exclude=*.tmp -delete");
        assertThat(storage.has("new/file", bytes("new"))).isTrue();
        assertThat(storage.keys())
                .doesNotContain("of others", "new/draft.tmp")
                .contains("ours", "theirs", "other", "unread");
        assertThat(content(filer, "/album/unread")).isEqualTo("unread");
        storage.store("new/file", bytes("replaced there"));
        runOk(cluster, "remote.copy.local -dir=/near/new -include=file -forceUpdate");
        assertThat(storage.has("new/file", bytes("new"))).isTrue();
        runOk(cluster, "fs.rm -r /near/new");
        storage.delete("new/file");
        storage.delete("unread");
    }

    private static void assertKeepsContentLostRemotely(
            InProcessCluster cluster, FilerClient filer, FlakyStorage storage) throws Exception {
        storage.store("replaced", bytes("first"));
        runOk(cluster, "remote.meta.sync -dir=/near -statFiles");
        storage.store("replaced", bytes("second"));
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(
                                        URI.create("http://" + cluster.filer().http() + "/near/replaced"))
                                .build(),
                        BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(409);
        assertThat(response.body()).contains("was replaced in remote storage");
        storage.store("vanishes", bytes("something else"));
        runOk(cluster, "remote.uncache -dir=/near");
        assertThat(content(filer, "/near/vanishes")).isEqualTo("vanishes");
        InProcessCluster.ShellResult rejected = cluster.shell("remote.unmount -dir=/near");
        assertThat(rejected.succeeded()).isFalse();
        assertThat(rejected.err()).contains("including /near/vanishes");
        runOk(cluster, "remote.unmount -dir=/near -force");
        assertThat(filer.list("/near", "", "", 10)).extracting(Entry::getName).containsExactly("vanishes");
    }

    /** Regression test: internal objects such as {@code doc.versions/v_1} were written to the remote bucket. */
    private static void assertRemoteHasLatestVersions(InProcessCluster cluster, FilerClient filer, FlakyStorage storage)
            throws Exception {
        runOk(cluster, "remote.mount -dir=/buckets/kept -remote=c/b -metadataStrategy=lazy");
        try (Follower writing = WriteBack.start(
                filer,
                "/buckets/kept",
                0,
                Optional.empty(),
                InstantSource.system(),
                Ticker.system(),
                new SplittableRandom(1))) {
            addVersion(filer, 1, "first");
            Await.until(
                    "the object is uploaded, " + writing, Await.MAX_TIMEOUT, () -> storage.has("doc", bytes("first")));
            addVersion(filer, 2, "second");
            Await.until("the object is replaced", Await.MAX_TIMEOUT, () -> storage.has("doc", bytes("second")));
            // Permanently delete a version. Regression: the remote kept it and rejected all later versions.
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory("/buckets/kept/doc.versions")
                    .setName("v_2")
                    .build());
            setLatestVersion(filer, 1);
            Await.until(
                    "the previous version is restored", Await.MAX_TIMEOUT, () -> storage.has("doc", bytes("first")));
            addVersion(filer, 3, "");
            Await.until(
                    "the object is deleted",
                    Await.MAX_TIMEOUT,
                    () -> !storage.keys().contains("doc"));
            assertThat(storage.keys()).noneMatch(key -> key.contains(".versions"));
        }
    }

    /**
     * Adds a version the way an S3 gateway does.
     *
     * @param content empty for a delete marker
     */
    private static void addVersion(FilerClient filer, int number, String content) throws IOException {
        filer.data()
                .store(
                        "/buckets/kept/doc.versions/v_" + number,
                        new ByteArrayInputStream(bytes(content)),
                        Entry.newBuilder()
                                .putExtended(
                                        "Seaweed-X-Amz-Delete-Marker", ByteString.copyFromUtf8("" + content.isEmpty()))
                                .build());
        setLatestVersion(filer, number);
    }

    private static void setLatestVersion(FilerClient filer, int number) throws IOException {
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/buckets/kept")
                .setEntry(Entry.newBuilder()
                        .setName("doc.versions")
                        .setIsDirectory(true)
                        .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0770))
                        .putExtended("Seaweed-X-Amz-Latest-Version-File-Name", ByteString.copyFromUtf8("v_" + number)))
                .build());
    }

    private static void assertMountsAllBuckets(InProcessCluster cluster, FilerClient filer) throws Exception {
        runOk(cluster, "remote.mount.buckets -remote=c");
        assertThat(filer.find("/buckets/b")).as("dry run only").isEmpty();
        runOk(
                cluster,
                "remote.mount.buckets -remote=c -apply; remote.cache -dir=/buckets/b -cacheContent=false -concurrent=4");
        assertThat(filer.find("/buckets/b/ours").orElseThrow().getChunksCount()).isZero();
        runOk(cluster, "remote.cache -dir=/buckets/b -include=ours");
        assertThat(filer.find("/buckets/b/ours").orElseThrow().getChunksCount()).isPositive();
        runOk(cluster, "remote.uncache -minAge=0; fs.ls -la /buckets/b");
        assertThat(filer.find("/buckets/b/ours").orElseThrow().getChunksCount())
                .as("uncached in all mounts")
                .isZero();
        runOk(cluster, "fs.mkdir /some/thing; fs.rm -rf /some");
        assertThat(filer.find("/some")).isEmpty();
    }

    /** Creates a hard link the way a mount does: both entries share the same state. */
    private static void link(FilerClient filer, String name, String to) throws IOException {
        Entry file = filer.find("/near/" + name).orElseThrow().toBuilder()
                .setHardLinkId(ByteString.copyFromUtf8("link of " + name))
                .setHardLinkCounter(2)
                .build();
        filer.update(UpdateEntryRequest.newBuilder()
                .setDirectory("/near")
                .setEntry(file)
                .build());
        int slash = to.lastIndexOf('/');
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(to.substring(0, slash))
                .setEntry(file.toBuilder().setName(to.substring(slash + 1)))
                .build());
    }

    private static void delete(FilerClient filer, String name) throws IOException {
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/near")
                .setName(name)
                .setIsDeleteData(true)
                .build());
    }

    private static void store(FilerClient filer, String path, String content) throws IOException {
        filer.data().store(path, new ByteArrayInputStream(bytes(content)), Entry.getDefaultInstance());
    }

    private static String content(FilerClient filer, String path) throws IOException {
        Entry file = filer.withContent(path, filer.find(path).orElseThrow());
        try (InputStream in = filer.data().open(file)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static void runOk(InProcessCluster cluster, String line) throws Exception {
        InProcessCluster.ShellResult result = cluster.shell(line);
        assertThat(result.succeeded()).as(line + ": " + result.err()).isTrue();
    }
}
