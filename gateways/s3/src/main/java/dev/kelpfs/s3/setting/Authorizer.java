package dev.kelpfs.s3.setting;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Caches;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.acl.AclGrant;
import dev.kelpfs.s3.acl.AclRules;
import dev.kelpfs.s3.acl.ObjectOwnership;
import dev.kelpfs.s3.acl.PublicAccessBlock.Setting;
import dev.kelpfs.s3.object.CopySource;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTags;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.Permissions;
import dev.kelpfs.s3.operation.RequestDocument;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.TagSet;
import dev.kelpfs.s3.setting.RequestKeys.RequestData;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests by checking, in order: the bucket's and the caller's policies, where a Deny in either takes
 * precedence; the actions of the caller's identity; ownership; and the bucket or object ACL. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Authorization.
 */
public final class Authorizer {
    private static final Logger LOG = LoggerFactory.getLogger(Authorizer.class);
    private static final int MAX_CACHED_POLICIES = 1000;
    private static final Set<S3Operation> LISTINGS =
            Set.of(S3Operation.LIST_OBJECTS, S3Operation.LIST_OBJECTS_V2, S3Operation.LIST_OBJECT_VERSIONS);

    private static final Set<S3Operation> BUCKET_CREATION_OPERATIONS = Set.of(
            S3Operation.CREATE_BUCKET,
            S3Operation.SET_UP_ACL,
            S3Operation.SET_UP_OBJECT_LOCK,
            S3Operation.SET_UP_OWNERSHIP);

    private final ObjectTree objects;
    private final InstantSource clock;
    private final Predicate<Request> isSecure;
    private final Supplier<Identities> identities;
    /** Cache of parsed policies, keyed by their text. */
    private final Cache<ByteString, Policy> policies = Caches.bounded(MAX_CACHED_POLICIES);

    /**
     * Creates an authorizer.
     *
     * @param isSecure tests whether a request arrived over TLS
     * @param identities supplies the current identities; called for every request by an owner
     */
    public Authorizer(
            ObjectTree objects, InstantSource clock, Predicate<Request> isSecure, Supplier<Identities> identities) {
        this.identities = identities;
        this.objects = objects;
        this.isSecure = isSecure;
        this.clock = clock;
    }

    /** Returns the values of a lowercase condition key that requests to all services have, or an empty list. */
    public List<String> values(Request request, String key) {
        return switch (key) {
            case "aws:sourceip" -> List.of(BucketHosts.client(request));
            case "aws:currenttime" -> List.of(clock.instant().toString());
            case "aws:epochtime" -> List.of(Long.toString(clock.instant().getEpochSecond()));
            case "aws:securetransport" -> List.of(Boolean.toString(isSecure(request)));
            case "aws:useragent" -> request.header("user-agent").map(List::of).orElse(List.of());
            case "aws:referer" -> request.header("referer").map(List::of).orElse(List.of());
            default -> List.of();
        };
    }

    /** Returns whether a request arrived over TLS. */
    public boolean isSecure(Request request) {
        return isSecure.test(request);
    }

    /**
     * Returns the caller's permissions for a request.
     *
     * @param isAnonymous whether the request is unsigned
     */
    public Permissions of(
            Request request, QueryParameters parameters, RequestDocument body, Identity caller, boolean isAnonymous) {
        return of(request, request.headers(), parameters, body, caller, isAnonymous);
    }

