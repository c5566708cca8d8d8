package dev.kelpfs.s3.operation;

import static java.util.Map.entry;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.Subresources;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Resolves a request's operation from its method, its target (service, bucket or object) and its subresource, a query
 * parameter such as {@code acl}. Requests with unknown or unsupported subresources are rejected, never treated as
 * requests for the bucket or object itself. Stateless.
 */
public final class OperationTable {
    private static final String SERVICE = "service";
    private static final String BUCKET = "bucket";
    private static final String OBJECT = "object";

    /** Operations, keyed by method, target and subresource. */
    private static final Map<String, S3Operation> OPERATIONS = Map.ofEntries(
            entry("GET service ", S3Operation.LIST_BUCKETS),
            entry("PUT bucket ", S3Operation.CREATE_BUCKET),
            entry("DELETE bucket ", S3Operation.DELETE_BUCKET),
            entry("HEAD bucket ", S3Operation.HEAD_BUCKET),
            entry("GET bucket ", S3Operation.LIST_OBJECTS),
            entry("GET bucket location", S3Operation.GET_BUCKET_LOCATION),
            entry("GET bucket uploads", S3Operation.LIST_MULTIPART_UPLOADS),
            entry("POST bucket delete", S3Operation.DELETE_OBJECTS),
            entry("POST bucket ", S3Operation.POST_OBJECT),
            entry("GET bucket acl", S3Operation.GET_BUCKET_ACL),
            entry("PUT bucket acl", S3Operation.PUT_BUCKET_ACL),
            entry("GET bucket policy", S3Operation.GET_BUCKET_POLICY),
            entry("GET bucket policystatus", S3Operation.GET_BUCKET_POLICY_STATUS),
            entry("PUT bucket policy", S3Operation.PUT_BUCKET_POLICY),
            entry("DELETE bucket policy", S3Operation.DELETE_BUCKET_POLICY),
            entry("GET bucket cors", S3Operation.GET_BUCKET_CORS),
            entry("PUT bucket cors", S3Operation.PUT_BUCKET_CORS),
            entry("DELETE bucket cors", S3Operation.DELETE_BUCKET_CORS),
            entry("GET bucket tagging", S3Operation.GET_BUCKET_TAGGING),
            entry("PUT bucket tagging", S3Operation.PUT_BUCKET_TAGGING),
            entry("DELETE bucket tagging", S3Operation.DELETE_BUCKET_TAGGING),
            entry("GET bucket versions", S3Operation.LIST_OBJECT_VERSIONS),
            entry("GET bucket versioning", S3Operation.GET_BUCKET_VERSIONING),
            entry("PUT bucket versioning", S3Operation.PUT_BUCKET_VERSIONING),
            entry("PUT bucket object-lock", S3Operation.PUT_BUCKET_OBJECT_LOCK),
            entry("GET bucket lifecycle", S3Operation.GET_BUCKET_LIFECYCLE),
            entry("PUT bucket lifecycle", S3Operation.PUT_BUCKET_LIFECYCLE),
            entry("DELETE bucket lifecycle", S3Operation.DELETE_BUCKET_LIFECYCLE),
            entry("GET bucket encryption", S3Operation.GET_BUCKET_ENCRYPTION),
            entry("DELETE bucket encryption", S3Operation.DELETE_BUCKET_ENCRYPTION),
            entry("GET bucket object-lock", S3Operation.GET_BUCKET_OBJECT_LOCK),
            entry("GET bucket website", S3Operation.GET_BUCKET_WEBSITE),
            entry("PUT bucket website", S3Operation.PUT_BUCKET_WEBSITE),
            entry("DELETE bucket website", S3Operation.DELETE_BUCKET_WEBSITE),
            entry("GET bucket replication", S3Operation.GET_BUCKET_REPLICATION),
            entry("DELETE bucket replication", S3Operation.DELETE_BUCKET_REPLICATION),
            entry("GET bucket publicaccessblock", S3Operation.GET_PUBLIC_ACCESS_BLOCK),
            entry("PUT bucket publicaccessblock", S3Operation.PUT_PUBLIC_ACCESS_BLOCK),
            entry("DELETE bucket publicaccessblock", S3Operation.DELETE_PUBLIC_ACCESS_BLOCK),
            entry("GET bucket ownershipcontrols", S3Operation.GET_BUCKET_OWNERSHIP),
            entry("PUT bucket ownershipcontrols", S3Operation.PUT_BUCKET_OWNERSHIP),
            entry("DELETE bucket ownershipcontrols", S3Operation.DELETE_BUCKET_OWNERSHIP),
            entry("PUT bucket encryption", S3Operation.PUT_BUCKET_ENCRYPTION),
            entry("GET bucket notification", S3Operation.GET_BUCKET_NOTIFICATION),
            entry("GET bucket logging", S3Operation.GET_BUCKET_LOGGING),
            entry("PUT bucket notification", S3Operation.PUT_BUCKET_NOTIFICATION),
            entry("PUT bucket logging", S3Operation.PUT_BUCKET_LOGGING),
            entry("GET bucket accelerate", S3Operation.GET_BUCKET_ACCELERATE),
            entry("GET bucket analytics", S3Operation.GET_BUCKET_ANALYTICS),
            entry("GET bucket inventory", S3Operation.GET_BUCKET_INVENTORY),
            entry("GET bucket metrics", S3Operation.GET_BUCKET_METRICS),
            entry("GET bucket intelligent-tiering", S3Operation.GET_BUCKET_INTELLIGENT_TIERING),
            entry("GET bucket requestpayment", S3Operation.GET_REQUEST_PAYMENT),
            entry("PUT bucket requestpayment", S3Operation.PUT_REQUEST_PAYMENT),
            entry("GET bucket seaweedfs-quota", S3Operation.GET_BUCKET_QUOTA),
            entry("PUT bucket seaweedfs-quota", S3Operation.PUT_BUCKET_QUOTA),
            entry("GET object attributes", S3Operation.GET_OBJECT_ATTRIBUTES),
            entry("GET object acl", S3Operation.GET_OBJECT_ACL),
            entry("PUT object acl", S3Operation.PUT_OBJECT_ACL),
            entry("GET object ", S3Operation.GET_OBJECT),
            entry("HEAD object ", S3Operation.GET_OBJECT),
            entry("PUT object ", S3Operation.PUT_OBJECT),
            entry("DELETE object ", S3Operation.DELETE_OBJECT),
            entry("GET object tagging", S3Operation.GET_OBJECT_TAGGING),
            entry("PUT object tagging", S3Operation.PUT_OBJECT_TAGGING),
            entry("DELETE object tagging", S3Operation.DELETE_OBJECT_TAGGING),
            entry("GET object retention", S3Operation.GET_OBJECT_RETENTION),
            entry("PUT object retention", S3Operation.PUT_OBJECT_RETENTION),
            entry("GET object legal-hold", S3Operation.GET_OBJECT_LEGAL_HOLD),
            entry("PUT object legal-hold", S3Operation.PUT_OBJECT_LEGAL_HOLD),
            entry("PUT object renameobject", S3Operation.RENAME_OBJECT),
            entry("POST object restore", S3Operation.RESTORE_OBJECT),
            entry("POST object uploads", S3Operation.CREATE_MULTIPART_UPLOAD),
            entry("PUT object uploadid", S3Operation.UPLOAD_PART),
            entry("GET object uploadid", S3Operation.LIST_PARTS),
            entry("POST object uploadid", S3Operation.COMPLETE_MULTIPART_UPLOAD),
            entry("DELETE object uploadid", S3Operation.ABORT_MULTIPART_UPLOAD));

