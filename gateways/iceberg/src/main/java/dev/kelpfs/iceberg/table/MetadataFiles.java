package dev.kelpfs.iceberg.table;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.object.ObjectWriter;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.apache.iceberg.TableProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the metadata and other files of tables as S3 objects, with the bucket's encryption and quota. Thread-safe. */
public final class MetadataFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataFiles.class);
    private static final int MAX_JSON_BYTES = 128 << 20;
    private static final String GZIP_SUFFIX = ".gz.metadata.json";

    private final TableContext context;
    private final ObjectWriter writer;
    private final Optional<Author> reader;

    public MetadataFiles(TableContext context) {
        this(context, Optional.empty());
    }

    private MetadataFiles(TableContext context, Optional<Author> reader) {
        this.context = context;
        this.reader = reader;
        this.writer = new ObjectWriter(context.objects(), context.clock());
    }

    /** Returns a view that opens only the files that an author may read. Every URL that a client names must go through one. */
    MetadataFiles as(Author author) {
        return new MetadataFiles(context, Optional.of(author));
    }

    /** Checks that the file at a URL may be read, if it is in the bucket. */
    void requireRead(String bucket, String url) throws IOException {
        Optional<String> key = TableLocations.keyOf(bucket, url);
        if (key.isPresent() && reader.isPresent()) reader.get().requireRead(key.get());
    }

    /** Checks that a table may take on the file at a URL. It may later delete one that is within its locations. */
    void requireAdd(String bucket, Placement placement, String url) throws IOException {
        requireRead(bucket, url);
        Optional<String> key = placement.keyOf(bucket, url);
        if (key.isPresent() && reader.isPresent()) reader.get().requireWrite(key.get());
    }

    /** The content of a file as it was when it was found. */
    final class Content {
        private final Entry file;
        private final long bytes;

        private Content(Entry file, long bytes) {
            this.file = file;
            this.bytes = bytes;
        }

        long bytes() {
            return bytes;
        }

        InputStream open(long offset) throws IOException {
            return ObjectKeys.isPlain(file)
                    ? context.objects().files().open(file, offset, bytes - offset)
                    : context.encryption().read(EmptyHttpHeaders.INSTANCE, file).open(offset, bytes - offset);
        }
    }

    /** Opens the file at a URL, or returns empty if the bucket has no such file. */
    Optional<InputStream> open(String bucket, String url) throws IOException {
        Optional<Content> content = find(bucket, url);
        return content.isEmpty() ? Optional.empty() : Optional.of(content.get().open(0));
    }

    Optional<Content> find(String bucket, String url) throws IOException {
        requireRead(bucket, url);
        Optional<String> key = TableLocations.keyOf(bucket, url);
        if (key.isEmpty()) return Optional.empty();
        Optional<Entry> found = context.catalog().files(bucket).find(key.get());
        if (found.isEmpty()) return Optional.empty();
        Entry file = context.objects()
                .files()
                .fetch(context.objects().path(new ObjectAddress(bucket, key.get())), found.get());
        return Optional.of(new Content(file, new StoredObject(key.get(), file).bytes()));
    }

    /**
     * Reads a metadata file.
     *
     * @throws dev.kelpfs.tables.TableException if it is missing or malformed
     */
    <T> T read(String bucket, String url, BiFunction<String, String, T> parser) throws IOException {
        boolean isCompressed = TableLocations.isCompressed(url);
        try (HeldMemory held = new HeldMemory();
                InputStream stored = open(bucket, url)
                        .orElseThrow(() ->
                                Reason.NOT_FOUND.failure("Location does not exist in bucket " + bucket + ": " + url));
                InputStream in = isCompressed ? new GZIPInputStream(stored) : stored) {
            return parse(url, held.read(in, MAX_JSON_BYTES, "Invalid metadata file " + url + ": it"), parser);
        } catch (ZipException e) {
            throw Reason.INVALID.failure("Invalid metadata file " + url + ": " + e.getMessage());
        }
    }

    private static <T> T parse(String url, byte[] json, BiFunction<String, String, T> parser) {
        try {
            return parser.apply(url, new String(json, StandardCharsets.UTF_8));
        } catch (RuntimeException e) {
            // The parser quotes the file.
            LOG.debug("failed to parse {}", url, e);
            throw Reason.INVALID.failure("Invalid metadata file " + url + ": expected Iceberg metadata in JSON");
        }
    }

    /**
     * Stores a new metadata file where the table's properties call for it.
     *
     * @param location the table's location
     * @return the file's key
     */
    String write(String bucket, String location, Map<String, String> properties, long version, byte[] json)
            throws IOException {
        String directory = TableLocations.requireDirectory(
                        bucket, properties.getOrDefault(TableProperties.WRITE_METADATA_LOCATION, location))
                + (properties.containsKey(TableProperties.WRITE_METADATA_LOCATION) ? "" : "/metadata");
        boolean isCompressed = "gzip".equalsIgnoreCase(properties.get(TableProperties.METADATA_COMPRESSION));
        String key = String.format(
                Locale.ROOT,
                "%s/%05d-%s%s",
                directory,
                version,
                context.catalog().newUuid(),
                isCompressed ? GZIP_SUFFIX : ".metadata.json");
        byte[] content = isCompressed ? gzip(json) : json;
        store(bucket, key, new ByteArrayInputStream(content), content.length);
        return key;
    }

    /**
     * Stores a file.
     *
     * @param bytes its length, or -1 if that is unknown
     */
    void store(String bucket, String key, InputStream content, long bytes) throws IOException {
        Entry bucketEntry = context.objects().requireBucket(bucket);
        writer.write(
                new ObjectAddress(bucket, key),
                content,
                bytes,
                // The data path compresses JSON, which for a long history would take longer than the rest of a commit.
                WriteSpec.NOT_COMPRESSED,
                context.encryption().forObject(EmptyHttpHeaders.INSTANCE, bucketEntry),
                Map::of,
                current -> {});
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }
}
