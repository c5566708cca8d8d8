package dev.kelpfs.admin.files;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.wire.filer.FullEntry;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A metadata dump: a sequence of records, each a 4-byte big-endian length followed by a {@code FullEntry} message of
 * that length. The file is gzip-compressed if its name ends in {@code .gz} or {@code .gzip}.
 *
 * <p>Source: docs/protocol/shell.md, Filer commands.
 */
public final class MetadataFile {
    /** Maximum record size; larger than any entry that a filer accepts. */
    private static final int MAX_BYTES = 256 << 20;

    private MetadataFile() {}

    /** Writes the records produced by a source. The file is readable only by its owner. */
    public static void write(Path file, Source source) throws IOException {
        // Make the file private, because entries contain encryption keys.
        OutputFile.write(file, true, plain -> {
            try (DataOutputStream out = new DataOutputStream(compressing(file, new BufferedOutputStream(plain)))) {
                source.writeTo(entry -> {
                    out.writeInt(entry.getSerializedSize());
                    entry.writeTo(out);
                });
            }
        });
    }

    /** Produces records for a sink. */
    public interface Source {
        void writeTo(Sink sink) throws IOException;
    }

    /** Receives records. */
    public interface Sink {
        void accept(FullEntry entry) throws IOException;
    }

    /**
     * Reads all records.
     *
     * @throws IOException on failure, including if the file ends in the middle of a record
     */
    public static void read(Path file, Sink sink) throws IOException {
        read(file, Files.newInputStream(file), sink);
    }

    /** Reads all records, reporting progress in bytes read. */
    public static void read(Path file, ProgressMeter progress, Sink sink) throws IOException {
        read(file, progress.withTotal(0, Files.size(file)).reading(Files.newInputStream(file)), sink);
    }

    private static void read(Path file, InputStream bytes, Sink sink) throws IOException {
        try (DataInputStream in = new DataInputStream(decompressing(file, new BufferedInputStream(bytes)))) {
            for (int first = in.read(); first >= 0; first = in.read()) {
                int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
                if (length < 0 || length > MAX_BYTES)
                    throw new IOException(file + " is not a metadata file: invalid record length " + length);
                sink.accept(FullEntry.parseFrom(in.readNBytes(length)));
            }
        } catch (EOFException e) {
            throw new IOException(file + " is truncated: it ends in the middle of a record", e);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(file + " is not a metadata file, or is truncated: " + e.getMessage(), e);
        }
    }

    /** Opens a file of a dump as a plain stream, for records of another format. */
    public static InputStream open(Path file) throws IOException {
        return new BufferedInputStream(decompressing(file, Files.newInputStream(file)));
    }

    private static boolean isCompressed(Path file) {
        return file.toString().endsWith(".gz") || file.toString().endsWith(".gzip");
    }

    private static OutputStream compressing(Path file, OutputStream out) throws IOException {
        return isCompressed(file) ? new GZIPOutputStream(out) : out;
    }

    private static InputStream decompressing(Path file, InputStream in) throws IOException {
        return isCompressed(file) ? new GZIPInputStream(in) : in;
    }
}
