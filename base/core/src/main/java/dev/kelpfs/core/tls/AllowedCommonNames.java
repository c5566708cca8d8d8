package dev.kelpfs.core.tls;

import dev.kelpfs.core.config.CommaList;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The common names allowed in client certificates. If none is configured, all are allowed.
 *
 * <p>Source: docs/protocol/configuration.md, TLS between servers. Unlike SeaweedFS, Kelp trims whitespace around items,
 * since no common name starts or ends with it.
 *
 * @param allowed exact names
 * @param suffix allows every name with this suffix, such as {@code .example.com}; empty for none
 */
public record AllowedCommonNames(List<String> allowed, String suffix) {
    static final AllowedCommonNames ALL = new AllowedCommonNames(List.of(), "");

    public AllowedCommonNames {
        allowed = List.copyOf(allowed);
    }

    static AllowedCommonNames of(String commaSeparated, String suffix) {
        List<String> names = CommaList.split(commaSeparated);
        return new AllowedCommonNames(names, suffix.strip());
    }

    boolean allows(X509Certificate certificate) {
        if (allowed.isEmpty() && suffix.isEmpty()) return true;
        Optional<String> name = commonName(certificate);
        return name.isPresent()
                && (allowed.contains(name.get())
                        || (!suffix.isEmpty() && name.get().endsWith(suffix)));
    }

    /** Returns the common name of a certificate's subject, if it has one. */
    public static Optional<String> commonName(X509Certificate certificate) {
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) return Optional.of(String.valueOf(part.getValue()));
            }
            return Optional.empty();
        } catch (InvalidNameException e) {
            return Optional.empty();
        }
    }
}
