package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.acl.PublicAccessBlock.Setting;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.List;
import java.util.Map;

/**
 * The bucket settings that govern the ACLs in a bucket. Immutable.
 *
 * @param bucketOwner the ID of the account that owns the bucket
 */
public record AclRules(ObjectOwnership ownership, PublicAccessBlock block, String bucketOwner) {
    /**
     * Reads the rules of a bucket.
     *
     * @param bucket the extended attributes of the bucket's entry
     */
    public static AclRules of(Map<String, ByteString> bucket, String bucketOwner) {
        return new AclRules(
                ObjectOwnership.stored(bucket).orElse(ObjectOwnership.OBJECT_WRITER),
                PublicAccessBlock.stored(bucket),
                bucketOwner);
    }

    /**
     * Checks that an ownership setting is compatible with the bucket's ACL.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidBucketAclWithObjectOwnership if the ACL would no longer have
     *     any effect
     */
    public static void requireOwnership(ObjectOwnership requested, AccessControlList list) {
        boolean isOwnerOnly =
                list.grants().equals(AccessControlList.ofOwner(list.owner()).grants());
        if (requested == ObjectOwnership.BUCKET_OWNER_ENFORCED && !isOwnerOnly)
            throw S3Error.INVALID_ACL_WITH_OWNERSHIP.failure();
    }

    /**
     * Returns the account that will own a new object.
     *
     * @param canned the value of the {@code x-amz-acl} header; empty if absent
     */
    public String ownerOf(String uploader, String canned) {
        return ownership.ownerOf(uploader, bucketOwner, canned);
    }

    /**
     * Validates a new ACL.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception AccessControlListNotSupported or AccessDenied
     */
    public AccessControlList require(AccessControlList list) {
        boolean isOwnerOnly =
                list.grants().equals(AccessControlList.ofOwner(bucketOwner).grants());
        if (ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED && !isOwnerOnly)
            throw S3Error.ACL_NOT_SUPPORTED.failure();
        if (block.has(Setting.BLOCK_PUBLIC_ACLS) && list.isPublic()) {
            throw S3Error.ACCESS_DENIED.failure("the bucket blocks public ACLs");
        }
        return list;
    }

    /** Returns the ACL to report to clients, which is owner-only if ACLs are disabled. */
    public AccessControlList reported(AccessControlList list) {
        return ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED ? AccessControlList.ofOwner(bucketOwner) : list;
    }

    /** Returns the grants of a stored ACL that are in effect. */
    public AccessControlList effective(AccessControlList list) {
        if (ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED) return new AccessControlList(list.owner(), List.of());
        if (!block.has(Setting.IGNORE_PUBLIC_ACLS)) return list;
        return new AccessControlList(
                list.owner(),
                list.grants().stream().filter(grant -> !grant.isPublic()).toList());
    }
}
