package dev.kelpfs.iceberg.aws;

import static dev.kelpfs.iceberg.aws.AwsCall.object;
import static dev.kelpfs.iceberg.aws.TableOperations.TABLE;

import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.table.MaintenanceJob;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The operations on the policies, tags and maintenance settings of table buckets and tables. Thread-safe. */
record SettingOperations(TableCatalog catalog) {
    private static final String BUCKET = "/buckets/{tableBucketARN}";
    private static final List<MaintenanceJob> TABLE_JOBS =
            List.of(MaintenanceJob.COMPACTION, MaintenanceJob.SNAPSHOT_EXPIRY);

    void addTo(Operations all) {
        addPolicy(
                all,
                BUCKET,
                TableAction.GET_TABLE_BUCKET_POLICY,
                TableAction.PUT_TABLE_BUCKET_POLICY,
                TableAction.DELETE_TABLE_BUCKET_POLICY);
        addPolicy(
                all,
                TABLE,
                TableAction.GET_TABLE_POLICY,
                TableAction.PUT_TABLE_POLICY,
                TableAction.DELETE_TABLE_POLICY);
        all.query("GET /tag/{resourceArn}", TableAction.LIST_TAGS_FOR_RESOURCE, this::getTags);
        all.command("POST /tag/{resourceArn}", TableAction.TAG_RESOURCE, 200, this::tag);
        all.command("DELETE /tag/{resourceArn}", TableAction.UNTAG_RESOURCE, 204, this::untag);
        all.query(
                "GET " + BUCKET + "/maintenance",
                TableAction.GET_TABLE_BUCKET_MAINTENANCE_CONFIGURATION,
                this::getBucketJobs);
        all.query("GET " + TABLE + "/maintenance", TableAction.GET_TABLE_MAINTENANCE_CONFIGURATION, this::getTableJobs);
        all.query(
                "GET " + TABLE + "/maintenance-job-status",
                TableAction.GET_TABLE_MAINTENANCE_JOB_STATUS,
                this::getStatus);
        addJob(
                all,
                BUCKET,
                TableAction.PUT_TABLE_BUCKET_MAINTENANCE_CONFIGURATION,
                List.of(MaintenanceJob.ORPHAN_REMOVAL));
        addJob(all, TABLE, TableAction.PUT_TABLE_MAINTENANCE_CONFIGURATION, TABLE_JOBS);
    }

    private void addPolicy(Operations all, String path, TableAction get, TableAction put, TableAction delete) {
        all.query("GET " + path + "/policy", get, call -> {
            call.require(get);
            return object().put("resourcePolicy", catalog.settings().policy(call.resource()));
        });
        all.command("PUT " + path + "/policy", put, 200, call -> {
            call.require(put);
            catalog.settings().putPolicy(call.resource(), call.required("resourcePolicy"));
        });
        all.command("DELETE " + path + "/policy", delete, 204, call -> {
            call.require(delete);
            catalog.settings().deletePolicy(call.resource());
        });
    }

    private JsonNode getTags(AwsCall call) throws IOException {
        call.require(TableAction.LIST_TAGS_FOR_RESOURCE);
        ObjectNode result = object();
        catalog.settings().of(call.resource()).tags().forEach(result.putObject("tags")::put);
        return result;
    }

    private void tag(AwsCall call) throws IOException {
        call.require(TableAction.TAG_RESOURCE);
        catalog.settings().updateTags(call.resource(), call.tags(), List.of());
    }

    private void untag(AwsCall call) throws IOException {
        call.require(TableAction.UNTAG_RESOURCE);
        catalog.settings()
                .updateTags(call.resource(), Map.of(), call.request().query().all("tagKeys"));
    }

    private void addJob(Operations all, String path, TableAction action, List<MaintenanceJob> jobs) {
        all.command("PUT " + path + "/maintenance/{type}", action, 204, call -> {
            call.require(action);
            JsonNode value = call.body().path("value");
            if (!value.isObject()) throw Reason.INVALID.failure("Expected an object as value");
            String type = call.parameter("type");
            MaintenanceJob job = jobs.stream()
                    .filter(each -> each.type().equals(type))
                    .findFirst()
                    .orElseThrow(() -> Reason.INVALID.failure("Expected one of the types "
                            + jobs.stream().map(MaintenanceJob::type).toList() + ", got " + type));
            catalog.settings().putMaintenance(call.resource(), type, job.validate(value));
        });
    }

    private JsonNode getBucketJobs(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.GET_TABLE_BUCKET_MAINTENANCE_CONFIGURATION);
        CatalogEntry bucket = catalog.bucket(access.bucket());
        MaintenanceJob job = MaintenanceJob.ORPHAN_REMOVAL;
        ObjectNode result = object().put("tableBucketARN", access.arn(call.resource()));
        result.putObject("configuration").set(job.type(), job.describe(bucket, MaintenanceJob.removesOrphans(bucket)));
        return result;
    }

    private JsonNode getTableJobs(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.GET_TABLE_MAINTENANCE_CONFIGURATION);
        TableEntry table = catalog.require(call.table(), TableKind.TABLE);
        CatalogEntry bucket = catalog.bucket(access.bucket());
        ObjectNode result = object().put("tableARN", access.arn(call.resource()));
        ObjectNode jobs = result.putObject("configuration");
        for (MaintenanceJob job : TABLE_JOBS) jobs.set(job.type(), job.describe(table, job.isEnabled(bucket, table)));
        return result;
    }

    private JsonNode getStatus(AwsCall call) throws IOException {
        TableAccess.InBucket access = call.require(TableAction.GET_TABLE_MAINTENANCE_JOB_STATUS);
        TableEntry table = catalog.require(call.table(), TableKind.TABLE);
        CatalogEntry bucket = catalog.bucket(access.bucket());
        ObjectNode result = object().put("tableARN", access.arn(call.resource()));
        ObjectNode jobs = result.putObject("status");

        for (MaintenanceJob job : MaintenanceJob.values()) {
            JsonNode last = table.maintenanceStatus().path(job.type());
            if (!job.isEnabled(bucket, table)) jobs.putObject(job.type()).put("status", "Disabled");
            else if (last.isObject()) jobs.set(job.type(), last);
            else jobs.putObject(job.type()).put("status", "Not_Yet_Run");
        }
        return result;
    }
}
