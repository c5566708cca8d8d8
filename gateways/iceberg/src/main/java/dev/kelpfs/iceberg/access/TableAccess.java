package dev.kelpfs.iceberg.access;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.iceberg.table.Author;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableArn;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes actions with the caller's policies and actions, and the policies of the table bucket and the table. A Deny in
 * any of them takes precedence. Thread-safe.
 *
 * <p>Source: docs/tables.md, Permissions.
 */
public final class TableAccess {
    private static final Logger LOG = LoggerFactory.getLogger(TableAccess.class);
    private static final int MAX_CACHED_POLICIES = 1000;

    private final TableCatalog catalog;
    private final Supplier<Identities> identities;
    private final Cache<String, Policy> policies = Caches.bounded(MAX_CACHED_POLICIES);

    public TableAccess(TableContext context) {
        this.catalog = context.catalog();
        this.identities = context.identities();
    }

    /** Returns a caller's permissions in a table bucket, which must exist. */
    public InBucket in(Caller caller, String bucket) throws IOException {
        CatalogEntry entry = catalog.bucket(bucket);
        return new InBucket(caller, bucket, entry.owner(), entry.policy());
    }

    /** Returns a caller's permissions in a table bucket that it has listed. */
    public InBucket in(Caller caller, CatalogEntry bucket) {
        return new InBucket(caller, bucket.name(), bucket.owner(), bucket.policy());
    }

    /** Returns a caller's permissions in a table bucket that does not exist yet. */
    public InBucket inNew(Caller caller, String bucket) {
        return new InBucket(caller, bucket, caller.account(), "");
    }

    /** One caller's permissions in one table bucket, for the duration of a request. */
    public final class InBucket implements Author {
        private final Caller caller;
        private final String bucket;
        private final String owner;
        private final String bucketPolicy;

        private InBucket(Caller caller, String bucket, String owner, String bucketPolicy) {
            this.caller = caller;
            this.bucket = bucket;
            this.owner = owner;
            this.bucketPolicy = bucketPolicy;
        }

        public Caller caller() {
            return caller;
        }

        public String bucket() {
            return bucket;
        }

        @Override
        public String account() {
            return caller.account();
        }

        @Override
        public void requireRead(String key) throws IOException {
            if (caller.objects().allow(S3Operation.GET_OBJECT, bucket, key)) return;
            throw denied(S3Operation.GET_OBJECT.policyAction(), "arn:aws:s3:::" + bucket + "/" + key);
        }

        /** Either permission lets the caller destroy the object, because a table bucket has no versions. */
        @Override
        public void requireWrite(String key) throws IOException {
            if (caller.objects().allow(S3Operation.PUT_OBJECT, bucket, key)
                    || caller.objects().allow(S3Operation.DELETE_OBJECT, bucket, key)) return;
            throw denied(S3Operation.PUT_OBJECT.policyAction(), "arn:aws:s3:::" + bucket + "/" + key);
        }

        /** Returns the full ARN of the bucket or one of its tables. */
        public String arn(TableArn resource) {
            return resource.text(owner);
        }

        /** Returns whether an action on the bucket is allowed. */
        public boolean allows(TableAction action) {
            return decide(action, TableArn.of(bucket), Optional.empty(), "");
        }

        /** Returns whether an action on a table or view is allowed. */
        public boolean allows(TableAction action, TableName table) throws IOException {
            String policy = catalog.find(table).map(TableEntry::policy).orElse("");
            return decide(action, TableArn.of(table), Optional.of(table.namespace()), policy);
        }

        /** Requires an action on the bucket. */
        public void require(TableAction action) {
            if (!allows(action)) throw denied(action, TableArn.of(bucket));
        }

        /** Requires an action on the bucket that concerns one namespace. */
        public void require(TableAction action, NamespaceName namespace) {
            if (!decide(action, TableArn.of(bucket), Optional.of(namespace), ""))
                throw denied(action, TableArn.of(bucket));
        }

        /** Requires an action on a table or view. */
        public void require(TableAction action, TableName table) throws IOException {
            if (!allows(action, table)) throw denied(action, TableArn.of(table));
        }

        /** Requires what it takes to commit to a table or view. */
        public void requireCommit(TableName table) throws IOException {
            require(TableAction.PUT_TABLE_DATA, table);
            require(TableAction.UPDATE_TABLE_METADATA_LOCATION, table);
        }

        /**
         * Requires what it takes to give a table or view a directory. The catalog reads and deletes the files in it, which may be
         * those of a dropped table, so the directory of another namespace needs the permission to create tables there.
         */
        @Override
        public void requireLocation(TableName table, String key) {
            if (TableLocations.isInNamespace(key, table.namespace())) return;
            require(TableAction.CREATE_TABLE, NamespaceName.parse(bucket, key.substring(0, key.indexOf('/'))));
        }

        /** Requires what it takes to rename a table or view. */
        public void requireRename(TableName from, TableName to) throws IOException {
            require(TableAction.RENAME_TABLE, from);
            require(TableAction.CREATE_TABLE, to.namespace());
        }

        private TableException denied(TableAction action, TableArn resource) {
            return denied(action.toString(), arn(resource));
        }

        private TableException denied(String action, String arn) {
            return Reason.FORBIDDEN.failure(
                    "User: " + caller.identity().principal().arn() + " is not authorized to perform: " + action
                            + " on resource: " + arn);
        }

        private boolean decide(
                TableAction action, TableArn resource, Optional<NamespaceName> namespace, String tablePolicy) {
            Identity identity = caller.identity();
            // Otherwise a policy that denies everything could never be removed.
            if (identity.isAdministrator() && action.name().endsWith("_POLICY")) return true;
            Optional<String> table = resource.table().map(TableName::name);
            String key = namespace.map(name -> name + "/" + table.orElse("")).orElse("");
            PolicyRequest request = new PolicyRequest(
                    identities.get().principals(identity, false),
                    action.toString(),
                    arn(resource),
                    name -> switch (name) {
                        case "s3tables:namespace" ->
                            namespace.map(NamespaceName::toString).stream().toList();
                        case "s3tables:tablename" -> table.stream().toList();
                        default -> caller.keys().apply(name);
                    });
            Decision own = identity.decide(request);
            List<Decision> attached = Stream.of(bucketPolicy, tablePolicy)
                    .filter(text -> !text.isEmpty())
                    .map(text -> parse(text).decide(request))
                    .toList();
            if (own == Decision.DENY
                    || attached.contains(Decision.DENY)
                    || !identity.isWithinLimits(request)
                    || !identity.isWithinActions(action.kind(), bucket, key)) return false;
            boolean byCaller = own == Decision.ALLOW || identity.isAllowed(action.kind(), bucket, key);
            boolean byResource = attached.contains(Decision.ALLOW);
            return identities.get().isCrossAccount(identity, owner) ? byCaller && byResource : byCaller || byResource;
        }

        private Policy parse(String text) {
            return policies.get(
                    text,
                    unknown -> Policy.stored(
                            unknown,
                            problem -> LOG.error("cannot parse a policy in table bucket {}: {}", bucket, problem)));
        }
    }
}
