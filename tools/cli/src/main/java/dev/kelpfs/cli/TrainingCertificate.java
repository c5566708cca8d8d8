package dev.kelpfs.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A self-signed certificate for the TLS port of {@link AotCacheTraining}.
 *
 * @param certificate the PEM file of the certificate
 * @param key the PEM file of its private key
 * @param sockets creates connections that trust the certificate
 */
record TrainingCertificate(Path certificate, Path key, SocketFactory sockets) {
    private static final String ALIAS = "training";
    private static final String PASSWORD = "training";

    /** Generates a certificate in a directory, or returns empty if this Java runtime has no {@code keytool}. */
    static Optional<TrainingCertificate> generate(Path directory)
            throws IOException, InterruptedException, GeneralSecurityException {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        if (!Files.isExecutable(keytool)) return Optional.empty();
        Path file = Files.createDirectories(directory).resolve("keys.p12");
        ProcessBuilder command = new ProcessBuilder(keytool.toString(), "-genkeypair", "-keyalg", "EC").inheritIO();
        command.command().addAll(List.of("-alias", ALIAS, "-dname", "CN=" + TrainingConnection.HOST));
        command.command().addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        int status = command.start().waitFor();
        if (status != 0) throw new IOException("keytool exited with " + status);

        KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(keys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        byte[] certificate = keys.getCertificate(ALIAS).getEncoded();
        byte[] key = keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded();
        return Optional.of(new TrainingCertificate(
                writePem(directory.resolve("certificate.pem"), "CERTIFICATE", certificate),
                writePem(directory.resolve("key.pem"), "PRIVATE KEY", key),
                context.getSocketFactory()));
    }

    private static Path writePem(Path file, String label, byte[] content) throws IOException {
        String encoded = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(file, "-----BEGIN " + label + "-----\n" + encoded + "\n-----END " + label + "-----\n");
    }
}
