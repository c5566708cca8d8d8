package dev.kelpfs.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.kelpfs.compaction.Rows;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.s3.table.CatalogSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.Test;

/** Compaction as a maintenance job of a gateway that has the plug-in. */
class CompactionIT extends CatalogTestBase {
    private Table withSmallFiles(String name) throws IOException {
        Table table = catalog.createTable(
                id(name), Rows.SCHEMA, PartitionSpec.unpartitioned(), Map.of("commit.retry.num-retries", "20"));
        Rows.appendFive(table, "north", 0);
        return table;
    }

    private void configure(String table, String value, int status) {
        aws.send(
                        "PUT",
                        "tables/" + ARN + "/sales/" + table + "/maintenance/icebergCompaction",
                        "{'value': " + value + "}")
                .expect(status);
    }

    private String status(String table) {
        return aws.send("GET", "tables/" + ARN + "/sales/" + table + "/maintenance-job-status")
                .expect(200)
                .json()
                .at("/status/icebergCompaction")
                .toString();
    }

    private void awaitFiles(Table table, String name, int max) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(
                        () -> assertThat(Rows.files(table)).as(status(name)).hasSizeLessThanOrEqualTo(max));
    }

    @Test
    void compactsTheTablesThatKelpCreatedAndOthersOnceEnabled() throws IOException {
        String metadataFile = metadata(withSmallFiles("dropped")).metadataFileLocation();
        catalog.dropTable(id("dropped"), false);
        Table registered = catalog.registerTable(id("a-registered"), metadataFile);
        Table disabled = withSmallFiles("b-disabled");
        configure("b-disabled", "{'status': 'disabled'}", 204);
        configure("b-disabled", "{'settings': {'icebergCompaction': {'strategy': 'sort'}}}", 501);
        Table orders = withSmallFiles("orders");
        Rows.append(orders, "north", 20, 60_000);
        List<String> replaced = Rows.files(orders);
        List<String> rows = Rows.of(orders);

        CatalogSettings often = new CatalogSettings("", Duration.ofHours(1), "", Duration.ofMillis(300));
        S3Server gateway = cluster.startGateway(config -> config.with(S3Config.CATALOG, often), Duration.ZERO);
        try {
            // Tables are maintained in name order, so the others have been passed by then.
            awaitFiles(orders, "orders", 1);

            assertThat(Rows.of(orders)).isEqualTo(rows);
            s3.send("DELETE", target(Rows.files(orders).getFirst())).expect(403);
            s3.send("DELETE", target(replaced.getFirst())).expect(403);
            assertThat(Rows.files(disabled)).hasSize(5);
            assertThat(Rows.files(registered)).hasSize(5);
            assertThat(status("a-registered")).contains("Disabled");

            configure(
                    "a-registered",
                    "{'settings': {'icebergCompaction': {'targetFileSizeMB': 64, 'strategy': 'binpack'}}}",
                    204);
            for (long id = 20; id < 28; id++) Rows.append(registered, "north", id, id + 1);
            awaitFiles(registered, "a-registered", 4);
            assertThat(Rows.of(registered)).hasSize(28).doesNotHaveDuplicates();
        } finally {
            gateway.close();
        }
    }
}
