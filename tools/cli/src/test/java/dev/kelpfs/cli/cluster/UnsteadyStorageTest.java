package dev.kelpfs.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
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
class UnsteadyStorageTest {
    /** Larger than two of the pieces that the filer fetches. */
    private static final int BYTES = 9 << 20;
    private static final int BEGINNING = 1 << 20;

    @Test
    void filesAreReadAndWrittenBackWhole(TestDirectory directory) throws Exception {
        byte[] content = new Seed(5).bytes(BYTES);
        try (UnsteadyStorage storage = new UnsteadyStorage("far", content); InProcessCluster cluster = new InProcessCluster(directory)) {
            cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                done(cluster, "remote.configure -name=c -s3.endpoint=" + storage.endpoint() + "; remote.mount -dir=/near -remote=c/b");
                try (InputStream in = get(cluster)) {
                    byte[] beginning = in.readNBytes(BEGINNING);
                    // The start of the file arrives before the rest has been fetched.
                    storage.goOn();
                    assertThat(beginning).isEqualTo(Arrays.copyOf(content, BEGINNING));
                    assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, BEGINNING, BYTES));
                }
                Await.until("the content is cached", Await.LONGEST, () -> filer.find("/near/far").orElseThrow().getChunksCount() > 0);
                int reads = storage.reads();
                try (InputStream in = get(cluster)) {
                    assertThat(in.readAllBytes()).isEqualTo(content);
                }
                assertThat(storage.reads()).as("remote reads after caching").isEqualTo(reads);

                try (WriteBack writing = WriteBack.start(
                        filer, "/near", 0, Optional.empty(), InstantSource.system(), Ticker.system(), new SplittableRandom(1))) {
                    byte[] made = {1, 2, 3};
                    filer.data().store("/near/made", new ByteArrayInputStream(made), Entry.getDefaultInstance());
                    Await.until("it is written back, " + writing, Await.LONGEST, () -> storage.has("made", made));
                    Await.until("the entry records the remote object", Await.LONGEST, () -> filer.find("/near/made").orElseThrow().hasRemoteEntry());
                }
                theShellChangesWhatIsKept(cluster, filer, storage);
            }
        }
    }

    private static void theShellChangesWhatIsKept(InProcessCluster cluster, FilerClient filer, UnsteadyStorage storage) throws Exception {
        done(cluster, "remote.uncache -dir=/near -include=far");
        assertThat(filer.find("/near/far").orElseThrow().getChunksCount()).isZero();
        done(cluster, "remote.cache -dir=/near");
        assertThat(filer.find("/near/far").orElseThrow().getChunksCount()).isPositive();
        storage.store("later", new byte[] {1});
        done(cluster, "remote.meta.sync -dir=/near");
        assertThat(filer.find("/near/later")).isPresent();
        done(cluster, "remote.unmount -dir=/near");
        assertThat(filer.list("/near", "", "", 10)).isEmpty();
        assertThat(storage.has("later", new byte[] {1})).isTrue();

        storage.forbid("later");
        InProcessCluster.Ended closed = cluster.shell("remote.mount -dir=/closed -remote=c/b");
        assertThat(closed.done()).as("a mount with unreadable content must fail").isFalse();
        assertThat(closed.err()).contains("the filer cannot read its files");
    }

    private static void done(InProcessCluster cluster, String line) throws Exception {
        InProcessCluster.Ended ended = cluster.shell(line);
        assertThat(ended.done()).as(line + ": " + ended.err()).isTrue();
    }

    private static InputStream get(InProcessCluster cluster) throws IOException, InterruptedException {
        URI file = URI.create("http://" + cluster.filer().http() + "/near/far");
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(file).build(), BodyHandlers.ofInputStream()).body();
    }
}
