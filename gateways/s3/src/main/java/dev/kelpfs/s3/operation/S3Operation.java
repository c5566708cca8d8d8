package dev.kelpfs.s3.operation;

import dev.kelpfs.identity.ActionKind;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The supported operations, and the permission that each requires. Source: docs/protocol/s3.md, Operations. */
public enum S3Operation {
    LIST_BUCKETS(ActionKind.LIST, "ListAllMyBuckets"),
    CREATE_BUCKET(ActionKind.ADMIN, "CreateBucket"),
    DELETE_BUCKET(ActionKind.DELETE_BUCKET, "DeleteBucket"),
    HEAD_BUCKET(ActionKind.READ, "ListBucket"),
    GET_BUCKET_LOCATION(ActionKind.READ, "GetBucketLocation"),
    LIST_OBJECTS(ActionKind.LIST, "ListBucket"),
    LIST_OBJECTS_V2(ActionKind.LIST, "ListBucket"),
    LIST_MULTIPART_UPLOADS(ActionKind.READ, "ListBucketMultipartUploads"),
    DELETE_OBJECTS(ActionKind.WRITE, "DeleteObject"),
    GET_OBJECT(ActionKind.READ, "GetObject"),
    PUT_OBJECT(ActionKind.WRITE, "PutObject"),
    GET_OBJECT_TAGGING(ActionKind.READ, "GetObjectTagging"),
    PUT_OBJECT_TAGGING(ActionKind.TAGGING, "PutObjectTagging"),
    DELETE_OBJECT_TAGGING(ActionKind.TAGGING, "DeleteObjectTagging"),
    COPY_OBJECT(ActionKind.WRITE, "PutObject"),
    DELETE_OBJECT(ActionKind.WRITE, "DeleteObject"),
    CREATE_MULTIPART_UPLOAD(ActionKind.WRITE, "PutObject"),
    UPLOAD_PART(ActionKind.WRITE, "PutObject"),
    UPLOAD_PART_COPY(ActionKind.WRITE, "PutObject"),
    LIST_PARTS(ActionKind.READ, "ListMultipartUploadParts"),
    COMPLETE_MULTIPART_UPLOAD(ActionKind.WRITE, "PutObject"),
    ABORT_MULTIPART_UPLOAD(ActionKind.WRITE, "AbortMultipartUpload"),
    RENAME_OBJECT(ActionKind.WRITE, "PutObject"),
    POST_OBJECT(ActionKind.WRITE, "PutObject"),
    RESTORE_OBJECT(ActionKind.WRITE, "RestoreObject"),
    GET_BUCKET_ACL(ActionKind.READ_ACL, "GetBucketAcl"),
    PUT_BUCKET_ACL(ActionKind.WRITE_ACL, "PutBucketAcl"),
    GET_OBJECT_ACL(ActionKind.READ_ACL, "GetObjectAcl"),
    PUT_OBJECT_ACL(ActionKind.WRITE_ACL, "PutObjectAcl"),
    GET_BUCKET_POLICY(ActionKind.READ, "GetBucketPolicy"),
    GET_BUCKET_POLICY_STATUS(ActionKind.READ, "GetBucketPolicyStatus"),
    PUT_BUCKET_POLICY(ActionKind.PUT_BUCKET_POLICY, "PutBucketPolicy"),
    DELETE_BUCKET_POLICY(ActionKind.DELETE_BUCKET_POLICY, "DeleteBucketPolicy"),
    GET_BUCKET_CORS(ActionKind.READ, "GetBucketCORS"),
    PUT_BUCKET_CORS(ActionKind.WRITE, "PutBucketCORS"),
    DELETE_BUCKET_CORS(ActionKind.WRITE, "PutBucketCORS"),
    GET_BUCKET_TAGGING(ActionKind.TAGGING, "GetBucketTagging"),
    PUT_BUCKET_TAGGING(ActionKind.TAGGING, "PutBucketTagging"),
    DELETE_BUCKET_TAGGING(ActionKind.TAGGING, "PutBucketTagging"),
    LIST_OBJECT_VERSIONS(ActionKind.LIST, "ListBucketVersions"),
    GET_OBJECT_ATTRIBUTES(ActionKind.READ, "GetObjectAttributes"),
    GET_BUCKET_VERSIONING(ActionKind.READ, "GetBucketVersioning"),
    GET_BUCKET_LIFECYCLE(ActionKind.READ, "GetLifecycleConfiguration"),
    PUT_BUCKET_LIFECYCLE(ActionKind.WRITE, "PutLifecycleConfiguration"),
    DELETE_BUCKET_LIFECYCLE(ActionKind.WRITE, "PutLifecycleConfiguration"),
    GET_BUCKET_ENCRYPTION(ActionKind.READ, "GetEncryptionConfiguration"),
    DELETE_BUCKET_ENCRYPTION(ActionKind.ADMIN, "PutEncryptionConfiguration"),
    GET_BUCKET_OBJECT_LOCK(ActionKind.READ, "GetBucketObjectLockConfiguration"),
    GET_BUCKET_WEBSITE(ActionKind.READ, "GetBucketWebsite"),
    PUT_BUCKET_WEBSITE(ActionKind.WRITE, "PutBucketWebsite"),
    DELETE_BUCKET_WEBSITE(ActionKind.WRITE, "DeleteBucketWebsite"),
    GET_BUCKET_REPLICATION(ActionKind.READ, "GetReplicationConfiguration"),
    DELETE_BUCKET_REPLICATION(ActionKind.WRITE, "PutReplicationConfiguration"),
    GET_PUBLIC_ACCESS_BLOCK(ActionKind.READ, "GetBucketPublicAccessBlock"),
    PUT_PUBLIC_ACCESS_BLOCK(ActionKind.ADMIN, "PutBucketPublicAccessBlock"),
    DELETE_PUBLIC_ACCESS_BLOCK(ActionKind.ADMIN, "PutBucketPublicAccessBlock"),
    GET_BUCKET_OWNERSHIP(ActionKind.READ, "GetBucketOwnershipControls"),
    PUT_BUCKET_OWNERSHIP(ActionKind.ADMIN, "PutBucketOwnershipControls"),
    DELETE_BUCKET_OWNERSHIP(ActionKind.ADMIN, "PutBucketOwnershipControls"),
    PUT_BUCKET_ENCRYPTION(ActionKind.ADMIN, "PutEncryptionConfiguration"),
    GET_BUCKET_NOTIFICATION(ActionKind.READ, "GetBucketNotification"),
    /** A MinIO extension. */
    LISTEN_BUCKET_NOTIFICATION(ActionKind.READ, "ListenBucketNotification"),
    GET_BUCKET_LOGGING(ActionKind.READ, "GetBucketLogging"),
    PUT_BUCKET_NOTIFICATION(ActionKind.WRITE, "PutBucketNotification"),
    PUT_BUCKET_LOGGING(ActionKind.WRITE, "PutBucketLogging"),
    GET_BUCKET_ACCELERATE(ActionKind.READ, "GetAccelerateConfiguration"),
    GET_BUCKET_ANALYTICS(ActionKind.READ, "GetAnalyticsConfiguration"),
    GET_BUCKET_INVENTORY(ActionKind.READ, "GetInventoryConfiguration"),
    GET_BUCKET_METRICS(ActionKind.READ, "GetMetricsConfiguration"),
    GET_BUCKET_INTELLIGENT_TIERING(ActionKind.READ, "GetIntelligentTieringConfiguration"),
    GET_REQUEST_PAYMENT(ActionKind.READ, "GetBucketRequestPayment"),
    PUT_REQUEST_PAYMENT(ActionKind.ADMIN, "PutBucketRequestPayment"),
    /** A SeaweedFS extension, like {@link #PUT_BUCKET_QUOTA}. */
    GET_BUCKET_QUOTA(ActionKind.READ, "GetBucketQuota"),
    PUT_BUCKET_QUOTA(ActionKind.ADMIN, "PutBucketQuota"),
    PUT_BUCKET_VERSIONING(ActionKind.WRITE, "PutBucketVersioning"),
    PUT_BUCKET_OBJECT_LOCK(ActionKind.WRITE, "PutBucketObjectLockConfiguration"),
    GET_OBJECT_RETENTION(ActionKind.READ, "GetObjectRetention"),
    PUT_OBJECT_RETENTION(ActionKind.WRITE, "PutObjectRetention"),
    GET_OBJECT_LEGAL_HOLD(ActionKind.READ, "GetObjectLegalHold"),
    PUT_OBJECT_LEGAL_HOLD(ActionKind.WRITE, "PutObjectLegalHold"),

