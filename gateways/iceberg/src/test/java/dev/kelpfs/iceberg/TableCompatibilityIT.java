package dev.kelpfs.iceberg;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.CatalogTests;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.rest.RESTCatalog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Iceberg's own tests of a catalog's tables and namespaces. */
class TableCompatibilityIT extends CatalogTests<RESTCatalog> {
    private static CatalogCluster cluster;

    private final List<RESTCatalog> clients = new ArrayList<>();
    private RESTCatalog catalog;

    @BeforeAll
    static void start() throws IOException {
        cluster = new CatalogCluster();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @AfterEach
    void clear() throws IOException {
        for (RESTCatalog client : clients) client.close();
        cluster.clear();
    }

    @Override
    protected boolean requiresNamespaceCreate() {
        return true;
    }

    @Override
    protected boolean supportsServerSideRetry() {
        return true;
    }

    @Override
    protected RESTCatalog catalog() {
        if (catalog == null) {
            catalog = initCatalog(
                    "kelp",
                    Map.of(
                            "table-default.default-key1", "catalog-default-key1",
                            "table-default.default-key2", "catalog-default-key2",
                            "table-default.override-key3", "catalog-default-key3",
                            "table-override.override-key3", "catalog-override-key3",
                            "table-override.override-key4", "catalog-override-key4"));
        }
        return catalog;
    }

    @Override
    protected RESTCatalog initCatalog(String name, Map<String, String> properties) {
        clients.add(CatalogCluster.connect(cluster.local, name, "admin", properties));
        return clients.getLast();
    }

    @Test
    @Override
    @Disabled("moves the metadata file on the local disk")
    public void testLoadTableWithMissingMetadataFile(@TempDir Path directory) {}

    @Test
    @Override
    public void testCompleteReplaceTransaction() {
        useOwnKey();
        super.testCompleteReplaceTransaction();
    }

    @Test
    @Override
    public void testCompleteCreateOrReplaceTransactionReplace() {
        useOwnKey();
        super.testCompleteCreateOrReplaceTransactionReplace();
    }

    /** For tests that write to a new location before they commit it, which vended credentials cannot cover. */
    private void useOwnKey() {
        catalog = initCatalog(
                "kelp",
                Map.of(
                        "header.X-Iceberg-Access-Delegation",
                        "none",
                        "s3.access-key-id",
                        "admin",
                        "s3.secret-access-key",
                        CatalogCluster.SECRET));
    }

    @Override
    protected String baseTableLocation(TableIdentifier table) {
        return "s3://lake/chosen/" + table.namespace() + "/" + table.name();
    }

    @Override
    protected boolean supportsNestedNamespaces() {
        return true;
    }

    @Override
    protected boolean supportsNamesWithSlashes() {
        return false;
    }

    @Override
    protected boolean supportsNamesWithDot() {
        return false;
    }
}
