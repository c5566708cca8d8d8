package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.PlainObjects;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.acl.AccessControlList;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.acl.AclRules;
import dev.kelpfs.s3.acl.ObjectOwnership;
import dev.kelpfs.s3.lock.LockHeaders;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.ContinuationToken;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Handlers for bucket operations. Thread-safe. */
public final class BucketHandlers {
    private static final Pattern ALLOWED = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");
    private static final Pattern RESERVED = Pattern.compile(".*[.-]\\..*|.*\\.-.*|[0-9]+(\\.[0-9]+){3}"
            + "|xn--.*|sthree-.*|amzn-s3-demo-.*|.*-s3alias|.*--ol-s3|.*\\.mrap|.*--x-s3|.*--table-s3");
    /** The attribute that holds the name of the identity that created the bucket. */
    public static final String CREATOR = "s3-identity-id";

    private static final int MAX_BUCKETS = 10_000;
    private static final int BUCKET_MODE = EntryMode.DIRECTORY | 0777;

    private final ObjectTree objects;
    private final AclRequests acls;
    private final Supplier<Identities> identities;
    private final InstantSource clock;
    private final boolean deletesObjects;

    /**
     * Creates the handlers.
     *
     * @param deletesObjects whether non-empty buckets can be deleted
     */
    public BucketHandlers(
            ObjectTree objects, Supplier<Identities> identities, InstantSource clock, boolean deletesObjects) {
        this.deletesObjects = deletesObjects;
        this.objects = objects;
        this.identities = identities;
        this.acls = new AclRequests(identities);
        this.clock = clock;
    }

    public Response create(S3Call call) throws IOException {
        String bucket = call.bucket();
        requireName(bucket);
        byte[] settings = call.request().contentLength() == 0 ? new byte[0] : call.document();
        String owner = call.caller().account().id();
        Optional<AccessControlList> list = acls.ofHeaders(call.request().headers(), owner, owner);
        Entry.Builder created = entry(call.caller());
        LockHeaders.atCreation(call.header("x-amz-bucket-object-lock-enabled")).forEach(created::putExtended);
        BucketConfiguration.apply(settings, created);
        list.ifPresent(acl -> created.putExtended(AccessControlList.ATTRIBUTE, acl.toAttribute()));
        String ownership = call.header("x-amz-object-ownership");
        if (!ownership.isEmpty()) {
            AclRules.requireOwnership(ObjectOwnership.of(ownership), ObjectAttributes.acl(created.build()));
            created.putExtended(ObjectOwnership.ATTRIBUTE, ByteString.copyFromUtf8(ownership));
        }
        EntryPath path = objects.bucket(bucket);
        objects.files().change(List.of(path), changes -> {
            Optional<Entry> current = changes.find(path);
            if (current.isPresent()) {
                // Clients treat BucketAlreadyOwnedByYou as success, so return it only if the existing bucket also has
                // the requested ACL.
                boolean isOwn = isOwner(call.caller(), current.get())
                        && ObjectAttributes.acl(current.get()).equals(ObjectAttributes.acl(created.build()));
                throw (isOwn ? S3Error.BUCKET_ALREADY_OWNED_BY_YOU : S3Error.BUCKET_ALREADY_EXISTS).failure();
            }
            changes.put(path, created.build());
            return path;
        });
        return Response.of(200).header("Location", "/" + bucket);
    }

    private static void requireName(String bucket) {
        if (isValidName(bucket)) return;
        throw S3Error.INVALID_BUCKET_NAME.failure("\"" + bucket
                + "\" is not a valid bucket name: use 3 to 63 lowercase letters, digits, dots and hyphens, and avoid"
                + " reserved patterns");
    }

    private Entry.Builder entry(Identity owner) {
        return Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(StoredObject.times(clock.instant()).setFileMode(BUCKET_MODE))
                .putExtended(CREATOR, ByteString.copyFromUtf8(owner.name()))
                .putExtended(
                        StoredObject.OWNER,
                        ByteString.copyFromUtf8(owner.account().id()));
    }

    /**
     * Creates a bucket owned by the administrator if it does not exist.
     *
     * @throws IOException if it cannot be created, including if the name is invalid
     */
    public void createIfMissing(String bucket) throws IOException {
        try {
            createIfMissing(bucket, Identity.administrator("admin"));
        } catch (S3Exception e) {
            throw new IOException(e.reason(), e);
        }
    }

    /**
     * Creates a bucket if it does not exist.
     *
     * @throws S3Exception if the name is invalid
     */
    public void createIfMissing(String bucket, Identity owner) throws IOException {
        if (objects.findBucket(bucket).isPresent()) return;
        requireName(bucket);
        EntryPath path = objects.bucket(bucket);
        Entry created = entry(owner).build();
        objects.files().change(List.of(path), changes -> {
            if (changes.find(path).isEmpty()) changes.put(path, created);
            return path;
        });
    }

    /**
     * Returns whether the caller created a bucket. Roles and external users, which belong to the default account, may be
     * named like an unrelated IAM user, so the name alone decides only among IAM users.
     */
    private static boolean isOwner(Identity caller, Entry bucket) {
        String owner = ObjectAttributes.owner(bucket);
        boolean isAmongUsers = caller.principal().isUser() && !owner.equals(Principal.DEFAULT_ACCOUNT);
        return (isAmongUsers || caller.account().id().equals(owner))
                && caller.name()
                        .equals(bucket.getExtendedOrDefault(CREATOR, ByteString.EMPTY)
                                .toStringUtf8());
    }

