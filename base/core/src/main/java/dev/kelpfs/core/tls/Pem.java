package dev.kelpfs.core.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses PEM certificates and private keys as written by OpenSSL. Keys may be in PKCS #8 or the algorithm-specific
 * format ({@code RSA PRIVATE KEY}, {@code EC PRIVATE KEY}). Encrypted keys are rejected, because a server cannot prompt
 * for a password at startup.
 */
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final String KEY = "PRIVATE KEY";

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] VERSION = {2, 1, 0};
    private static final int LONG_FORM = 0x80;

    private Pem() {}

    /**
     * Returns all certificates in the text, in order.
     *
     * @throws GeneralSecurityException if there are none, or one cannot be parsed
     */
    static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> found = new ArrayList<>();
        Matcher blocks = BLOCK.matcher(text);
        while (blocks.find()) {
            if (!blocks.group(1).endsWith("CERTIFICATE")) continue;
            found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes(blocks.group(2)))));
        }
        if (found.isEmpty()) throw new GeneralSecurityException("no PEM certificate found");
        return List.copyOf(found);
    }

    /**
     * Returns the private key in the text.
     *
     * @param publicKey the matching public key, which supplies the algorithm and its parameters
     * @throws GeneralSecurityException if there is no readable key, or its algorithm does not match
     */
    static PrivateKey privateKey(String text, PublicKey publicKey) throws GeneralSecurityException {
        Matcher blocks = BLOCK.matcher(text);
        while (blocks.find()) {
            String label = blocks.group(1);
            if (!label.endsWith(KEY)) continue;
            if (label.startsWith("ENCRYPTED") || blocks.group(2).contains("Proc-Type:")) {
                throw new GeneralSecurityException(
                        "the key is encrypted; store it without a password, readable only by the server");
            }
            byte[] encoded = bytes(blocks.group(2));
            byte[] pkcs8 = label.equals(KEY) ? encoded : pkcs8(encoded, publicKey);
            return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        }
        throw new GeneralSecurityException("no PEM private key found");
    }

    private static byte[] bytes(String base64) throws GeneralSecurityException {
        try {
            return Base64.getMimeDecoder().decode(base64.strip());
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("corrupt PEM data: " + e.getMessage(), e);
        }
    }

    /**
     * Wraps a raw key in a PKCS #8 structure: the version, the algorithm identifier (copied from the encoded public
     * key), and the key bytes.
     */
    private static byte[] pkcs8(byte[] key, PublicKey publicKey) {
        byte[] encoded = publicKey.getEncoded();
        int start = contentAt(encoded, 0);
        int algorithmAt = contentAt(encoded, start);
        int algorithmEnd = algorithmAt + length(encoded, start);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(VERSION);
        content.write(encoded, start, algorithmEnd - start);
        content.writeBytes(tagged(OCTETS, key));
        return tagged(SEQUENCE, content.toByteArray());
    }

    private static byte[] tagged(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < LONG_FORM) {
            out.write(content.length);
        } else {
            out.write(LONG_FORM | (content.length > 0xff ? 2 : 1));
            if (content.length > 0xff) out.write(content.length >> 8);
            out.write(content.length);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }

    /** Returns the offset at which the content begins for the DER element that starts at {@code at}. */
    private static int contentAt(byte[] der, int at) {
        int first = der[at + 1] & 0xff;
        return at + 2 + (first < LONG_FORM ? 0 : first - LONG_FORM);
    }

    private static int length(byte[] der, int at) {
        int length = der[at + 1] & 0xff;
        if (length < LONG_FORM) return length;
        int bytes = length - LONG_FORM;
        length = 0;
        for (int i = 0; i < bytes; i++) length = length << 8 | (der[at + 2 + i] & 0xff);
        return length;
    }
}
