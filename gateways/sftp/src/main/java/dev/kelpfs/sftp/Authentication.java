package dev.kelpfs.sftp;

import dev.kelpfs.nio.FileUser;
import dev.kelpfs.sftp.user.SftpUsers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.server.session.ServerSession;

/**
 * Maps SSH logins to users. The SSH library verifies signatures and certificate validity periods.
 *
 * @param authorities the CAs whose certificates are accepted
 */
record Authentication(SftpUsers users, List<PublicKey> authorities) {
    private static final AttributeKey<FileUser> USER = new AttributeKey<>();

    /**
     * Parses the CA keys and creates an authenticator.
     *
     * @throws IOException if a line is not a public key
     */
    static Authentication of(SftpUsers users, List<String> authorities) throws IOException {
        List<PublicKey> keys = new ArrayList<>();
        for (String line : authorities) {
            try {
                AuthorizedKeyEntry entry = AuthorizedKeyEntry.parseAuthorizedKeyEntry(line);
                if (entry != null) keys.add(entry.resolvePublicKey(null, PublicKeyEntryResolver.FAILING));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                throw new IOException("certificate authority is not a valid public key: " + line, e);
            }
        }
        return new Authentication(users, List.copyOf(keys));
    }

    boolean byPassword(String name, String password, ServerSession session) {
        String address = session.getClientAddress() instanceof InetSocketAddress client
                ? client.getAddress().getHostAddress()
                : "";
        return accept(session, users.byPassword(name, password, address));
    }

    boolean byKey(String name, PublicKey key, ServerSession session) {
        if (!(key instanceof OpenSshCertificate certificate)) return accept(session, users.byKey(name, key));
        boolean isTrusted =
                authorities.stream().anyMatch(authority -> KeyUtils.compareKeys(authority, certificate.getCaPubKey()));
        boolean isForUser = certificate.getPrincipals() != null
                && certificate.getPrincipals().contains(name);
        return isTrusted
                && isForUser
                && OpenSshCertificate.isValidNow(certificate)
                && accept(session, users.byCertificate(name));
    }

    private static boolean accept(ServerSession session, Optional<FileUser> user) {
        user.ifPresent(found -> session.setAttribute(USER, found));
        return user.isPresent();
    }

    static FileUser userOf(SessionContext session) {
        FileUser user = session.getAttribute(USER);
        if (user == null) throw new IllegalStateException("the session is not authenticated");
        return user;
    }
}
