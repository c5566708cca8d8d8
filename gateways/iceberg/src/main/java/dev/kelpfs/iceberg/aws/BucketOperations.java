package dev.kelpfs.iceberg.aws;

import static dev.kelpfs.iceberg.aws.AwsCall.object;

import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableArn;
import dev.kelpfs.tables.TableCatalog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The operations on table buckets and namespaces. Thread-safe. */
record BucketOperations(TableCatalog catalog) {
    void addTo(Operations all) {
        all.query("PUT /buckets", TableAction.CREATE_TABLE_BUCKET, this::createBucket);
        all.query("GET /buckets", TableAction.LIST_TABLE_BUCKETS, this::listBuckets);
        all.query("GET /buckets/{tableBucketARN}", TableAction.GET_TABLE_BUCKET, this::getBucket);
        all.command("DELETE /buckets/{tableBucketARN}", TableAction.DELETE_TABLE_BUCKET, 204, this::deleteBucket);
        all.query("PUT /namespaces/{tableBucketARN}", TableAction.CREATE_NAMESPACE, this::createNamespace);
        all.query("GET /namespaces/{tableBucketARN}", TableAction.LIST_NAMESPACES, this::listNamespaces);
        all.query("GET /namespaces/{tableBucketARN}/{namespace}", TableAction.GET_NAMESPACE, this::getNamespace);
        all.command(
                "DELETE /namespaces/{tableBucketARN}/{namespace}",
                TableAction.DELETE_NAMESPACE,
                204,
                this::deleteNamespace);
    }

    private JsonNode createBucket(AwsCall call) throws IOException {
        String name = call.required("name");
        TableAccess.InBucket access = call.permissions().inNew(call.caller(), name);
        access.require(TableAction.CREATE_TABLE_BUCKET);
        if (!call.tags().isEmpty()) access.require(TableAction.TAG_RESOURCE);
        call.requireDefaultStorage();
        catalog.createBucket(name, call.caller().account(), call.tags());
        return object().put("arn", access.arn(TableArn.of(name)));
    }

    /** Lists the buckets on which the caller has this action. */
    private JsonNode listBuckets(AwsCall call) throws IOException {
        List<CatalogEntry> visible = catalog.buckets(call.range(), TableCatalog.ALL).stream()
                .filter(bucket -> !call.parameter("type").equals("aws")
                        && call.permissions().in(call.caller(), bucket).allows(TableAction.LIST_TABLE_BUCKETS))
                .toList();
        return AwsCall.page(
                "tableBuckets",
                visible,
                call.pageSize("maxBuckets"),
                BucketOperations::describeBucket,
                CatalogEntry::name);
    }

    private JsonNode getBucket(AwsCall call) throws IOException {
        return describeBucket(
                catalog.bucket(call.require(TableAction.GET_TABLE_BUCKET).bucket()));
    }

    private static JsonNode describeBucket(CatalogEntry bucket) {
        return object().put("arn", TableArn.of(bucket.name()).text(bucket.owner()))
                .put("name", bucket.name())
                .put("ownerAccountId", bucket.owner())
                .put("createdAt", bucket.createdAt())
                .put("type", "customer");
    }

    private void deleteBucket(AwsCall call) throws IOException {
        catalog.deleteBucket(call.require(TableAction.DELETE_TABLE_BUCKET).bucket());
    }

    private JsonNode createNamespace(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.access();
        String joined = call.body()
                .path("namespace")
                .valueStream()
                .map(level -> level.asString(""))
                .collect(Collectors.joining("."));
        NamespaceName name = NamespaceName.parse(access.bucket(), joined);
        access.require(TableAction.CREATE_NAMESPACE, name);
        catalog.createNamespace(name, call.caller().account(), Map.of());
        return object().put("tableBucketARN", access.arn(TableArn.of(access.bucket())))
                .set("namespace", AwsCall.json(name));
    }

    private JsonNode listNamespaces(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.access();
        access.require(TableAction.LIST_NAMESPACES);
        int size = call.pageSize("maxNamespaces");
        List<CatalogEntry> found = catalog.namespaces(access.bucket(), call.range(), size + 1);
        return AwsCall.page("namespaces", found, size, BucketOperations::describeNamespace, CatalogEntry::name);
    }

    private JsonNode getNamespace(AwsCall call) throws IOException {
        call.require(TableAction.GET_NAMESPACE);
        return describeNamespace(catalog.namespace(call.namespace()));
    }

    private static JsonNode describeNamespace(CatalogEntry namespace) {
        ObjectNode json = object().put("createdAt", namespace.createdAt())
                .put("createdBy", namespace.owner())
                .put("ownerAccountId", namespace.owner());
        json.putArray("namespace").add(namespace.name());
        return json;
    }

    private void deleteNamespace(AwsCall call) throws IOException {
        call.require(TableAction.DELETE_NAMESPACE);
        catalog.deleteNamespace(call.namespace());
    }
}
