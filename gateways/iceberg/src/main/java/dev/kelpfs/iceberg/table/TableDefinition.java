package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableException.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.SortOrderParser;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a client specifies of a new table.
 *
 * @param location empty to let the catalog generate one
 */
public record TableDefinition(
        Schema schema, PartitionSpec spec, SortOrder order, Optional<String> location, Map<String, String> properties) {
    /** Parses the {@code IcebergMetadata} structure of the S3 Tables API. */
    public static TableDefinition parse(JsonNode iceberg) {
        return TableChange.checked(() -> {
            Schema schema = schema(iceberg);
            Map<String, String> properties = new HashMap<>();
            iceberg.path("properties")
                    .properties()
                    .forEach(each ->
                            properties.put(each.getKey(), each.getValue().asString()));
            PartitionSpec spec = iceberg.get("partitionSpec") instanceof ObjectNode sent
                    ? PartitionSpecParser.fromJson(
                            schema, withId(sent, "spec-id").toString())
                    : PartitionSpec.unpartitioned();
            SortOrder order = iceberg.has("writeOrder")
                    ? SortOrderParser.fromJson(schema, iceberg.get("writeOrder").toString())
                    : SortOrder.unsorted();
            return new TableDefinition(schema, spec, order, Optional.empty(), properties);
        });
    }

    private static ObjectNode withId(ObjectNode sent, String name) {
        return sent.has(name) ? sent : sent.deepCopy().put(name, 0);
    }

    private static Schema schema(JsonNode iceberg) {
        if (iceberg.has("schemaV2"))
            return SchemaParser.fromJson(iceberg.get("schemaV2").toString());
        List<Types.NestedField> columns = new ArrayList<>();
        for (JsonNode field : iceberg.path("schema").path("fields")) {
            columns.add(Types.NestedField.builder()
                    .withId(field.path("id").asInt(columns.size() + 1))
                    .withName(field.required("name").asString())
                    .ofType(Types.fromTypeName(field.required("type").asString()))
                    .isOptional(!field.path("required").asBoolean(false))
                    .build());
        }
        if (columns.isEmpty()) throw Reason.INVALID.failure("Expected a schema with at least one field");
        return new Schema(columns);
    }

    TableMetadata toMetadata(String defaultLocation) {
        return TableChange.checked(() -> TableChange.requireSupported(
                TableMetadata.newTableMetadata(schema, spec, order, location.orElse(defaultLocation), properties)));
    }
}