    /**
     * Returns the caller's permissions for a form upload.
     *
     * @param headers the form fields that represent headers; policies are evaluated against these instead of the real
     *     ones
     */
    public Permissions of(
            Request request,
            HttpHeaders headers,
            QueryParameters parameters,
            RequestDocument body,
            Identity caller,
            boolean isAnonymous) {
        Decisions direct = (operation, bucket, key, liveKey, prefix) -> {
            Optional<Entry> entry = objects.findBucket(bucket);
            if (entry.isEmpty() && !bucket.isEmpty() && !BUCKET_CREATION_OPERATIONS.contains(operation))
                throw S3Error.NO_SUCH_BUCKET.failure();
            if (entry.isPresent() && !isExpectedOwner(request, operation, entry.get())) return false;
            if (operation == S3Operation.UPLOAD_ACL && grantsOnlyToOwner(headers, entry.orElseThrow())) return true;
            String path = LISTINGS.contains(operation) ? prefix : liveKey;
            if (!caller.isWithinActions(operation.action(), bucket, path)) return false;
            ByteString policy = entry.map(
                            found -> found.getExtendedOrDefault(PolicyHandlers.ATTRIBUTE, ByteString.EMPTY))
                    .orElse(ByteString.EMPTY);
            String version = version(request, parameters, operation);
            RequestData sent = new RequestData(request, headers, parameters, body);
            RequestKeys keys = keys(sent, new RequestKeys.Caller(caller, isAnonymous), operation, bucket, key);
            Decision bucketResult = Decision.NONE;
            Decision callerDecision = Decision.NONE;
            boolean isOtherAccount =
                    entry.isPresent() && identities.get().isCrossAccount(caller, ObjectAttributes.owner(entry.get()));
            boolean isCrossAccount = isOtherAccount && !isAnonymous;
            boolean hasPolicies = !policy.isEmpty()
                    || !caller.policies().isEmpty()
                    || !caller.principal().limits().isEmpty();
            if (!isAdminPolicyAccess(operation, caller) && hasPolicies) {
                boolean isBucket = key.isEmpty() && operation != S3Operation.READ_SNAPSHOT;
                String resource = "arn:aws:s3:::" + (bucket.isEmpty() ? "*" : bucket) + (isBucket ? "" : "/" + liveKey);
                // Only bucket policies name principals, so skip resolving them if there is no bucket policy.
                List<String> principals =
                        policy.isEmpty() ? List.of() : identities.get().principals(caller, isAnonymous);
                PolicyRequest policyRequest = new PolicyRequest(
                        principals,
                        operation.policyAction(),
                        resource,
                        name -> name.equals("s3:prefix")
                                        && LISTINGS.contains(operation)
                                        && !prefix.equals(parameters.text("prefix"))
                                ? List.of(prefix)
                                : keys.values(name));
                boolean isAllowedAsOwner = isPolicyOperation(operation)
                        && !isAnonymous
                        && entry.isPresent()
                        && isAllowedAsOwner(operation, entry.get(), key, version, caller, keys);
                bucketResult = policy.isEmpty() || isAllowedAsOwner
                        ? Decision.NONE
                        : decide(policy, entry.orElseThrow(), caller, isAnonymous, policyRequest);
                callerDecision = caller.decide(policyRequest);
                if (bucketResult == Decision.DENY || callerDecision == Decision.DENY) return false;
                if (!caller.isWithinLimits(policyRequest)) {
                    // A bucket policy grant to the session itself, rather than to its role or user, is not limited by
                    // the session policy.
                    PolicyRequest bySession =
                            policyRequest.withPrincipals(caller.principal().ownNames());
                    return bucketResult == Decision.ALLOW
                            && !isCrossAccount
                            && !caller.principal().isUser()
                            && decide(policy, entry.orElseThrow(), caller, isAnonymous, bySession) == Decision.ALLOW;
                }
            }
            if (isCrossAccount) {
                boolean isAllowedByCaller = callerDecision == Decision.ALLOW
                        || caller.isAllowed(operation.action(), bucket, path)
                        || representsAccount(bucket, caller, keys);
                return isAllowedByCaller
                        && (bucketResult == Decision.ALLOW
                                || isAllowedAsOwner(
                                        operation.ofLatest(), entry.orElseThrow(), key, version, caller, keys)
                                || isGranted(operation.ofLatest(), entry.get(), key, version, caller, false));
            }
            // Identity policies, including the anonymous identity's, do not grant access to another account's buckets.
            if (bucketResult == Decision.ALLOW || (callerDecision == Decision.ALLOW && !isOtherAccount)) return true;
            // In a separate account, only policies can grant access to non-root users.
            if (caller.account().isSeparate()) return false;
            if (!isOtherAccount && caller.isAllowed(operation.action(), bucket, path)) return true;
            // Any authenticated caller may list its own buckets, unless a policy denies it.
            if (operation == S3Operation.LIST_BUCKETS) return !isAnonymous;
            // Bucket creation was authorized earlier, and the creator may configure its new bucket in the same request.
            boolean isSetUp = operation != S3Operation.CREATE_BUCKET && BUCKET_CREATION_OPERATIONS.contains(operation);
            if (entry.isEmpty()) return isSetUp && !isAnonymous && representsAccount(bucket, caller, keys);
            return (!isAnonymous && isAllowedAsOwner(operation.ofLatest(), entry.get(), key, version, caller, keys))
                    || isGranted(operation.ofLatest(), entry.get(), key, version, caller, isAnonymous);
        };
        Permissions decisions = (operation, bucket, key) -> {
            String prefix = LISTINGS.contains(operation) ? parameters.text("prefix") : "";
            Optional<String> live = SnapshotKeys.live(objects.files(), bucket, key.isEmpty() ? prefix : key);
            if (live.isEmpty()) return direct.allow(operation, bucket, key, key, prefix);
            return direct.allow(operation, bucket, key, live.get(), key.isEmpty() ? live.get() : "")
                    && direct.allow(S3Operation.READ_SNAPSHOT, bucket, key, live.get(), "");
        };
        return new Permissions() {
            @Override
            public boolean allow(S3Operation operation, String bucket, String key) throws IOException {
                return decisions.allow(operation, bucket, key);
            }

            @Override
            public Reasons explain(S3Operation operation, String bucket, String key) throws IOException {
                RequestKeys keys = keys(
                        new RequestData(request, headers, parameters, body),
                        new RequestKeys.Caller(caller, isAnonymous),
                        operation,
                        bucket,
                        key);
                PolicyRequest policyRequest = new PolicyRequest(
                        identities.get().principals(caller, isAnonymous),
                        operation.policyAction(),
                        "arn:aws:s3:::" + (bucket.isEmpty() ? "*" : bucket) + (key.isEmpty() ? "" : "/" + key),
                        keys::values);
                Optional<Entry> entry = objects.findBucket(bucket);
                boolean isCrossAccount = !isAnonymous
                        && entry.isPresent()
                        && identities.get().isCrossAccount(caller, ObjectAttributes.owner(entry.get()));
                Optional<Policy> policy = entry.map(
                                found -> found.getExtendedOrDefault(PolicyHandlers.ATTRIBUTE, ByteString.EMPTY))
                        .filter(text -> !text.isEmpty())
                        .map(text -> policies.getIfPresent(text));
                boolean canReadPolicy =
                        policy.isPresent() && decisions.allow(S3Operation.GET_BUCKET_POLICY, bucket, "");
                return DenialReasons.of(caller, policyRequest, policy, canReadPolicy, isCrossAccount);
            }
        };
    }

