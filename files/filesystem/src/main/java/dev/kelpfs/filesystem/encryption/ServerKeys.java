package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.encryption.ObjectKeys.ObjectKey;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Manages the server key, which wraps object keys. It comes from the configuration, or else from the filer, where it is
 * created on first use. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Server key.
 */
final class ServerKeys {
    private static final EntryPath FILE = EntryPath.parse("/etc/s3/sse_kek");
    /** Directory that holds previous server keys and the keys of replication peer clusters. */
    private static final EntryPath EXTRA_KEYS_DIRECTORY = EntryPath.parse("/etc/s3/sse_kek.d");

    private static final byte[] WRAPPED = "SWv2".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OLD_SALT = "seaweedfs-sse-s3-kek-wrapping-v1".getBytes(StandardCharsets.US_ASCII);
    private static final int SALT_BYTES = 32;
    private static final int FILE_MODE = 0600;
    /** Describes whichever key the filer stores. */
    private static final String STORED = "stored";
    /** Like {@link #STORED}, with a passphrase. Random bytes that are wrapped with it follow, so that it can be checked. */
    private static final String PROTECTED = "stored-protected:";

    private static final String KEY_ID = "sse-s3-key-1";
    /** ID prefix for named keys, which are derived from the server key. */
    static final String NAMED_PREFIX = "kms/";

    private static final byte[] NO_ASSOCIATED_DATA = {};

    private final FileTree files;
    private final KeySource source;
    private final InstantSource clock;
    private final RandomGenerator random;
    private @Nullable List<byte[]> keys;

