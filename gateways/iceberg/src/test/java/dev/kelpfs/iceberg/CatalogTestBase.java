package dev.kelpfs.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.tables.NamespaceName;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.UpdateRequirements;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequestParser;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test an empty namespace {@code sales} and Iceberg's client, through the gateway with a remote filer. */
abstract class CatalogTestBase {
    static final Schema SCHEMA = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    static final NamespaceName SALES = new NamespaceName(CatalogCluster.BUCKET, List.of("sales"));
    static final String TABLES = "v1/lake/namespaces/sales/tables";
    static final String ARN = "arn%3Aaws%3As3tables%3Aus-east-1%3Aadmin%3Abucket%2Flake";

    static CatalogCluster cluster;

    RESTCatalog catalog;
    SignedClient rest;
    SignedClient s3;
    SignedClient aws;

    @BeforeAll
    static void start() throws IOException {
        cluster = new CatalogCluster();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void connect() {
        catalog = CatalogCluster.connect(cluster.remote, "kelp", "admin", Map.of());
        catalog.createNamespace(Namespace.of("sales"));
        rest = rest("admin");
        s3 = new SignedClient(CatalogCluster.s3Url(cluster.local), "s3", "admin");
        aws = new SignedClient(CatalogCluster.s3Url(cluster.remote), "s3tables", "admin");
    }

    @AfterEach
    void clear() throws IOException {
        catalog.close();
        cluster.clear();
    }

    static SignedClient rest(String user) {
        return new SignedClient(CatalogCluster.catalogUrl(cluster.remote), "execute-api", user);
    }

    static TableIdentifier id(String name) {
        return TableIdentifier.of("sales", name);
    }

    static String target(String url) {
        return url.substring("s3://".length());
    }

    Table create(String name) {
        return catalog.createTable(id(name), SCHEMA);
    }

    static TableMetadata metadata(Table table) {
        return ((HasTableOperations) table).operations().refresh();
    }

    /** Uploads a data file into a table's location. */
    DataFile upload(Table table, String name) {
        String url = table.location() + "/data/" + name + ".parquet";
        s3.send("PUT", target(url), "rows").expect(200);
        return DataFiles.builder(table.spec())
                .withPath(url)
                .withFileSizeInBytes(4)
                .withRecordCount(1)
                .build();
    }

    DataFile append(Table table, String name) {
        DataFile file = upload(table, name);
        table.newFastAppend().appendFile(file).commit();
        return file;
    }

    /** Writes the manifests of an append, and returns the request that would commit it. */
    static String appendRequest(Table table, String name, DataFile file) {
        TableMetadata base = metadata(table);
        Snapshot snapshot = table.newFastAppend().appendFile(file).apply();
        List<MetadataUpdate> updates = TableMetadata.buildFrom(base)
                .setBranchSnapshot(snapshot, "main")
                .build()
                .changes();
        return UpdateTableRequestParser.toJson(
                UpdateTableRequest.create(id(name), UpdateRequirements.forUpdateTable(base, updates), updates));
    }

    static String transaction(String... changes) {
        return "{'table-changes': [" + String.join(",", changes) + "]}";
    }

    static Reply post(String path, String form) {
        return Reply.to(HttpRequest.newBuilder(URI.create(CatalogCluster.catalogUrl(cluster.local) + path))
                .POST(BodyPublishers.ofString(form)));
    }

    static void assertError(Reply reply, int status, String type) {
        assertThat(reply.status() + " " + reply.json().at("/error/type").asString(""))
                .as(reply.text())
                .isEqualTo(status + " " + type);
    }
}
