package dev.kelpfs.filer.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import dev.kelpfs.wire.filer.AppendToEntryRequest;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import dev.kelpfs.wire.kelp.SnapshotName;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests where the filer's HTTP API improves on SeaweedFS. The behavior that its clients rely on is covered by replayed
 * exchanges elsewhere.
 */
class FilesOverHttpIT {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static Server filer;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("files-over-http");
        cluster = FilerCluster.start(directory);
        filer = cluster.filer("names", UnaryOperator.identity());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        directory.close();
    }

    private static RawResponse send(String method, String target, String body, String... headers) throws IOException {
        Map<String, String> all = new LinkedHashMap<>();
        for (int i = 0; i < headers.length; i += 2) all.put(headers[i], headers[i + 1]);
        return RawHttpClient.send(filer.address().http(), method, target, all, body.getBytes(UTF_8));
    }

    private static String read(String path) throws IOException {
        RawResponse response = send("GET", path, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response.text();
    }

    @Test
    void readsAnyRangeOfLargeFile() throws IOException {
        byte[] content = new Seed(1).bytes(9 << 20);
        assertThat(RawHttpClient.send(filer.address().http(), "PUT", "/large", Map.of(), content)
                        .status())
                .isEqualTo(201);

        assertThat(RawHttpClient.send(filer.address().http(), "GET", "/large", Map.of(), new byte[0])
                        .body())
                .isEqualTo(content);
        int boundary = 4 << 20;
        Map<String, String> range = Map.of("Range", "bytes=" + (boundary - 3) + "-" + (boundary + 2));
        assertThat(RawHttpClient.send(filer.address().http(), "GET", "/large", range, new byte[0])
                        .body())
                .isEqualTo(Arrays.copyOfRange(content, boundary - 3, boundary + 3));
    }

    @Test
    void storesAllFilesInForm() throws IOException {
        String form = "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"a\"\r\n\r\nA\r\n"
                + "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"b\"\r\n\r\nBB\r\n--m--\r\n";
        String type = "Multipart/Form-Data; boundary=m";

        assertThat(send("POST", "/several/", form, "Content-Type", type).text())
                .isEqualTo(
                        "{\"name\":\"a\",\"size\":1,\"files\":[{\"name\":\"a\",\"size\":1},{\"name\":\"b\",\"size\":2}]}");
        assertThat(read("/several/a") + read("/several/b")).isEqualTo("ABB");
        assertThat(send("POST", "/one-path", form, "Content-Type", type).status())
                .isEqualTo(400);
        assertThat(send("GET", "/one-path", "").status()).isEqualTo(404);
    }

    /** An upload option is either honored or rejected. */
    @Test
    void honorsOrRejectsUploadOptions() throws IOException {
        String form = "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"a\"\r\n\r\nA\r\n--m--\r\n";
        String type = "multipart/form-data; boundary=m";
        RawResponse put = send("PUT", "/form", form, "Content-Type", type);
        assertThat(put.status()).isEqualTo(400);
        assertThat(put.text()).contains("curl -T");
        for (String wrong : List.of("fsync=yes", "maxMB=x", "mode=999", "ttl=3x")) {
            assertThat(send("PUT", "/form?" + wrong, "x").status()).as(wrong).isEqualTo(400);
        }
        assertThat(send("GET", "/form", "").status()).isEqualTo(404);

        assertThat(send("PUT", "/no-form", "a saved body", "Content-Type", type).status())
                .isEqualTo(201);
        assertThat(read("/no-form")).isEqualTo("a saved body");
        assertThat(send("PUT", "/german", "x", "Content-Language", "de", "Content-Encoding", "br")
                        .status())
                .isEqualTo(201);
        assertThat(send("GET", "/german", "").headers())
                .containsEntry("content-language", "de")
                .containsEntry("content-encoding", "br");
        assertThat(send("PUT", "/empty", "").text()).contains("\"size\":0");
    }

    /** Regression test: each of these requests used to report success while doing something else. */
    @Test
    void honorsOrRejectsRequestOptions() throws IOException {
        assertThat(send("PUT", "/both", "one").status()).isEqualTo(201);
        assertThat(send("PUT", "/both/below", "two").status()).isEqualTo(201);
        assertThat(send("PUT", "/both", "three").status()).isEqualTo(409);
        assertThat(send("POST", "/both?cp.from=/both/below", "").status()).isEqualTo(409);
        assertThat(read("/both")).isEqualTo("one");

        assertThat(send("DELETE", "/missing", "", "If-Match", "\"x\"").status()).isEqualTo(412);
        assertThat(send("POST", "/tagged/", "", "If-Match", "\"x\"").status()).isEqualTo(412);
        assertThat(send("POST", "/tagged/", "", "Seaweed-Owner", "me").status()).isEqualTo(201);
        assertThat(send("GET", "/tagged?metadata=true", "").text()).contains("Seaweed-Owner");
        assertThat(send("POST", "/private/?mode=700", "").status()).isEqualTo(201);
        assertThat(send("GET", "/private?metadata=true", "").text()).contains("\"Mode\":" + (1L << 31 | 0700));

        for (String target : List.of(
                "/moved?mv.from=/both/below",
                "/moved?cp.from=/both/below",
                "/inline?saveInside=true&replication=000",
                "/buckets/pictures/a?collection=mine")) {
            assertThat(send(target.contains("from") ? "POST" : "PUT", target, "content")
                            .status())
                    .as(target)
                    .isEqualTo(400);
        }
        assertThat(read("/both/below")).isEqualTo("two");
    }

    @Test
    void enforcesPathRules() throws IOException {
        String rules = "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/fixed/\", \"worm\": true},"
                + " {\"locationPrefix\": \"/later/\", \"worm\": true, \"wormGracePeriodSeconds\": 3600},"
                + " {\"locationPrefix\": \"/brief/\", \"ttl\": \"1h\"},"
                + " {\"locationPrefix\": \"/etc/\", \"readOnly\": true, \"worm\": true, \"ttl\": \"1m\"}]}";
        cluster.setRules(filer, rules);
        for (String directory : List.of("/fixed", "/later"))
            assertThat(send("PUT", directory + "/a", "one").status()).isEqualTo(201);
        assertThat(send("PUT", "/fixed/a", "two").status()).isEqualTo(403);
        assertThat(send("POST", "/elsewhere?mv.from=/fixed/a", "").status()).isEqualTo(403);
        assertThat(send("DELETE", "/fixed/a", "").status()).isEqualTo(403);
        assertThat(read("/fixed/a")).isEqualTo("one");
        assertThat(send("PUT", "/later/a", "two").status()).isEqualTo(201);
        assertThat(send("PUT", "/brief/a?ttl=0", "kept for ever").status()).isEqualTo(400);

        // These succeed even though everything under /etc is now read-only and write-once.
        cluster.setRules(filer, rules);
        cluster.setRules(filer, "{}");
        assertThat(send("PUT", "/brief/a?ttl=0", "x").status()).isEqualTo(201);
    }

    /** Regression test: a moved file expired after an hour regardless of its new path. */
    @Test
    void movingOutRemovesTtlAndMovingInSetsNone() throws IOException {
        String rules =
                "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/hour/\", \"ttl\": \"1h\", \"collection\": \"hour\"}]}";
        cluster.setRules(filer, rules);
        assertThat(send("PUT", "/hour/dir/a", "compressed text ".repeat(100), "Content-Type", "text/plain")
                        .status())
                .isEqualTo(201);
        assertThat(send("PUT", "/hour/b", "two").status()).isEqualTo(201);
        assertThat(send("POST", "/moved?mv.from=/hour/dir", "").status()).isEqualTo(204);
        assertThat(send("POST", "/hour/moved?mv.from=/moved/a", "").status()).isEqualTo(204);
        assertThat(read("/hour/moved")).isEqualTo("compressed text ".repeat(100));
        assertThat(read("/hour/moved?metadata=true")).contains("\"TtlSec\":0");
        assertThat(send("POST", "/moved/copy?cp.from=/hour/b", "").status()).isEqualTo(204);
        assertThat(read("/moved/copy?metadata=true")).contains("\"TtlSec\":0");
        assertThat(send("POST", "/hour/copy?cp.from=/moved/copy", "").status()).isEqualTo(204);
        assertThat(read("/hour/copy?metadata=true")).contains("\"TtlSec\":3600");
        assertThat(send("POST", "/moved/b?mv.from=/hour/b", "").status()).isEqualTo(204);
        assertThat(read("/moved/b?metadata=true")).contains("\"TtlSec\":0");
        assertThat(read("/moved/b")).isEqualTo("two");
        cluster.setRules(filer, "{}");

        // This collection holds files outside the bucket of the same name.
        assertThat(send("PUT", "/buckets/hour/c", "three").status()).isEqualTo(201);
        assertThat(send("DELETE", "/buckets/hour?recursive=true", "").status()).isEqualTo(204);
        assertThat(read("/hour/copy")).isEqualTo("two");
    }

    @Test
    void copiesFileThatIsAlsoDirectory() throws IOException {
        assertThat(send("PUT", "/double/f", "content").status()).isEqualTo(201);
        assertThat(send("PUT", "/double/f/below", "x").status()).isEqualTo(201);
        assertThat(send("POST", "/double/copy?cp.from=/double/f", "").status()).isEqualTo(204);
        assertThat(read("/double/copy")).isEqualTo("content");
        assertThat(send("PUT", "/double/copy", "a file can be replaced").status())
                .isEqualTo(201);
        assertThat(send("POST", "/double/none?cp.from=/double", "").status()).isEqualTo(400);
    }

    @Test
    void gatewayAttributesAreNotTags() throws IOException {
        assertThat(send("PUT", "/owned", "x", "Seaweed-X-Amz-Owner", "anna", "Seaweed-Color", "red")
                        .status())
                .isEqualTo(201);
        assertThat(send("DELETE", "/owned?tagging", "").status()).isEqualTo(202);
        assertThat(send("GET", "/owned?metadata=true", "").text())
                .contains("X-Amz-Owner")
                .doesNotContain("Color");
        assertThat(send("PUT", "/owned?tagging", "", "Seaweed-X-Amz-Owner", "eve")
                        .status())
                .isEqualTo(400);
    }

    /** Otherwise caches would keep serving the old content. */
    @Test
    void appendClearsObjectEtag() throws Exception {
        assertThat(send("PUT", "/object", "one", "Seaweed-X-Amz-ETag", "0123").status())
                .isEqualTo(201);
        assertThat(send("GET", "/object?metadata=true", "").text()).contains("X-Amz-Etag");
        assertThat(send("PUT", "/object?op=append", "two").status()).isEqualTo(201);
        assertThat(read("/object")).isEqualTo("onetwo");
        assertThat(send("GET", "/object?metadata=true", "").text()).doesNotContain("X-Amz-Etag");
    }

    @Test
    void contentEncodingFollowsData() throws IOException {
        assertThat(send("PUT", "/encoded", "packed", "Content-Encoding", "br", "Cache-Control", "no-store")
                        .status())
                .isEqualTo(201);
        assertThat(send("PUT", "/plain", "plain", "Cache-Control", "max-age=5").status())
                .isEqualTo(201);
        assertThat(send("POST", "/plain?cp.from=/encoded&overwrite=true&dataOnly=true", "")
                        .status())
                .isEqualTo(204);
        assertThat(send("GET", "/plain", "").headers())
                .containsEntry("content-encoding", "br")
                .containsEntry("cache-control", "max-age=5");

        String form = "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"a\"\r\n%s\r\nA\r\n--m--\r\n";
        String type = "multipart/form-data; boundary=m";
        assertThat(send("POST", "/forms/", form.formatted(""), "Content-Type", type, "Content-Encoding", "br")
                        .status())
                .isEqualTo(201);
        assertThat(send("GET", "/forms/a", "").headers()).containsEntry("content-encoding", "br");
        assertThat(send("POST", "/forms/", form.formatted("Seaweed-Owner: kim\r\n"), "Content-Type", type)
                        .status())
                .isEqualTo(400);
    }

    @Test
    void preconditionPreventsOverwrite() throws IOException {
        assertThat(send("PUT", "/once", "first", "If-None-Match", "*").status()).isEqualTo(201);
        assertThat(send("PUT", "/once", "second", "If-None-Match", "*").status())
                .isEqualTo(412);
        assertThat(send("PUT", "/once", "second", "If-Match", "\"another\"").status())
                .isEqualTo(412);
        assertThat(read("/once")).isEqualTo("first");
        String tag = send("HEAD", "/once", "").headers().get("etag");
        assertThat(send("PUT", "/once", "second", "If-Match", tag).status()).isEqualTo(201);
        assertThat(read("/once")).isEqualTo("second");
    }

    @Test
    void abortedUploadKeepsOldFile() throws Exception {
        assertThat(send("PUT", "/kept", "old").status()).isEqualTo(201);
        sendAndAbort("PUT /kept HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\nnew");
        assertThat(read("/kept")).isEqualTo("old");
    }

    @Test
    void resumesUploadAfterDisconnect() throws Exception {
        byte[] content = new Seed(2).bytes(20 << 20);
        String length = Integer.toString(content.length);
        String upload = send("POST", "/.tus/resumed", "", "Tus-Resumable", "1.0.0", "Upload-Length", length)
                .headers()
                .get("location");
        // Send more than the buffers between the client and the filer can hold.
        sendAndAbort(
                "PATCH " + upload + " HTTP/1.1\r\nHost: x\r\nTus-Resumable: 1.0.0\r\nUpload-Offset: 0\r\nContent-Type: "
                        + TusHeaders.CONTENT_TYPE + "\r\nContent-Length: " + length + "\r\n\r\n"
                        + new String(content, 0, content.length - 1, ISO_8859_1));

        int[] offset = new int[1];
        Await.until("the received bytes are persisted", TIMEOUT, () -> {
            offset[0] = Integer.parseInt(
                    send("HEAD", upload, "", "Tus-Resumable", "1.0.0").headers().get("upload-offset"));
            return offset[0] > 0;
        });
        Map<String, String> headers = Map.of(
                "Tus-Resumable",
                "1.0.0",
                "Upload-Offset",
                Integer.toString(offset[0]),
                "Content-Type",
                TusHeaders.CONTENT_TYPE);
        byte[] rest = Arrays.copyOfRange(content, offset[0], content.length);
        assertThat(RawHttpClient.send(filer.address().http(), "PATCH", upload, headers, rest)
                        .status())
                .isEqualTo(204);
        assertThat(RawHttpClient.send(filer.address().http(), "GET", "/resumed", Map.of(), new byte[0])
                        .body())
                .isEqualTo(content);
    }

    /** Sends the start of a request and disconnects. */
    private static void sendAndAbort(String prefix) throws IOException {
        try (Socket socket = new Socket(filer.address().host(), filer.address().httpPort())) {
            socket.getOutputStream().write(prefix.getBytes(ISO_8859_1));
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void inlineFileCanGrow() throws IOException {
        assertThat(send("PUT", "/small?saveInside=true", "abc").status()).isEqualTo(201);
        assertThat(send("PUT", "/small?op=append", "def").text()).isEqualTo("{\"name\":\"small\",\"size\":6}");
        assertThat(send("PUT", "/small?offset=1", "X").status()).isEqualTo(201);
        assertThat(read("/small")).isEqualTo("aXcdef");
    }

    @Test
    void mergesTinyChunks() throws IOException {
        assertThat(send("PUT", "/log", "x").status()).isEqualTo(201);
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty())) {
            var files = SeaweedFilerGrpc.newBlockingStub(channels.to(filer.address()));
            FileChunk chunk = files.lookupDirectoryEntry(LookupDirectoryEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setName("log")
                            .build())
                    .getEntry()
                    .getChunks(0);
            AppendToEntryRequest.Builder more =
                    AppendToEntryRequest.newBuilder().setDirectory("/").setEntryName("log");
            for (int i = 0; i < 1000; i++) more.addChunks(chunk);
            files.appendToEntry(more.build());
        }
        assertThat(send("PUT", "/log?op=append", "end").status()).isEqualTo(201);

        assertThat(read("/log")).isEqualTo("x".repeat(1001) + "end");
        assertThat(read("/log?metadata=true")).containsOnlyOnce("\"file_id\"");
    }

    @Test
    void deniesAccessToSystemDirectories() throws IOException {
        for (String path : List.of("/etc/hosts", "/mine/iam/identities/eve.json")) {
            assertThat(send("PUT", path, "{}").status()).isEqualTo(201);
        }
        cluster.setRules(filer, "{}");
        String inside = "/etc/seaweedfs/filer.conf";
        for (String path : List.of(inside, inside + "?metadata=true", "/etc/iam/", "/topics/.system/log/")) {
            assertThat(send("GET", path, "").status()).as(path).isEqualTo(403);
        }
        for (String request : List.of(
                "PUT " + inside,
                "PUT /etc/iam/identities/eve.json",
                "PUT /etc/iam",
                "PUT " + inside + "?tagging",
                "POST /etc/s3/new/",
                "DELETE " + inside,
                "DELETE " + inside + "?tagging",
                "DELETE /etc/seaweedfs?recursive=true",
                "DELETE /etc?recursive=true",
                "POST /open?cp.from=" + inside,
                "POST /open?mv.from=/etc/seaweedfs",
                "POST /open?mv.from=/etc",
                "POST /etc/iam?mv.from=/mine/iam",
                "POST /etc?mv.from=/mine",
                "POST /etc/?mv.from=/mine/iam",
                "POST " + inside + "?cp.from=/etc/hosts")) {
            String[] words = request.split(" ");
            assertThat(send(words[0], words[1], "").status()).as(request).isEqualTo(403);
        }
        for (String change : List.of(
                "do=delete&name=seaweedfs&recursive=true",
                "do=folder&name=iam",
                "do=rename&name=seaweedfs&to=/open",
                "do=rename&name=hosts&to=/etc/iam")) {
            assertThat(form("/etc/", change).status()).as(change).isEqualTo(403);
        }
        assertThat(send("POST", "/.tus/etc/iam/x", "", "Tus-Resumable", "1.0.0", "Upload-Length", "1")
                        .status())
                .isEqualTo(403);
        assertThat(send("DELETE", "/etc/hosts", "").status())
                .as("a sibling of the protected directories")
                .isEqualTo(204);
    }

    @Test
    void rejectsInvalidNamesWithReason() throws IOException {
        assertThat(send("PUT", "/a%00b", "x").text()).contains("NUL");
        assertThat(send("PUT", "/a%ff", "x").text()).contains("not valid UTF-8");
        assertThat(send("PUT", "/%EF%BF%BD", "x").status()).isEqualTo(201);
        assertThat(send("PUT", "/", "x").status()).isEqualTo(400);
        assertThat(send("PUT", "/f?ttl=3q", "x").status()).isEqualTo(400);
        assertThat(send("PUT", "/f?offset=9223372036854775807", "x").status()).isEqualTo(400);
    }

    @Test
    void uiWorksWithPlainForms() throws IOException {
        assertThat(form("/page/", "do=folder&name=a%26%3Cb%3E").headers().get("location"))
                .isEqualTo("/page/");
        assertThat(read("/page/")).contains("a&amp;&lt;b&gt;").doesNotContain("<b>");
        assertThat(form("/page/", "do=rename&name=a%26%3Cb%3E&to=c").status()).isEqualTo(303);
        assertThat(send("PUT", "/page/c/file", "x").status()).isEqualTo(201);
        assertThat(send("PUT", "/page/other", "y").status()).isEqualTo(201);
        assertThat(form("/page/", "do=rename&name=other&to=c/file").status()).isEqualTo(409);
        assertThat(form("/page/", "do=rename&name=other&to=other").status()).isEqualTo(303);
        assertThat(form("/page/", "do=delete&name=c").text()).contains("and all its contents?");
        assertThat(read("/page/c/file")).isEqualTo("x");
        assertThat(form("/page/", "do=delete&name=c&recursive=true").status()).isEqualTo(303);
        assertThat(send("GET", "/page/c", "").status()).isEqualTo(404);
        assertThat(form("/page/", "do=rename&name=none&to=x").text()).contains("Operation failed");
    }

    /** Otherwise any web page could delete files through the browser of a visitor who can reach the filer. */
    @Test
    void deniesCrossSiteWrites() throws IOException {
        assertThat(send("PUT", "/target", "x").status()).isEqualTo(201);
        for (String[] foreign : new String[][] {
            {"Sec-Fetch-Site", "cross-site"},
            {"Sec-Fetch-Site", "same-site"},
            {"Origin", "http://evil.example"},
            {"Origin", "null"}
        }) {
            for (String request : List.of(
                    "POST /?page",
                    "DELETE /target",
                    "PUT /target",
                    "POST /target",
                    "POST /moved?mv.from=/target",
                    "POST /copy?cp.from=/target",
                    "PUT /target?tagging",
                    "DELETE /target?tagging",
                    "POST /new/",
                    "POST /.tus/new",
                    "POST /?proxyChunkId=1,0102030405")) {
                String[] words = request.split(" ");
                RawResponse response =
                        send(words[0], words[1], "do=delete&name=target", "Content-Type", FORM, foreign[0], foreign[1]);
                assertThat(response.status())
                        .as("%s from %s", request, foreign[1])
                        .isEqualTo(403);
                assertThat(response.text()).contains("cross-site request");
            }
            assertThat(send("GET", "/target", "", foreign[0], foreign[1]).text())
                    .as("reads are allowed")
                    .isEqualTo("x");
        }
        assertThat(send("PUT", "/target", "y", "Sec-Fetch-Site", "same-origin").status())
                .isEqualTo(201);
    }

    private static RawResponse form(String path, String fields) throws IOException {
        return send("POST", path + "?page", fields, "Content-Type", FORM, "Sec-Fetch-Site", "same-origin");
    }

    @Test
    void explainsPlacementFailure() throws IOException {
        RawResponse response = send("PUT", "/copied?replication=001", "x");
        assertThat(response.status()).isEqualTo(507);
        assertThat(response.text()).contains("replication 001 needs 2 servers in one rack, but only 1 is known");
        assertThat(send("GET", "/copied", "").status()).isEqualTo(404);
    }

    @Test
    void listingsCanBeDisabled() throws IOException {
        Server closed = cluster.filer(
                "closed",
                config -> config.with(HttpSettings.LIST_LIMIT, 10)
                        .with(HttpSettings.LISTS_DIRECTORIES, false)
                        .with(HttpSettings.TUS_PATH, ""));
        assertThat(RawHttpClient.send(closed.address().http(), "GET", "/", Map.of(), new byte[0])
                        .status())
                .isEqualTo(403);
    }

    @Test
    void requestsAreCounted() throws Exception {
        Server counted = cluster.filer(
                "counted",
                config -> config.withListeners(config.server().listeners().withMetrics(0)));
        assertThat(RawHttpClient.send(counted.address().http(), "GET", "/none", Map.of(), new byte[0])
                        .status())
                .isEqualTo(404);
        String metrics =
                counted.address().host() + ":" + counted.port("metrics").orElseThrow();
        Await.until(
                "the request is counted",
                TIMEOUT,
                () -> RawHttpClient.send(metrics, "GET", "/metrics", Map.of(), new byte[0])
                        .text()
                        .contains("SeaweedFS_filer_request_total{code=\"404\",type=\"GET\"} 1.0"));
    }

    @Test
    void queuesUploadsAboveLimit() throws Exception {
        Server limited = cluster.filer("limited", config -> config.with(HttpSettings.CONCURRENT_UPLOADS, 1));
        byte[] content = new byte[100_000];
        try (Socket first = sendHeaders(limited, "/first", content.length)) {
            assertThat(line(first)).isEqualTo("HTTP/1.1 100 Continue");
            try (Socket second = sendHeaders(limited, "/second", content.length)) {
                second.setSoTimeout(200);
                assertThatThrownBy(() -> line(second)).isInstanceOf(SocketTimeoutException.class);
                second.setSoTimeout((int) TIMEOUT.toMillis());

                first.getOutputStream().write(content);
                assertThat(line(second)).isEqualTo("HTTP/1.1 100 Continue");
                second.getOutputStream().write(content);
                assertThat(line(second)).isEmpty();
                assertThat(line(second)).isEqualTo("HTTP/1.1 201 Created");
            }
        }
    }

    /** Sends the headers of an upload. The filer responds with 100 Continue once the upload is admitted. */
    private static Socket sendHeaders(Server server, String path, int bytes) throws IOException {
        Socket socket = new Socket(server.address().host(), server.address().httpPort());
        socket.getOutputStream()
                .write(("PUT " + path + " HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: " + bytes
                                + "\r\n\r\n")
                        .getBytes(UTF_8));
        return socket;
    }

    private static String line(Socket from) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = from.getInputStream().read();
                next != '\n';
                next = from.getInputStream().read()) {
            if (next < 0) throw new IOException("connection closed after " + line);
            if (next != '\r') line.append((char) next);
        }
        return line.toString();
    }

    @Test
    void throttlesDownloads() throws Exception {
        Server slow = cluster.filer("slow", config -> config.with(HttpSettings.DOWNLOAD_BYTES_PER_SECOND, 1L << 20));
        byte[] content = new Seed(3).bytes(500_000);
        assertThat(RawHttpClient.send(slow.address().http(), "PUT", "/file", Map.of(), content)
                        .status())
                .isEqualTo(201);
        long start = System.nanoTime();
        assertThat(RawHttpClient.send(slow.address().http(), "GET", "/file", Map.of(), new byte[0])
                        .body())
                .isEqualTo(content);
        // Every piece except the last (at most 64 KiB) is throttled before the download completes.
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(400));
    }

    /** Browsers preflight every non-simple method and header, and {@code *} does not cover {@code Authorization}. */
    @Test
    void preflightAllowsAuthorizationAndPatch() throws IOException {
        String[] preflight = {
            "Origin",
            "http://a.example",
            "Access-Control-Request-Method",
            "PATCH",
            "Access-Control-Request-Headers",
            "authorization"
        };
        RawResponse response = send("OPTIONS", "/.tus/.uploads/1", "", preflight);
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.headers())
                .hasEntrySatisfying(
                        "access-control-allow-methods",
                        methods -> assertThat(methods).contains("PATCH"))
                .hasEntrySatisfying(
                        "access-control-allow-headers",
                        headers -> assertThat(headers).contains("Authorization"));
    }

    @Test
    void tusConcatenationRejectsUploadsThatAreNotPartial() throws IOException {
        String upload = send("POST", "/.tus/regular", "", "Tus-Resumable", "1.0.0", "Upload-Length", "1")
                .headers()
                .get("location");

        RawResponse response =
                send("POST", "/.tus/joined", "", "Tus-Resumable", "1.0.0", "Upload-Concat", "final;" + upload);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("is not a partial upload");
    }

    @Test
    void tusConcatenationRequiresATokenForEveryPart() throws Exception {
        String key = "0123456789abcdef0123456789abcdef";
        Server secured = cluster.filer(
                "secured",
                config -> config.withSecurity(
                        new SecuritySettings(TokenSettings.NONE, new TokenSettings(key, 60, "", 60), List.of())));
        String address = secured.address().http();
        String alice = bearerToken(key, "/alice");
        String part = RawHttpClient.send(
                        address,
                        "POST",
                        "/.tus/alice/part",
                        Map.of(
                                "Tus-Resumable",
                                "1.0.0",
                                "Authorization",
                                alice,
                                "Upload-Concat",
                                "partial",
                                "Upload-Length",
                                "0"),
                        new byte[0])
                .headers()
                .get("location");
        Map<String, String> headers =
                new LinkedHashMap<>(Map.of("Tus-Resumable", "1.0.0", "Upload-Concat", "final;" + part));

        headers.put("Authorization", bearerToken(key, "/eve"));
        assertThat(RawHttpClient.send(address, "POST", "/.tus/eve/file", headers, new byte[0])
                        .status())
                .isEqualTo(401);
        headers.put("Authorization", alice);
        assertThat(RawHttpClient.send(address, "POST", "/.tus/alice/file", headers, new byte[0])
                        .status())
                .isEqualTo(201);
    }

    @Test
    void restrictedTokenReadsSnapshotsOnlyWithItsClaim() throws Exception {
        String key = "0123456789abcdef0123456789abcdef";
        Server secured = cluster.filer(
                "snapshots",
                config -> config.withSecurity(new SecuritySettings(
                        TokenSettings.NONE, new TokenSettings("", 60, key, 60), List.of("127.0.0.0/8"))));
        String address = secured.address().http();
        for (String path : List.of("/d/own/file", "/d/other/file", "/d/own/.snapshot/real"))
            RawHttpClient.send(address, "PUT", path, Map.of(), new byte[1]);
        try (ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
                RpcChannels channels = new RpcChannels(runtime.rpc())) {
            RecoveryGrpc.newBlockingStub(channels.to(secured.address()))
                    .createSnapshot(
                            SnapshotName.newBuilder().setPath("/d").setName("s").build());
        }
        Map<String, String> plain = Map.of("Authorization", bearerToken(key, "/d"));
        Map<String, String> claimed = Map.of(
                "Authorization", signed(key, "{\"allowed_prefixes\":[\"/d/own\"],\"allowed_snapshots\":[\"/\"]}"));

        assertThat(RawHttpClient.send(address, "GET", "/d/own/.snapshot/real", plain, new byte[0])
                        .status())
                .isEqualTo(200);
        assertThat(RawHttpClient.send(address, "GET", "/d/.snapshot/s/own/file", plain, new byte[0])
                        .status())
                .isEqualTo(401);
        assertThat(RawHttpClient.send(address, "GET", "/d/.snapshot/s/own/file", claimed, new byte[0])
                        .status())
                .isEqualTo(200);
        assertThat(RawHttpClient.send(address, "GET", "/d/.snapshot/s/other/file", claimed, new byte[0])
                        .status())
                .isEqualTo(401);
    }

    private static String bearerToken(String key, String allowedPrefix) throws GeneralSecurityException {
        return signed(key, "{\"allowed_prefixes\":[\"" + allowedPrefix + "\"]}");
    }

    private static String signed(String key, String claims) throws GeneralSecurityException {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();

        String unsigned = base64.encodeToString("{\"alg\":\"HS256\",\"typ\":\"JWT\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(UTF_8));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(UTF_8), "HmacSHA256"));
        return "Bearer " + unsigned + "." + base64.encodeToString(mac.doFinal(unsigned.getBytes(UTF_8)));
    }
}
