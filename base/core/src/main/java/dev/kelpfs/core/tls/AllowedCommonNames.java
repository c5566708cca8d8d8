package dev.kelpfs.core.tls;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The common names that client certificates may have; if there are none, all are allowed.
 *
 * <p>Source: docs/protocol/configuration.md, TLS between servers. Blanks around the items are part of them there; here they are
 * not, as no common name begins or ends with one.
 *
 * @param allowed exact names
 * @param suffix allows all names that end in it, such as {@code .example.com}; empty for none
 */
record AllowedCommonNames(List<String> allowed, String suffix) {
    static final AllowedCommonNames ALL = new AllowedCommonNames(List.of(), "");

    AllowedCommonNames {
        allowed = List.copyOf(allowed);
    }

    static AllowedCommonNames of(String commaSeparated, String suffix) {
        List<String> names = Arrays.stream(commaSeparated.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
        return new AllowedCommonNames(names, suffix.strip());
    }

    boolean admits(X509Certificate certificate) {
        if (allowed.isEmpty() && suffix.isEmpty()) return true;
        Optional<String> name = commonName(certificate);
        return name.isPresent() && (allowed.contains(name.get()) || (!suffix.isEmpty() && name.get().endsWith(suffix)));
    }

    static Optional<String> commonName(X509Certificate certificate) {
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) return Optional.of(String.valueOf(part.getValue()));
            }
            return Optional.empty();
        } catch (InvalidNameException unreadable) {
            return Optional.empty();
        }
    }
}