    /** Returns the version that an operation targets, or an empty string for the latest. */
    private static String version(Request request, QueryParameters parameters, S3Operation operation) {
        String named =
                isSource(request, operation) ? CopySource.version(request).orElse("") : parameters.text("versionId");
        return operation.ofLatest() == operation ? "" : named;
    }

    private RequestKeys keys(
            RequestData sent, RequestKeys.Caller caller, S3Operation operation, String bucket, String key) {
        String version = version(sent.request(), sent.parameters(), operation);
        return new RequestKeys(
                sent,
                caller,
                clock.instant(),
                isSecure.test(sent.request()),
                () -> tags(bucket, key, version),
                () -> objects.findBucket(bucket)
                        .map(found -> BucketSettings.metadata(found).getTagsMap())
                        .orElse(Map.of()),
                () -> operation.ofLatest() == S3Operation.PUT_OBJECT_TAGGING
                        ? TagSet.parse(sent.body().bytes(), ObjectTags.MAX_TAGS)
                        : Map.of());
    }

    /**
     * Returns whether the caller may perform an operation as the owner of the bucket or object. Owner privileges apply
     * only to identities that represent a whole account, meaning that they may create buckets or have no explicit
     * permissions. Restricted identities, such as write-only ones, do not get them.
     *
     * @param keys the request's condition keys, because a policy may allow bucket creation conditionally
     */
    private boolean isAllowedAsOwner(
            S3Operation operation, Entry bucket, String key, String version, Identity caller, RequestKeys keys)
            throws IOException {
        if (!representsAccount(bucket.getName(), caller, keys)) return false;
        String account = caller.account().id();
        boolean ownsBucket = account.equals(ObjectAttributes.owner(bucket));
        boolean isObjectOperation = switch (operation) {
            case GET_OBJECT, GET_OBJECT_ATTRIBUTES, GET_OBJECT_ACL, PUT_OBJECT_ACL -> true;
            default -> false;
        };
        if (!isObjectOperation || ObjectAttributes.rules(bucket).ownership() == ObjectOwnership.BUCKET_OWNER_ENFORCED)
            return ownsBucket;
        return objects.find(new ObjectAddress(bucket.getName(), key), version)
                .map(StoredObject::owner)
                .filter(owner -> !owner.isEmpty())
                .map(account::equals)
                .orElse(ownsBucket);
    }

