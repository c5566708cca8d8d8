package dev.kelpfs.core.tls;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * The protocol versions and cipher suites that may be negotiated.
 *
 * <p>Source: docs/protocol/configuration.md, HTTPS. Versions before 1.2 are insecure and disabled in Java, so a lower
 * minimum version is raised to 1.2 and a lower maximum version is rejected.
 *
 * @param protocols JSSE protocol names, oldest first
 * @param cipherSuites in order of preference; empty for the JVM defaults
 */
record TlsProtocols(List<String> protocols, List<String> cipherSuites) {
    private static final List<String> VERSIONS = List.of("TLS 1.0", "TLS 1.1", "TLS 1.2", "TLS 1.3");
    private static final int OLDEST = VERSIONS.indexOf("TLS 1.2");
    private static final int NEWEST = VERSIONS.size() - 1;
    /** Prefixes that identify the TLS 1.3 cipher suites, which are disjoint from those of older versions. */
    private static final List<String> TLS13_PREFIXES = List.of("TLS_AES_", "TLS_CHACHA20_");

    TlsProtocols {
        protocols = List.copyOf(protocols);
        cipherSuites = List.copyOf(cipherSuites);
    }

    static TlsProtocols of(Configuration configuration) throws ConfigurationException {
        int min = version(configuration, "tls.min_version", OLDEST);
        int max = version(configuration, "tls.max_version", NEWEST);
        if (max < OLDEST) {
            throw new ConfigurationException(
                    "tls.max_version is " + VERSIONS.get(max) + " (set by " + configuration.origin("tls.max_version")
                            + "), but this server requires at least " + VERSIONS.get(OLDEST));
        }
        if (min > max) {
            throw new ConfigurationException("tls.min_version " + VERSIONS.get(min) + " is higher than tls.max_version "
                    + VERSIONS.get(max) + ", which leaves no usable version");
        }
        List<String> protocols = new ArrayList<>();
        for (int i = Math.max(min, OLDEST); i <= max; i++)
            protocols.add(VERSIONS.get(i).replace("TLS ", "TLSv"));
        return new TlsProtocols(protocols, cipherSuites(configuration, max == NEWEST));
    }

    private static int version(Configuration configuration, String key, int defaultValue)
            throws ConfigurationException {
        String text = configuration.text(key, "").strip();
        if (text.isEmpty()) return defaultValue;
        int version = VERSIONS.indexOf(text);
        if (version >= 0) return version;
        throw new ConfigurationException(
                key + " must be one of " + VERSIONS + ", got \"" + text + "\" from " + configuration.origin(key));
    }

    private static List<String> cipherSuites(Configuration configuration, boolean newest)
            throws ConfigurationException {
        List<String> configured = configuration.stringList("tls.cipher_suites").stream()
                .map(String::strip)
                .filter(s -> !s.isEmpty())
                .toList();
        if (configured.isEmpty()) return List.of();
        Set<String> supportedSuites = new LinkedHashSet<>(Arrays.asList(supported()));
        for (String suite : configured) {
            if (supportedSuites.contains(suite)) continue;
            throw new ConfigurationException("tls.cipher_suites (set by " + configuration.origin("tls.cipher_suites")
                    + ") contains " + suite + ", which this Java runtime does not support; expected names such as"
                    + " TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
        }
        Set<String> suites = new LinkedHashSet<>(configured);
        // As in SeaweedFS, the configured list only applies to TLS 1.2 and does not disable the TLS 1.3 suites.
        if (newest && suites.stream().noneMatch(TlsProtocols::isTls13Suite))
            supportedSuites.stream().filter(TlsProtocols::isTls13Suite).forEach(suites::add);
        return List.copyOf(suites);
    }

    private static boolean isTls13Suite(String suite) {
        return TLS13_PREFIXES.stream().anyMatch(suite::startsWith);
    }

    private static String[] supported() {
        try {
            return SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }
}
