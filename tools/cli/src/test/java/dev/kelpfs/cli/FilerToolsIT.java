package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests copying files and directories to a filer with {@code weed filer.copy} and reading them back with
 * {@code weed filer.cat}, and copying its metadata.
 */
@ExtendWith(TestDirectories.class)
class FilerToolsIT {
    private FakeWorld world = new FakeWorld();

    private ExitCode run(String... arguments) {
        world = new FakeWorld();
        return new Weed(Commands.all(), world.context()).run(List.of(arguments));
    }

    @Test
    void copiesTreeAndReadsItBack(TestDirectory directory) throws Exception {
        Path source = Files.createDirectories(directory.resolve("photos"));
        Files.createDirectories(source.resolve("empty"));
        byte[] content = new Seed(5).bytes(100_000);
        Files.write(Files.createDirectories(source.resolve("2026/may")).resolve("a b.jpg"), content);
        Files.writeString(source.resolve("notes.txt"), "hello");
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            cluster.startServer("data", "r1");
            String filer = "http://" + cluster.startFiler().address().withBothPorts();

            assertThat(run("filer.copy", source.toString(), filer + "/backup/"))
                    .as(world::err)
                    .isEqualTo(ExitCode.OK);
            assertThat(world.err()).contains("copied 2 files\n");
            assertThat(cluster.shell("fs.tree /backup").out())
                    .endsWith("5 directories, 2 files\n")
                    .contains("empty");
            Path back = directory.resolve("back");
            assertThat(run("filer.cat", "-o=" + back, filer + "/backup/photos/2026/may/a%20b.jpg"))
                    .isEqualTo(ExitCode.OK);
            assertThat(Files.readAllBytes(back)).isEqualTo(content);
            assertThat(run("filer.cat", filer + "/backup/photos/notes.txt")).isEqualTo(ExitCode.OK);
            assertThat(world.out()).isEqualTo("hello");

            Path link = Files.createSymbolicLink(directory.resolve("link"), back);
            assertThat(run("filer.cat", "-o=" + link, filer + "/backup/photos/notes.txt"))
                    .isEqualTo(ExitCode.OK);
            assertThat(link).isSymbolicLink();
            assertThat(back).as("the symlink target is written").hasContent("hello");

            Files.writeString(source.resolve("notes.txt"), "hello again");
            assertThat(run("filer.copy", "-check.size", source.toString(), filer + "/backup/"))
                    .isEqualTo(ExitCode.OK);
            assertThat(world.err()).contains("copied 1 files, skipped 1 existing\n");

            Path large = Files.write(directory.resolve("large"), new Seed(6).bytes(2_500_000));
            assertThat(run(
                            "filer.copy",
                            "-maxMB=1",
                            "-volumeServerAccess=filerProxy",
                            large.toString(),
                            filer + "/backup/"))
                    .as(world::err)
                    .isEqualTo(ExitCode.OK);
            assertThat(cluster.shell("fs.verify -v -concurrency=2 /backup").out())
                    .contains("/backup/large needles:3 verified");
            assertThat(run("filer.copy", "-volumeServerAccess=far", large.toString(), filer + "/backup/"))
                    .isEqualTo(ExitCode.USAGE);

            assertThat(run(
                            "filer.meta.tail",
                            "-filer=" + filer.substring(7),
                            "-timeAgo=1h",
                            "-untilTimeAgo=1ns",
                            "-pattern=*.txt"))
                    .as(world::err)
                    .isEqualTo(ExitCode.OK);
            assertThat(world.out())
                    .contains("\"directory\": \"/backup/photos\"", "\"name\": \"notes.txt\"")
                    .doesNotContain("a b.jpg");

            assertThat(run("filer.copy", directory.resolve("missing").toString(), filer + "/backup/"))
                    .isEqualTo(ExitCode.FAILED);
            assertThat(world.err()).contains("failed to copy " + directory.resolve("missing") + ": no such file");
            Files.createSymbolicLink(source.resolve("lost"), directory.resolve("missing"));
            assertThat(run("filer.copy", source.toString(), filer + "/backup/")).isEqualTo(ExitCode.FAILED);
            assertThat(world.err())
                    .contains("lost: not a regular file but a dangling symlink", "copied 2 files, 1 failed");
            Files.delete(source.resolve("lost"));
            Files.createSymbolicLink(source.resolve("inside"), source.resolve("notes.txt"));
            Files.createSymbolicLink(source.resolve("outside"), large);
            assertThat(run("filer.copy", source.toString(), filer + "/backup/")).isEqualTo(ExitCode.FAILED);
            assertThat(world.err()).contains("outside: symlink points outside " + source, "copied 3 files, 1 failed");
            assertThat(run("filer.cat", filer + "/backup/none")).isEqualTo(ExitCode.FAILED);
            assertThat(run("filer.copy", source.toString(), filer + "/backup")).isEqualTo(ExitCode.USAGE);
        }
    }

    @Test
    void indexFollowsRenamesAndOutlastsFailures(TestDirectory directory) throws Exception {
        Map<String, String> documents = new ConcurrentHashMap<>();
        AtomicBoolean isReady = new AtomicBoolean();
        HttpServer search = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        search.createContext("/files/_doc/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                boolean isAccepted = isReady.getAndSet(true);
                if (isAccepted)
                    documents.compute(exchange.getRequestURI().getPath(), (_, _) -> body.isEmpty() ? null : body);
                exchange.sendResponseHeaders(isAccepted ? 200 : 503, -1);
            }
        });
        search.start();
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            String filer = "-filer=" + cluster.startFiler().address().withBothPorts();
            cluster.shell("fs.mkdir /kept; fs.mkdir /old; fs.mv /old /new");

            assertThat(run(
                            "filer.meta.tail",
                            filer,
                            "-timeAgo=1h",
                            "-untilTimeAgo=1ns",
                            "-es.index=files",
                            "-es=http://127.0.0.1:" + search.getAddress().getPort()))
                    .as(world::err)
                    .isEqualTo(ExitCode.OK);

            assertThat(String.join("", documents.values()))
                    .contains("{\"dir\":\"/\",\"name\":\"kept\",\"isDir\":true", "\"new\"")
                    .doesNotContain("\"old\"");
        } finally {
            search.stop(0);
        }
    }

    /** In these tests, a command that runs until stopped is told to stop as soon as it follows changes. */
    @Test
    void migrationSucceedsOnlyAfterFinalVerification(TestDirectory directory) throws Exception {
        Path target = Files.createDirectory(directory.resolve("new"));
        Files.createDirectory(target.resolve("filer"));
        Path configuration = Files.createFile(target.resolve("filer.toml"));
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            String filer = "-filer=" + cluster.startFiler().address().withBothPorts();
            cluster.shell("fs.mkdir /first");
            assertThat(copyTo(target, "filer.meta.backup", filer, "-config=" + configuration))
                    .as(world::err)
                    .isEqualTo(ExitCode.OK);
            assertThat(copyTo(target, "filer.migrate", filer, "-to=" + target))
                    .as(world::err)
                    .isEqualTo(ExitCode.DIFFERENT);
            assertThat(world.out())
                    .as("the backup had every entry when it exited")
                    .contains("copied 0 entries", "the migration is not finished");
            cluster.shell("fs.mkdir /last");
            assertThat(copyTo(target, "filer.migrate", filer, "-to=" + target, "-final"))
                    .as(world::err)
                    .isEqualTo(ExitCode.OK);
            assertThat(world.out()).contains("copied 1 entries", "all 3 directories match");
        }
    }

    private ExitCode copyTo(Path target, String... arguments) throws Exception {
        world = new FakeWorld();
        world.textFiles.put(target.resolve("filer.toml").toString(), "");
        world.environment.put("DEFAULTSTOREDIR", target.toString());
        Path path = target.getRoot();
        for (Path name : target) {
            path = path.resolve(name);
            world.disk.createPrivateDirectory(path);
        }
        return world.run(arguments);
    }
}
