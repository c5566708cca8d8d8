package dev.kelpfs.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.s3.table.CatalogSettings;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.rest.RESTCatalog;
import org.junit.jupiter.api.Test;

/** Commits, the protection of referenced files, and maintenance. */
class CommitsIT extends CatalogTestBase {
    @Test
    void repeatedCommitSucceedsOnceAlsoAfterLaterCommits() {
        Table table = create("orders");
        String request = appendRequest(table, "orders", upload(table, "a"));
        rest.send("POST", TABLES + "/orders", request).expect(200);
        append(catalog.loadTable(id("orders")), "b");

        rest.send("POST", TABLES + "/orders", request).expect(200);
        rest.send("POST", "v1/lake/transactions/commit", transaction(request)).expect(204);

        assertThat(metadata(table).snapshots()).hasSize(2);
    }

    @Test
    void commitOfSeveralTablesAppliesAllOrNone() throws IOException {
        Table orders = create("orders");
        Table items = create("items");
        String first = appendRequest(orders, "orders", upload(orders, "a"));
        DataFile lost = upload(items, "lost");
        String broken = appendRequest(items, "items", lost);
        // The missing file is only found by the transaction that also moves the first table's pointer.
        s3.send("DELETE", target(lost.location())).expect(204);

        assertError(
                rest.send("POST", "v1/lake/transactions/commit", transaction(first, broken)),
                400,
                "BadRequestException");
        assertThat(metadata(orders).snapshots()).isEmpty();
        assertThat(cluster.files
                        .list(cluster.path(orders.location() + "/metadata"))
                        .toList())
                .filteredOn(file -> file.getName().endsWith(".json"))
                .hasSize(1);

        String both = transaction(first, appendRequest(items, "items", upload(items, "b")));
        rest.send("POST", "v1/lake/transactions/commit", both).expect(204);
        rest.send("POST", "v1/lake/transactions/commit", both).expect(204);
        assertThat(metadata(orders).snapshots()).hasSize(1);
        assertThat(metadata(items).snapshots()).hasSize(1);
    }

