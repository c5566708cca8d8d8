package dev.kelpfs.s3.protocol;

import static java.util.Map.entry;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The allowed elements of request documents. Unknown elements are rejected, because ignoring a filter, for example,
 * would make a rule apply to all objects. Stateless.
 *
 * <p>Source: the requests in
 * https://docs.aws.amazon.com/AmazonS3/latest/API/API_Operations_Amazon_Simple_Storage_Service.html.
 */
final class KnownElements {
    private static final String FILTER_RULES = "FilterRule*";
    private static final String FILTER_RULE = "Name Value";

    /**
     * Allowed child names, by path from the root. Those marked with an asterisk may repeat; all others may appear once.
     */
    private static final Map<String, String> CHILDREN = Map.ofEntries(
            entry("AccessControlPolicy", "Owner AccessControlList"),
            entry("AccessControlPolicy/Owner", "ID DisplayName"),
            entry("AccessControlPolicy/AccessControlList", "Grant*"),
            entry("AccessControlPolicy/AccessControlList/Grant", "Grantee Permission"),
            entry("AccessControlPolicy/AccessControlList/Grant/Grantee", "ID DisplayName URI EmailAddress Type"),
            entry("CORSConfiguration", "CORSRule*"),
            entry(
                    "CORSConfiguration/CORSRule",
                    "ID AllowedOrigin* AllowedMethod* AllowedHeader* ExposeHeader* MaxAgeSeconds"),
            entry("Delete", "Object* Quiet"),
            entry("Delete/Object", "Key VersionId ETag LastModifiedTime Size"),
            entry("LegalHold", "Status"),
            entry("LifecycleConfiguration", "Rule*"),
            entry(
                    "LifecycleConfiguration/Rule",
                    "ID Status Prefix Filter Expiration NoncurrentVersionExpiration"
                            + " AbortIncompleteMultipartUpload Transition* NoncurrentVersionTransition*"),
            entry("LifecycleConfiguration/Rule/Filter", "Prefix Tag ObjectSizeGreaterThan ObjectSizeLessThan And"),
            entry("LifecycleConfiguration/Rule/Filter/Tag", "Key Value"),
            entry("LifecycleConfiguration/Rule/Filter/And", "Prefix Tag* ObjectSizeGreaterThan ObjectSizeLessThan"),
            entry("LifecycleConfiguration/Rule/Filter/And/Tag", "Key Value"),
            entry("LifecycleConfiguration/Rule/Expiration", "Days Date ExpiredObjectDeleteMarker"),
            entry("LifecycleConfiguration/Rule/NoncurrentVersionExpiration", "NoncurrentDays NewerNoncurrentVersions"),
            entry("LifecycleConfiguration/Rule/AbortIncompleteMultipartUpload", "DaysAfterInitiation"),
            entry("LifecycleConfiguration/Rule/Transition", "Days Date StorageClass"),
            entry(
                    "LifecycleConfiguration/Rule/NoncurrentVersionTransition",
                    "NoncurrentDays NewerNoncurrentVersions StorageClass"),
            entry(
                    "NotificationConfiguration",
                    "TopicConfiguration* QueueConfiguration* CloudFunctionConfiguration* EventBridgeConfiguration"),
            entry("NotificationConfiguration/TopicConfiguration", "Id Topic Event* Filter"),
            entry("NotificationConfiguration/TopicConfiguration/Filter", "S3Key"),
            entry("NotificationConfiguration/TopicConfiguration/Filter/S3Key", FILTER_RULES),
            entry("NotificationConfiguration/TopicConfiguration/Filter/S3Key/FilterRule", FILTER_RULE),
            entry("NotificationConfiguration/QueueConfiguration", "Id Queue Event* Filter"),
            entry("NotificationConfiguration/QueueConfiguration/Filter", "S3Key"),
            entry("NotificationConfiguration/QueueConfiguration/Filter/S3Key", FILTER_RULES),
            entry("NotificationConfiguration/QueueConfiguration/Filter/S3Key/FilterRule", FILTER_RULE),
            entry("NotificationConfiguration/CloudFunctionConfiguration", "Id CloudFunction Event* Filter"),
            entry("NotificationConfiguration/CloudFunctionConfiguration/Filter", "S3Key"),
            entry("NotificationConfiguration/CloudFunctionConfiguration/Filter/S3Key", FILTER_RULES),
            entry("NotificationConfiguration/CloudFunctionConfiguration/Filter/S3Key/FilterRule", FILTER_RULE),
            entry("ObjectLockConfiguration", "ObjectLockEnabled Rule"),
            entry("ObjectLockConfiguration/Rule", "DefaultRetention"),
            entry("ObjectLockConfiguration/Rule/DefaultRetention", "Mode Days Years"),
            entry("OwnershipControls", "Rule"),
            entry("OwnershipControls/Rule", "ObjectOwnership"),
            entry(
                    "PublicAccessBlockConfiguration",
                    "BlockPublicAcls IgnorePublicAcls BlockPublicPolicy RestrictPublicBuckets"),
            entry("RequestPaymentConfiguration", "Payer"),
            entry("Retention", "Mode RetainUntilDate"),
            entry("ServerSideEncryptionConfiguration", "Rule*"),
            entry(
                    "ServerSideEncryptionConfiguration/Rule",
                    "ApplyServerSideEncryptionByDefault BucketKeyEnabled BlockedEncryptionTypes"),
            entry("ServerSideEncryptionConfiguration/Rule/BlockedEncryptionTypes", "EncryptionType*"),
            entry(
                    "ServerSideEncryptionConfiguration/Rule/ApplyServerSideEncryptionByDefault",
                    "SSEAlgorithm KMSMasterKeyID"),
            entry("Tagging", "TagSet"),
            entry("Tagging/TagSet", "Tag*"),
            entry("Tagging/TagSet/Tag", "Key Value"),
            entry("VersioningConfiguration", "Status MfaDelete"),
            entry("WebsiteConfiguration", "IndexDocument ErrorDocument RedirectAllRequestsTo RoutingRules"),
            entry("WebsiteConfiguration/IndexDocument", "Suffix"),
            entry("WebsiteConfiguration/ErrorDocument", "Key"),
            entry("WebsiteConfiguration/RedirectAllRequestsTo", "HostName Protocol"),
            entry("WebsiteConfiguration/RoutingRules", "RoutingRule*"),
            entry("WebsiteConfiguration/RoutingRules/RoutingRule", "Condition Redirect"),
            entry(
                    "WebsiteConfiguration/RoutingRules/RoutingRule/Condition",
                    "KeyPrefixEquals HttpErrorCodeReturnedEquals"),
            entry(
                    "WebsiteConfiguration/RoutingRules/RoutingRule/Redirect",
                    "HostName Protocol HttpRedirectCode ReplaceKeyPrefixWith ReplaceKeyWith"));

    private KnownElements() {}

    /**
     * Validates a document if its type is listed here.
     *
     * @throws S3Exception MalformedXML if it has an unknown or duplicate element
     */
    static void require(XmlElement root) {
        if (CHILDREN.containsKey(root.name())) require(root, root.name());
    }

    private static void require(XmlElement element, String path) {
        List<String> known = Arrays.asList(CHILDREN.getOrDefault(path, "").split(" "));
        Set<String> seen = new HashSet<>();
        for (XmlElement child : element.children()) {
            boolean isFirst = seen.add(child.name());
            if (!known.contains(child.name() + "*") && !(known.contains(child.name()) && isFirst)) {
                throw S3Error.MALFORMED_XML.failure(path + " cannot contain " + (isFirst ? "" : "more than one ")
                        + child.name() + "; nothing was changed");
            }
            require(child, path + "/" + child.name());
        }
    }
}
