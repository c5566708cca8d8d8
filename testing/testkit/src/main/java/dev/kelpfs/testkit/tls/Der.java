package dev.kelpfs.testkit.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes DER elements for certificates: tag, length and content. */
final class Der {
    private static final int LONG_FORM = 0x80;

    private Der() {}

    static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else {
            // The length must be minimally encoded, because Java re-encodes the certificate to verify its signature.
            out.write(LONG_FORM | (length > 0xff ? 2 : 1));
            if (length > 0xff) out.write(length >> 8);
            out.write(length);
        }
        for (byte[] part : parts) out.writeBytes(part);
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return element(0x30, parts);
    }

    static byte[] octets(byte[] content) {
        return element(0x04, content);
    }

    /**
     * Encodes an object identifier.
     *
     * @param encoded the already encoded arcs, without tag and length
     */
    static byte[] objectId(int... encoded) {
        byte[] content = new byte[encoded.length];
        for (int i = 0; i < encoded.length; i++) content[i] = (byte) encoded[i];
        return element(0x06, content);
    }

    static byte[] bits(byte[] content) {
        return element(0x03, new byte[] {0}, content);
    }

    static byte[] time(String text) {
        return element(0x17, text.getBytes(StandardCharsets.US_ASCII));
    }
}
