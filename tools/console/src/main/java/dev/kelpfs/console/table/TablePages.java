package dev.kelpfs.console.table;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.PublicEndpoint;
import dev.kelpfs.console.bucket.UserStorage;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;

/**
 * Lists table buckets and their tables, and shows a table's schema and snapshots. The pages read the catalog from the
 * filer, without its policies, so only administrators can use them.
 */
public final class TablePages {
    private static final int PAGE_SIZE = 200;
    private static final int MAX_METADATA_BYTES = 64 << 20;

    private final TableCatalog catalog;
    private final UserStorage storage;
    private final PublicEndpoint endpoint;
    private final Optional<Integer> catalogPort;

    /**
     * Creates the pages.
     *
     * @param catalogPort overrides the port that the S3 gateway reports for its Iceberg REST catalog; 0 for none
     */
    public TablePages(
            TableCatalog catalog, UserStorage storage, PublicEndpoint endpoint, Optional<Integer> catalogPort) {
        this.catalog = catalog;
        this.storage = storage;
        this.endpoint = endpoint;
        this.catalogPort = catalogPort;
    }

    public List<Page> all() {
        return List.of(page("tables", this::list), page("table", this::show));
    }

    private static Page page(String path, Page.Handler handler) {
        return new Page(path, session -> session.identity().isAdministrator(), context -> {
            try {
                return handler.handle(context);
            } catch (TableException e) {
                throw new HttpException(404, String.valueOf(e.getMessage()));
            }
        });
    }

    private Response list(PageContext context) throws IOException {
        List<String> buckets = names(catalog.buckets(NameRange.ALL, TableCatalog.ALL));
        String bucket = chosen(context, "bucket", buckets);
        List<String> namespaces = bucket.isEmpty()
                ? List.of()
                : names(catalog.namespaces(catalog.bucket(bucket).name(), NameRange.ALL, TableCatalog.ALL));
        String namespace = chosen(context, "namespace", namespaces);
        List<TableEntry> found = namespace.isEmpty()
                ? List.of()
                : catalog.tables(
                        NamespaceName.parse(bucket, namespace),
                        NameRange.after(context.parameter("after")),
                        PAGE_SIZE + 1,
                        TableEntry::isIceberg);
        List<TableEntry> shown = found.subList(0, Math.min(PAGE_SIZE, found.size()));
        int port = bucket.isEmpty() ? 0 : catalogPort.orElseGet(() -> boundPort(context, bucket));
        Map<String, String> snippets = port == 0 ? Map.of() : ConnectionSnippets.of(endpoint.of(context), port, bucket);
        return context.show(
                "Tables",
                "s3tables.bucket -list",
                TEMPLATES.tableList(
                        buckets,
                        bucket,
                        namespaces,
                        namespace,
                        shown,
                        found.size() > PAGE_SIZE ? shown.getLast().name() : "",
                        snippets));
    }

    /** Returns the port of the S3 gateway's catalog, or 0 if it runs without one. */
    private int boundPort(PageContext context, String bucket) {
        return storage.call(s3 -> s3.headBucket(
                        request -> request.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))))
                .sdkHttpResponse()
                .firstMatchingHeader(TableCatalog.PORT_HEADER)
                .map(Integer::valueOf)
                .orElse(0);
    }

    private static List<String> names(List<CatalogEntry> entries) {
        return entries.stream().map(CatalogEntry::name).toList();
    }

    /** Returns a parameter, or else the first choice, or else an empty string. */
    private static String chosen(PageContext context, String parameter, List<String> choices) {
        return context.parameter(parameter).isEmpty() && !choices.isEmpty()
                ? choices.getFirst()
                : context.parameter(parameter);
    }

    private Response show(PageContext context) throws IOException {
        TableName name = NamespaceName.parse(
                        context.requiredParameter("bucket"), context.requiredParameter("namespace"))
                .table(context.requiredParameter("name"));
        TableEntry table = catalog.require(name, TableKind.TABLE);
        return context.show(
                name.toString(),
                PageContext.command("s3tables.table -get -bucket=", name.bucket())
                        + PageContext.command(" -namespace=", name.namespace().toString())
                        + PageContext.command(" -name=", name.name()),
                TEMPLATES.tableDetails(table, TableSummary.of(metadata(context, table))));
    }

    /** Returns the table's metadata file, or its definition if it has none yet. */
    private JsonNode metadata(PageContext context, TableEntry table) throws IOException {
        Optional<String> key = TableLocations.keyOf(table.id().bucket(), table.metadataLocation());
        if (key.isEmpty()) return table.definition();
        try (InputStream stored = storage.call(
                        s3 -> s3.getObject(request -> request.bucket(table.id().bucket())
                                .key(key.get())
                                .overrideConfiguration(UserStorage.as(context.session()))));
                InputStream in = TableLocations.isCompressed(key.get()) ? new GZIPInputStream(stored) : stored) {
            return JsonTree.object(new String(in.readNBytes(MAX_METADATA_BYTES), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IOException(table.metadataLocation() + " is malformed, or too large to show", e);
        }
    }
}
