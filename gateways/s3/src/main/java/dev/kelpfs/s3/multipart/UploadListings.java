package dev.kelpfs.s3.multipart;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.KeyEncoding;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Handlers for ListParts and ListMultipartUploads. Thread-safe. */
public final class UploadListings {
    private static final int MAX_PAGE = 1000;
    private static final Comparator<ListingItem> ORDER =
            Comparator.comparing(ListingItem::key, NameOrder.BY_BYTES).thenComparing(ListingItem::id);

    private final ObjectTree objects;
    private final MultipartUploads uploads;
    private final AclRequests acls;

    public UploadListings(ObjectTree objects, AclRequests acls) {
        this.acls = acls;
        this.objects = objects;
        this.uploads = new MultipartUploads(objects);
    }

    /**
     * An item in an upload listing.
     *
     * @param id the upload ID; empty for a common prefix
     */
    private record ListingItem(String key, String id) {}

    public Response parts(S3Call call) throws IOException {
        Entry upload = uploads.require(call);
        int limit = Numbers.limit(call.parameters(), "max-parts", MAX_PAGE);
        String marker = call.parameter("part-number-marker");
        long after = marker.isEmpty() ? 0 : Numbers.atLeast(0, "part-number-marker", marker);
        List<Part> rest = uploads.parts(uploads.path(call)).stream()
                .filter(part -> part.number() > after)
                .toList();
        List<Part> page = rest.subList(0, Math.min(limit, rest.size()));
        XmlWriter xml = XmlWriter.document("ListPartsResult")
                .text("Bucket", call.bucket())
                .text("Key", call.key())
                .text("UploadId", call.parameter("uploadId"))
                .text("PartNumberMarker", after)
                .text("MaxParts", limit)
                .text("IsTruncated", page.size() < rest.size());
        if (!page.isEmpty()) xml.text("NextPartNumberMarker", page.getLast().number());
        owners(xml, new StoredObject(call.key(), upload).owner());
        xml.text("StorageClass", new StoredObject(call.key(), upload).storageClass());
        DeclaredChecksum.of(upload)
                .ifPresent(declared -> xml.text(
                                "ChecksumAlgorithm", declared.algorithm().name())
                        .text("ChecksumType", declared.type()));
        for (Part part : page) {
            xml.open("Part")
                    .text("PartNumber", part.number())
                    .text("LastModified", XmlResponses.time(part.content().modified()))
                    .text("ETag", part.content().quotedEtag())
                    .text("Size", part.content().bytes());
            part.checksum().ifPresent(sum -> xml.text(sum.algorithm().element(), sum.value()));
            xml.close();
        }
        return XmlResponses.of(xml);
    }

    private void owners(XmlWriter xml, String owner) {
        for (String role : List.of("Initiator", "Owner")) acls.describe(xml, role, owner);
    }

    public Response uploads(S3Call call) throws IOException {
        objects.requireBucket(call.bucket());
        KeyEncoding encoding = KeyEncoding.of(call.parameters());
        int limit = Numbers.limit(call.parameters(), "max-uploads", MAX_PAGE);
        NavigableMap<ListingItem, Entry> found = find(call, limit);
        boolean isTruncated = found.size() > limit;
        if (isTruncated) found.pollLastEntry();
        XmlWriter xml = XmlWriter.document("ListMultipartUploadsResult")
                .text("Bucket", call.bucket())
                .text("KeyMarker", encoding.write(call.parameter("key-marker")))
                .text("UploadIdMarker", call.parameter("upload-id-marker"))
                .text("Prefix", encoding.write(call.parameter("prefix")))
                .text("MaxUploads", limit)
                .text("IsTruncated", isTruncated);
        if (!call.parameter("delimiter").isEmpty()) xml.text("Delimiter", encoding.write(call.parameter("delimiter")));
        encoding.declare(xml);
        if (isTruncated && !found.isEmpty()) {
            xml.text("NextKeyMarker", encoding.write(found.lastKey().key))
                    .text("NextUploadIdMarker", found.lastKey().id);
        }
        found.forEach((listed, upload) -> {
            if (listed.id.isEmpty()) return;
            StoredObject pending = new StoredObject(listed.key, upload);
            xml.open("Upload").text("Key", encoding.write(listed.key)).text("UploadId", listed.id);
            owners(xml, pending.owner());
            xml.text("StorageClass", pending.storageClass())
                    .text(
                            "Initiated",
                            XmlResponses.time(
                                    Instant.ofEpochSecond(upload.getAttributes().getCrtime())))
                    .close();
        });
        found.keySet().stream()
                .filter(listed -> listed.id.isEmpty())
                .forEach(listed -> xml.open("CommonPrefixes")
                        .text("Prefix", encoding.write(listed.key))
                        .close());
        return XmlResponses.of(xml);
    }

    /**
     * Returns the page of uploads after the marker, plus one extra item to detect truncation. Uploads are stored in ID
     * order rather than key order, so this scans all of them.
     */
    private NavigableMap<ListingItem, Entry> find(S3Call call, int limit) throws IOException {
        String prefix = call.parameter("prefix");
        String delimiter = call.parameter("delimiter");
        ListingItem marker = new ListingItem(call.parameter("key-marker"), call.parameter("upload-id-marker"));
        NavigableMap<ListingItem, Entry> found = new TreeMap<>(ORDER);
        objects.files().list(uploads.directory(call.bucket()), NameRange.ALL, entry -> {
            String key = MultipartUploads.key(entry);
            boolean isUpload = EntryMode.isDirectory(entry) && !key.isEmpty();
            if (!isUpload || !key.startsWith(prefix) || !isAfter(key, entry.getName(), marker)) return true;
            int end = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
            ListingItem listed = end < 0
                    ? new ListingItem(key, entry.getName())
                    : new ListingItem(key.substring(0, end + delimiter.length()), "");
            if (end >= 0 && !isAfter(listed.key, "", marker)) return true;
            found.put(listed, entry);
            if (found.size() > limit + 1) found.pollLastEntry();
            return true;
        });
        return found;
    }

    /** Returns whether an upload sorts after the marker. A marker without an ID skips all uploads of its key. */
    private static boolean isAfter(String key, String id, ListingItem marker) {
        int order = NameOrder.BY_BYTES.compare(key, marker.key);
        return order > 0 || (order == 0 && !marker.id.isEmpty() && id.compareTo(marker.id) > 0);
    }
}
