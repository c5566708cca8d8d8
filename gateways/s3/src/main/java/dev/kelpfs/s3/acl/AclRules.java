package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.acl.PublicAccessBlock.Part;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.List;
import java.util.Map;

/**
 * What the settings of a bucket say about the access control lists in it. Immutable.
 *
 * @param bucketOwner id of the account that owns the bucket
 */
public record AclRules(ObjectOwnership ownership, PublicAccessBlock block, String bucketOwner) {
    /** @param bucket extended attributes of its entry */
    public static AclRules of(Map<String, ByteString> bucket, String bucketOwner) {
        return new AclRules(
                ObjectOwnership.stored(bucket).orElse(ObjectOwnership.OBJECT_WRITER), PublicAccessBlock.stored(bucket), bucketOwner);
    }

    /**
     * Checks an ownership for a bucket with a list.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidBucketAclWithObjectOwnership if the list would lose its effect
     */
    public static void requireOwnership(ObjectOwnership wanted, AccessControlList list) {
        boolean isOwnersAlone = list.grants().equals(AccessControlList.ofOwner(list.owner()).grants());
        if (wanted == ObjectOwnership.BUCKET_OWNER_ENFORCED && !isOwnersAlone) throw S3Error.INVALID_ACL_WITH_OWNERSHIP.failure();
    }

    /** The account that owns a new object. @param canned value of the header {@code x-amz-acl}; empty if it is missing */
    public String ownerOf(String uploader, String canned) {
        return ownership.ownerOf(uploader, bucketOwner, canned);
    }

    /** Checks a new list. @throws dev.kelpfs.s3.protocol.S3Exception AccessControlListNotSupported, AccessDenied */
    public AccessControlList require(AccessControlList list) {
        boolean isOwnersAlone = list.grants().equals(AccessControlList.ofOwner(bucketOwner).grants());
        if (ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED && !isOwnersAlone) throw S3Error.ACL_NOT_SUPPORTED.failure();
        if (block.has(Part.BLOCK_PUBLIC_ACLS) && list.isPublic()) {
            throw S3Error.ACCESS_DENIED.failure("the bucket blocks public ACLs");
        }
        return list;
    }

    /** A stored list as it is shown. */
    public AccessControlList shown(AccessControlList list) {
        return ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED ? AccessControlList.ofOwner(bucketOwner) : list;
    }

    /** The part of a stored list that has an effect. */
    public AccessControlList effective(AccessControlList list) {
        if (ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED) return new AccessControlList(list.owner(), List.of());
        if (!block.has(Part.IGNORE_PUBLIC_ACLS)) return list;
        return new AccessControlList(list.owner(), list.grants().stream().filter(grant -> !grant.isPublic()).toList());
    }
}
