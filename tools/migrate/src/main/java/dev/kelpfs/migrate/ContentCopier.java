package dev.kelpfs.migrate;

import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.core.Md5;
import dev.kelpfs.migrate.Endpoint.Reply;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Copies the content and metadata of one version. The content is verified before Kelp commits it: against the ETag if
 * that is an MD5 or an MD5 of part MD5s, and otherwise against a second read from the source. Thread-safe.
 */
final class ContentCopier {
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern MULTIPART = Pattern.compile("[0-9a-f]{32}-([1-9][0-9]{0,4})");
    private static final long MIN_PART_BYTES = 5 << 20;
    private static final long PART_BYTES = 64 << 20;
    private static final long MAX_PUT_BYTES = 5L << 30;
    private static final int MAX_PARTS = 10_000;
    private static final String ENCRYPTION = "x-amz-server-side-encryption";
    private static final String CHECKSUM = "x-amz-checksum-";
    private static final List<String> ALGORITHMS = List.of("crc32", "crc32c", "crc64nvme", "sha1", "sha256");
    private static final Set<String> HEADERS = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-type",
            "expires",
            "x-amz-website-redirect-location");
    private static final Set<String> STORAGE_CLASSES = Set.of(
            "STANDARD",
            "REDUCED_REDUNDANCY",
            "STANDARD_IA",
            "ONEZONE_IA",
            "INTELLIGENT_TIERING",
            "GLACIER",
            "GLACIER_IR",
            "DEEP_ARCHIVE");

    private final Endpoint source;
    private final Endpoint target;
    private final Migration.Options options;
    private final Report report;

    ContentCopier(Endpoint source, Endpoint target, Migration.Options options, Report report) {
        this.source = source;
        this.target = target;
        this.options = options;
        this.report = report;
    }

    /**
     * Copies a version once, without retrying the transfer.
     *
     * @param origin the import headers
     */
    void copy(Version version, Map<String, String> origin, ProgressMeter progress) throws IOException {
        List<Long> original = originalParts(version);
        try (Reply object = source.open(read(version).header(CHECKSUM + "mode", "ENABLED"))) {
            Map<String, String> headers = metadata(version, object);
            Optional<String> algorithm = ALGORITHMS.stream()
                    .filter(name -> !object.header(CHECKSUM + name).isEmpty())
                    .findFirst();
            String encryption = object.header(ENCRYPTION);
            boolean isMd5 = MD5.matcher(version.etag()).matches() && !encryption.startsWith("aws:kms");
            InputStream content = progress.reading(object.body());
            if (original.isEmpty() && version.bytes() <= MAX_PUT_BYTES) {
                String md5 = isMd5 ? version.etag() : md5(source, version);
                headers.put(
                        "content-md5",
                        Base64.getEncoder().encodeToString(HexFormat.of().parseHex(md5)));
                algorithm
                        .map(CHECKSUM::concat)
                        .filter(name -> !isComposite(object, name))
                        .ifPresent(name -> headers.put(name, object.header(name)));
                target.upload(
                        version.toKey("PUT").headers(headers).headers(origin),
                        new Section(content, version.bytes()),
                        version.bytes());
                return;
            }
            // A composite checksum depends on where the parts end.
            algorithm = algorithm.filter(name -> !original.isEmpty() || !isComposite(object, CHECKSUM + name));
            algorithm.ifPresent(name -> {
                headers.put(CHECKSUM + "algorithm", name.toUpperCase(Locale.ROOT));
                headers.put(CHECKSUM + "type", isComposite(object, CHECKSUM + name) ? "COMPOSITE" : "FULL_OBJECT");
            });
            // Some servers give a single upload a random ETag that looks like that of one part.
            boolean isDigest = isMd5 || (original.size() > 1 && encryption.isEmpty());
            try (Upload upload = new Upload(version, headers, algorithm)) {
                for (long bytes : original.isEmpty() ? evenParts(version.bytes()) : original)
                    upload.add(content, bytes);
                upload.verify(isDigest);
                upload.complete(origin);
            }
        }
    }

    private static boolean isComposite(Reply object, String checksumHeader) {
        return object.header(checksumHeader).contains("-")
                || object.header(CHECKSUM + "type").equals("COMPOSITE");
    }

    /** Fails with status 412 if an unversioned object has been overwritten since it was listed. */
    private static Call read(Version version) {
        return version.request("GET").header("if-match", "\"" + version.etag() + "\"");
    }

    /** Reads a version and returns its MD5 in hex. */
    static String md5(Endpoint endpoint, Version version) throws IOException {
        MessageDigest digest = Md5.start();
        try (Reply object = endpoint.open(read(version))) {
            new DigestInputStream(new Section(object.body(), version.bytes()), digest)
                    .transferTo(OutputStream.nullOutputStream());
        }
        return hex(digest);
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    private Map<String, String> metadata(Version version, Reply object) throws IOException {
        Map<String, String> headers = new HashMap<>(
                VersionSettings.of(source, version, object, options.clock().instant())
                        .headers());
        object.headers().forEach((name, value) -> {
            if (HEADERS.contains(name) || name.startsWith("x-amz-meta-")) headers.put(name, value);
        });
        if (object.headers().containsKey("x-amz-missing-meta"))
            report.note(
                    "bucket " + version.bucket() + ": the source withholds metadata that is not valid in HTTP headers");
        String storageClass = object.header("x-amz-storage-class");
        if (STORAGE_CLASSES.contains(storageClass)) headers.put("x-amz-storage-class", storageClass);
        else if (!storageClass.isEmpty())
            report.note(
                    "bucket " + version.bucket() + ": objects of storage class " + storageClass + " become STANDARD");
        boolean usesKms = object.header(ENCRYPTION).startsWith("aws:kms");
        if (usesKms && !options.kmsKey().isEmpty()) {
            headers.putAll(Map.of(ENCRYPTION, "aws:kms", ENCRYPTION + "-aws-kms-key-id", options.kmsKey()));
        } else if (!object.header(ENCRYPTION).isEmpty()) {
            headers.put(ENCRYPTION, "AES256");
            if (usesKms) report.note(Migration.kmsNote(version.bucket()));
        }
        return headers;
    }

    /** Returns the sizes of the parts in which a version was uploaded, or an empty list if they are unknown. */
    private List<Long> originalParts(Version version) throws IOException {
        Matcher etag = MULTIPART.matcher(version.etag());
        if (!etag.matches() || version.bytes() == 0) return List.of();
        int count = Integer.parseInt(etag.group(1));
        if (count == 1) return List.of(version.bytes());
        List<Long> sizes = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            String length;
            try {
                length = source.call(version.request("HEAD").parameter("partNumber", Integer.toString(number)))
                        .header("content-length");
            } catch (RejectedException e) {
                if (e.is(source, 400, 416, 501)) return List.of();
                throw e;
            }
            long bytes = length.matches("[0-9]{1,15}") ? Long.parseLong(length) : 0;
            if (number < count && (bytes < MIN_PART_BYTES || bytes > version.bytes())) return List.of();
            sizes.add(bytes);
        }
        return sizes.stream().mapToLong(Long::longValue).sum() == version.bytes() ? sizes : List.of();
    }

    private static List<Long> evenParts(long bytes) {
        long size = Math.max(PART_BYTES, Math.ceilDiv(bytes, MAX_PARTS));
        List<Long> sizes = new ArrayList<>();
        for (long left = bytes; left > 0; left -= size) sizes.add(Math.min(size, left));
        return sizes;
    }

    /** A multipart upload to Kelp, which closing aborts unless it is complete. */
    private final class Upload implements AutoCloseable {
        private final Version version;
        private final Optional<String> algorithm;
        private final String id;
        private final MessageDigest whole = Md5.start();
        private final MessageDigest ofParts = Md5.start();
        private final List<String> parts = new ArrayList<>();
        private boolean isComplete;

        Upload(Version version, Map<String, String> headers, Optional<String> algorithm) throws IOException {
            this.version = version;
            this.algorithm = algorithm;
            // Without a type, the HTTP client would send that of a form.
            Call create =
                    version.toKey("POST").subresource("uploads").header("content-type", "application/octet-stream");
            id = Xml.parse(target.bytes(create.headers(headers).document(""))).text("UploadId");
        }

        private Call request(String method) {
            return version.toKey(method).parameter("uploadId", id);
        }

        void add(InputStream content, long bytes) throws IOException {
            int number = parts.size() + 1;
            MessageDigest digest = Md5.start();
            InputStream part = new DigestInputStream(new DigestInputStream(new Section(content, bytes), whole), digest);
            Reply stored = target.upload(request("PUT").parameter("partNumber", Integer.toString(number)), part, bytes);
            String md5 = hex(digest);
            ofParts.update(HexFormat.of().parseHex(md5));
            String checksum = algorithm
                    .map(name -> "<Checksum%1$s>%2$s</Checksum%1$s>"
                            .formatted(name.toUpperCase(Locale.ROOT), stored.header(CHECKSUM + name)))
                    .orElse("");
            // Kelp completes the upload only if the part that it has stored has this MD5.
            parts.add("<Part><PartNumber>" + number + "</PartNumber><ETag>" + md5 + "</ETag>" + checksum + "</Part>");
        }

        /**
         * Checks the uploaded content.
         *
         * @param isDigest whether the ETag is known to be derived from the content, so that it must match
         */
        void verify(boolean isDigest) throws IOException {
            String md5 = hex(whole);
            if (List.of(md5, hex(ofParts) + "-" + parts.size()).contains(version.etag())) return;
            if (isDigest)
                throw RejectedException.permanent(source, "the content does not match its ETag " + version.etag());
            if (!md5(source, version).equals(md5))
                throw RejectedException.permanent(source, "two reads returned different content");
        }

        void complete(Map<String, String> origin) throws IOException {
            byte[] result = target.bytes(request("POST")
                    .headers(origin)
                    .header("content-type", "application/xml")
                    .document("<CompleteMultipartUpload>" + String.join("", parts) + "</CompleteMultipartUpload>"));
            // A slow completion reports its failure after status 200.
            if (Xml.parse(result).name().equals("Error")) throw RejectedException.of(target, 500, result);
            isComplete = true;
        }

        @Override
        public void close() throws IOException {
            if (!isComplete) target.call(request("DELETE"));
        }
    }

    /** The next bytes of a stream, which stays open. Fails if the stream ends early. */
    private static final class Section extends BulkFilterStream {
        private long left;

        Section(InputStream stream, long bytes) {
            super(stream);
            left = bytes;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (left == 0) return -1;
            int count = in.read(bytes, from, (int) Math.min(length, left));
            if (count < 0) throw new EOFException("the download ended " + left + " bytes early");
            left -= count;
            return count;
        }

        @Override
        public void close() {}
    }
}
