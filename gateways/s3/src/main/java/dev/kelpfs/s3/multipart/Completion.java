package dev.kelpfs.s3.multipart;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Md5;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.encryption.EncryptionAttributes;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionOrigin;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.body.PartChecksums;
import dev.kelpfs.s3.encryption.EncryptionHeaders;
import dev.kelpfs.s3.object.Conditions;
import dev.kelpfs.s3.object.ImportHeaders;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectHeaders;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Handles CompleteMultipartUpload, which creates the object from its parts. No data is copied: the object takes over
 * the chunks in the same transaction that deletes the upload.
 *
 * <p>Source: docs/protocol/s3.md, Multipart uploads.
 */
public final class Completion {
    private static final String UPLOAD_ID = "X-Seaweedfs-Upload-Id";
    private static final String PART_COUNT = "X-Seaweedfs-Multipart-Parts-Count";
    private static final String PART_BOUNDARIES = "X-Seaweedfs-Multipart-Part-Boundaries";
    private static final long MIN_PART_BYTES = 5 << 20;

    private final ObjectTree objects;
    private final MultipartUploads uploads;
    private final InstantSource clock;
    private final Predicate<Request> isSecure;

    /**
     * Creates the handler.
     *
     * @param isSecure tests whether a request arrived over TLS
     */
    public Completion(ObjectTree objects, InstantSource clock, Predicate<Request> isSecure) {
        this.isSecure = isSecure;
        this.objects = objects;
        this.uploads = new MultipartUploads(objects);
        this.clock = clock;
    }

    public Response handle(S3Call call) throws IOException {
        List<XmlElement> requested =
                XmlElement.parse(call.document(), "CompleteMultipartUpload").children("Part");
        if (requested.isEmpty() || requested.size() > Part.MAX_NUMBER) {
            throw S3Error.MALFORMED_XML.failure("You must specify at least one part, and at most " + Part.MAX_NUMBER);
        }
        Optional<StoredObject> done = objects.find(call.address()).filter(object -> isResultOf(object, call));
        StoredObject object = done.isPresent() ? done.get() : complete(call, requested);
        XmlWriter xml = XmlWriter.document("CompleteMultipartUploadResult")
                .text(
                        "Location",
                        BucketHosts.url(
                                call.request(),
                                isSecure.test(call.request()),
                                call.request().path()))
                .text("Bucket", call.bucket())
                .text("Key", call.key())
                .text("ETag", object.quotedEtag());
        ObjectAttributes.checksum(object.entry().getExtendedMap())
                .ifPresent(
                        sum -> xml.text(sum.algorithm().element(), sum.value()).text("ChecksumType", sum.type()));
        Response response = ObjectHeaders.describeNew(object, XmlResponses.of(xml));
        EncryptionHeaders.describe(response, object.entry().getExtendedMap());
        return response;
    }

    /** Returns whether this upload has already been completed, as when a client retries after losing the response. */
    private static boolean isResultOf(StoredObject object, S3Call call) {
        return ObjectAttributes.text(object.entry().getExtendedMap(), UPLOAD_ID).equals(call.parameter("uploadId"));
    }

    private StoredObject complete(S3Call call, List<XmlElement> requested) throws IOException {
        EntryPath path = uploads.path(call);
        Entry initiated = uploads.require(call);
        Optional<VersionOrigin> origin = ImportHeaders.origin(call, clock.instant());
        call.early().allow(head -> EncryptionHeaders.describe(head, initiated.getExtendedMap()));
        return objects.files().change(List.of(path, objects.path(call.address())), changes -> {
            Optional<StoredObject> current = objects.find(changes, call.address());
            // This is a retry, and the original request completed the upload in the meantime.
            if (current.filter(object -> isResultOf(object, call)).isPresent()) return current.get();
            Entry upload = uploads.require(call);
            List<Part> all = uploads.parts(path);
            List<Part> parts = select(call, all, requested, DeclaredChecksum.of(upload));
            StoredObject object = new StoredObject(call.key(), assemble(call, upload, parts));
            CompletionChecks.requireObject(call, object, parts);
            Conditions.requireWritable(call.request(), current);
            StoredObject stored = objects.put(changes, call.address(), object.entry(), origin);
            Set<Part> used = new HashSet<>(parts);
            for (Part part : all) {
                if (!used.contains(part))
                    changes.delete(path.child(part.content().entry().getName()));
            }
            changes.deleteKeepingData(path);
            return stored;
        });
    }

