package dev.kelpfs.filer.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.AssignVolumeResponse;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that request options are either honored, or the request is rejected without side effects. */
class RequestOptionsIT {
    private static final String FORM = "multipart/form-data; boundary=m";

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static Server filer;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("request-options");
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

    private static CreateEntryResponse create(String name, UnaryOperator<Entry.Builder> what) {
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty())) {
            Entry.Builder entry = Entry.newBuilder()
                    .setName(name)
                    .setAttributes(FuseAttributes.newBuilder()
                            .setFileMode(0644)
                            .setCrtime(1_700_000_000)
                            .setMtime(1_700_000_000));
            return SeaweedFilerGrpc.newBlockingStub(channels.to(filer.address()))
                    .createEntry(CreateEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setEntry(what.apply(entry))
                            .build());
        }
    }

    private static String read(String path) throws IOException {
        RawResponse response = send("GET", path, "");
        assertThat(response.status()).as("%s: %s", path, response.text()).isEqualTo(200);
        return response.text();
    }

    /**
     * Regression test: the TTL counted from the creation of the overwritten file, so the new file expired immediately.
     */
    @Test
    void overwriteRestartsTtl() throws IOException {
        create("old", entry -> entry);
        create("old-target", entry -> entry);
        assertThat(send("PUT", "/old?ttl=1d", "new").status()).isEqualTo(201);
        assertThat(read("/old")).isEqualTo("new");
        assertThat(send("POST", "/old-target?cp.from=/old&overwrite=true", "").status())
                .isEqualTo(204);
        assertThat(read("/old-target")).isEqualTo("new");
        create(
                "without-time",
                entry -> entry.setAttributes(
                        FuseAttributes.newBuilder().setFileMode(0644).setTtlSec(3600)));
        assertThat(send("GET", "/without-time", "").status()).isEqualTo(200);
        assertThat(send("PUT", "/long?ttl=137y", "x").status()).isEqualTo(400);
    }

    /** If a delete marker or an old version expired, an earlier state would reappear. */
    @Test
    void ttlRulesSkipVersionedBuckets() throws IOException {
        String rules = "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/buckets/kept/\", \"ttl\": \"1h\"},"
                + " {\"locationPrefix\": \"/buckets/usual/\", \"ttl\": \"1h\"}]}";
        assertThat(send("POST", "/buckets/kept/", "", "Seaweed-X-Amz-Versioning", "Enabled")
                        .status())
                .isEqualTo(201);
        assertThat(send("PUT", "/buckets/usual/old", "x").status()).isEqualTo(201);
        cluster.setRules(filer, rules);
        for (String path : List.of("/buckets/kept/new", "/buckets/usual/old", "/buckets/usual/new")) {
            assertThat(send("PUT", path, "x").status()).isEqualTo(201);
        }
        cluster.setRules(filer, "{}");
        assertThat(read("/buckets/kept/new?metadata=true")).contains("\"TtlSec\":0,");
        assertThat(read("/buckets/usual/old?metadata=true")).contains("\"TtlSec\":0,");
        assertThat(read("/buckets/usual/new?metadata=true")).contains("\"TtlSec\":3600,");
    }

    /** Regression test: copied data kept the source's TTL even when the copy kept the entry of a file without a TTL. */
    @Test
    void copiedDataTakesTtlOfEntry() throws IOException {
        assertThat(send("PUT", "/short?ttl=3m", "short").status()).isEqualTo(201);
        assertThat(send("PUT", "/kept", "kept").status()).isEqualTo(201);
        assertThat(send("POST", "/kept?cp.from=/short&overwrite=true&dataOnly=true", "")
                        .status())
                .isEqualTo(204);
        String entry = read("/kept?metadata=true");
        assertThat(entry).contains("\"TtlSec\":0,");
        String volume = entry.replaceAll("(?s).*\"file_id\":\"(\\d+),.*", "$1");
        assertThat(read("/short?metadata=true")).doesNotContain("\"file_id\":\"" + volume + ",");
    }

    @Test
    void preconditionsApplyToAllMutations() throws IOException {
        for (String name : List.of("/c", "/d"))
            assertThat(send("PUT", name, name).status()).isEqualTo(201);
        String[] another = {"If-Match", "\"another\""};
        assertThat(send("DELETE", "/c", "", another).status()).isEqualTo(412);
        assertThat(send("PUT", "/c?tagging", "", "If-Match", "\"another\"", "Seaweed-A", "1")
                        .status())
                .isEqualTo(412);
        assertThat(send("DELETE", "/c?tagging", "", another).status()).isEqualTo(412);
        for (String from : List.of("mv.from", "cp.from")) {
            assertThat(send("POST", "/c?overwrite=true&" + from + "=/d", "", "If-None-Match", "*")
                            .status())
                    .as(from)
                    .isEqualTo(412);
        }
        assertThat(send("POST", "/c?mv.from=/d&overwrite=false", "").status()).isEqualTo(409);
        assertThat(send("PUT", "/c?overwrite=false", "x").status()).isEqualTo(409);
        assertThat(read("/c") + read("/d")).isEqualTo("/c/d");
        String tag = send("HEAD", "/c", "").headers().get("etag");
        assertThat(send("DELETE", "/c", "", "If-Match", tag).status()).isEqualTo(204);
        assertThat(send("GET", "/c", "").status()).isEqualTo(404);
    }

    @Test
    void rejectsIneffectiveOptions() throws IOException {
        assertThat(send("PUT", "/p/f", "whole", "Seaweed-A", "1").status()).isEqualTo(201);
        for (String wrong : List.of(
                "PUT /p/f?TTL=1d",
                "PUT /p/f?data_center=a",
                "PUT /p/f?ttl=1d&ttl=2d",
                "PUT /p/f?op=Append",
                "PUT /p/f?op=truncate",
                "PUT /p/f?saveInside=yes",
                "PUT /p/f?maxMB=-1",
                "PUT /p/f?op=append&ttl=1d",
                "PUT /p/f?op=append&mode=600",
                "PUT /p/f?dataOnly=true",
                "PUT /p/f?tagging",
                "POST /p/g?cp.from=/p/f&ttl=1d",
                "POST /p/g?cp.from=/p/f&overwrite=maybe",
                "POST /p/g?mv.from=/p/f&collection=a",
                "POST /p/g?mv.from=/p/f&cp.from=/p/f",
                "POST /p/d/?ttl=1d",
                "DELETE /p?Recursive=true",
                "DELETE /p?recursive=yes",
                "DELETE /p/f?skipChunkDeletion=yes")) {
            RawResponse response =
                    send(wrong.substring(0, wrong.indexOf(' ')), wrong.substring(wrong.indexOf(' ') + 1), "");
            assertThat(response.status()).as("%s: %s", wrong, response.text()).isEqualTo(400);
        }
        assertThat(send("PUT", "/p/f", "rest", "Content-Range", "bytes 5-8/9").text())
                .contains("?offset=");
        assertThat(send("PUT", "/p/f?op=append", "rest", "Content-Encoding", "gzip")
                        .status())
                .isEqualTo(400);
        String field = "--m\r\nContent-Disposition: form-data; name=\"ttl\"\r\n\r\n1d\r\n"
                + "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"f\"\r\n\r\nA\r\n--m--\r\n";
        assertThat(send("POST", "/p/f", field, "Content-Type", FORM).text()).contains("?ttl=");
        assertThat(read("/p/f")).isEqualTo("whole");
        assertThat(send("DELETE", "/p/f?tagging=a", "").status()).isEqualTo(202);
        assertThat(send("GET", "/p/f", "").headers()).doesNotContainKey("seaweed-a");
        assertThat(send("DELETE", "/p", "").status()).isEqualTo(500);
        assertThat(send("DELETE", "/p?recursive=1", "").status()).isEqualTo(204);
        assertThat(send("GET", "/p/f", "").status()).isEqualTo(404);
    }

    /** S3 clients may store both {@code a} and {@code a/b}. */
    @Test
    void fileWithChildRemainsReadable() throws IOException {
        assertThat(send("PUT", "/both", "outer").status()).isEqualTo(201);
        assertThat(send("PUT", "/both/inner", "inner").status()).isEqualTo(201);
        assertThat(read("/both") + read("/both/inner")).isEqualTo("outerinner");
        assertThat(read("/both/")).contains("inner</a>");
        assertThat(send("GET", "/both", "", "Accept", "application/json").text())
                .contains("\"/both/inner\"");
    }

    @Test
    void impossibleRequestsDoNotReportSuccess() throws IOException {
        assertThat(send("DELETE", "/", "").status()).isEqualTo(400);
        assertThat(send("DELETE", "/?recursive=true", "").status()).isEqualTo(400);
        String file = "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"%s\"\r\n\r\n%s\r\n";
        String twice = file.formatted("x/same", "A") + file.formatted("y/same", "B") + "--m--\r\n";
        assertThat(send("POST", "/forms/", twice, "Content-Type", FORM).text()).contains("two files named same");
        assertThat(read("/forms/same")).isEqualTo("A");
        assertThat(send("PUT", "/plain.gz", "plain", "Content-Encoding", "gzip").status())
                .isEqualTo(400);
        assertThat(send("GET", "/plain.gz", "").status()).isEqualTo(404);
        assertThat(send("PUT", "/empty.gz", "", "Content-Encoding", "gzip").status())
                .isEqualTo(201);
    }

    @Test
    void alwaysCreatesParentDirectory() throws IOException {
        assertThat(send("PUT", "/nowhere/f?skipCheckParentDir=true", "x").status())
                .isEqualTo(201);
        assertThat(read("/nowhere/f")).isEqualTo("x");
        assertThat(send("GET", "/nowhere", "").status()).isEqualTo(200);
    }

    /** Without its remote content, a modified or copied file would start with zeros. */
    @Test
    void remoteOnlyFileIsNotModifiedWithoutContent() throws IOException {
        create(
                "remote",
                entry -> entry.setRemoteEntry(RemoteEntry.newBuilder()
                        .setStorageName("gone")
                        .setRemoteSize(100)
                        .setRemoteETag("e")
                        .setRemoteMtime(1_700_000_000)));
        assertThat(send("PUT", "/remote?op=append", "end").status()).isEqualTo(500);
        assertThat(send("PUT", "/remote?offset=5", "part").status()).isEqualTo(500);
        assertThat(send("POST", "/copy-of-remote?cp.from=/remote", "").status()).isEqualTo(500);
        assertThat(send("GET", "/copy-of-remote", "").status()).isEqualTo(404);
        assertThat(read("/remote?metadata=true")).doesNotContain("\"chunks\"");
    }

    @Test
    void rejectsChunkWithInvalidFileId() throws IOException {
        CreateEntryResponse rejected = create(
                "no-data",
                entry -> entry.addChunks(
                        FileChunk.newBuilder().setFileId("nonsense").setSize(5)));
        assertThat(rejected.getError()).contains("nonsense", "3,01637037d6");
        assertThat(send("GET", "/no-data", "").status()).isEqualTo(404);
    }

    /**
     * Regression test: a file there was treated as a bucket, so its name was rejected or it got a dedicated collection
     * that was never deleted.
     */
    @Test
    void fileInBucketsDirectoryIsNotBucket() throws IOException {
        assertThat(send("PUT", "/buckets/README.txt", "about").status()).isEqualTo(201);
        assertThat(read("/buckets/README.txt")).isEqualTo("about");
        assertThat(send("POST", "/buckets/NOTES?mv.from=/buckets/README.txt", "")
                        .status())
                .isEqualTo(204);
        assertThat(read("/buckets/NOTES")).isEqualTo("about");
        assertThat(send("PUT", "/buckets/NOTES/f", "x").status())
                .as("a file under it would turn it into a bucket")
                .isEqualTo(400);
        assertThat(send("POST", "/plain/", "").status()).isEqualTo(201);
        assertThat(send("POST", "/buckets/plain?mv.from=/plain", "").status()).isEqualTo(400);
        try (Stream<Path> volumes = Files.list(directory.resolve("data"))) {
            assertThat(volumes.map(Path::toString))
                    .noneMatch(name -> name.contains("README") || name.contains("NOTES"));
        }
        assertThat(send("PUT", "/buckets/photos/f", "x").status()).isEqualTo(201);
        assertThat(collectionFor("/buckets/photos/g")).isEqualTo("photos");
        assertThat(collectionFor("/buckets/photos"))
                .as("the target directory, as filer.copy sends it")
                .isEqualTo("photos");
        assertThat(collectionFor("/buckets/letters/"))
                .as("a bucket that does not exist yet")
                .isEqualTo("letters");
        assertThat(collectionFor("/buckets/README.txt")).isEmpty();
        assertThat(collectionFor("seaweedfs://localhost:8888/buckets/photos/h"))
                .as("as sent by the SeaweedFS Hadoop client")
                .isEqualTo("photos");
    }

    private static String collectionFor(String path) throws IOException {
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty())) {
            AssignVolumeResponse assignment = SeaweedFilerGrpc.newBlockingStub(channels.to(filer.address()))
                    .assignVolume(AssignVolumeRequest.newBuilder().setPath(path).build());
            assertThat(assignment.getError()).isEmpty();
            return assignment.getCollection();
        }
    }

    /** Regression test: volumes were created for the data before the bucket name was rejected. */
    @Test
    void invalidBucketNameAllocatesNoVolumes() throws IOException {
        assertThat(send("PUT", "/source", "x").status()).isEqualTo(201);
        String form = "--m\r\nContent-Disposition: form-data; name=\"f\"; filename=\"f\"\r\n\r\nA\r\n--m--\r\n";
        assertThat(send("PUT", "/buckets/Fresh/f", "x").text()).contains("Fresh", "lowercase letters");
        for (RawResponse rejected : List.of(
                send("PUT", "/buckets/Fresh/f", "x"),
                send("POST", "/buckets/Fresh/", form, "Content-Type", FORM),
                send("POST", "/buckets/Fresh/f?cp.from=/source", ""),
                send("POST", "/.tus/buckets/Fresh/f", "", "Tus-Resumable", "1.0.0", "Upload-Length", "1"))) {
            assertThat(rejected.status()).as(rejected.text()).isEqualTo(400);
        }
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty())) {
            assertThat(SeaweedFilerGrpc.newBlockingStub(channels.to(filer.address()))
                            .assignVolume(AssignVolumeRequest.newBuilder()
                                    .setPath("/buckets/Fresh/f")
                                    .build())
                            .getError())
                    .contains("Fresh");
        }
        try (Stream<Path> volumes = Files.list(directory.resolve("data"))) {
            assertThat(volumes.map(Path::toString)).noneMatch(name -> name.contains("Fresh"));
        }
    }

    /** The headers of a resumable upload are stored with the file. */
    @Test
    void resumableUploadKeepsHeaders() throws IOException {
        String[] create = {
            "Tus-Resumable",
            "1.0.0",
            "Upload-Length",
            "1",
            "Content-Type",
            TusHeaders.CONTENT_TYPE,
            "Seaweed-Owner",
            "me"
        };
        assertThat(send("POST", "/.tus/resumed", "x", create).status()).isEqualTo(201);
        assertThat(send("GET", "/resumed", "").headers()).containsEntry("seaweed-owner", "me");
        assertThat(send("POST", "/.tus/resumed?ttl=1d", "x", create).status()).isEqualTo(400);
        assertThat(send(
                                "POST",
                                "/.tus/resumed",
                                "x",
                                "Tus-Resumable",
                                "1.0.0",
                                "Upload-Length",
                                "1",
                                "If-None-Match",
                                "*")
                        .status())
                .isEqualTo(400);
    }

    /** Regression test: S3 kept serving the latest version, so data written around the gateway was lost. */
    @Test
    void changesToVersionedObjectsAddVersions() throws IOException {
        assertThat(send("POST", "/buckets/versioned/", "", "Seaweed-X-Amz-Versioning", "Enabled")
                        .status())
                .isEqualTo(201);
        assertThat(send("POST", "/buckets/versioned/object.versions/", "").status())
                .isEqualTo(403);
        assertThat(send("PUT", "/buckets/versioned/other", "x").status()).isEqualTo(201);
        for (String change : List.of(
                "PUT ",
                "DELETE ",
                "POST ?cp.from=/buckets/versioned/other",
                "POST ?mv.from=/buckets/versioned/other")) {
            String target = change.replaceFirst("\\w+ ", "/buckets/versioned/object");
            RawResponse response = send(change.substring(0, change.indexOf(' ')), target, "");
            assertThat(response.status()).as("%s: %s", change, response.text()).isBetween(201, 204);
        }
        assertThat(read("/buckets/versioned/object")).isEqualTo("x");
        String type = "application/x-www-form-urlencoded";
        for (String form : List.of("do=rename&name=object&to=other", "do=delete&name=other"))
            assertThat(send("POST", "/buckets/versioned/?page", form, "Content-Type", type)
                            .status())
                    .isEqualTo(303);
        List<Entry> versions = new ArrayList<>();
        cluster.files()
                .namespace()
                .list(EntryPath.parse("/buckets/versioned/object.versions"), NameRange.ALL, versions::add);
        assertThat(versions).hasSize(5);
        assertThat(send("GET", "/buckets/versioned/other", "").status()).isEqualTo(404);
    }
}
