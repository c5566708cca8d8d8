package dev.kelpfs.consensus.state;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * A small checksummed file that is always replaced atomically. Big-endian layout:
 *
 * <pre>
 *  0  8 bytes  magic
 *  8  u32      format version, 1
 * 12  u32      CRC-32C of the content
 * 16  content
 * </pre>
 */
public final class ChecksummedFile {
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 16;

    private ChecksummedFile() {}

    /** Replaces the file atomically; durable on return. */
    public static void write(Disk disk, Path path, long magic, byte[] content) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + content.length);
        out.putLong(magic)
                .putInt(VERSION)
                .putInt(crc(ByteBuffer.wrap(content)))
                .put(content)
                .flip();
        disk.replace(path, out);
    }

    /**
     * Reads the content.
     *
     * @param description the expected kind of file, for error messages
     * @throws CorruptStateException if the file is corrupt; a crash cannot be the cause, because the file is never
     *     modified in place
     */
    public static ByteBuffer read(Disk disk, Path path, long magic, String description) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Open.READ)) {
            ByteBuffer content = LogFile.readAll(file, path);
            if (content.limit() < HEADER_BYTES || content.getLong(0) != magic) {
                throw new CorruptStateException(path, 0, "this is not " + description);
            }
            if (content.getInt(8) != VERSION) {
                throw new IOException(path + " has format " + content.getInt(8) + ", but this release reads format "
                        + VERSION + "; run the release that wrote it, or a newer one");
            }
            ByteBuffer body = content.slice(HEADER_BYTES, content.limit() - HEADER_BYTES);
            if (content.getInt(12) != crc(body))
                throw new CorruptStateException(path, HEADER_BYTES, "checksum mismatch");
            return body;
        }
    }

    private static int crc(ByteBuffer body) {
        CRC32C crc = new CRC32C();
        crc.update(body.duplicate());
        return (int) crc.getValue();
    }
}