    private static List<Part> select(
            S3Call call, List<Part> all, List<XmlElement> requested, Optional<DeclaredChecksum> declared) {
        boolean needsChecksums = CompletionChecks.needsChecksums(call, requested, declared);
        List<Part> parts = new ArrayList<>();
        int next = 0;
        int last = 0;
        for (XmlElement each : requested) {
            boolean isPart = each.text("PartNumber").matches("[0-9]{1,9}")
                    && !each.text("ETag").isEmpty();
            if (!isPart) throw S3Error.MALFORMED_XML.failure("each part requires a PartNumber and an ETag");
            int number = (int) Math.min(Integer.MAX_VALUE, Numbers.atLeast(1, "PartNumber", each.text("PartNumber")));
            if (number <= last) throw S3Error.INVALID_PART_ORDER.failure();
            last = number;
            while (next < all.size() && all.get(next).number() < number) next++;
            String etag = each.text("ETag").replace("\"", "");
            Part found = null;
            for (int i = next; found == null && i < all.size() && all.get(i).number() == number; i++) {
                if (all.get(i).content().etag().equals(etag)) found = all.get(i);
            }
            if (found == null) {
                throw S3Error.INVALID_PART
                        .failure("part " + number + " with ETag \"" + etag + "\" was not uploaded")
                        .with("UploadId", call.parameter("uploadId"))
                        .with("PartNumber", number)
                        .with("ETag", etag);
            }
            CompletionChecks.requirePart(found, each, declared, needsChecksums);
            parts.add(found);
        }
        for (Part part : parts.subList(0, parts.size() - 1)) {
            if (part.content().bytes() >= MIN_PART_BYTES) continue;
            throw S3Error.ENTITY_TOO_SMALL
                    .failure("every part except the last must be at least " + MIN_PART_BYTES + " bytes; part "
                            + part.number() + " has " + part.content().bytes())
                    .with("ProposedSize", part.content().bytes())
                    .with("MinSizeAllowed", MIN_PART_BYTES)
                    .with("PartNumber", part.number())
                    .with("ETag", part.content().etag());
        }
        return parts;
    }

    private Entry assemble(S3Call call, Entry upload, List<Part> parts) {
        Entry.Builder object = Entry.newBuilder();
        Optional<PartChecksums> checksums =
                DeclaredChecksum.of(upload).map(each -> new PartChecksums(each.algorithm(), each.isComposite()));
        MessageDigest digests = Md5.start();
        List<String> boundaries = new ArrayList<>();
        long offset = 0;
        for (Part part : parts) {
            int firstChunk = object.getChunksCount();
            for (FileChunk chunk : part.content().entry().getChunksList()) {
                object.addChunks(chunk.toBuilder().setOffset(chunk.getOffset() + offset));
            }
            long start = offset;
            offset += part.content().bytes();
            digests.update(HexFormat.of().parseHex(part.content().etag()));
            checksums.ifPresent(sums ->
                    sums.add(part.checksum().orElseThrow(), part.content().bytes()));
            JsonObject boundary = new JsonObject()
                    .put("part", part.number())
                    .put("start", firstChunk)
                    .put("end", object.getChunksCount())
                    .put("etag", part.content().quotedEtag())
                    .put("startOffset", start)
                    .put("endOffset", offset);
            // SeaweedFS ignores this field.
            if (checksums.isPresent())
                boundary.put("checksum", part.checksum().orElseThrow().value());
            boundaries.add(boundary.toString());
        }
        Map<String, ByteString> attributes = new LinkedHashMap<>(upload.getExtendedMap());
        attributes.remove(MultipartUploads.KEY);
        EncryptionAttributes.finalizeForObject(
                attributes, parts.stream().map(part -> part.content().entry()).toList());
        checksums.ifPresent(sums -> ObjectAttributes.putChecksum(attributes, sums.result()));
        attributes.put(
                StoredObject.ETAG,
                ObjectAttributes.bytes(HexFormat.of().formatHex(digests.digest()) + "-" + parts.size()));
        attributes.put(UPLOAD_ID, ObjectAttributes.bytes(call.parameter("uploadId")));
        attributes.put(PART_COUNT, ObjectAttributes.bytes(Integer.toString(parts.size())));
        attributes.put(PART_BOUNDARIES, ObjectAttributes.bytes(JsonText.array(boundaries)));
        return object.setAttributes(StoredObject.times(clock.instant())
                        .setMime(upload.getAttributes().getMime())
                        .setFileSize(offset))
                .putAllExtended(attributes)
                .build();
    }
}
