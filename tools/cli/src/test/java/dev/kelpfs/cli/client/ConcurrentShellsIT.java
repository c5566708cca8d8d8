package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.files.FileRewrites;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that shells which change the same setting concurrently lose no acknowledged change. */
class ConcurrentShellsIT {
    private static final int CHANGES = 12;

    private static TestDirectory directory;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        directory = TestDirectory.create("concurrent-shells");
        cluster = new InProcessCluster(directory);
        cluster.startServer("data", "r1");
        cluster.startFiler();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        directory.close();
    }

    private static String script(IntFunction<String> line) {
        return IntStream.range(0, CHANGES).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private static List<String> each(String format) {
        return IntStream.range(0, CHANGES).mapToObj(format::formatted).toList();
    }

    private static String runOk(String script) throws Exception {
        ShellResult result = cluster.shell(script);
        assertThat(result.succeeded()).as(result.err()).isTrue();
        return result.out();
    }

    /** Runs one shell per format, each with {@link #CHANGES} numbered lines. */
    private static List<ShellResult> race(String... formats) throws Exception {
        List<Callable<ShellResult>> shells = Stream.of(formats)
                .<Callable<ShellResult>>map(format -> () -> cluster.shell(script(format::formatted)))
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            return threads.invokeAll(shells).stream().map(Future::resultNow).toList();
        }
    }

    private static void raceOk(String... formats) throws Exception {
        assertThat(race(formats))
                .allSatisfy(result ->
                        assertThat(result.succeeded()).as(result.err()).isTrue());
    }

    @Test
    void keepsEveryChangeToOneUser() throws Exception {
        runOk("s3.user.create -name=anna\n"
                + script("s3.accesskey.create -user=anna -access_key=OLD%02d -secret_key=s"::formatted));
        raceOk(
                "s3.accesskey.create -user=anna -access_key=NEW%02d -secret_key=s",
                "s3.configure -user=anna -access_key=SET%02d -secret_key=s -apply",
                "s3.accesskey.delete -user=anna -access_key=OLD%02d",
                "s3.bucket.access -user=anna -name=b%02d -access=Read");
        assertThat(runOk("s3.user.show -name=anna"))
                .contains(each("NEW%02d"))
                .contains(each("SET%02d"))
                .contains(each("Read:b%02d"))
                .doesNotContain("OLD");
    }

    @Test
    void assignsAnAccessKeyToOnlyOneUser() throws Exception {
        race(
                "s3.user.create -name=first%1$02d -access_key=SHARED%1$02d -secret_key=s",
                "s3.user.create -name=second%1$02d -access_key=SHARED%1$02d -secret_key=s");
        String users = runOk("s3.user.list");
        for (String key : each("SHARED%02d")) assertThat(users).containsOnlyOnce(key);
    }

    @Test
    void keepsEveryGroupMember() throws Exception {
        runOk("s3.group.create -name=staff");
        raceOk(
                "s3.user.create -name=left%1$02d; s3.group.add-user -group=staff -user=left%1$02d",
                "s3.user.create -name=right%1$02d; s3.group.add-user -group=staff -user=right%1$02d");
        assertThat(runOk("s3.group.show -name=staff"))
                .contains(each("left%02d"))
                .contains(each("right%02d"));
    }

    @Test
    void keepsEveryBucketSetting() throws Exception {
        runOk("s3.user.create -name=owner\n" + script("s3.bucket.create -name=bucket%02d"::formatted));
        raceOk(
                "s3.bucket.quota -name=bucket%02d -sizeMB=7",
                "s3.bucket.owner -name=bucket%02d -owner=owner", "s3.bucket.lock -name=bucket%02d -enable");
        String shown = runOk(script(
                "s3.bucket.quota -name=bucket%1$02d; s3.bucket.owner -name=bucket%1$02d; s3.bucket.lock -name=bucket%1$02d"
                        ::formatted));
        assertThat(shown.lines()).containsOnly("bucket quota: 7MiB", "owner: owner", "object lock: Enabled");
    }

    @Test
    void keepsEveryPathRule() throws Exception {
        raceOk(
                "fs.configure -locationPrefix=/a%02d/ -fsync -apply",
                "fs.configure -locationPrefix=/b%02d/ -fsync -apply");
        assertThat(runOk("fs.configure")).contains(each("/a%02d/")).contains(each("/b%02d/"));
    }

    @Test
    void mountsEveryDirectoryExactlyOnce() throws Exception {
        try (FlakyStorage storage = new FlakyStorage("file", new byte[0])) {
            storage.disableFaults();
            runOk("remote.configure -name=c -s3.endpoint=" + storage.endpoint());
            List<ShellResult> results = race(
                    "remote.mount -dir=/m%02d -remote=c/b/one -nonempty",
                    "remote.mount -dir=/m%02d -remote=c/b/two -nonempty");
            assertThat(results.stream().flatMap(result -> result.err().lines()))
                    .filteredOn(line -> line.contains("is already mounted"))
                    .hasSize(CHANGES);
            assertThat(runOk("remote.mount")).contains(each("/m%02d "));
        }
    }

    @Test
    void keepsAttributesThatChangeWhileDataIsMoved() throws Exception {
        try (FilerClient filer = FilerClient.connect(FilerClientOptions.of(cluster.filer()))) {
            filer.data().store("/moving/file", new ByteArrayInputStream(new byte[1 << 20]), Entry.getDefaultInstance());
            Entry listed = filer.find("/moving/file").orElseThrow();
            Entry tagged = listed.toBuilder()
                    .putExtended("tag", ByteString.copyFromUtf8("new"))
                    .build();
            filer.update(UpdateEntryRequest.newBuilder()
                    .setDirectory("/moving")
                    .setEntry(tagged)
                    .build());

            assertThat(FileRewrites.apply(
                            filer,
                            List.of(),
                            "/moving",
                            listed,
                            current -> Optional.of(
                                    current.toBuilder().clearChunks().build())))
                    .isTrue();
            assertThat(filer.find("/moving/file").orElseThrow().getExtendedMap())
                    .containsKey("tag");
            assertThat(FileRewrites.apply(filer, List.of(), "/moving", listed, Optional::of))
                    .as("the data has changed")
                    .isFalse();
        }
    }

    @Test
    void followsTheRulesOfTheIamApi() throws Exception {
        runOk("s3.user.create -name=leaver");
        IamFiles files = new IamFiles(new LocalFileTree(cluster.files()), InstantSource.system());
        files.change(transaction -> {
            InlinePolicies.OF_USERS.put(transaction, "leaver", Map.of("all", "{\"Statement\": []}"));
            return true;
        });
        assertThat(cluster.shell("s3.user.create -name=Leaver").err()).contains("user leaver already exists");

        runOk("s3.user.delete -name=leaver; s3.user.create -name=leaver");
        Map<String, String> inherited = files.change(transaction -> InlinePolicies.OF_USERS.of(transaction, "leaver"));
        assertThat(inherited).isEmpty();
    }
}
