package dev.kelpfs.s3.listing;

import dev.kelpfs.http.Response;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.listing.ListingPage.Item;
import dev.kelpfs.s3.listing.ListingPage.Query;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.ContinuationToken;
import dev.kelpfs.s3.protocol.KeyEncoding;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;

/** Handlers for ListObjects and ListObjectsV2. Thread-safe. */
public final class ListingHandlers {
    private static final int MAX_KEYS = 1000;

    private final ObjectTree objects;
    private final AclRequests acls;

    public ListingHandlers(ObjectTree objects, AclRequests acls) {
        this.acls = acls;
        this.objects = objects;
    }

    /** Handles ListObjects (version 1). */
    public Response list(S3Call call) throws IOException {
        KeyEncoding encoding = KeyEncoding.of(call.parameters());
        String marker = call.parameter("marker");
        int maxKeys = Numbers.limit(call.parameters(), "max-keys", MAX_KEYS);
        ListingPage page = page(call, marker, maxKeys);
        XmlWriter xml = XmlWriter.document("ListBucketResult")
                .text("Name", call.bucket())
                .text("Prefix", encoding.write(call.parameter("prefix")))
                .text("Marker", encoding.write(marker))
                .text("MaxKeys", maxKeys);
        // Without a delimiter, clients resume after the last key.
        boolean hasDelimiter = !call.parameter("delimiter").isEmpty();
        if (page.isTruncated() && hasDelimiter)
            xml.text("NextMarker", encoding.write(page.items().getLast().name()));
        return finish(call, xml, page, encoding, true);
    }

    /** Handles ListObjectsV2. */
    public Response listV2(S3Call call) throws IOException {
        KeyEncoding encoding = KeyEncoding.of(call.parameters());
        String token = call.parameter("continuation-token");
        String startAfter = call.parameter("start-after");
        int maxKeys = Numbers.limit(call.parameters(), "max-keys", MAX_KEYS);
        ListingPage page = page(call, token.isEmpty() ? startAfter : ContinuationToken.lastName(token), maxKeys);
        XmlWriter xml = XmlWriter.document("ListBucketResult")
                .text("Name", call.bucket())
                .text("Prefix", encoding.write(call.parameter("prefix")))
                .text("MaxKeys", maxKeys)
                .text("KeyCount", page.items().size());
        if (!startAfter.isEmpty()) xml.text("StartAfter", encoding.write(startAfter));
        if (call.parameters().has("continuation-token")) xml.text("ContinuationToken", token);
        if (page.isTruncated())
            xml.text(
                    "NextContinuationToken",
                    ContinuationToken.of(page.items().getLast().name()));
        return finish(call, xml, page, encoding, call.parameter("fetch-owner").equalsIgnoreCase("true"));
    }

    private ListingPage page(S3Call call, String after, int maxKeys) throws IOException {
        objects.requireBucket(call.bucket());
        if (call.parameter("allow-unordered").equals("true")
                && !call.parameter("delimiter").isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure("allow-unordered cannot be combined with a delimiter");
        }
        KeyGroups groups = new KeyGroups(call.parameter("prefix"), call.parameter("delimiter"));
        return ListingPage.of(objects, call.bucket(), new Query(groups, after, maxKeys));
    }

    private Response finish(S3Call call, XmlWriter xml, ListingPage page, KeyEncoding encoding, boolean withOwners) {
        String delimiter = call.parameter("delimiter");
        if (!delimiter.isEmpty()) xml.text("Delimiter", encoding.write(delimiter));
        encoding.declare(xml);
        xml.text("IsTruncated", page.isTruncated());
        for (Item item : page.items()) {
            if (item instanceof Item.Found object) describe(xml, object, encoding, withOwners);
        }
        for (Item item : page.items()) {
            if (item instanceof Item.CommonPrefix(String prefix))
                xml.open("CommonPrefixes")
                        .text("Prefix", encoding.write(prefix))
                        .close();
        }
        return XmlResponses.of(xml);
    }

    private void describe(XmlWriter xml, Item.Found object, KeyEncoding encoding, boolean withOwner) {
        xml.open("Contents")
                .text("Key", encoding.write(object.name()))
                .text("LastModified", XmlResponses.time(object.modified()))
                .text("ETag", object.quotedEtag());
        object.checksum()
                .ifPresent(sum ->
                        xml.text("ChecksumAlgorithm", sum.algorithm().name()).text("ChecksumType", sum.type()));
        xml.text("Size", object.bytes());
        if (withOwner) acls.describe(xml, "Owner", object.owner());
        xml.text("StorageClass", object.storageClass()).close();
    }
}