    // Version-specific permissions, required instead of the base operation's when the request specifies a version ID.
    GET_OBJECT_VERSION(GET_OBJECT),
    GET_OBJECT_VERSION_ATTRIBUTES(GET_OBJECT_ATTRIBUTES),
    DELETE_OBJECT_VERSION(DELETE_OBJECT),
    GET_OBJECT_VERSION_TAGGING(GET_OBJECT_TAGGING),
    PUT_OBJECT_VERSION_TAGGING(PUT_OBJECT_TAGGING),
    DELETE_OBJECT_VERSION_TAGGING(DELETE_OBJECT_TAGGING),
    GET_OBJECT_VERSION_ACL(GET_OBJECT_ACL),
    PUT_OBJECT_VERSION_ACL(PUT_OBJECT_ACL),
    /** Permission to set an ACL on a new object. */
    UPLOAD_ACL(ActionKind.WRITE_ACL, "PutObjectAcl"),
    /** Permission to set tags on a new object. */
    UPLOAD_TAGS(ActionKind.TAGGING, "PutObjectTagging"),
    /** Permission to read from a snapshot, in addition to that for the live key. */
    READ_SNAPSHOT(ActionKind.ADMIN, "ReadSnapshot"),
    /** Permission to set an ACL on a new bucket. */
    SET_UP_ACL(ActionKind.ADMIN, "PutBucketAcl"),
    SET_UP_OBJECT_LOCK(ActionKind.ADMIN, "PutBucketObjectLockConfiguration"),
    SET_UP_OWNERSHIP(ActionKind.ADMIN, "PutBucketOwnershipControls"),
    /** Permission to delete a version, or shorten its retention, before its governance-mode retention ends. */
    BYPASS_GOVERNANCE_RETENTION(ActionKind.BYPASS_GOVERNANCE, "BypassGovernanceRetention");

