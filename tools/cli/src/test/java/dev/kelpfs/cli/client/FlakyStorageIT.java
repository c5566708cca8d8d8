package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.remote.WriteBack;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a mounted bucket whose remote storage returns 503, drops connections and stalls. */
@ExtendWith(TestDirectories.class)
class FlakyStorageIT {
    /** Larger than two of the pieces that the filer fetches. */
    private static final int BYTES = 9 << 20;

    private static final int PREFIX_BYTES = 1 << 20;

    @Test
    void readsAndWritesBackFilesIntact(TestDirectory directory) throws Exception {
        byte[] content = new Seed(5).bytes(BYTES);
        try (FlakyStorage storage = new FlakyStorage("far", content);
                InProcessCluster cluster = new InProcessCluster(directory)) {
            cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                runOk(
                        cluster,
                        "remote.configure -name=c -s3.endpoint=" + storage.endpoint()
                                + "; remote.mount -dir=/near -remote=c/b");
                try (InputStream in = get(cluster)) {
                    byte[] beginning = in.readNBytes(PREFIX_BYTES);
                    // The start of the file arrives before the rest has been fetched.
                    storage.resume();
                    assertThat(beginning).isEqualTo(Arrays.copyOf(content, PREFIX_BYTES));
                    assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, PREFIX_BYTES, BYTES));
                }
                Await.until(
                        "the content is cached",
                        Await.MAX_TIMEOUT,
                        () -> filer.find("/near/far").orElseThrow().getChunksCount() > 0);
                int reads = storage.reads();
                try (InputStream in = get(cluster)) {
                    assertThat(in.readAllBytes()).isEqualTo(content);
                }
                assertThat(storage.reads()).as("remote reads after caching").isEqualTo(reads);

                try (Follower writing = WriteBack.start(
                        filer,
                        "/near",
                        0,
                        Optional.empty(),
                        InstantSource.system(),
                        Ticker.system(),
                        new SplittableRandom(1))) {
                    byte[] created = {1, 2, 3};
                    filer.data().store("/near/made", new ByteArrayInputStream(created), Entry.getDefaultInstance());
                    Await.until(
                            "it is written back, " + writing, Await.MAX_TIMEOUT, () -> storage.has("made", created));
                    Await.until(
                            "the entry records the remote object",
                            Await.MAX_TIMEOUT,
                            () -> filer.find("/near/made").orElseThrow().hasRemoteEntry());
                }
                assertShellControlsCache(cluster, filer, storage);
            }
        }
    }

    private static void assertShellControlsCache(InProcessCluster cluster, FilerClient filer, FlakyStorage storage)
            throws Exception {
        runOk(cluster, "remote.uncache -dir=/near -include=far");
        assertThat(filer.find("/near/far").orElseThrow().getChunksCount()).isZero();
        runOk(cluster, "remote.cache -dir=/near");
        assertThat(filer.find("/near/far").orElseThrow().getChunksCount()).isPositive();
        storage.store("later", new byte[] {1});
        runOk(cluster, "remote.meta.sync -dir=/near");
        assertThat(filer.find("/near/later")).isPresent();
        runOk(cluster, "remote.unmount -dir=/near");
        assertThat(filer.list("/near", "", "", 10)).isEmpty();
        assertThat(storage.has("later", new byte[] {1})).isTrue();

        storage.forbid("later");
        InProcessCluster.ShellResult closed = cluster.shell("remote.mount -dir=/closed -remote=c/b");
        assertThat(closed.succeeded())
                .as("a mount with unreadable content must fail")
                .isFalse();
        assertThat(closed.err()).contains("the filer cannot read its files");
    }

    private static void runOk(InProcessCluster cluster, String line) throws Exception {
        InProcessCluster.ShellResult result = cluster.shell(line);
        assertThat(result.succeeded()).as(line + ": " + result.err()).isTrue();
    }

    private static InputStream get(InProcessCluster cluster) throws IOException, InterruptedException {
        URI file = URI.create("http://" + cluster.filer().http() + "/near/far");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(file).build(), BodyHandlers.ofInputStream())
                .body();
    }
}
