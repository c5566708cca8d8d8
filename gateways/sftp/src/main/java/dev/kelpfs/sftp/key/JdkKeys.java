package dev.kelpfs.sftp.key;

import java.security.Provider;
import java.security.Security;
import java.util.Optional;
import org.apache.sshd.common.util.security.AbstractSecurityProviderRegistrar;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.common.util.security.eddsa.generic.EdDSASupport;

/** Registers the JDK's Ed25519 support with the SSH library. */
public final class JdkKeys extends AbstractSecurityProviderRegistrar {
    private static final String PROVIDER = "SunEC";

    private JdkKeys() {
        super(SecurityUtils.EDDSA);
    }

    /**
     * Registers the provider. Must run before any other SSH library class is used, because the library detects Ed25519
     * support only once.
     */
    public static void register() {
        if (!SecurityUtils.isProviderRegistered(SecurityUtils.EDDSA))
            SecurityUtils.registerSecurityProvider(new JdkKeys());
    }

    @Override
    public Provider getSecurityProvider() {
        return Security.getProvider(PROVIDER);
    }

    @Override
    public boolean isSupported() {
        return getSecurityProvider() != null;
    }

    /**
     * Returns no entities: this registrar only adds EdDSA, and the SSH library finds the other algorithms
     * automatically.
     */
    @Override
    public String getDefaultSecurityEntitySupportValue(Class<?> entityType) {
        return "";
    }

    @Override
    public Optional<EdDSASupport<?, ?>> getEdDSASupport() {
        return Optional.of(new JdkEd25519());
    }
}
