package dev.kelpfs.iceberg.rest;

import static dev.kelpfs.iceberg.rest.RestCall.array;
import static dev.kelpfs.iceberg.rest.RestCall.noContent;
import static dev.kelpfs.iceberg.rest.RestCall.object;
import static dev.kelpfs.iceberg.rest.RestCall.ok;

import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableLocations;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.iceberg.exceptions.UnprocessableEntityException;
import org.apache.iceberg.rest.requests.CreateNamespaceRequest;
import org.apache.iceberg.rest.requests.UpdateNamespacePropertiesRequest;
import tools.jackson.databind.node.ObjectNode;

/** The routes for namespaces. Thread-safe. */
record NamespaceRoutes(TableCatalog catalog) {
    void addTo(BiConsumer<String, RestCall.Handler> routes) {
        routes.accept("GET namespaces", this::list);
        routes.accept("POST namespaces", this::create);
        routes.accept("GET namespaces/{namespace}", call -> describe(call.namespace(), load(call)));
        routes.accept("HEAD namespaces/{namespace}", this::exists);
        routes.accept("DELETE namespaces/{namespace}", this::delete);
        routes.accept("POST namespaces/{namespace}/properties", this::update);
    }

    private Response list(RestCall call) throws IOException {
        call.access().require(TableAction.LIST_NAMESPACES);
        List<NamespaceName> rest =
                catalog
                        .children(call.namespace(
                                call.request().parameter("parent").orElse("")))
                        .stream()
                        .filter(name -> name.levels().getLast().compareTo(call.pageToken()) > 0)
                        .toList();
        return call.page(
                "namespaces",
                rest,
                name -> array(name.levels()),
                name -> name.levels().getLast());
    }

    private Response create(RestCall call) throws IOException {
        CreateNamespaceRequest request = call.parse(CreateNamespaceRequest.class);
        NamespaceName name = call.namespace(request.namespace());
        call.access().require(TableAction.CREATE_NAMESPACE, name);
        catalog.createNamespace(name, call.account(), request.properties());
        return describe(name, request.properties());
    }

    private Map<String, String> load(RestCall call) throws IOException {
        call.access().require(TableAction.GET_NAMESPACE, call.namespace());
        return catalog.namespace(call.namespace()).properties();
    }

    private Response exists(RestCall call) throws IOException {
        load(call);
        return noContent();
    }

    private static Response describe(NamespaceName name, Map<String, String> properties) {
        // Without a location, Trino creates a table before it writes to it, and then rejects its directory as not
        // empty.
        ObjectNode all = object().put("location", TableLocations.urlOf(name)).setAll(object(properties));
        return ok(object().set("namespace", array(name.levels())).set("properties", all));
    }

    private Response delete(RestCall call) throws IOException {
        call.access().require(TableAction.DELETE_NAMESPACE, call.namespace());
        catalog.deleteNamespace(call.namespace());
        return noContent();
    }

    private Response update(RestCall call) throws IOException {
        call.access().require(TableAction.CREATE_NAMESPACE, call.namespace());
        UpdateNamespacePropertiesRequest request = call.parseOnly(UpdateNamespacePropertiesRequest.class);
        try {
            request.validate();
        } catch (UnprocessableEntityException e) {
            return RestCatalog.error(422, "UnprocessableEntityException", String.valueOf(e.getMessage()));
        }
        Map<String, String> before = catalog.updateProperties(call.namespace(), request.updates(), request.removals());
        return ok(object().set("updated", array(request.updates().keySet()))
                .set(
                        "removed",
                        array(request.removals().stream()
                                .filter(before::containsKey)
                                .toList()))
                .set(
                        "missing",
                        array(request.removals().stream()
                                .filter(key -> !before.containsKey(key))
                                .toList())));
    }
}