    private static final Map<S3Operation, S3Operation> VERSION_PERMISSIONS = Arrays.stream(values())
            .filter(each -> each.ofLatest != null)
            .collect(Collectors.toUnmodifiableMap(each -> each.ofLatest, each -> each));

    private static final Set<S3Operation> PERMISSION_ONLY = Set.of(
            READ_SNAPSHOT,
            UPLOAD_ACL,
            UPLOAD_TAGS,
            SET_UP_ACL,
            SET_UP_OBJECT_LOCK,
            SET_UP_OWNERSHIP,
            BYPASS_GOVERNANCE_RETENTION);

    private final ActionKind action;

    private final String policyAction;

    /** The base operation of a version-specific permission; null for all other constants. */
    private final @Nullable S3Operation ofLatest;

    S3Operation(ActionKind action, String policyAction) {
        this.action = action;
        this.policyAction = "s3:" + policyAction;
        this.ofLatest = null;
    }

    S3Operation(S3Operation ofLatest) {
        this.action = ofLatest.action;
        this.policyAction = ofLatest.policyAction.replace("Object", "ObjectVersion");
        this.ofLatest = ofLatest;
    }

    /**
     * Returns the identity action that corresponds to a policy action.
     *
     * @param policyAction the lowercase action, with its service prefix
     */
    public static Optional<ActionKind> kindOf(String policyAction) {
        return Arrays.stream(values())
                .filter(each -> each.policyAction.equalsIgnoreCase(policyAction))
                .map(S3Operation::action)
                .findFirst();
    }

    /** Returns whether this is a request operation rather than only a permission. */
    public boolean isRequest() {
        return ofLatest == null && !PERMISSION_ONLY.contains(this);
    }

    /** Returns the base operation of a version-specific permission, or {@code this} for all other constants. */
    public S3Operation ofLatest() {
        return ofLatest == null ? this : ofLatest;
    }

    /**
     * Returns the permission that this operation requires for a version.
     *
     * @param version the version ID; empty for the latest
     */
    public S3Operation ofVersion(String version) {
        return version.isEmpty() ? this : VERSION_PERMISSIONS.getOrDefault(this, this);
    }

    /** Returns the required identity action. */
    public ActionKind action() {
        return action;
    }

    /** Returns the action name used in policies. */
    public String policyAction() {
        return policyAction;
    }
}