    /**
     * Deletes a bucket. It must be empty, unless deleting non-empty buckets is enabled and it does not use Object Lock.
     */
    public Response delete(S3Call call) throws IOException {
        objects.requireBucket(call.bucket());
        EntryPath path = objects.bucket(call.bucket());
        objects.files().change(List.of(path), changes -> {
            // Reread the bucket under the lock, because Object Lock may have been enabled concurrently.
            Entry bucket = changes.find(path).orElseThrow(S3Error.NO_SUCH_BUCKET::failure);
            if (TableAttributes.isTableBucket(bucket))
                throw S3Error.ACCESS_DENIED.failure("This is a table bucket, which only DeleteTableBucket deletes.");
            boolean mayHoldObjects = deletesObjects && !bucket.containsExtended(Versioning.LOCK_ATTRIBUTE);
            if (!mayHoldObjects && containsObjects(changes, path)) throw S3Error.BUCKET_NOT_EMPTY.failure();
            if (changes.find(path.child(SnapshotPaths.DIRECTORY))
                    .filter(entry -> entry.containsExtended(SnapshotPaths.MARKER))
                    .isPresent()) throw S3Error.BUCKET_NOT_EMPTY.failure("The bucket has snapshots.");
            changes.delete(path);
            return path;
        });
        return Response.of(204);
    }

    /** Returns whether a bucket contains objects. Incomplete uploads and empty directories do not count. */
    private boolean containsObjects(Changes changes, EntryPath directory) throws IOException {
        if (changes.isEmpty(directory)) return false;
        List<Entry> folders = new ArrayList<>();
        boolean[] found = {false};
        // The whole bucket is locked, so this needs no further locks.
        objects.files().list(directory, NameRange.ALL, entry -> {
            boolean isUploads = entry.getName().equals(KeyLocation.UPLOADS)
                    && directory.parent().equals(objects.files().buckets());
            found[0] = PlainObjects.at(entry, false).isPresent()
                    || PlainObjects.at(entry, true).isPresent();
            if (!isUploads && !found[0]) folders.add(entry);
            return isUploads || !found[0];
        });
        if (found[0]) return true;
        for (Entry folder : folders) {
            if (containsObjects(changes, directory.child(folder.getName()))) return true;
        }
        return false;
    }

    public Response head(S3Call call) throws IOException {
        return Response.of(200)
                .header("x-amz-bucket-region", BucketConfiguration.region(objects.requireBucket(call.bucket())));
    }

    /** Handles GetBucketLocation, which returns the region requested when the bucket was created. */
    public Response location(S3Call call) throws IOException {
        String location = BucketConfiguration.location(objects.requireBucket(call.bucket()));
        return XmlResponses.of(XmlWriter.document("LocationConstraint").content(location));
    }

    /**
     * Handles ListBuckets, which returns the buckets that the caller or its account owns, plus those that the caller
     * has permission to list.
     */
    public Response list(S3Call call) throws IOException {
        String limit = call.parameter("max-buckets");
        long maxBuckets = limit.isEmpty() ? MAX_BUCKETS : Numbers.atLeast(1, "max-buckets", limit);
        if (maxBuckets > MAX_BUCKETS)
            throw S3Error.INVALID_ARGUMENT.failure("max-buckets must be at most " + MAX_BUCKETS + ", got " + limit);
        String prefix = call.parameter("prefix");
        String after = ContinuationToken.lastName(call.parameter("continuation-token"));
        List<Entry> buckets = new ArrayList<>();
        objects.files().list(objects.files().buckets(), new NameRange(after, false, prefix), entry -> {
            if (isVisible(call.caller(), entry)) buckets.add(entry);
            return buckets.size() <= maxBuckets;
        });
        XmlWriter xml = XmlWriter.document("ListAllMyBucketsResult");
        xml.open("Owner")
                .text("ID", call.caller().account().id())
                .text("DisplayName", call.caller().account().displayName())
                .close();
        xml.open("Buckets");
        for (Entry each : buckets.subList(0, (int) Math.min(maxBuckets, buckets.size()))) {
            Instant created = Instant.ofEpochSecond(each.getAttributes().getCrtime());
            xml.open("Bucket")
                    .text("Name", each.getName())
                    .text("CreationDate", XmlResponses.time(created))
                    .close();
        }
        xml.close();
        if (!prefix.isEmpty()) xml.text("Prefix", prefix);
        if (buckets.size() > maxBuckets)
            xml.text(
                    "ContinuationToken",
                    ContinuationToken.of(buckets.get((int) maxBuckets - 1).getName()));
        return XmlResponses.of(xml);
    }

    private boolean isVisible(Identity caller, Entry entry) {
        return EntryMode.isDirectory(entry)
                && !entry.getName().startsWith(".")
                && !identities.get().isCrossAccount(caller, ObjectAttributes.owner(entry))
                && (isOwner(caller, entry)
                        || caller.account().id().equals(ObjectAttributes.owner(entry))
                        || caller.isAllowed(ActionKind.LIST, entry.getName(), "")
                        || caller.decide(new PolicyRequest(
                                        List.of(),
                                        S3Operation.LIST_OBJECTS.policyAction(),
                                        "arn:aws:s3:::" + entry.getName(),
                                        key -> List.of()))
                                == Decision.ALLOW);
    }

    /** Returns whether a new bucket name follows the AWS naming rules. */
    static boolean isValidName(String name) {
        return ALLOWED.matcher(name).matches() && !RESERVED.matcher(name).matches();
    }
}