    private OperationTable() {}

    /**
     * Returns the operation for a request.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception NotImplemented or MethodNotAllowed if there is none
     */
    public static S3Operation find(Request request, ObjectAddress address, QueryParameters parameters) {
        String target = address.hasKey() ? OBJECT : address.hasBucket() ? BUCKET : SERVICE;
        Set<String> subresources = Set.of();
        for (String name : parameters.names()) {
            if (!Subresources.isSubresource(name, request, parameters)) continue;
            if (subresources.isEmpty()) subresources = new TreeSet<>();
            subresources.add(name.toLowerCase(Locale.ROOT));
        }
        S3Operation operation =
                OPERATIONS.get(request.method().name() + " " + target + " " + String.join(" ", subresources));
        if (operation != null) return refine(operation, request, parameters);
        if (subresources.isEmpty()) throw S3Error.METHOD_NOT_ALLOWED.failure();
        throw S3Error.NOT_IMPLEMENTED.failure(request.method() + " on " + String.join(" and ", subresources)
                + " is not supported yet; nothing was changed");
    }

    /**
     * Rejects parameters that a write would otherwise silently ignore. For example, a part sent without its upload ID
     * would overwrite the whole object.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if an operation that creates an object has an inapplicable parameter
     */
    private static void rejectIgnoredParameters(S3Operation operation, QueryParameters parameters) {
        boolean createsObject = switch (operation) {
            case PUT_OBJECT, CREATE_MULTIPART_UPLOAD, UPLOAD_PART, COMPLETE_MULTIPART_UPLOAD, POST_OBJECT -> true;
            default -> false;
        };
        if (!createsObject) return;
        if (operation != S3Operation.UPLOAD_PART
                && !parameters.text("partNumber").isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "partNumber requires the uploadId of a multipart upload; nothing was stored");
        }
        if (!parameters.text("versionId").isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure("This operation does not accept a version-id.");
        }
    }

    /**
     * Resolves a ListenBucketNotification request. Signature Version 2 is rejected because it does not sign the
     * {@code events} parameter, so an attacker could add it to a signed request.
     */
    private static S3Operation resolveListen(S3Operation operation, Request request, QueryParameters parameters) {
        if (operation == S3Operation.LIST_BUCKETS) {
            throw S3Error.NOT_IMPLEMENTED.failure("listening to all buckets is not supported yet; specify a bucket");
        }
        if (parameters.has("Signature")
                || request.header("authorization").orElse("").startsWith("AWS ")) {
            throw S3Error.NOT_IMPLEMENTED.failure("listening for events requires Signature Version 4");
        }
        return S3Operation.LISTEN_BUCKET_NOTIFICATION;
    }

    private static S3Operation refine(S3Operation operation, Request request, QueryParameters parameters) {
        boolean isCopy = request.headers().contains("x-amz-copy-source");
        boolean isForm = request.header("content-type")
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .startsWith("multipart/form-data");
        if (operation == S3Operation.POST_OBJECT && !isForm) throw S3Error.METHOD_NOT_ALLOWED.failure();
        rejectIgnoredParameters(operation, parameters);
        return switch (operation) {
            case LIST_BUCKETS -> parameters.has("events") ? resolveListen(operation, request, parameters) : operation;
            case LIST_OBJECTS ->
                parameters.has("events")
                        ? resolveListen(operation, request, parameters)
                        : parameters.text("list-type").equals("2") ? S3Operation.LIST_OBJECTS_V2 : operation;
            case PUT_OBJECT -> isCopy ? S3Operation.COPY_OBJECT : operation;
            case UPLOAD_PART -> isCopy ? S3Operation.UPLOAD_PART_COPY : operation;
            default -> operation;
        };
    }
}
