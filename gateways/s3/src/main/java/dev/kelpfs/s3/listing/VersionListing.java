package dev.kelpfs.s3.listing;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionId;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.listing.VersionPage.Item;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.KeyEncoding;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;

/** Handles ListObjectVersions. Thread-safe. */
public final class VersionListing {
    private static final int MAX_KEYS = 1000;

    private final ObjectTree objects;
    private final AclRequests acls;

    public VersionListing(ObjectTree objects, AclRequests acls) {
        this.objects = objects;
        this.acls = acls;
    }

    public Response handle(S3Call call) throws IOException {
        KeyEncoding encoding = KeyEncoding.of(call.parameters());
        String keyMarker = call.parameter("key-marker");
        String versionMarker = call.parameter("version-id-marker");
        if (!versionMarker.isEmpty() && keyMarker.isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure("A version-id marker cannot be specified without a key marker.");
        }
        if (!versionMarker.isEmpty() && !VersionId.isValid(versionMarker)) {
            throw S3Error.INVALID_ARGUMENT.failure("Invalid version id specified");
        }
        int maxKeys = Numbers.limit(call.parameters(), "max-keys", MAX_KEYS);
        KeyGroups groups = new KeyGroups(call.parameter("prefix"), call.parameter("delimiter"));
        VersionPage page = VersionPage.of(
                objects, call.bucket(), new VersionPage.Query(groups, keyMarker, versionMarker, maxKeys));
        XmlWriter xml = XmlWriter.document("ListVersionsResult")
                .text("Name", call.bucket())
                .text("Prefix", encoding.write(groups.prefix()))
                .text("KeyMarker", encoding.write(keyMarker))
                .text("VersionIdMarker", versionMarker)
                .text("MaxKeys", maxKeys);
        if (page.isTruncated()) {
            Item last = page.items().getLast();
            xml.text("NextKeyMarker", encoding.write(last.name()));
            if (!last.version().isEmpty()) xml.text("NextVersionIdMarker", last.version());
        }
        if (!groups.delimiter().isEmpty()) xml.text("Delimiter", encoding.write(groups.delimiter()));
        encoding.declare(xml);
        xml.text("IsTruncated", page.isTruncated());
        for (Item item : page.items()) {
            if (item instanceof Item.Found(StoredObject version, boolean isLatest))
                describe(xml, version, isLatest, encoding);
        }
        for (Item item : page.items()) {
            if (item instanceof Item.CommonPrefix(String prefix))
                xml.open("CommonPrefixes")
                        .text("Prefix", encoding.write(prefix))
                        .close();
        }
        return XmlResponses.of(xml);
    }

    private void describe(XmlWriter xml, StoredObject version, boolean isLatest, KeyEncoding encoding) {
        xml.open(version.isDeleteMarker() ? "DeleteMarker" : "Version")
                .text("Key", encoding.write(version.key()))
                .text("VersionId", version.versionId())
                .text("IsLatest", isLatest)
                .text("LastModified", XmlResponses.time(version.modified()));
        if (!version.isDeleteMarker()) xml.text("ETag", version.quotedEtag()).text("Size", version.bytes());
        acls.describe(xml, "Owner", version.owner());
        if (!version.isDeleteMarker()) xml.text("StorageClass", version.storageClass());
        xml.close();
    }
}
