package dev.kelpfs.iceberg.rest;

import static dev.kelpfs.iceberg.rest.RestCall.object;

import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.access.VendedCredentials;
import dev.kelpfs.iceberg.table.LoadedTable;
import dev.kelpfs.iceberg.table.TableChange;
import dev.kelpfs.iceberg.table.TableDefinition;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.rest.requests.CommitTransactionRequest;
import org.apache.iceberg.rest.requests.CreateTableRequest;
import org.apache.iceberg.rest.requests.RegisterTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import tools.jackson.databind.node.ObjectNode;

/** The routes that read or write the metadata of tables. Thread-safe. */
record TableRoutes(Tables tables, VendedCredentials credentials) {
    private static final byte[] START = "{\"metadata\":".getBytes(StandardCharsets.UTF_8);

    void addTo(BiConsumer<String, RestCall.Handler> routes) {
        routes.accept("POST namespaces/{namespace}/tables", this::create);
        routes.accept("POST namespaces/{namespace}/register", this::register);
        routes.accept("GET namespaces/{namespace}/tables/{table}", this::load);
        routes.accept("POST namespaces/{namespace}/tables/{table}", this::commit);
        routes.accept("GET namespaces/{namespace}/tables/{table}/credentials", this::renewCredentials);
        routes.accept("POST transactions/commit", this::commitAll);
    }

    private Response create(RestCall call) throws IOException {
        call.access().require(TableAction.CREATE_TABLE, call.namespace());
        CreateTableRequest request = call.parse(CreateTableRequest.class);
        TableName name = call.namespace().table(request.name());
        TableDefinition definition = TableChange.checked(() -> new TableDefinition(
                request.schema(),
                Objects.requireNonNullElse(request.spec(), PartitionSpec.unpartitioned()),
                Objects.requireNonNullElse(request.writeOrder(), SortOrder.unsorted()),
                Optional.ofNullable(request.location()).filter(location -> !location.isEmpty()),
                request.properties()));
        if (!request.stageCreate()) return describe(call, tables.create(name, definition, call.author(), Map.of()));
        Tables.Staged staged = tables.stage(name, definition, call.author());
        return withMetadata(LoadedTable.toJson(staged.metadata()), storage(call, name, staged.locations(), false));
    }

    private Response register(RestCall call) throws IOException {
        call.access().require(TableAction.CREATE_TABLE, call.namespace());
        RegisterTableRequest request = call.parse(RegisterTableRequest.class);
        TableName name = call.namespace().table(request.name());
        if (request.overwrite()) call.access().requireCommit(name);
        return describe(call, tables.register(name, request.metadataLocation(), request.overwrite(), call.author()));
    }

    private Response load(RestCall call) throws IOException {
        call.access().require(TableAction.GET_TABLE_DATA, call.table());
        String snapshots = call.request().parameter("snapshots").orElse("all").toLowerCase(Locale.ROOT);
        if (!snapshots.equals("all") && !snapshots.equals("refs"))
            throw Reason.INVALID.failure("snapshots must be all or refs, got " + snapshots);
        LoadedTable table = tables.load(call.table());
        if (snapshots.equals("all")) return describe(call, table);
        TableMetadata current = TableMetadata.buildFrom(table.metadata())
                .withMetadataLocation(table.entry().metadataLocation())
                .suppressHistoricalSnapshots()
                .build();
        return describe(call, new LoadedTable(table.entry(), current, LoadedTable.toJson(current)));
    }

    private Response renewCredentials(RestCall call) throws IOException {
        call.access().require(TableAction.GET_TABLE_DATA, call.table());
        ObjectNode storage =
                vended(call, call.table(), tables.load(call.table()).locations(), true);
        return RestCall.ok(storage.without("config"));
    }

    private Response commit(RestCall call) throws IOException {
        TableChange change = authorized(call, call.table(), call.parse(UpdateTableRequest.class));
        LoadedTable table = tables.commit(List.of(change), call.author()).getFirst();
        return withMetadata(
                table.json(), object().put("metadata-location", table.entry().metadataLocation()));
    }

    private Response commitAll(RestCall call) throws IOException {
        List<TableChange> changes = new ArrayList<>();
        for (UpdateTableRequest request :
                call.parse(CommitTransactionRequest.class).tableChanges())
            changes.add(authorized(call, call.table(request.identifier()), request));
        tables.commit(changes, call.author());
        return RestCall.noContent();
    }

    private static TableChange authorized(RestCall call, TableName name, UpdateTableRequest request)
            throws IOException {
        TableChange change = new TableChange(name, request.requirements(), request.updates());
        if (change.isCreation()) call.access().require(TableAction.CREATE_TABLE, name.namespace());
        call.access().requireCommit(name);
        return change;
    }

    private Response describe(RestCall call, LoadedTable table) throws IOException {
        ObjectNode storage = storage(call, table.entry().id(), table.locations(), true);
        return withMetadata(
                table.json(), storage.put("metadata-location", table.entry().metadataLocation()));
    }

    /** Returns how to reach a table's files: with vended credentials, unless the client requests another way. */
    private ObjectNode storage(RestCall call, TableName name, List<String> locations, boolean exists)
            throws IOException {
        boolean vends = call.request()
                .header("x-iceberg-access-delegation")
                .orElse("vended-credentials")
                .contains("vended-credentials");
        if (vends && !locations.isEmpty() && call.access().allows(TableAction.GET_TABLE_DATA, name))
            return vended(call, name, locations, exists);
        return object().set("config", object(credentials.endpoint(call.request())));
    }

    private ObjectNode vended(RestCall call, TableName name, List<String> locations, boolean exists)
            throws IOException {
        if (locations.isEmpty())
            throw Reason.INVALID.failure("The location of " + name + " is outside its table bucket");
        boolean mayWrite = call.access().allows(TableAction.PUT_TABLE_DATA, name);
        ObjectNode config =
                object(credentials.issue(call.request(), call.access().caller(), name.bucket(), locations, mayWrite));
        if (exists) {
            config.put(
                    "client.refresh-credentials-endpoint",
                    "v1/" + name.bucket() + "/namespaces/"
                            + encode(String.join(
                                    RestCall.SEPARATOR, name.namespace().levels())) + "/tables/" + encode(name.name())
                            + "/credentials");
        }
        // ClickHouse reads only config. Iceberg's Java client refreshes only if there is a single entry.
        ObjectNode storage = object().set("config", config);
        String prefix = TableLocations.url(name.bucket(), locations.size() == 1 ? locations.getFirst() : "");
        storage.putArray("storage-credentials")
                .addObject()
                .put("prefix", prefix)
                .set("config", config);
        return storage;
    }

    private static String encode(String segment) {
        return PercentCoding.encode(segment.getBytes(StandardCharsets.UTF_8), "-_.");
    }

    /** Adds metadata to other members without parsing it, because a long history makes it large. */
    private static Response withMetadata(byte[] metadata, ObjectNode members) {
        byte[] rest = ("," + members.toString().substring(1)).getBytes(StandardCharsets.UTF_8);
        return Response.of(200)
                .header("Content-Type", Response.JSON_TYPE)
                .body(Unpooled.wrappedBuffer(START, metadata, rest));
    }
}