    @Test
    void concurrentWritersThroughTwoGatewaysLoseNoCommit() throws Exception {
        catalog.createTable(
                id("orders"),
                SCHEMA,
                PartitionSpec.unpartitioned(),
                Map.of("commit.retry.num-retries", "200", "commit.retry.max-wait-ms", "200"));
        List<Callable<Void>> writers = IntStream.range(0, 4)
                .<Callable<Void>>mapToObj(writer -> () -> {
                    try (RESTCatalog own = CatalogCluster.connect(
                            writer % 2 == 0 ? cluster.local : cluster.remote, "own", "admin", Map.of())) {
                        for (int i = 0; i < 3; i++) append(own.loadTable(id("orders")), writer + "-" + i);
                    }
                    return null;
                })
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Void> writer : threads.invokeAll(writers)) writer.get();
        }

        assertThat(catalog.loadTable(id("orders")).newScan().planFiles()).hasSize(12);
    }

    @Test
    void noProtocolDeletesOrReplacesAReferencedFile() throws IOException {
        Table table = create("orders");
        String data = append(table, "a").location();
        Snapshot snapshot = table.currentSnapshot();
        // Replacing an object's attributes must not take its mark away.
        assertThat(s3.copyOntoItself(target(data)).status()).isEqualTo(200);

        for (String url : List.of(
                data,
                snapshot.manifestListLocation(),
                snapshot.allManifests(table.io()).getFirst().path(),
                metadata(table).metadataFileLocation())) {
            assertThat(s3.send("DELETE", target(url)).expect(403).text()).contains("in use by an Iceberg table");
            s3.send("PUT", target(url), "other").expect(403);
            EntryPath path = cluster.path(url);
            assertThatThrownBy(() -> cluster.files.delete(path)).isInstanceOf(FilerException.class);
            assertThatThrownBy(() -> cluster.files.rename(path, path.parent().child("moved")))
                    .isInstanceOf(FilerException.class);
        }
        for (String url : List.of(
                table.location() + "/data",
                table.location(),
                "s3://lake/sales/orders",
                "s3://lake/sales",
                "s3://lake")) {
            EntryPath path = cluster.path(url);
            assertThatThrownBy(() -> cluster.files.change(List.of(path), changes -> {
                        changes.delete(path);
                        return path;
                    }))
                    .hasMessageContaining("in use by an Iceberg table");
        }
        s3.send("DELETE", "lake").expect(403);
        s3.send("PUT", "lake?versioning", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>")
                .expect(403);
        s3.send("DELETE", target(upload(table, "uncommitted").location())).expect(204);
    }

    @Test
    void metadataFilesAreProtectedUntilTheyLeaveTheLog() {
        Table table = create("orders");
        List<String> log = new ArrayList<>();
        for (String max : List.of("5", "4", "1")) {
            log.add(metadata(table).metadataFileLocation());
            table.updateProperties()
                    .set("write.metadata.previous-versions-max", max)
                    .commit();
        }

        assertThat(log.stream().map(url -> s3.send("DELETE", target(url)).status()))
                .containsExactly(204, 204, 403);
    }

    @Test
    void largeCommitProtectsAllItsFiles() {
        Table table = create("orders");
        List<DataFile> files =
                IntStream.range(0, 70).mapToObj(i -> upload(table, "f" + i)).toList();
        AppendFiles append = table.newAppend();
        files.forEach(append::appendFile);
        append.commit();

        for (DataFile file : files) s3.send("DELETE", target(file.location())).expect(403);
    }

    @Test
    void clientDeletesTheFilesOfTheSnapshotsThatItExpires() throws IOException {
        Table table = create("orders");
        DataFile kept = append(table, "kept");
        DataFile removed = append(table, "removed");
        table.newDelete().deleteFile(removed).commit();
        s3.send("DELETE", target(removed.location())).expect(403);
        append(table, "later");

        table.expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();

        assertThat(cluster.exists(removed.location())).isFalse();
        s3.send("DELETE", target(kept.location())).expect(403);
        assertThat(table.newScan().planFiles()).hasSize(2);
    }

    @Test
    void dropDeletesNothingAndPurgeOnlyWhatTheMetadataNames() throws IOException {
        Table old = create("orders");
        DataFile named = append(old, "a");
        DataFile unnamed = upload(old, "b");
        catalog.renameTable(id("orders"), id("archive"));
        Table newer = create("orders");
        DataFile foreign = append(newer, "a");
        catalog.loadTable(id("archive")).newFastAppend().appendFile(foreign).commit();

        catalog.dropTable(id("orders"), false);
        catalog.dropTable(id("archive"), true);

        assertThat(cluster.exists(named.location())).isFalse();
        assertThat(cluster.exists(old.location() + "/metadata")).isFalse();
        assertThat(cluster.exists(unnamed.location())).isTrue();
        assertThat(cluster.exists(foreign.location())).isTrue();
        s3.send("DELETE", target(foreign.location())).expect(204);
    }

    @Test
    void tableSurvivesFolderMarkersAndWorksInAnEncryptedBucket() {
        s3.send("PUT", "lake/sales/orders/").expect(200);
        s3.send(
                        "PUT",
                        "lake?encryption",
                        "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>"
                                + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
                .expect(200);
        try {
            DataFile file = append(create("orders"), "a");
            s3.send("DELETE", "lake/sales/orders/").expect(204);

            new SignedClient(CatalogCluster.catalogUrl(cluster.local), "s3tables", "admin")
                    .send("GET", TABLES + "/orders")
                    .expect(200);
            s3.send("DELETE", target(file.location())).expect(403);
        } finally {
            s3.send("DELETE", "lake?encryption").expect(204);
        }
    }

    @Test
    void opensATableOfSeaweedFsInPlaceAndProtectsItFromTheFirstCommit() throws IOException {
        Table source = catalog.buildTable(id("source"), SCHEMA)
                .withLocation("s3://lake/sales/orders")
                .create();
        DataFile old = append(source, "old");
        String file = "s3://lake/sales/orders/metadata/v2.metadata.json";
        s3.send(
                        "PUT",
                        target(file),
                        TableMetadataParser.toJson(metadata(source)).getBytes(StandardCharsets.UTF_8))
                .expect(200);
        catalog.dropTable(id("source"), false);
        edit(cluster.path(old.location()), entry -> entry.removeExtended(TableAttributes.REFERENCE));
        describeAsSeaweedFs(
                "orders", "'metadataVersion': 2, 'metadataLocation': '" + file + "', 'metadata': {'fullMetadata': {}}");
        describeAsSeaweedFs(
                "empty",
                "'metadata': {'iceberg': {'schema': {'fields': [{'name': 'id', 'type': 'long', 'required': true}]}}}");

        Table table = catalog.loadTable(id("orders"));
        append(table, "new");

        assertThat(table.newScan().planFiles()).hasSize(2);
        s3.send("DELETE", target(old.location())).expect(403);
        assertThat(catalog.loadTable(id("empty")).schema().asStruct()).isEqualTo(SCHEMA.asStruct());
        assertThat(jobStatus("orders", "icebergSnapshotManagement")).isEqualTo("Disabled");
        assertThat(jobStatus("orders", "icebergUnreferencedFileRemoval")).isEqualTo("Disabled");
    }

    private static void describeAsSeaweedFs(String name, String fields) throws IOException {
        String json = "{'name': '" + name + "', 'namespace': 'sales', 'format': 'ICEBERG', 'ownerAccountId': 'admin',"
                + " 'createdAt': '2026-01-02T03:04:05.123456789Z', 'versionToken': '" + "0a".repeat(16) + "', " + fields
                + "}";
        edit(
                cluster.path("s3://lake/sales/" + name),
                entry -> entry.putExtended("s3tables.metadata", ByteString.copyFromUtf8(json.replace('\'', '"'))));
    }

    private static void edit(EntryPath path, UnaryOperator<Entry.Builder> edit) throws IOException {
        cluster.files.change(List.of(path), changes -> {
            Entry.Builder entry = changes.find(path)
                    .map(Entry::toBuilder)
                    .orElseGet(() -> NewEntries.of(EntryMode.DIRECTORY | 0755, Instant.now()));
            changes.put(path, edit.apply(entry).build());
            return path;
        });
    }

    @Test
    void maintenanceRemovesOnlyOldUnreferencedFilesOfManagedTables() throws IOException {
        Table table = create("orders");
        DataFile kept = append(table, "kept");
        DataFile replaced = append(table, "replaced");
        table.newDelete().deleteFile(replaced).commit();
        for (int i = 0; i < 5; i++) append(table, "more" + i);
        DataFile orphan = upload(table, "orphan");
        DataFile recent = upload(table, "recent");
        Duration later = Duration.ofDays(8);
        edit(cluster.path(recent.location()), entry -> {
            entry.getAttributesBuilder().setMtime(Instant.now().plus(later).getEpochSecond());
            return entry;
        });
        Table chosen = catalog.buildTable(id("chosen"), SCHEMA)
                .withLocation("s3://lake/shared/place")
                .create();
        DataFile unrelated = upload(chosen, "unrelated");
        Table dropped = create("dropped");
        DataFile ofRegistered = upload(dropped, "orphan");
        String metadataFile = metadata(dropped).metadataFileLocation();
        catalog.dropTable(id("dropped"), false);
        catalog.registerTable(id("a-registered"), metadataFile);
        Table gone = create("gone");
        DataFile ofDropped = append(gone, "a");
        catalog.dropTable(id("gone"), false);
        catalog.buildTable(id("b-reused"), SCHEMA).withLocation(gone.location()).create();

        CatalogSettings often = new CatalogSettings("", Duration.ofHours(1), "", Duration.ofMillis(100));
        S3Server future = cluster.startGateway(config -> config.with(S3Config.CATALOG, often), later);
        try {
            // Tables are maintained in name order, so the others have been passed by then.
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(jobStatus("orders", "icebergUnreferencedFileRemoval"))
                            .isEqualTo("Successful"));
            assertThat(metadata(table).snapshots()).hasSize(5);
            assertThat(cluster.exists(replaced.location())).isFalse();
            assertThat(cluster.exists(orphan.location())).isFalse();
            for (DataFile file : List.of(kept, recent, unrelated, ofRegistered, ofDropped))
                assertThat(cluster.exists(file.location())).as(file.location()).isTrue();
            assertThat(catalog.loadTable(id("orders")).newScan().planFiles()).hasSize(6);

            aws.send(
                            "PUT",
                            "tables/" + ARN + "/sales/a-registered/maintenance/icebergSnapshotManagement",
                            "{'value': {'status': 'enabled'}}")
                    .expect(204);
            await().atMost(Duration.ofMinutes(2)).until(() -> !cluster.exists(ofRegistered.location()));
        } finally {
            future.close();
        }
    }

    @Test
    void registeringOverATableTurnsItsMaintenanceOff() {
        Table table = create("orders");
        table.updateProperties().set("a", "b").commit();
        assertThat(jobStatus("orders", "icebergSnapshotManagement")).isEqualTo("Not_Yet_Run");

        catalog.registerTable(id("orders"), metadata(table).metadataFileLocation(), true);

        assertThat(jobStatus("orders", "icebergSnapshotManagement")).isEqualTo("Disabled");
    }

    private String jobStatus(String table, String job) {
        return aws.send("GET", "tables/" + ARN + "/sales/" + table + "/maintenance-job-status")
                .expect(200)
                .json()
                .at("/status/" + job + "/status")
                .asString();
    }
}
