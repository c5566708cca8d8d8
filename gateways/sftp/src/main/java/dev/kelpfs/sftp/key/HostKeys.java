package dev.kelpfs.sftp.key;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.util.security.SecurityUtils;

/** The host keys by which clients identify the server. */
public final class HostKeys {
    private static final EntryPath FILE = EntryPath.parse("/etc/seaweedfs/sftp/host_keys");
    private static final int MODE = 0600;

    private HostKeys() {}

    /**
     * Parses private keys in PEM or OpenSSH format.
     *
     * @throws IOException if there are none; the message names the file
     */
    public static List<KeyPair> parse(String name, String text) throws IOException {
        List<KeyPair> keys = new ArrayList<>();
        try (InputStream in = new ByteArrayInputStream(text.getBytes(UTF_8))) {
            Iterable<KeyPair> found = SecurityUtils.loadKeyPairIdentities(
                    null, NamedResource.ofName(name), in, FilePasswordProvider.EMPTY);
            if (found != null) found.forEach(keys::add);
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException(name + " is not a usable private key: " + e.getMessage(), e);
        }
        if (keys.isEmpty())
            throw new IOException(
                    name + " contains no private key; expected PEM or OpenSSH format, without a passphrase");
        return keys;
    }

    /**
     * Returns the host keys shared by all servers, which are stored in the filer and created on first startup. Each
     * line of the file holds the algorithm and the Base64-encoded private and public keys.
     */
    public static List<KeyPair> stored(FileApi files, InstantSource clock) throws IOException {
        try {
            Optional<Entry> known = files.find(FILE);
            Entry file = known.isPresent() ? known.get() : create(files, clock.instant());
            List<KeyPair> keys = new ArrayList<>();
            for (String line : files.text(file).lines().toList()) keys.add(pair(line.split(" ")));
            return keys;
        } catch (GeneralSecurityException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(
                    FILE + " is corrupt; delete it to generate new keys, which clients will then have to accept", e);
        }
    }

    private static Entry create(FileApi files, Instant now) throws IOException, GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        // Also generate an EC key, because some clients do not support Ed25519.
        for (String algorithm : List.of("Ed25519", "EC")) {
            KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
            text.append(algorithm)
                    .append(' ')
                    .append(Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded()))
                    .append(' ')
                    .append(Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()))
                    .append('\n');
        }
        Entry created = NewEntries.inline(ByteString.copyFrom(text.toString(), US_ASCII), MODE, now)
                .build();
        return files.change(List.of(FILE), changes -> {
            // Another server may have created the key file concurrently.
            Optional<Entry> other = changes.find(FILE);
            if (other.isPresent()) return other.get();
            changes.put(FILE, created);
            return created;
        });
    }

    private static KeyPair pair(String[] line) throws GeneralSecurityException {
        KeyFactory factory = KeyFactory.getInstance(line[0]);
        return new KeyPair(
                factory.generatePublic(
                        new X509EncodedKeySpec(Base64.getDecoder().decode(line[2]))),
                factory.generatePrivate(
                        new PKCS8EncodedKeySpec(Base64.getDecoder().decode(line[1]))));
    }
}
