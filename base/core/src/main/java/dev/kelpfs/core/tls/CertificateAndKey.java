package dev.kelpfs.core.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;

/** A certificate, its chain up to the CA, and its private key. */
record CertificateAndKey(List<X509Certificate> chain, PrivateKey key) {
    private static final byte[] SAMPLE = {1, 2, 3};

    CertificateAndKey {
        chain = List.copyOf(chain);
    }

    /** Returns the key algorithm name that TLS uses, such as {@code RSA} or {@code EC}. */
    String keyType() {
        return chain.get(0).getPublicKey().getAlgorithm();
    }

    /** Returns whether the private key matches the certificate. */
    boolean matches() throws GeneralSecurityException {
        String algorithm = switch (keyType()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(SAMPLE);
        byte[] signed = signature.sign();
        signature.initVerify(chain.get(0).getPublicKey());
        signature.update(SAMPLE);
        return signature.verify(signed);
    }
}
