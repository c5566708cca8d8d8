package dev.kelpfs.iceberg.rest;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.route.Router;
import dev.kelpfs.iceberg.table.Author;
import dev.kelpfs.iceberg.table.TableChange;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.rest.RESTRequest;
import org.apache.iceberg.rest.RESTSerializers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An authenticated request to an existing table bucket.
 *
 * @param variables the variable segments of the path
 */
record RestCall(Request request, byte[] body, Map<String, String> variables, TableAccess.InBucket access) {
    /** Separates the levels of a namespace in a URL. */
    static final String SEPARATOR = "\u001f";

    private static final int MAX_PAGE_SIZE = 1000;

    /** Iceberg's request classes need Jackson 2. */
    private static final ObjectMapper REQUESTS = new ObjectMapper()
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);

    static {
        RESTSerializers.registerAll(REQUESTS);
    }

    /** Handles the requests of one route. */
    @FunctionalInterface
    interface Handler {
        Response handle(RestCall call) throws IOException;
    }

    /** Parses and validates the body. */
    <T extends RESTRequest> T parse(Class<T> type) {
        T parsed = parseOnly(type);
        return TableChange.checked(() -> {
            parsed.validate();
            return parsed;
        });
    }

    <T extends RESTRequest> T parseOnly(Class<T> type) {
        return TableChange.checked(() -> {
            try {
                T parsed = REQUESTS.readValue(body, type);
                if (parsed == null) throw Reason.INVALID.failure("Invalid request body: expected an object");
                return parsed;
            } catch (IOException e) {
                throw Reason.INVALID.failure("Invalid request body: "
                        + (e instanceof JacksonException json ? json.getOriginalMessage() : e.getMessage()));
            }
        });
    }

    String account() {
        return access.caller().account();
    }

    Author author() {
        return access;
    }

    NamespaceName namespace() {
        return namespace(variables.getOrDefault("namespace", ""));
    }

    NamespaceName namespace(String joined) {
        return new NamespaceName(access.bucket(), joined.isEmpty() ? List.of() : List.of(joined.split(SEPARATOR, -1)));
    }

    NamespaceName namespace(Namespace sent) {
        return new NamespaceName(access.bucket(), List.of(sent.levels()));
    }

    /** Returns the table or view in the path. */
    TableName table() {
        return namespace().table(variables.getOrDefault("table", variables.getOrDefault("view", "")));
    }

    TableName table(TableIdentifier sent) {
        return namespace(sent.namespace()).table(sent.name());
    }

    /** Returns the name after which a listing continues, or an empty string. */
    String pageToken() {
        return request.parameter("pageToken").orElse("");
    }

    /** Returns the number of items to list. The protocol allows paging only for clients that send a token. */
    int pageSize() {
        return request.parameter("pageToken").isPresent()
                ? Router.pageSize(request, "pageSize", MAX_PAGE_SIZE)
                : TableCatalog.ALL - 1;
    }

    /**
     * Returns one page of a listing.
     *
     * @param found the items, with one more than the page size if the listing continues
     */
    <T> Response page(String member, List<T> found, Function<T, JsonNode> json, Function<T, String> token) {
        ObjectNode page = object();
        page.putArray(member).addAll(found.stream().limit(pageSize()).map(json).toList());
        if (found.size() > pageSize()) page.put("next-page-token", token.apply(found.get(pageSize() - 1)));
        return ok(page);
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static ObjectNode object(Map<String, String> texts) {
        ObjectNode object = object();
        texts.forEach(object::put);
        return object;
    }

    static ArrayNode array(Collection<String> texts) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        return array;
    }

    static Response ok(JsonNode json) {
        return Response.json(200, json.toString());
    }

    static Response noContent() {
        return Response.of(204);
    }
}
