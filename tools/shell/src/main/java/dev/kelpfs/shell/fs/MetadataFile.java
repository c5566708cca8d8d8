package dev.kelpfs.shell.fs;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.shell.progress.Progress;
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
 * A file with the metadata of entries, one record after the other: 4 bytes of length, big-endian, and a {@code FullEntry} message of so
 * many bytes. It is packed with gzip if its name ends in {@code .gz} or {@code .gzip}.
 *
 * <p>Source: docs/protocol/shell.md, Files with names.
 */
public final class MetadataFile {
    /** Longer than any entry that a filer takes. */
    private static final int MAX_BYTES = 256 << 20;

    private MetadataFile() {}

    /** Writes the records that a source gives. Only the owner may read the file. */
    public static void write(Path file, Source source) throws IOException {
        // Entries hold the keys of encrypted data.
        OutputFile.write(file, true, plain -> {
            try (DataOutputStream out = new DataOutputStream(packed(file, new BufferedOutputStream(plain)))) {
                source.writeTo(entry -> {
                    out.writeInt(entry.getSerializedSize());
                    entry.writeTo(out);
                });
            }
        });
    }

    /** Gives records to a sink. */
    public interface Source {
        void writeTo(Sink sink) throws IOException;
    }

    /** Takes one record. */
    public interface Sink {
        void take(FullEntry entry) throws IOException;
    }

    /** Reads all records. @throws IOException also if the file ends within a record */
    public static void read(Path file, Sink sink) throws IOException {
        read(file, Files.newInputStream(file), sink);
    }

    /** The same, and shows how much of the file was read. */
    static void read(Path file, Progress progress, Sink sink) throws IOException {
        progress.of(0, Files.size(file));
        read(file, progress.reading(Files.newInputStream(file)), sink);
    }

    private static void read(Path file, InputStream bytes, Sink sink) throws IOException {
        try (DataInputStream in = new DataInputStream(unpacked(file, new BufferedInputStream(bytes)))) {
            for (int first = in.read(); first >= 0; first = in.read()) {
                int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
                if (length < 0 || length > MAX_BYTES) throw new IOException(file + " is not a metadata file: invalid record length " + length);
                sink.take(FullEntry.parseFrom(in.readNBytes(length)));
            }
        } catch (EOFException cut) {
            throw new IOException(file + " is truncated: it ends in the middle of a record", cut);
        } catch (InvalidProtocolBufferException otherKind) {
            throw new IOException(file + " is not a metadata file, or is truncated: " + otherKind.getMessage(), otherKind);
        }
    }

    private static boolean isPacked(Path file) {
        return file.toString().endsWith(".gz") || file.toString().endsWith(".gzip");
    }

    private static OutputStream packed(Path file, OutputStream out) throws IOException {
        return isPacked(file) ? new GZIPOutputStream(out) : out;
    }

    private static InputStream unpacked(Path file, InputStream in) throws IOException {
        return isPacked(file) ? new GZIPInputStream(in) : in;
    }
}
