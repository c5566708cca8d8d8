package dev.kelpfs.iceberg.rest;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.table.TableChange;
import dev.kelpfs.iceberg.table.Views;
import dev.kelpfs.iceberg.table.Views.LoadedView;
import dev.kelpfs.tables.TableException;
import java.io.IOException;
import java.util.function.BiConsumer;
import org.apache.iceberg.rest.requests.CreateViewRequest;
import org.apache.iceberg.rest.requests.RegisterViewRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import org.apache.iceberg.view.ViewMetadataParser;

/** The routes that read or write the metadata of views. They need the same permissions as tables. Thread-safe. */
record ViewRoutes(Views views) {
    void addTo(BiConsumer<String, RestCall.Handler> routes) {
        routes.accept("POST namespaces/{namespace}/views", this::create);
        routes.accept("POST namespaces/{namespace}/register-view", this::register);
        routes.accept("GET namespaces/{namespace}/views/{view}", this::load);
        routes.accept("POST namespaces/{namespace}/views/{view}", this::commit);
    }

    private Response create(RestCall call) throws IOException {
        call.access().require(TableAction.CREATE_TABLE, call.namespace());
        CreateViewRequest request = call.parse(CreateViewRequest.class);
        try {
            return describe(views.create(call.namespace().table(request.name()), request, call.author()));
        } catch (TableException e) {
            if (e.reason() != TableException.Reason.INVALID) throw e;
            // Iceberg's client leaves the validation of a definition to the server, and its callers expect this type.
            return RestCatalog.error(400, "IllegalArgumentException", String.valueOf(e.getMessage()));
        }
    }

    private Response register(RestCall call) throws IOException {
        call.access().require(TableAction.CREATE_TABLE, call.namespace());
        RegisterViewRequest request = call.parse(RegisterViewRequest.class);
        return describe(
                views.register(call.namespace().table(request.name()), request.metadataLocation(), call.author()));
    }

    private Response load(RestCall call) throws IOException {
        call.access().require(TableAction.GET_TABLE_DATA, call.table());
        return describe(views.load(call.table()));
    }

    private Response commit(RestCall call) throws IOException {
        call.access().requireCommit(call.table());
        UpdateTableRequest request = call.parse(UpdateTableRequest.class);
        return describe(
                views.commit(new TableChange(call.table(), request.requirements(), request.updates()), call.author()));
    }

    private static Response describe(LoadedView view) {
        return Response.json(
                200,
                JsonObject.of(json -> json.put("metadata-location", view.entry().metadataLocation())
                        .raw("metadata", ViewMetadataParser.toJson(view.metadata()))));
    }
}
