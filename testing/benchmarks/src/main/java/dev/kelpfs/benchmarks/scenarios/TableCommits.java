package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.UpdateRequirements;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequestParser;
import tools.jackson.databind.JsonNode;

/** The time that the Iceberg catalog takes for the commit of one appended file, with a long and a short history. */
final class TableCommits implements Scenario {
    private static final int FEW_SNAPSHOTS = 10;
    private static final int COMMITS_PER_ROUND = 9;
    private static final String TABLES = "lake/namespaces/bench/tables";
    private static final String SCHEMA = """
            {"type": "struct", "fields": [{"id": 1, "name": "id", "type": "long", "required": true}]}""";

    private final int snapshots;

    TableCommits(Options options) {
        snapshots = options.number("snapshots", 1000, FEW_SNAPSHOTS, 100_000);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Catalog catalog = new Catalog(run.workspace());
        RemoteTable old = catalog.create("old", snapshots);
        AtomicInteger rounds = new AtomicInteger();
        run.eachRound(() -> {
            RemoteTable young = catalog.create("young" + rounds.incrementAndGet(), FEW_SNAPSHOTS);
            String baseline = "commit with " + FEW_SNAPSHOTS + " snapshots";
            run.record(baseline, Unit.MILLISECONDS, young.medianMillis());
            run.record("commit with a history of " + snapshots, Unit.MILLISECONDS, old.medianMillis())
                    .relativeTo(baseline)
                    .atMost(3);
        });
    }

    private static final class Catalog {
        private final Workspace workspace;
        private final InetSocketAddress s3;
        private final PresignedUrls urls;
        private final HttpClient http;
        private final String base;
        private String token = "";

        Catalog(Workspace workspace) throws Exception {
            this.workspace = workspace;
            this.s3 = workspace.reserve();
            int port = workspace.reserve().getPort();
            Servers.BlobStore store = Servers.combined(
                    workspace,
                    "-s3",
                    "-s3.port=" + s3.getPort(),
                    "-s3.port.iceberg=" + port,
                    "-filer.port=" + workspace.reserve().getPort(),
                    "-tableBucket=lake");
            this.urls = S3Objects.createBucket(workspace, store.awaitOpen(s3), "/ready");
            this.http = workspace.own(
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
            this.base = "http://" + Workspace.HOST + ":" + port + "/v1/";
            String login = "grant_type=client_credentials&client_id=" + Servers.ACCESS_KEY + "&client_secret="
                    + Servers.SECRET_KEY;
            token = json(post("oauth/tokens", login)).get("access_token").asString();
            post("lake/namespaces", "{\"namespace\": [\"bench\"]}");
        }

        RemoteTable create(String name, int snapshots) throws Exception {
            JsonNode created = json(post(TABLES, "{\"name\": \"" + name + "\", \"schema\": " + SCHEMA + "}"));
            RemoteTable table = new RemoteTable(
                    this,
                    name,
                    TableMetadataParser.fromJson(created.get("metadata").toString()));
            for (int i = 0; i < snapshots; i++) table.append();
            return table;
        }

        byte[] post(String path, String body) throws IOException, InterruptedException {
            HttpResponse<byte[]> response = http.send(
                    HttpRequest.newBuilder(URI.create(base + path))
                            .header("Authorization", "Bearer " + token)
                            .timeout(Workspace.STARTUP_TIMEOUT)
                            .POST(BodyPublishers.ofString(body))
                            .build(),
                    BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) throw new IOException(path + ": " + json(response.body()));
            return response.body();
        }

        void upload(String url, byte[] content) throws Exception {
            workspace.http().put(s3, urls.target("PUT", url.substring("s3:/".length())), content);
        }

        private static JsonNode json(byte[] body) {
            return JsonTree.object(new String(body, StandardCharsets.UTF_8));
        }
    }

    /** Lets Iceberg prepare each append in memory, so that the request can be timed apart from the client's own work. */
    private static final class RemoteTable extends StaticTableOperations {
        private final Catalog catalog;
        private final String name;
        private final Set<String> uploaded = new HashSet<>();
        private TableMetadata current;

        RemoteTable(Catalog catalog, String name, TableMetadata metadata) {
            super(metadata, new InMemoryFileIO(), null);
            this.catalog = catalog;
            this.name = name;
            this.current = metadata;
        }

        @Override
        public TableMetadata current() {
            return current;
        }

        @Override
        public String metadataFileLocation(String file) {
            return current.location() + "/metadata/" + file;
        }

        double medianMillis() throws Exception {
            double[] seconds = new double[COMMITS_PER_ROUND];
            for (int i = 0; i < seconds.length; i++) seconds[i] = append();
            Arrays.sort(seconds);
            return 1000 * seconds[seconds.length / 2];
        }

        /** Appends one file, and returns the seconds that the commit request took. */
        double append() throws Exception {
            String data = current.location() + "/data/" + current.snapshots().size() + ".parquet";
            catalog.upload(data, new byte[1]);
            Snapshot snapshot = new BaseTable(this, name)
                    .newAppend()
                    .appendFile(DataFiles.builder(current.spec())
                            .withPath(data)
                            .withFileSizeInBytes(1)
                            .withRecordCount(1)
                            .build())
                    .apply();
            upload(snapshot.manifestListLocation());
            for (ManifestFile manifest : snapshot.allManifests(io())) upload(manifest.path());
            TableMetadata next = TableMetadata.buildFrom(current)
                    .setBranchSnapshot(snapshot, "main")
                    .build();
            String request = UpdateTableRequestParser.toJson(
                    new UpdateTableRequest(UpdateRequirements.forUpdateTable(current, next.changes()), next.changes()));
            current = TableMetadata.buildFrom(next).discardChanges().build();
            return Run.seconds(() -> catalog.post(TABLES + "/" + name, request));
        }

        private void upload(String url) throws Exception {
            if (!uploaded.add(url)) return;
            try (InputStream in = io().newInputFile(url).newStream()) {
                catalog.upload(url, in.readAllBytes());
            }
        }
    }
}
