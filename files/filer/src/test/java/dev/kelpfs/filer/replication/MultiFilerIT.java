package dev.kelpfs.filer.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.FilerReplicationGrpc;
import dev.kelpfs.wire.kelp.ForgetFilerRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests filers in the same group, each with a separate store. */
class MultiFilerIT {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final int FILE_COUNT = 50;

    private static TestDirectory directory;
    private static FilerCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("several-filers");
        cluster = FilerCluster.start(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        directory.close();
    }

    @Test
    void filersInGroupReplicateFiles() throws Exception {
        try (FilerClient one = client(member("one", "members"))) {
            store(one, "/before", "copied first");
            try (FilerClient two = client(member("two", "members"))) {
                assertThat(read(two, "/before")).isEqualTo("copied first");
                store(one, "/a/first", "one");
                store(two, "/b/second", "two");
                Await.until(
                        "both files are on both filers",
                        TIMEOUT,
                        () -> two.find("/a/first").isPresent()
                                && one.find("/b/second").isPresent());
                assertThat(read(two, "/a/first")).isEqualTo("one");
                one.rename("/a", "/c");
                Await.until(
                        "the directory is renamed",
                        TIMEOUT,
                        () -> two.find("/c/first").isPresent() && two.find("/a").isEmpty());
                assertThat(read(two, "/c/first")).isEqualTo("one");
            }
        }
    }

    /** It may still have files that have since been deleted, and its changes would never be replicated. */
    @Test
    void evictedFilerCannotRejoinWithStaleMetadata() throws Exception {
        Server stays = member("stays", "forgetting");
        Server leaves = member("leaves", "forgetting");
        try (FilerClient one = client(stays);
                FilerClient two = client(leaves)) {
            store(two, "/file", "known to both");
            Await.until(
                    "the file is replicated", TIMEOUT, () -> one.find("/file").isPresent());
        }
        leaves.close();
        try (RpcChannels channels = new RpcChannels(cluster.rpc())) {
            ForgetFilerRequest request = ForgetFilerRequest.newBuilder()
                    .setFiler(leaves.address().http())
                    .build();
            FilerReplicationGrpc.FilerReplicationBlockingStub filer =
                    FilerReplicationGrpc.newBlockingStub(channels.to(stays.address()));
            Await.until("the filer is evicted", TIMEOUT, () -> tryEvict(filer, request));
        }
        assertThatThrownBy(() -> member("leaves", "forgetting"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Move its store aside");
        try (FilerClient fresh = client(member("anew", "forgetting"))) {
            assertThat(read(fresh, "/file")).isEqualTo("known to both");
        }
    }

    /** Tries to evict a filer. The request is rejected while that filer still appears to be alive. */
    private static boolean tryEvict(
            FilerReplicationGrpc.FilerReplicationBlockingStub filer, ForgetFilerRequest request) {
        try {
            filer.forget(request);
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
            return false;
        }
    }

    @Test
    void backupStoreFollowsMetadata() throws Exception {
        Server server = member("saved", "saving");
        StoreMigration.Target second = new StoreMigration.Target(directory.resolve("second"), Optional.empty());
        try (FilerClient filer = client(server);
                RpcChannels channels = new RpcChannels(cluster.rpc())) {
            for (int i = 0; i < FILE_COUNT; i++) store(filer, "/before/" + i, "there at the start");
            try (StoreMigration backup = copyOf(server, second, channels)) {
                backup.copy().follow();
                Await.until(
                        "the initial copy is complete",
                        TIMEOUT,
                        () -> backup.copy().status().getBehindMillis() >= 0);
                store(filer, "/d/later", "changed since");
                filer.rename("/before", "/d/after");
                Await.until(
                        "the changes are replicated",
                        TIMEOUT,
                        () -> backup.copy().compare().different().isEmpty());
            }
            store(filer, "/d/away", "changed while the backup was stopped");
            try (StoreMigration backup = copyOf(server, second, channels)) {
                backup.copy().follow();
                Await.until(
                        "the last change is replicated",
                        TIMEOUT,
                        () -> backup.copy().compare().different().isEmpty());
                assertThat(backup.copy().applied())
                        .as("changes applied by the second run, which must be incremental")
                        .isLessThan(FILE_COUNT);
            }
        }
    }

    private static StoreMigration copyOf(Server server, StoreMigration.Target target, RpcChannels channels)
            throws IOException {
        return StoreMigration.open(
                server.address(),
                target,
                new StoreMigration.Environment(
                        RealDisk.create(), InstantSource.system(), Ticker.system(), new SecureRandom(), channels));
    }

    /** The old filer serves throughout, and the new one resumes where the copy ended. */
    @Test
    void migratesMetadataToAnotherStore() throws Exception {
        Server server = member("old", "moving");
        try (FilerClient old = client(server)) {
            for (int i = 0; i < 30; i++) store(old, "/d" + i % 3 + "/" + i, "file " + i);
            StoreMigration.Target target = new StoreMigration.Target(directory.resolve("new"), Optional.empty());
            try (RpcChannels channels = new RpcChannels(cluster.rpc());
                    StoreMigration migration = copyOf(server, target, channels)) {
                migration.copy().copy();
                store(old, "/d1/during", "changed while it compares");
                MetadataCopy.Comparison found = migration.copy().compare();
                assertThat(found.different()).isEmpty();
                assertThat(found.directories())
                        .as("the root and three subdirectories")
                        .isEqualTo(4);
            }
            store(old, "/d1/after", "changed before the new filer starts");
            try (FilerClient next = client(member("new", "moving"))) {
                assertThat(read(next, "/d2/29")).isEqualTo("file 29");
                Await.until(
                        "the last change is replicated",
                        TIMEOUT,
                        () -> next.find("/d1/after").isPresent());
            }
        }
    }

    private static Server member(String name, String group) throws IOException {
        return cluster.filer(name, config -> config.withGroup(group));
    }

    private static FilerClient client(Server filer) {
        return FilerClient.connect(FilerClientOptions.of(filer.address()));
    }

    private static void store(FilerClient filer, String path, String text) throws IOException {
        filer.data().store(path, new ByteArrayInputStream(text.getBytes(UTF_8)), Entry.getDefaultInstance());
    }

    private static String read(FilerClient filer, String path) throws IOException {
        try (InputStream in = filer.data().open(filer.find(path).orElseThrow())) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
