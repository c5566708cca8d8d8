package dev.kelpfs.iceberg;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.view.ViewCatalogTests;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Runs Iceberg's own tests of a catalog's views, through a gateway that is not in the filer's process. */
class ViewCompatibilityIT extends ViewCatalogTests<RESTCatalog> {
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
            catalog = CatalogCluster.connect(
                    cluster.remote,
                    "kelp",
                    "admin",
                    Map.of(
                            "view-default.key1", "catalog-default-key1",
                            "view-default.key2", "catalog-default-key2",
                            "view-default.key3", "catalog-default-key3",
                            "view-override.key3", "catalog-override-key3",
                            "view-override.key4", "catalog-override-key4"));
            clients.add(catalog);
        }
        return catalog;
    }

    @Override
    protected Catalog tableCatalog() {
        return catalog();
    }

    @Override
    protected String viewLocation(String... paths) {
        return "s3://lake/chosen/views/" + String.join("/", paths);
    }
}
