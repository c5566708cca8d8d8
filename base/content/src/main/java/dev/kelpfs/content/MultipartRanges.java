package dev.kelpfs.content;

import dev.kelpfs.content.ByteRanges.BodyRange;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The boundaries and part headers of a {@code multipart/byteranges} body.
 *
 * @param total size of the whole file in bytes
 * @param type media type of the file; may be empty
 */
record MultipartRanges(List<BodyRange> ranges, long total, String boundary, String type) {
    /** Returns the boundary and headers that precede a part's data. */
    byte[] partHeader(int index) {
        String text = (index == 0 ? "--" : "\r\n--") + boundary
                + "\r\nContent-Range: " + ranges.get(index).contentRange(total)
                + "\r\nContent-Type: " + type + "\r\n\r\n";
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the closing boundary. */
    byte[] closingBoundary() {
        return ("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the length of the whole body. */
    long bytes() {
        long bytes = closingBoundary().length;
        for (int i = 0; i < ranges.size(); i++)
            bytes += partHeader(i).length + ranges.get(i).length();
        return bytes;
    }
}
