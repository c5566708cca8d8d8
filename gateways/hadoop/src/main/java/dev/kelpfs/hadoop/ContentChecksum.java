package dev.kelpfs.hadoop;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;
import org.apache.hadoop.fs.CompositeCrcFileChecksum;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.util.DataChecksum;

/**
 * The checksum that HDFS calls COMPOSITE-CRC32C: a CRC-32C of the content, independent of how it is stored. Source: RFC
 * 3720, Appendix B.4.
 */
final class ContentChecksum {
    private static final int BUFFER_BYTES = 256 << 10;
    /** Bytes per CRC, which HDFS includes in the checksum's algorithm name. It does not affect the checksum value. */
    private static final int BYTES_PER_CRC = 512;

    private ContentChecksum() {}

    /**
     * Computes the checksum of a stream.
     *
     * @param maxBytes the number of bytes to read; a shorter stream is read to its end
     */
    static FileChecksum of(InputStream in, long maxBytes) throws IOException {
        CRC32C sum = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        long remaining = maxBytes;
        while (remaining > 0) {
            int count = in.read(buffer, 0, (int) Math.min(remaining, buffer.length));
            if (count < 0) break;
            sum.update(buffer, 0, count);
            remaining -= count;
        }
        return new CompositeCrcFileChecksum((int) sum.getValue(), DataChecksum.Type.CRC32C, BYTES_PER_CRC);
    }
}
