package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.KvGetRequest;
import dev.kelpfs.wire.filer.KvPutRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** Tests the procedures of docs/filer-stores.md for filers that replicate their metadata. */
@ExtendWith(TestDirectories.class)
class FilerGroupIT {
    private static final String NO_FAILOVER = "a group of two filers does not fail over automatically";
    private static final String FSCK = "lock; volume.fsck -cutoffTimeAgo=0s -reallyDeleteFromVolume";
    private static final ByteString OFFSET_KEY = ByteString.copyFromUtf8("sync.offset");

    private TestDirectory directory;
    private InProcessCluster cluster;
    private FakeWorld world;

    @BeforeEach
    void start(TestDirectory created) throws Exception {
        directory = created;
        cluster = new InProcessCluster(directory);
        cluster.startServer("data", "r1");
        cluster.startStopped();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void recoversFromOneOfThreeFilers() throws Exception {
        Member survivor = filer("a");
        store(survivor, "/file");
        Member second = filer("b");
        Member third = filer("c");
        awaitThreeVoters();
        assertThat(await("cluster.check", ShellResult::succeeded).out()).doesNotContain(NO_FAILOVER);
        assertThat(read(survivor, "/file")).isEqualTo("/file");

        third.stop();
        assertThat(awaitOutput("cluster.check", "filer " + http(third) + " is down")
                        .succeeded())
                .isFalse();
        awaitOutput("cluster.ps", "follower " + http(third) + ": down");
        assertThat(recover("c", "", "-yes")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("is serving the group's metadata");

        second.stop();
        assertThat(awaitOutput("cluster.check", "there is no metadata leader").succeeded())
                .isFalse();
        assertThat(recover("a", "", "-yes")).as("the store is in use").isEqualTo(ExitCode.FAILED);
        survivor.stop();
        assertThat(recover("a", "", "-yes", "-filerGroup=other")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("belongs to another filer group");
        for (String unconfirmed : List.of("", "no\n")) {
            assertThat(recover("a", unconfirmed)).isEqualTo(ExitCode.FAILED);
            assertThat(world.err()).contains("not confirmed");
            assertThat(directory.resolve("a/filer.raft")).isDirectory();
        }
        assertThat(recover("a", "yes\n")).as(world::err).isEqualTo(ExitCode.OK);
        assertThat(world.out()).contains("Its latest change is from 2", "will be fenced", http(second), http(third));

        assertThatThrownBy(second::start).hasMessageContaining("fenced");
        survivor.start();
        store(survivor, "/later");
        assertThat(recover("b", "", "-yes"))
                .as("the recovered filer serves standalone")
                .isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("filer " + http(survivor) + " is serving");

        Member joiner = filer("d");
        assertThat(awaitOutput("cluster.check", NO_FAILOVER).succeeded()).isFalse();
        HealthViews.assertAllReport(cluster, Check.FILERS);
        await("cluster.filers", ShellResult::succeeded);
        assertThat(read(joiner, "/file")).isEqualTo("/file");
        assertThat(read(joiner, "/later")).isEqualTo("/later");
        assertThatThrownBy(third::start).hasMessageContaining("fenced");
    }

    @Test
    void reportsAndRemovesMembersOfGroupOfTwo() throws Exception {
        assertThat(cluster.shell("cluster.filers").err()).contains("no filer of this group");
        Member leader = filer("a");
        store(leader, "/file");
        await("cluster.filers", ShellResult::succeeded);
        assertThat(cluster.shell("cluster.filers -forget=" + http(leader)).err())
                .contains("is not replicated");

        Member learner = filer("b");
        assertThat(await(
                                "cluster.filers -compare=/",
                                both -> both.succeeded()
                                        && both.out().contains(NO_FAILOVER)
                                        && both.out().contains(" are identical"))
                        .out())
                .contains("leader " + http(leader), "learner " + http(learner));
        assertThat(new JsonMapper()
                        .readTree(await("cluster.filers -o=json", ShellResult::succeeded)
                                .out())
                        .get("members"))
                .hasSize(2);
        assertThat(cluster.shell("cluster.filers -forget=" + http(leader)).err())
                .contains("is still running");
        assertThat(cluster.shell("cluster.filers -compare=/ -forget=" + http(learner))
                        .err())
                .contains("mutually exclusive");

        leader.stop();
        assertThat(awaitOutput("cluster.filers -compare=/", "there is no metadata leader")
                        .succeeded())
                .isFalse();
        learner.stop();
        leader.start();
        awaitOutput("cluster.filers", "learner " + http(learner) + ": down");
        await("cluster.filers -forget=" + http(learner), ShellResult::succeeded);
        assertThat(await("cluster.check", ShellResult::succeeded).out()).doesNotContain(NO_FAILOVER);
    }

    @Test
    void upgradeKeepsOneOfThreeSeparateStores() throws Exception {
        List<Member> filers = separateStoresWithSameFile();
        Member kept = filers.getFirst();
        List<Member> others = filers.subList(1, filers.size());

        kept.start();
        for (Member unconverted : others)
            assertThatThrownBy(unconverted::start).hasMessageContaining("separate metadata store");
        kept.stop();
        for (Member unconverted : others) {
            unconverted.start();
            assertThat(read(unconverted, "/shared"))
                    .as("a rejected store is unchanged")
                    .isEqualTo("/shared");
            assertThat(offset(unconverted)).isEqualTo(http(unconverted));
            await("cluster.filers", listed -> listed.out().contains(http(unconverted)));
            unconverted.stop();
        }

        for (String name : List.of("b", "c")) Files.move(store(name), directory.resolve(name + "/filer.old"));
        for (Member filer : filers) filer.start();
        awaitThreeVoters();
        for (Member filer : filers) {
            assertThat(read(filer, "/shared")).isEqualTo("/shared");
            assertThat(offset(filer)).as("only the kept store's offsets remain").isEqualTo(http(kept));
        }
        assertThat(cluster.shell(FSCK).err())
                .as("the masters still know the old stores")
                .contains("is offline");
        for (Member filer : others) await("cluster.forget -filer=" + http(filer), ShellResult::succeeded);
        await("cluster.check", ShellResult::succeeded);
        assertThat(cluster.shell(FSCK).out()).contains("deleted 2 orphans");
        assertThat(read(kept, "/shared")).isEqualTo("/shared");
    }

    /**
     * Returns three stopped filers as asynchronous replication left them. Their stores have the same file but different
     * signatures and offsets, and the last two have not deleted the data of another file yet.
     */
    private List<Member> separateStoresWithSameFile() throws Exception {
        List<Member> filers = new ArrayList<>();
        Optional<Entry> shared = Optional.empty();
        for (String name : List.of("a", "b", "c")) {
            // An empty filer would join the others, so fill each store in a separate group.
            Member alone =
                    cluster.add(ClusterBuilder.filer(store(name), config -> config.with(FilerConfig.GROUP, name)));
            try (FilerClient client = client(alone)) {
                if (shared.isEmpty()) {
                    store(alone, "/shared");
                    shared = client.find("/shared");
                } else {
                    client.create(CreateEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setEntry(shared.get())
                            .build());
                    store(alone, "/deleted");
                    client.delete(DeleteEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setName("deleted")
                            .build());
                }
            }
            alone.stop();
            Member filer = filer(name);
            calls(filer)
                    .kvPut(KvPutRequest.newBuilder()
                            .setKey(OFFSET_KEY)
                            .setValue(ByteString.copyFromUtf8(http(filer)))
                            .build());
            filer.stop();
            filers.add(filer);
        }
        return filers;
    }

    private String offset(Member filer) {
        return calls(filer)
                .kvGet(KvGetRequest.newBuilder().setKey(OFFSET_KEY).build())
                .getValue()
                .toStringUtf8();
    }

    private SeaweedFilerGrpc.SeaweedFilerBlockingStub calls(Member filer) {
        return SeaweedFilerGrpc.newBlockingStub(cluster.channels().to(filer.address()))
                .withWaitForReady();
    }

    private ExitCode recover(String name, String input, String... flags) {
        world = new FakeWorld(RealDisk.create());
        world.in = input;
        Stream<String> command = Stream.of(
                "filer.recover",
                "-master=" + cluster.masterAddress().withBothPorts(),
                "-defaultStoreDir=" + directory.resolve(name));
        return world.run(Stream.concat(command, Stream.of(flags)).toArray(String[]::new));
    }

    private void awaitThreeVoters() throws InterruptedException {
        await(
                "cluster.filers",
                group -> group.succeeded()
                        && group.out()
                                        .lines()
                                        .filter(line -> line.startsWith("follower "))
                                        .count()
                                == 2);
    }

    private ShellResult awaitOutput(String line, String text) throws InterruptedException {
        return await(line, result -> result.out().contains(text));
    }

    private ShellResult await(String line, Predicate<ShellResult> isExpected) throws InterruptedException {
        return Await.value(line + " has the expected result", Await.MAX_TIMEOUT, () -> {
            ShellResult result = cluster.shell(line);
            if (!isExpected.test(result)) throw new IOException(result.toString());
            return Optional.of(result);
        });
    }

    private Path store(String name) throws IOException {
        return Files.createDirectories(directory.resolve(name)).resolve("filer");
    }

    private Member filer(String name) throws IOException {
        return cluster.add(ClusterBuilder.filer(store(name), identity()));
    }

    private static String http(Member filer) {
        return filer.address().http();
    }

    private static FilerClient client(Member filer) {
        return FilerClient.connect(FilerClientOptions.of(filer.address()));
    }

    /** Stores a file whose content is its path. */
    private static void store(Member filer, String path) throws IOException {
        try (FilerClient client = client(filer)) {
            client.data().store(path, new ByteArrayInputStream(path.getBytes(UTF_8)), Entry.getDefaultInstance());
        }
    }

    private static String read(Member filer, String path) throws IOException {
        try (FilerClient client = client(filer);
                InputStream in = client.data().open(client.find(path).orElseThrow())) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
