package dev.kelpfs.volume.file;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.content.gzip.InflatedContent;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The data of one record, as stored. */
interface NeedleContent extends ContentSource {
    @Override
    byte[] peek(long from, int count) throws IOException;

    /** Returns the record's metadata. */
    NeedleMetadata metadata();

    /**
     * Opens a stream over the data, starting at an offset. May be called repeatedly; the streams are valid until this
     * content is closed.
     */
    InputStream open(long from);

    /** Returns whether the record is flagged as gzip and the data actually is gzip. */
    default boolean isGzip() throws IOException {
        return isGzip(metadata());
    }

    /** Like {@link #isGzip()}, but with the flags from {@link #asExpected}. */
    default boolean isGzip(NeedleMetadata record) throws IOException {
        return record.isCompressed() && Gzip.hasMagic(ByteBuffer.wrap(peek(0, Gzip.MAGIC_BYTES)));
    }

    /** Returns a record's metadata, with the flags corrected that contradict what the reader knows. */
    static NeedleMetadata asExpected(NeedleMetadata record, ExpectedChunk expected) {
        boolean compressed = expected.isGzip(record.isCompressed(), record.dataBytes());
        boolean manifest = expected.isManifest(record.isManifest(), record.dataBytes());
        return compressed == record.isCompressed() && manifest == record.isManifest()
                ? record
                : record.withContentFlags(compressed, manifest);
    }

    /**
     * Decompresses data for which {@link #isGzip} is true. The result takes ownership of this object, which is also
     * closed if this throws.
     */
    default ContentSource inflated() throws IOException {
        return InflatedContent.measure(() -> open(0), this::close);
    }

    /**
     * Verifies the whole record, unless that has been done before. Reads do this implicitly; call it first to learn of
     * corruption while the request can still be served from elsewhere.
     *
     * @throws CorruptRecordException on a checksum mismatch
     */
    void verify() throws IOException;
}
