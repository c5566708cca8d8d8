package dev.kelpfs.testkit.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.x500.X500Principal;

/**
 * A test certificate authority that issues certificates in a few milliseconds, without external tools or libraries. The
 * certificates are valid from 2020 to 2049 for {@code localhost} and the loopback addresses.
 */
public final class TestAuthority {
    private static final byte[] ECDSA_WITH_SHA256 =
            Der.sequence(Der.objectId(0x2a, 0x86, 0x48, 0xce, 0x3d, 0x04, 0x03, 0x02));
    private static final byte[] TRUE = Der.element(0x01, new byte[] {(byte) 0xff});
    private static final byte[] BASIC_CONSTRAINTS = Der.objectId(0x55, 0x1d, 0x13);
    private static final byte[] ALTERNATIVE_NAMES = Der.objectId(0x55, 0x1d, 0x11);
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;

    /**
     * An issued certificate and its private key, in PEM format.
     *
     * @param key the key in PKCS #8 format
     */
    public record Issued(String certificate, String key, KeyPair pair) {
        /** Writes {@code <name>.crt} and {@code <name>.key}. */
        public void writeTo(Path directory, String name) throws IOException {
            Files.writeString(directory.resolve(name + ".crt"), certificate);
            Files.writeString(directory.resolve(name + ".key"), key);
        }
    }

    private final AtomicInteger serials = new AtomicInteger();
    private final X500Principal name;
    private final KeyPair pair;
    private final String certificate;

    private TestAuthority(String commonName, KeyPair pair) {
        this.name = new X500Principal("CN=" + commonName);
        this.pair = pair;
        this.certificate =
                sign(name, pair.getPublic(), Der.sequence(BASIC_CONSTRAINTS, TRUE, Der.octets(Der.sequence(TRUE))));
    }

    /** Creates an authority with a P-256 key. */
    public static TestAuthority named(String commonName) {
        return new TestAuthority(commonName, ellipticPair());
    }

    /** Returns the CA certificate in PEM format. */
    public String certificate() {
        return certificate;
    }

    /** Issues a certificate with a new P-256 key. */
    public Issued issue(String commonName) {
        return issue(commonName, ellipticPair());
    }

    /** Issues a certificate for the given key pair. */
    public Issued issue(String commonName, KeyPair keys) {
        byte[] names;
        try {
            names = Der.sequence(
                    Der.element(DNS_NAME, "localhost".getBytes(StandardCharsets.US_ASCII)),
                    Der.element(IP_ADDRESS, InetAddress.getByName("127.0.0.1").getAddress()),
                    Der.element(IP_ADDRESS, InetAddress.getByName("::1").getAddress()));
        } catch (IOException e) {
            throw new IllegalStateException("literal addresses require no lookup", e);
        }
        String issued = sign(
                new X500Principal("CN=" + commonName),
                keys.getPublic(),
                Der.sequence(ALTERNATIVE_NAMES, Der.octets(names)));
        return new Issued(issued, pem("PRIVATE KEY", keys.getPrivate().getEncoded()), keys);
    }

    /** Encodes bytes as PEM with this label. */
    public static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }

    /** Generates a key pair with the given algorithm and size, such as RSA and 2048. */
    public static KeyPair pair(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot generate " + algorithm + " keys", e);
        }
    }

    private static KeyPair ellipticPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support curve P-256", e);
        }
    }

    private String sign(X500Principal subject, PublicKey key, byte[] extension) {
        List<byte[]> fields = new ArrayList<>();
        fields.add(Der.element(VERSION, Der.element(0x02, new byte[] {2})));
        fields.add(
                Der.element(0x02, BigInteger.valueOf(serials.incrementAndGet()).toByteArray()));
        fields.add(ECDSA_WITH_SHA256);
        fields.add(name.getEncoded());
        fields.add(Der.sequence(Der.time("200101000000Z"), Der.time("491231235959Z")));
        fields.add(subject.getEncoded());
        fields.add(key.getEncoded());
        fields.add(Der.element(EXTENSIONS, Der.sequence(extension)));
        byte[] content = Der.sequence(fields.toArray(new byte[0][]));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(pair.getPrivate());
            signature.update(content);
            return pem("CERTIFICATE", Der.sequence(content, ECDSA_WITH_SHA256, Der.bits(signature.sign())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("failed to sign a certificate", e);
        }
    }
}
