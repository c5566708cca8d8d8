package dev.kelpfs.core.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that presents a single certificate, which can be replaced at any time. The previous certificate is
 * retained too, because a handshake in progress may have chosen its alias but not yet fetched the certificate and key.
 * Thread-safe.
 */
final class ReloadableCertificate extends X509ExtendedKeyManager {
    /**
     * The current and previous certificates.
     *
     * @param number generation counter, used in the alias returned to handshakes
     */
    private record State(
            long number,
            CertificateAndKey identity,
            @Nullable CertificateAndKey previous) {}

    private volatile State state;

    ReloadableCertificate(CertificateAndKey identity) {
        state = new State(0, identity, null);
    }

    /** Replaces the certificate for subsequent handshakes. */
    synchronized void replaceWith(CertificateAndKey identity) {
        state = new State(state.number + 1, identity, state.identity);
    }

    private @Nullable String name(@Nullable String keyType) {
        State now = state;
        return now.identity.keyType().equals(keyType) ? Long.toString(now.number) : null;
    }

    /**
     * Returns the certificate's alias if its key type is acceptable. The peer's list of trusted CAs is ignored, so that
     * the peer reports any mismatch.
     */
    private @Nullable String name(String @Nullable [] keyTypes) {
        for (String type : keyTypes == null ? new String[0] : keyTypes) {
            String name = name(type);
            if (name != null) return name;
        }
        return null;
    }

    private @Nullable CertificateAndKey identityForAlias(@Nullable String name) {
        State now = state;
        if (Long.toString(now.number).equals(name)) return now.identity;
        return Long.toString(now.number - 1).equals(name) ? now.previous : null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(@Nullable String name) {
        CertificateAndKey identity = identityForAlias(name);
        return identity == null ? null : identity.chain().toArray(new X509Certificate[0]);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(@Nullable String name) {
        CertificateAndKey identity = identityForAlias(name);
        return identity == null ? null : identity.key();
    }

    @Override
    public String @Nullable [] getClientAliases(@Nullable String keyType, Principal @Nullable [] issuers) {
        String name = name(keyType);
        return name == null ? null : new String[] {name};
    }

    @Override
    public String @Nullable [] getServerAliases(@Nullable String keyType, Principal @Nullable [] issuers) {
        return getClientAliases(keyType, issuers);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String @Nullable [] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return name(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(
            @Nullable String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return name(keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String @Nullable [] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return name(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            @Nullable String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return name(keyType);
    }

    @Override
    public String toString() {
        List<X509Certificate> chain = state.identity.chain();
        return chain.get(0).getSubjectX500Principal().getName();
    }
}