    ServerKeys(FileTree files, KeySource source, InstantSource clock, RandomGenerator random) {
        this.files = files;
        this.source = source;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Generates the key for a new object.
     *
     * @param name the name of the wrapping key; empty for the server key itself
     * @param associated associated data that must match when the key is unwrapped; may be empty
     */
    ObjectKey next(String name, String associated) throws IOException {
        byte[] key = bytes(Aes.KEY_BYTES);
        byte[] nonce = bytes(Aes.NONCE_BYTES);
        String id = name.isEmpty() ? KEY_ID : NAMED_PREFIX + name;
        byte[] sealed =
                Aes.seal(named(keys(true).getFirst(), id), nonce, key, associated.getBytes(StandardCharsets.UTF_8));
        return new ObjectKey(key, KeyRecord.ofServer(id, sealed, nonce, associated));
    }

    /** Describes the server key without revealing it. Never creates one, which would displace a key that is about to be restored. */
    String describe() throws IOException {
        if (isConfigured()) return fingerprint(keys(false).getFirst());
        return source.passphrase().isEmpty() ? STORED : PROTECTED + wrapped(bytes(Aes.KEY_BYTES));
    }

    /** Returns whether new objects get the key that another server has {@linkplain #describe described}. */
    boolean matches(String described) throws IOException {
        Optional<String> own = keys(false).stream().findFirst().map(ServerKeys::fingerprint);
        boolean isProtected = described.startsWith(PROTECTED);
        if (!isProtected && !described.equals(STORED)) return own.equals(Optional.of(described));
        if (own.isPresent())
            return !isConfigured() || stored().map(ServerKeys::fingerprint).equals(own);
        // This server would create the key, and must protect it as the other one would.
        return isProtected
                ? canUnwrap(described.substring(PROTECTED.length()))
                : source.passphrase().isEmpty();
    }

    private boolean canUnwrap(String text) {
        if (source.passphrase().isEmpty()) return false;
        try {
            unwrapped(Base64.getDecoder().decode(text));
            return true;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }

    private boolean isConfigured() {
        return !source.key().isEmpty() || !source.text().isEmpty();
    }

    private static String fingerprint(byte[] key) {
        return HexFormat.of().formatHex(derived(key, new byte[0], "kelp-key-fingerprint"));
    }

    /** Returns the server key, or the key derived from it for a named ID. */
    private static byte[] named(byte[] key, String id) {
        return id.startsWith(NAMED_PREFIX) ? derived(key, new byte[0], id) : key;
    }

    byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /**
     * Unwraps the key of a stored object.
     *
     * @throws IOException if the server key has changed or the record is corrupt
     */
    byte[] open(KeyRecord stored) throws IOException {
        List<byte[]> known = keys(false);
        Optional<byte[]> opened = open(stored, known);
        // Reload from the filer: another cluster's key may have been replicated after the keys were cached.
        if (opened.isEmpty()) opened = open(stored, allStoredKeys());
        if (opened.isPresent()) return opened.get();
        throw new IOException(
                "the object was encrypted with a key that matches neither s3.sse in security.toml nor " + FILE);
    }

    private static Optional<byte[]> open(KeyRecord stored, List<byte[]> keys) {
        for (byte[] key : keys) {
            try {
                return Optional.of(Aes.open(
                        named(key, stored.fields().getOrDefault("keyId", "")),
                        stored.bytes("nonce"),
                        stored.bytes("encryptedDEK"),
                        stored.associated()));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                // Try the next key.
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the known server keys. The first is the active key, used for new objects.
     *
     * @param creates whether to create a key if there is none
     */
    private synchronized List<byte[]> keys(boolean creates) throws IOException {
        if (keys != null && !keys.isEmpty()) return keys;
        List<byte[]> found = new ArrayList<>();
        if (!source.key().isEmpty()) found.add(hex(source.key(), "s3.sse.kek"));
        if (!source.text().isEmpty()) found.add(derived(source.text(), new byte[0], "seaweedfs-sse-s3-kek"));
        stored().ifPresent(found::add);
        if (found.isEmpty() && creates) found.add(createKey());
        keys = found;
        return found;
    }

    private Optional<byte[]> stored() throws IOException {
        Optional<Entry> file = files.find(FILE);
        return file.isEmpty() ? Optional.empty() : Optional.of(readKey(file.get()));
    }

    /** Returns all keys currently in the filer, including replaced ones. */
    private List<byte[]> allStoredKeys() throws IOException {
        List<Entry> all = new ArrayList<>();
        files.find(FILE).ifPresent(all::add);
        files.list(EXTRA_KEYS_DIRECTORY, NameRange.ALL, all::add);
        List<byte[]> found = new ArrayList<>();
        for (Entry file : all) {
            try {
                found.add(readKey(file));
            } catch (IOException e) {
                // Skip keys protected by another cluster's passphrase. The caller reports an error if no key matches.
            }
        }
        return found;
    }

    private byte[] readKey(Entry file) throws IOException {
        String text;
        try (var content = files.open(file, 0, size(file))) {
            text = new String(content.readAllBytes(), StandardCharsets.US_ASCII).strip();
        }
        if (text.matches("[0-9a-fA-F]{64}")) return hex(text, FILE.toString());
        if (source.passphrase().isEmpty())
            throw new IOException(FILE + " is passphrase-protected; set s3.sse.kek.passphrase in security.toml");
        try {
            return unwrapped(Base64.getDecoder().decode(text));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("s3.sse.kek.passphrase does not decrypt " + FILE, e);
        }
    }

    private byte[] unwrapped(byte[] wrapped) throws GeneralSecurityException {
        boolean hasSalt = wrapped.length > WRAPPED.length + SALT_BYTES
                && Arrays.equals(WRAPPED, Arrays.copyOf(wrapped, WRAPPED.length));
        int nonce = hasSalt ? WRAPPED.length + SALT_BYTES : 0;
        int sealed = nonce + Aes.NONCE_BYTES;
        if (wrapped.length <= sealed)
            throw new IllegalArgumentException("wrapped key is too short: " + wrapped.length + " bytes");
        byte[] salt = hasSalt ? Arrays.copyOfRange(wrapped, WRAPPED.length, nonce) : OLD_SALT;
        return Aes.open(
                derived(source.passphrase(), salt, "kek-wrapping"),
                Arrays.copyOfRange(wrapped, nonce, sealed),
                Arrays.copyOfRange(wrapped, sealed, wrapped.length),
                NO_ASSOCIATED_DATA);
    }

    private static long size(Entry file) {
        return Math.max(EntryContent.size(file), file.getContent().size());
    }

    private byte[] createKey() throws IOException {
        byte[] key = bytes(Aes.KEY_BYTES);
        String text = source.passphrase().isEmpty() ? HexFormat.of().formatHex(key) : wrapped(key);
        long now = clock.instant().getEpochSecond();
        Entry file = Entry.newBuilder()
                .setAttributes(
                        FuseAttributes.newBuilder().setMtime(now).setCrtime(now).setFileMode(FILE_MODE))
                .setContent(ByteString.copyFromUtf8(text))
                .build();
        boolean isCreated = files.change(List.of(FILE), changes -> {
            // Another gateway may have created the key concurrently.
            boolean isMissing = changes.find(FILE).isEmpty();
            if (isMissing) changes.put(FILE, file);
            return isMissing;
        });
        return isCreated ? key : stored().orElseThrow(() -> new IOException(FILE + " no longer exists"));
    }

    private String wrapped(byte[] key) {
        byte[] salt = bytes(SALT_BYTES);
        byte[] nonce = bytes(Aes.NONCE_BYTES);
        byte[] sealed = Aes.seal(derived(source.passphrase(), salt, "kek-wrapping"), nonce, key, NO_ASSOCIATED_DATA);
        byte[] all = Arrays.copyOf(WRAPPED, WRAPPED.length + SALT_BYTES + Aes.NONCE_BYTES + sealed.length);
        System.arraycopy(salt, 0, all, WRAPPED.length, SALT_BYTES);
        System.arraycopy(nonce, 0, all, WRAPPED.length + SALT_BYTES, Aes.NONCE_BYTES);
        System.arraycopy(sealed, 0, all, WRAPPED.length + SALT_BYTES + Aes.NONCE_BYTES, sealed.length);
        return Base64.getEncoder().encodeToString(all);
    }

    private static byte[] hex(String text, String origin) throws IOException {
        if (text.matches("[0-9a-fA-F]{64}")) return HexFormat.of().parseHex(text);
        throw new IOException(origin + " must be 64 hex digits");
    }

    private static byte[] derived(String text, byte[] salt, String info) {
        return derived(text.getBytes(StandardCharsets.UTF_8), salt, info);
    }

    /** Derives a key using HKDF with SHA-256 (RFC 5869). */
    private static byte[] derived(byte[] secret, byte[] salt, String info) {
        try {
            HKDFParameterSpec.Builder extract = HKDFParameterSpec.ofExtract().addIKM(secret);
            if (salt.length > 0) extract.addSalt(salt);
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(extract.thenExpand(info.getBytes(StandardCharsets.US_ASCII), Aes.KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM must support HKDF-SHA256", e);
        }
    }
}