    private boolean representsAccount(String bucket, Identity caller, RequestKeys keys) {
        boolean hasNoPermissions =
                caller.grants().isEmpty() && caller.policies().isEmpty();
        PolicyRequest creation = new PolicyRequest(
                identities.get().principals(caller, false),
                S3Operation.CREATE_BUCKET.policyAction(),
                "arn:aws:s3:::" + bucket,
                keys::values);
        return identities.get().isWholeAccount(caller)
                && (hasNoPermissions || caller.decide(creation) == Decision.ALLOW);
    }

    /**
     * Returns whether an upload grants access only to the bucket owner, as buckets often require of cross-account
     * uploads.
     */
    private static boolean grantsOnlyToOwner(HttpHeaders headers, Entry bucket) {
        String owner = "id=" + ObjectAttributes.owner(bucket);
        return !headers.contains("x-amz-acl")
                && headers.entries().stream()
                        .filter(header ->
                                header.getKey().regionMatches(true, 0, "x-amz-grant-", 0, "x-amz-grant-".length()))
                        .allMatch(header -> header.getValue().replace("\"", "").equals(owner));
    }

    /**
     * Returns whether an administrator is managing a bucket policy. Administrators and the bucket owner are exempt from
     * the policy for these operations; otherwise a deny-all policy could never be removed.
     */
    private static boolean isAdminPolicyAccess(S3Operation operation, Identity caller) {
        return caller.isAdministrator() && isPolicyOperation(operation);
    }

    private static boolean isPolicyOperation(S3Operation operation) {
        return switch (operation) {
            case GET_BUCKET_POLICY, PUT_BUCKET_POLICY, DELETE_BUCKET_POLICY -> true;
            default -> false;
        };
    }

    /**
     * Checks the expected bucket owner, which a client may specify to avoid storing data in another account's bucket.
     */
    private static boolean isExpectedOwner(Request request, S3Operation operation, Entry bucket) {
        String header =
                isSource(request, operation) ? "x-amz-source-expected-bucket-owner" : "x-amz-expected-bucket-owner";
        String expected = request.header(header).orElse("");
        return expected.isEmpty() || expected.equals(ObjectAttributes.owner(bucket));
    }

    /**
     * Returns whether the permission being checked is for the source of a copy. The copy source header is ignored on
     * other requests.
     */
    private static boolean isSource(Request request, S3Operation operation) {
        boolean isRead = operation.ofLatest() == S3Operation.GET_OBJECT
                || operation.ofLatest() == S3Operation.GET_OBJECT_TAGGING;
        return isRead
                && request.method().equals(HttpMethod.PUT)
                && request.headers().contains("x-amz-copy-source");
    }

