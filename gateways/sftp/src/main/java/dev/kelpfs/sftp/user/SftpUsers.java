package dev.kelpfs.sftp.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.FileAccess;
import dev.kelpfs.identity.FileAccess.Caller;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.nio.FilePermissions;
import dev.kelpfs.nio.FileUser;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.util.Optional;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;
import org.apache.sshd.common.config.keys.loader.openssh.kdf.BCrypt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates users from the users file, and S3 gateway identities, which log in with the access key as the name and
 * the secret key as the password. Thread-safe.
 */
public final class SftpUsers {
    private static final Logger LOG = LoggerFactory.getLogger(SftpUsers.class);

    private static final FilePermissions REVOKED = (use, path) -> false;

    private final Source source;
    private final StoredIdentities identities;
    private final FileAccess access;
    private volatile UsersFile file;

    /** Reads the users file. */
    @FunctionalInterface
    public interface Source {
        /**
         * Reads and parses the file.
         *
         * @throws IOException if it cannot be read
         * @throws IllegalArgumentException if it is invalid
         */
        UsersFile read() throws IOException;
    }

    private SftpUsers(Source source, UsersFile file, StoredIdentities identities, FileAccess access) {
        this.source = source;
        this.file = file;
        this.identities = identities;
        this.access = access;
    }

    /**
     * Loads the users.
     *
     * @throws IOException if the file is unusable; the message gives the reason
     */
    public static SftpUsers open(Source source, StoredIdentities identities, FileAccess access) throws IOException {
        try {
            return new SftpUsers(source, source.read(), identities, access);
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid users file: " + e.getMessage(), e);
        }
    }

    /** Reloads the file, keeping the previous users if it is invalid. */
    public void reload() {
        try {
            file = source.read();
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("cannot reload the users file; keeping the previous users: {}", e.getMessage());
        }
    }

    /**
     * Authenticates a user by password.
     *
     * @param address the client's address, for policy conditions
     */
    public Optional<FileUser> byPassword(String name, String password, String address) {
        Optional<UsersFile.Account> account = file.find(name);
        if (account.isPresent())
            return account.filter(found -> isPassword(found.password(), password))
                    .map(this::user);
        if (byAccessKey(name, password).isEmpty()) return Optional.empty();
        return Optional.of(new FileUser(
                name,
                EntryPath.ROOT,
                0,
                0,
                () -> byAccessKey(name, password)
                        .<FilePermissions>map(identity -> new IdentityPermissions(
                                access, new Caller(identity, false, address, true, header -> Optional.empty())))
                        .orElse(REVOKED)));
    }

    private Optional<Identity> byAccessKey(String id, String secret) {
        identities.refresh();
        return identities
                .get()
                .holderOf(id)
                .filter(holder -> MessageDigest.isEqual(holder.key().secret().getBytes(UTF_8), secret.getBytes(UTF_8)))
                .map(KeyHolder::identity);
    }

    private FileUser user(UsersFile.Account account) {
        FileUser user = account.user();
        return new FileUser(
                user.name(),
                user.home(),
                user.uid(),
                user.gid(),
                () -> file.find(user.name())
                        .<FilePermissions>map(now -> now.permissions().withLivePaths(access::live))
                        .orElse(REVOKED));
    }

    /**
     * Returns whether a password matches.
     *
     * @param stored the plaintext password or a bcrypt hash
     */
    private static boolean isPassword(String stored, String provided) {
        if (stored.isEmpty()) return false;
        if (!stored.matches("\\$2[aby]\\$[0-9]{2}\\$.{53}"))
            return MessageDigest.isEqual(stored.getBytes(UTF_8), provided.getBytes(UTF_8));
        // Normalize the bcrypt prefix: $2a, $2b and $2y all denote the same algorithm.
        String hash = "$2a" + stored.substring(3);
        return MessageDigest.isEqual(
                hash.getBytes(UTF_8), BCrypt.hashpw(provided, hash).getBytes(UTF_8));
    }

    /**
     * Authenticates a user by public key.
     *
     * @param key the client's public key; the SSH library has already verified possession of the private key
     */
    public Optional<FileUser> byKey(String name, PublicKey key) {
        return file.find(name)
                .filter(account -> account.keys().stream().anyMatch(line -> isKey(name, line, key)))
                .map(this::user);
    }

    private static boolean isKey(String name, String line, PublicKey key) {
        try {
            AuthorizedKeyEntry entry = AuthorizedKeyEntry.parseAuthorizedKeyEntry(line);
            return entry != null
                    && KeyUtils.compareKeys(entry.resolvePublicKey(null, PublicKeyEntryResolver.FAILING), key);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            LOG.warn("user {} has an unusable public key: {}", name, e.getMessage());
            return false;
        }
    }

    /** Returns the user for a verified certificate. */
    public Optional<FileUser> byCertificate(String name) {
        return file.find(name).map(this::user);
    }
}
