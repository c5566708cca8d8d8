package dev.kelpfs.s3;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.kms.KmsSettings;
import java.util.List;
import java.util.stream.Stream;

/** The configuration keys that S3 gateways read. Source: docs/protocol/configuration.md, Keys. */
public final class S3Keys {
    public static final List<KnownKey> ALL = Stream.of(
                    TlsSettings.keysOf("s3"), KnownKey.read("s3.sse", "kek", "key", "kek.passphrase"), KmsSettings.KEYS)
            .flatMap(List::stream)
            .toList();

    private S3Keys() {}

    /**
     * Returns the key source for server-side encryption.
     *
     * @param files reads the files that the settings refer to
     */
    public static KeySource encryption(Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        return new KeySource(
                configuration.text("s3.sse.kek", ""),
                configuration.text("s3.sse.key", ""),
                configuration.text("s3.sse.kek.passphrase", ""),
                KmsSettings.of(configuration, files));
    }
}
