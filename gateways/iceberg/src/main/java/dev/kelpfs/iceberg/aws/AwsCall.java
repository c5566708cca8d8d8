package dev.kelpfs.iceberg.aws;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.http.Request;
import dev.kelpfs.iceberg.access.Caller;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.route.Router;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableArn;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An authenticated request of the S3 Tables API.
 *
 * @param variables the variable segments of the path, and the query parameters that name the operation's resource
 */
record AwsCall(Request request, JsonNode body, Map<String, String> variables, Caller caller, TableAccess permissions) {
    private static final int MAX_PAGE_SIZE = 1000;
    private static final Set<String> RESOURCE_PARAMETERS =
            Set.of("resourceArn", "tableArn", "tableBucketARN", "namespace", "name");

    /**
     * Returns the variables of a call. Only two operations name their resource in the query. For the others, a query or an
     * empty segment would have permissions checked on another resource than the one that they act on.
     */
    static Map<String, String> variables(Request request, TableAction action, Map<String, String> path) {
        if (path.containsValue(""))
            throw Reason.INVALID.failure("Expected no empty segment in the path, got " + request.rawPath());
        Map<String, String> variables = new HashMap<>(path);
        Set<String> inQuery = switch (action) {
            case GET_TABLE -> path.isEmpty() ? RESOURCE_PARAMETERS : Set.of();
            case LIST_TABLES -> Set.of("namespace");
            default -> Set.of();
        };
        for (String name : inQuery) request.parameter(name).ifPresent(value -> variables.put(name, value));
        return variables;
    }

    /** Returns a parameter from the path or the query, or an empty string. */
    String parameter(String name) {
        return RESOURCE_PARAMETERS.contains(name)
                ? variables.getOrDefault(name, "")
                : variables.getOrDefault(name, request.parameter(name).orElse(""));
    }

    /** Returns a member of the body, which must be a non-empty string. */
    String required(String name) {
        return optional(name).orElseThrow(() -> Reason.INVALID.failure("Expected a string as " + name));
    }

    Optional<String> optional(String name) {
        return body.path(name).stringValueOpt().filter(text -> !text.isEmpty());
    }

    /** Returns the bucket or table that the request names. */
    TableArn resource() {
        String arn = parameter("resourceArn") + parameter("tableArn");
        if (!arn.isEmpty()) return TableArn.parse(arn);
        String bucket = TableArn.bucketOf(parameter("tableBucketARN"));
        return parameter("name").isEmpty()
                ? TableArn.of(bucket)
                : TableArn.of(
                        NamespaceName.parse(bucket, parameter("namespace")).table(parameter("name")));
    }

    NamespaceName namespace() {
        return NamespaceName.parse(resource().bucket(), parameter("namespace"));
    }

    TableName table() {
        return resource()
                .table()
                .orElseThrow(() -> Reason.INVALID.failure("Expected tableArn, or tableBucketARN, namespace and name"));
    }

    /** Returns the caller's permissions in the bucket, which must exist. */
    TableAccess.InBucket access() throws IOException {
        return permissions.in(caller, resource().bucket());
    }

    /** Requires an action on the bucket or table that the request names. */
    TableAccess.InBucket require(TableAction action) throws IOException {
        TableAccess.InBucket access = access();
        if (resource().table().isPresent()) access.require(action, table());
        else if (parameter("namespace").isEmpty()) access.require(action);
        else access.require(action, namespace());
        return access;
    }

    Map<String, String> tags() {
        Map<String, String> tags = new HashMap<>();
        for (Map.Entry<String, JsonNode> tag : body.path("tags").properties()) {
            tags.put(
                    tag.getKey(),
                    tag.getValue()
                            .stringValueOpt()
                            .orElseThrow(() -> Reason.INVALID.failure("Expected a string as the tag " + tag.getKey())));
        }
        return tags;
    }

    /** Rejects the settings of a new bucket or table that would otherwise have no effect. */
    void requireDefaultStorage() {
        if (body.has("encryptionConfiguration"))
            throw Reason.UNSUPPORTED.failure(
                    "encryptionConfiguration is not supported; use PutBucketEncryption of the S3 API");
        if (!body.at("/storageClassConfiguration/storageClass")
                .asString("STANDARD")
                .equals("STANDARD")) throw Reason.UNSUPPORTED.failure("Only the storage class STANDARD is supported");
    }

    NameRange range() {
        return new NameRange(parameter("continuationToken"), false, parameter("prefix"));
    }

    int pageSize(String parameter) {
        return Router.pageSize(request, parameter, MAX_PAGE_SIZE);
    }

    /**
     * Returns one page of a listing.
     *
     * @param found the items, with more than {@code size} if the listing continues
     */
    static <T> ObjectNode page(
            String member, List<T> found, int size, Function<T, JsonNode> json, Function<T, String> token) {
        ObjectNode page = object();
        page.putArray(member).addAll(found.stream().limit(size).map(json).toList());
        return found.size() > size ? page.put("continuationToken", token.apply(found.get(size - 1))) : page;
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Returns a namespace in the API's form, which has a single level. */
    static ArrayNode json(NamespaceName namespace) {
        return JsonNodeFactory.instance.arrayNode().add(namespace.toString());
    }
}
