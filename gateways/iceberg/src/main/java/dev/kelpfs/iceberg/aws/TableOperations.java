package dev.kelpfs.iceberg.aws;

import static dev.kelpfs.iceberg.aws.AwsCall.object;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.table.LoadedTable;
import dev.kelpfs.iceberg.table.TableDefinition;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableArn;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The operations on tables. Thread-safe. */
record TableOperations(TableCatalog catalog, Tables tables) {
    /** The path template of a table. */
    static final String TABLE = "/tables/{tableBucketARN}/{namespace}/{name}";

    void addTo(Operations all) {
        all.query("PUT /tables/{tableBucketARN}/{namespace}", TableAction.CREATE_TABLE, this::create);
        all.query("GET /tables/{tableBucketARN}", TableAction.LIST_TABLES, this::list);
        all.query("GET /get-table", TableAction.GET_TABLE, this::get);
        all.query("GET " + TABLE, TableAction.GET_TABLE, this::get);
        all.command("DELETE " + TABLE, TableAction.DELETE_TABLE, 204, this::delete);
        all.command("PUT " + TABLE + "/rename", TableAction.RENAME_TABLE, 204, this::rename);
        all.query("GET " + TABLE + "/metadata-location", TableAction.GET_TABLE_METADATA_LOCATION, this::getLocation);
        all.query("PUT " + TABLE + "/metadata-location", TableAction.UPDATE_TABLE_METADATA_LOCATION, this::putLocation);
    }

    private JsonNode create(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.CREATE_TABLE);
        TableName name = call.namespace().table(call.required("name"));
        if (!call.tags().isEmpty()) access.require(TableAction.TAG_RESOURCE, name);
        if (!call.required("format").equals("ICEBERG"))
            throw Reason.INVALID.failure("Expected the format ICEBERG, got " + call.required("format"));
        call.requireDefaultStorage();
        JsonNode definition = call.body().path("metadata").path("iceberg");
        TableEntry entry = definition.isMissingNode()
                ? catalog.pointers().declare(name, call.caller().account(), definition, call.tags())
                : tables.create(name, TableDefinition.parse(definition), access, call.tags())
                        .entry();
        return object().put("tableARN", access.arn(TableArn.of(name))).put("versionToken", entry.versionToken());
    }

    /** Lists the tables of one namespace or of all. A token is the last table's namespace and name. */
    private JsonNode list(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.LIST_TABLES);
        int size = call.pageSize("maxTables");
        String[] token = (call.parameter("continuationToken") + "/").split("/", -1);
        List<CatalogEntry> namespaces = call.parameter("namespace").isEmpty()
                ? catalog.namespaces(access.bucket(), new NameRange(token[0], true, ""), TableCatalog.ALL)
                : List.of(catalog.namespace(call.namespace()));
        List<TableEntry> found = new ArrayList<>();
        for (CatalogEntry namespace : namespaces) {
            if (found.size() > size) break;
            NameRange range =
                    new NameRange(namespace.name().equals(token[0]) ? token[1] : "", false, call.parameter("prefix"));
            found.addAll(catalog.tables(
                    NamespaceName.parse(access.bucket(), namespace.name()),
                    TableKind.TABLE,
                    range,
                    size + 1 - found.size()));
        }
        return AwsCall.page(
                "tables",
                found,
                size,
                table -> summary(access, table),
                table -> table.id().namespace() + "/" + table.name());
    }

    private static ObjectNode summary(TableAccess.InBucket access, TableEntry table) {
        return object().put("name", table.name())
                .put("type", "customer")
                .put("tableARN", access.arn(TableArn.of(table.id())))
                .put("createdAt", table.createdAt())
                .put("modifiedAt", table.modifiedAt())
                .set("namespace", AwsCall.json(table.id().namespace()));
    }

    private JsonNode get(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.GET_TABLE);
        ObjectNode location = location(call.table());
        TableEntry table = catalog.require(call.table(), TableKind.TABLE);
        return summary(access, table)
                .put("createdBy", table.owner())
                .put("modifiedBy", table.owner())
                .put("ownerAccountId", table.owner())
                .put("format", "ICEBERG")
                .setAll(location);
    }

    private JsonNode getLocation(AwsCall call) throws IOException {
        call.require(TableAction.GET_TABLE_METADATA_LOCATION);
        return location(call.table());
    }

    private ObjectNode location(TableName name) throws IOException {
        TableEntry entry = catalog.require(name, TableKind.TABLE);
        if (entry.metadataLocation().isEmpty() && entry.definition().isMissingNode()) {
            return object().put("versionToken", entry.versionToken())
                    .put("warehouseLocation", TableLocations.url(name.bucket(), entry.reservedLocation()));
        }
        LoadedTable table = tables.load(name);
        return object().put("versionToken", table.entry().versionToken())
                .put("metadataLocation", table.entry().metadataLocation())
                .put("warehouseLocation", table.metadata().location());
    }

    private JsonNode putLocation(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.UPDATE_TABLE_METADATA_LOCATION);
        TableEntry table = tables.moveTo(
                        call.table(), call.required("versionToken"), call.required("metadataLocation"), access)
                .entry();
        return object().put("name", table.name())
                .put("tableARN", access.arn(TableArn.of(table.id())))
                .put("versionToken", table.versionToken())
                .put("metadataLocation", table.metadataLocation())
                .set("namespace", AwsCall.json(table.id().namespace()));
    }

    /** Deletes the table with its files, as in AWS. */
    private void delete(AwsCall call) throws IOException {
        call.require(TableAction.DELETE_TABLE);
        tables.drop(TableKind.TABLE, call.table(), true, call.request().parameter("versionToken"));
    }

    private void rename(AwsCall call) throws IOException {
        TableName from = call.table();
        TableName to = call.optional("newNamespaceName")
                .map(joined -> NamespaceName.parse(from.bucket(), joined))
                .orElse(from.namespace())
                .table(call.optional("newName").orElse(from.name()));
        call.access().requireRename(from, to);
        tables.rename(TableKind.TABLE, from, to, call.optional("versionToken"));
    }
}
