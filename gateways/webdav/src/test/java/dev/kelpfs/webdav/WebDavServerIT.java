package dev.kelpfs.webdav;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ClientPrograms;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs real clients against an in-process WebDAV server. Tests are skipped if their client is not installed. */
@ExtendWith(TestDirectories.class)
class WebDavServerIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static ClusterRuntime runtime;
    private static Cluster cluster;
    private static int port;
    private static TestDirectory work;
    private static ClientPrograms programs;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        work = directory;
        programs = new ClientPrograms(directory);
        runtime = new ClusterRuntime(RealDisk.create());
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .add(ClusterBuilder.filer(directory.resolve("filer"), identity()))
                .add(context -> WebDavServer.of(new WebDavConfig(LOOPBACK, Identities.NONE))
                        .start(context.files(), context.environment()))
                .start();
        port = cluster.members().getLast().address().httpPort();
    }

    @AfterAll
    static void stop() {
        HTTP.close();
        cluster.close();
        runtime.close();
    }

    private static String dav(String path) {
        return "http://" + HOST + ":" + port + "/" + path;
    }

    private static String filer(String path) {
        return "http://" + cluster.filer().address().http() + "/" + path;
    }

    /** Sends a request; {@code headers} alternates names and values. */
    private static HttpResponse<String> send(String method, String url, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Await.MAX_TIMEOUT)
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (headers.length > 0) request.headers(headers);
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static int code(String method, String path, String body, String... headers) throws Exception {
        return send(method, dav(path), body, headers).statusCode();
    }

    private static String content(String path) throws Exception {
        return send("GET", dav(path), "").body();
    }

    private static void setReadOnly(String prefix) throws IOException {
        String rules = "{\"locations\": [{\"locationPrefix\": \"" + prefix + "\", \"readOnly\": true}]}";
        Entry file = Entry.newBuilder()
                .setName("filer.conf")
                .setContent(ByteString.copyFromUtf8(rules))
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setFileSize(rules.length()))
                .build();
        try (FilerClient filer =
                FilerClient.connect(FilerClientOptions.of(cluster.filer().address()))) {
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/etc/seaweedfs")
                    .setEntry(file)
                    .build());
        }
    }

    /** Runs curl and returns the HTTP status. */
    private static String status(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}"));
        command.addAll(List.of(arguments));
        return programs.succeeds(command.toArray(String[]::new));
    }

    @Test
    void passesLitmus() throws Exception {
        ClientPrograms.requireInstalled("litmus");
        programs.succeeds(Path.of("webdav-litmus").toAbsolutePath().toString(), "http://" + HOST + ":" + port);
    }

    @Test
    void rclonePreservesModificationTimes() throws Exception {
        Path source = Files.createDirectories(work.resolve("source/a b"));
        Files.write(source.resolve("ü#%&.bin"), new Seed(37).bytes(3_000_000));
        Files.createFile(source.resolve("empty"));
        ClientPrograms remote = programs.with(Map.of(
                "RCLONE_CONFIG",
                work.resolve("none").toString(),
                "RCLONE_CONFIG_K_TYPE",
                "webdav",
                "RCLONE_CONFIG_K_URL",
                dav(""),
                "RCLONE_CONFIG_K_VENDOR",
                "owncloud"));
        remote.succeeds("rclone", "copy", "source", "k:rclone");
        remote.succeeds("rclone", "check", "--download", "source", "k:rclone");
        remote.succeeds("rclone", "moveto", "k:rclone/a b", "k:rclone/c");
        remote.succeeds("rclone", "copy", "k:rclone/c", "back");
        assertThat(work.resolve("back/ü#%&.bin")).hasSameBinaryContentAs(source.resolve("ü#%&.bin"));
        assertThat(Files.getLastModifiedTime(work.resolve("back/empty"))
                        .toInstant()
                        .getEpochSecond())
                .isEqualTo(Files.getLastModifiedTime(source.resolve("empty"))
                        .toInstant()
                        .getEpochSecond());
    }

    @Test
    void abortedUploadKeepsOldFile() throws Exception {
        Files.writeString(work.resolve("old"), "the old content");
        programs.succeeds("curl", "-sf", "-T", "old", dav("precious"));
        try (Socket broken = new Socket(HOST, port)) {
            OutputStream out = broken.getOutputStream();
            String head = "PUT /precious HTTP/1.1\r\nHost: " + HOST + "\r\nContent-Length: 9000000\r\n\r\n";
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(new byte[5_000_000]);
        }
        assertThat(programs.succeeds("curl", "-s", dav("precious"))).isEqualTo("the old content");
        assertThat(programs.succeeds("curl", "-s", "-r", "4-6", dav("precious")))
                .isEqualTo("old");
        for (String condition : List.of("If-Match: \"other\"", "If-None-Match: *", "If: (<urn:uuid:none>)")) {
            assertThat(status("-H", condition, "-T", "old", dav("precious")))
                    .as(condition)
                    .isEqualTo("412");
        }
    }

    /** Regression test: a failed copy used to delete the whole destination. */
    @Test
    void failedCopyKeepsConcurrentWrites() throws Exception {
        setReadOnly("/copied/z");
        for (int i = 0; i < 100; i++) send("PUT", filer("copies/a" + i), "a");
        send("PUT", filer("copies/z"), "z");

        copyWithConcurrentWrite("copied/first");
        assertThat(code("GET", "copied/first", "")).isEqualTo(200);
        copyWithConcurrentWrite("copied/second");
        assertThat(code("GET", "copied/first", ""))
                .as("the destination that would have been replaced")
                .isEqualTo(200);
        assertThat(code("GET", "copied/a0", "")).as("a copied file").isEqualTo(404);
        List<String> places = Pattern.compile("copied[.]webdav-[0-9a-f]{16}")
                .matcher(send("GET", filer(""), "").body())
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(places).as("directory holding the concurrently written file").isNotEmpty();
        assertThat(code("GET", places.getFirst() + "/second", "")).isEqualTo(200);
    }

    private static void copyWithConcurrentWrite(String path) throws Exception {
        boolean isStored = false;
        while (!isStored) {
            FutureTask<Integer> copy = new FutureTask<>(() -> code("COPY", "copies", "", "Destination", dav("copied")));
            Thread.startVirtualThread(copy);
            while (!copy.isDone() && !isStored) {
                isStored = code("GET", "copied/a0", "") == 200 && code("PUT", path, "own") == 201;
            }
            assertThat(copy.get()).isEqualTo(403);
        }
    }

    @Test
    void proxiedRequestRequiresAuthentication() throws Exception {
        assertThat(status("-H", "X-Forwarded-For: 10.0.0.1", dav(""))).isEqualTo("401");
    }

    @Test
    void putGetAndDeleteAFile() throws Exception {
        assertThat(code("PUT", "file", "first")).isEqualTo(201);
        assertThat(code("PUT", "file", "second")).isEqualTo(204);
        assertThat(content("file")).isEqualTo("second");
        HttpResponse<String> head = send("HEAD", dav("file"), "");
        assertThat(head.headers().firstValue("Content-Length")).hasValue("6");
        assertThat(code(
                        "GET",
                        "file",
                        "",
                        "If-None-Match",
                        head.headers().firstValue("ETag").orElseThrow()))
                .isEqualTo(304);
        assertThat(code("GET", "file", "", "Range", "bytes=100-")).isEqualTo(416);
        assertThat(code("PUT", "file", "x", "Content-Range", "bytes 0-0/6")).isEqualTo(400);
        assertThat(code("DELETE", "file", "")).isEqualTo(204);
        assertThat(code("GET", "file", "")).isEqualTo(404);
        assertThat(code("DELETE", "file", "")).isEqualTo(404);
    }

    @Test
    void collectionsAreCreatedListedAndDeletedRecursively() throws Exception {
        assertThat(code("MKCOL", "tree/sub", "")).as("missing parent").isEqualTo(409);
        assertThat(code("MKCOL", "tree", "")).isEqualTo(201);
        assertThat(code("MKCOL", "tree", "")).as("already exists").isEqualTo(405);
        assertThat(code("MKCOL", "tree/sub", "")).isEqualTo(201);
        assertThat(code("PUT", "tree/sub/leaf", "x")).isEqualTo(201);
        HttpResponse<String> listing = send("PROPFIND", dav("tree"), "", "Depth", "1");
        assertThat(listing.statusCode()).isEqualTo(207);
        assertThat(listing.body()).contains("/tree/sub").doesNotContain("leaf");
        assertThat(code("PROPFIND", "tree", "<unclosed", "Depth", "0")).isEqualTo(400);
        assertThat(code("DELETE", "tree", "")).isEqualTo(204);
        assertThat(code("PROPFIND", "tree/sub/leaf", "", "Depth", "0")).isEqualTo(404);
    }

    @Test
    void copyAndMoveHonorOverwrite() throws Exception {
        code("PUT", "origin", "new");
        code("PUT", "target", "old");
        for (String method : List.of("COPY", "MOVE")) {
            assertThat(code(method, "origin", "", "Destination", dav("target"), "Overwrite", "F"))
                    .as(method)
                    .isEqualTo(412);
            assertThat(code(method, "absent", "", "Destination", dav("target")))
                    .as(method)
                    .isEqualTo(404);
        }
        assertThat(content("target")).isEqualTo("old");
        assertThat(code("COPY", "origin", "", "Destination", dav("duplicate"))).isEqualTo(201);
        assertThat(code("MOVE", "origin", "", "Destination", dav("target"))).isEqualTo(204);
        assertThat(code("GET", "origin", "")).isEqualTo(404);
        assertThat(List.of(content("duplicate"), content("target"))).containsOnly("new");
    }

    @Test
    void customPropertiesAreStored() throws Exception {
        code("PUT", "tagged", "x");
        assertThat(code("PROPPATCH", "tagged", """
                <propertyupdate xmlns="DAV:"><set><prop><color xmlns="urn:test">teal</color></prop></set></propertyupdate>""")).isEqualTo(207);
        assertThat(send("PROPFIND", dav("tagged"), "", "Depth", "0").body()).contains("urn:test", "teal");
    }

    @Test
    void exclusiveLockRejectsWritesWithoutToken() throws Exception {
        String lock =
                "<lockinfo xmlns=\"DAV:\"><lockscope><exclusive/></lockscope><locktype><write/></locktype></lockinfo>";
        code("PUT", "locked", "old");
        String token = send("LOCK", dav("locked"), lock)
                .headers()
                .firstValue("Lock-Token")
                .orElseThrow();
        assertThat(code("LOCK", "locked", lock)).isEqualTo(423);
        assertThat(code("PUT", "locked", "other")).isEqualTo(423);
        assertThat(code("DELETE", "locked", "")).isEqualTo(423);
        assertThat(code("PUT", "locked", "new", "If", "(" + token + ")")).isEqualTo(204);
        assertThat(code("UNLOCK", "locked", "", "Lock-Token", token)).isEqualTo(204);
        assertThat(code("DELETE", "locked", "")).isEqualTo(204);
    }
}
