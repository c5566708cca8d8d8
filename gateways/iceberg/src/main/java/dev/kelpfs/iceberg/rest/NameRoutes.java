package dev.kelpfs.iceberg.rest;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.iceberg.rest.requests.RenameTableRequest;

/** The routes that are the same for tables and views: list, check, rename and drop. Thread-safe. */
record NameRoutes(TableCatalog catalog, Tables tables, TableKind kind) {
    void addTo(BiConsumer<String, RestCall.Handler> routes) {
        String word = kind.name().toLowerCase(Locale.ROOT);
        String all = "namespaces/{namespace}/" + word + "s";
        routes.accept("GET " + all, this::list);
        routes.accept("HEAD " + all + "/{" + word + "}", this::exists);
        routes.accept("DELETE " + all + "/{" + word + "}", this::drop);
        routes.accept("POST " + word + "s/rename", this::rename);
    }

    private Response list(RestCall call) throws IOException {
        NamespaceName namespace = call.namespace();
        call.access().require(TableAction.LIST_TABLES, namespace);
        catalog.namespace(namespace);
        return call.page(
                "identifiers",
                catalog.tables(namespace, kind, NameRange.after(call.pageToken()), call.pageSize() + 1),
                table -> RestCall.object()
                        .put("name", table.name())
                        .set("namespace", RestCall.array(namespace.levels())),
                TableEntry::name);
    }

    private Response exists(RestCall call) throws IOException {
        call.access().require(TableAction.GET_TABLE, call.table());
        catalog.require(call.table(), kind);
        return RestCall.noContent();
    }

    private Response drop(RestCall call) throws IOException {
        call.access().require(TableAction.DELETE_TABLE, call.table());
        String purge =
                call.request().parameter("purgeRequested").orElse("false").toLowerCase(Locale.ROOT);
        if (!purge.equals("true") && !purge.equals("false"))
            throw Reason.INVALID.failure("purgeRequested must be true or false, got " + purge);
        tables.drop(kind, call.table(), kind == TableKind.TABLE && purge.equals("true"), Optional.empty());
        return RestCall.noContent();
    }

    private Response rename(RestCall call) throws IOException {
        RenameTableRequest request = call.parse(RenameTableRequest.class);
        TableName from = call.table(request.source());
        TableName to = call.table(request.destination());
        call.access().requireRename(from, to);
        tables.rename(kind, from, to, Optional.empty());
        return RestCall.noContent();
    }
}