    private Decision decide(
            ByteString text, Entry bucket, Identity caller, boolean isAnonymous, PolicyRequest request) {
        Policy policy = policies.get(
                text,
                unknown -> Policy.stored(
                        unknown.toStringUtf8(),
                        problem -> LOG.error("cannot parse the policy of bucket {}: {}", bucket.getName(), problem)));
        Decision decision = policy.decide(request);
        boolean isRestricted = decision == Decision.ALLOW
                && policy.isPublic()
                && ObjectAttributes.rules(bucket).block().has(Setting.RESTRICT_PUBLIC_BUCKETS)
                && (isAnonymous || !caller.account().id().equals(ObjectAttributes.owner(bucket)));
        return isRestricted ? Decision.NONE : decision;
    }

    private Map<String, String> tags(String bucket, String key, String version) throws IOException {
        if (key.isEmpty()) return Map.of();
        return objects.find(new ObjectAddress(bucket, key), version)
                .map(object -> ObjectTags.of(object.entry().getExtendedMap()))
                .orElse(Map.of());
    }

    private boolean isGranted(
            S3Operation operation, Entry bucket, String key, String version, Identity caller, boolean isAnonymous)
            throws IOException {
        Optional<AclGrant.Permission> bucketResult = switch (operation) {
            case LIST_OBJECTS, LIST_OBJECTS_V2, LIST_OBJECT_VERSIONS, HEAD_BUCKET, LIST_MULTIPART_UPLOADS ->
                Optional.of(AclGrant.Permission.READ);
            case PUT_OBJECT,
                    POST_OBJECT,
                    COPY_OBJECT,
                    DELETE_OBJECT,
                    CREATE_MULTIPART_UPLOAD,
                    UPLOAD_PART,
                    UPLOAD_PART_COPY,
                    COMPLETE_MULTIPART_UPLOAD,
                    ABORT_MULTIPART_UPLOAD,
                    LIST_PARTS,
                    UPLOAD_ACL,
                    UPLOAD_TAGS -> Optional.of(AclGrant.Permission.WRITE);
            case GET_BUCKET_ACL -> Optional.of(AclGrant.Permission.READ_ACP);
            case PUT_BUCKET_ACL -> Optional.of(AclGrant.Permission.WRITE_ACP);
            default -> Optional.empty();
        };
        AclRules rules = ObjectAttributes.rules(bucket);
        if (bucketResult.isPresent()) {
            return rules.effective(ObjectAttributes.acl(bucket))
                    .allows(bucketResult.get(), caller.account(), isAnonymous);
        }
        Optional<AclGrant.Permission> objectPermission = switch (operation) {
            case GET_OBJECT -> Optional.of(AclGrant.Permission.READ);
            case GET_OBJECT_ACL -> Optional.of(AclGrant.Permission.READ_ACP);
            case PUT_OBJECT_ACL -> Optional.of(AclGrant.Permission.WRITE_ACP);
            default -> Optional.empty();
        };
        if (objectPermission.isEmpty()) return false;
        Optional<StoredObject> object = objects.find(new ObjectAddress(bucket.getName(), key), version);
        // A caller that may list the bucket may also learn that an object does not exist.
        if (object.isEmpty()) return isGranted(S3Operation.LIST_OBJECTS, bucket, "", "", caller, isAnonymous);
        return rules.effective(ObjectAttributes.acl(object.get().entry()))
                .allows(objectPermission.get(), caller.account(), isAnonymous);
    }

    @FunctionalInterface
    private interface Decisions {
        /**
         * Returns whether one permission is granted.
         *
         * @param key the object whose tags, owner and ACL apply
         * @param liveKey the key that policies and actions must name; differs for an object in a snapshot
         * @param prefix the same for the prefix of a listing
         */
        boolean allow(S3Operation operation, String bucket, String key, String liveKey, String prefix)
                throws IOException;
    }

    /** Supplies the tags of the target object, or those in the request. */
    @FunctionalInterface
    interface TagSource {
        Map<String, String> get() throws IOException;
    }
}
