package dev.kelpfs.serving;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.token.ClusterKey;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Access control settings for all servers in a process. They share the same {@code security.toml} keys, because they
 * verify each other's tokens.
 *
 * @param volumes per-file tokens for volume servers
 * @param filers tokens for the filer HTTP port
 * @param whiteList addresses and networks (CIDR) that may use the guarded routes and calls; empty allows all
 * @param trustsNetwork whether gRPC calls are exempt from tokens, for clusters with SeaweedFS servers or clients
 * @param origins web origins that may make changes, such as {@code https://files.example.org}; other origins may only
 *     read
 * @param recovery the callers that may restore and purge
 * @param requiresToken whether HTTP clients need a token for the master's API too, and whether local clients of the
 *     gateways need an access key from the first start on
 */
public record SecuritySettings(
        TokenSettings volumes,
        TokenSettings filers,
        List<String> whiteList,
        boolean trustsNetwork,
        List<String> origins,
        RecoveryCallers recovery,
        boolean requiresToken) {
    /** The configuration keys for these settings. */
    public static final List<KnownKey> KEYS = Stream.of(
                    KnownKey.read(
                            "jwt.signing", "key", "read.key", "expires_after_seconds", "read.expires_after_seconds"),
                    KnownKey.read("guard", "white_list", "require_token"),
                    RecoveryCallers.KEYS,
                    KnownKey.read("grpc", "trustNetwork"))
            .flatMap(List::stream)
            .toList();

    /** No token keys and no white list. */
    public static final SecuritySettings OPEN = new SecuritySettings(TokenSettings.NONE, TokenSettings.NONE, List.of());

    public SecuritySettings {
        whiteList = List.copyOf(whiteList);
        origins = origins.stream().filter(origin -> !origin.isBlank()).toList();
    }

    /** Creates settings that leave the master's HTTP API to the white list. */
    public SecuritySettings(
            TokenSettings volumes,
            TokenSettings filers,
            List<String> whiteList,
            boolean trustsNetwork,
            List<String> origins,
            RecoveryCallers recovery) {
        this(volumes, filers, whiteList, trustsNetwork, origins, recovery, false);
    }

    /** Creates settings that do not trust the network. */
    public SecuritySettings(TokenSettings volumes, TokenSettings filers, List<String> whiteList) {
        this(volumes, filers, whiteList, false, List.of(), RecoveryCallers.ALL);
    }

    /**
     * Reads the settings from the configuration. Source: docs/protocol/configuration.md, Tokens, Whitelist.
     *
     * @param whiteList the comma-separated white list from the command line, which is merged with the configured one
     */
    public static SecuritySettings of(Configuration configuration, String whiteList) throws ConfigurationException {
        SecuritySettings settings = new SecuritySettings(
                tokens(configuration, "jwt.signing"),
                tokens(configuration, "jwt.filer_signing"),
                Stream.concat(
                                Arrays.stream(whiteList.split(",")),
                                configuration.stringList("guard.white_list").stream())
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .distinct()
                        .toList(),
                configuration.flag("grpc.trustNetwork", false),
                configuration.stringList("cors.allowed_origins.values"),
                RecoveryCallers.of(configuration),
                configuration.flag("guard.require_token", false));
        if (settings.requiresToken && settings.clusterKey().isEmpty())
            throw new ConfigurationException("guard.require_token needs a signing key, such as jwt.signing.key");
        return settings;
    }

    private static TokenSettings tokens(Configuration configuration, String section) throws ConfigurationException {
        return new TokenSettings(
                configuration.text(section + ".key", ""),
                seconds(configuration, section + ".expires_after_seconds", TokenSettings.WRITE_SECONDS),
                configuration.text(section + ".read.key", ""),
                seconds(configuration, section + ".read.expires_after_seconds", TokenSettings.READ_SECONDS));
    }

    private static int seconds(Configuration configuration, String key, int defaultValue)
            throws ConfigurationException {
        return (int) Math.clamp(configuration.integer(key, defaultValue), 0L, Integer.MAX_VALUE);
    }

    public SecuritySettings withVolumes(TokenSettings value) {
        return new SecuritySettings(value, filers, whiteList, trustsNetwork, origins, recovery, requiresToken);
    }

    public SecuritySettings withWhiteList(String... entries) {
        return new SecuritySettings(volumes, filers, List.of(entries), trustsNetwork, origins, recovery, requiresToken);
    }

    /** Returns these settings without any signing key. */
    public SecuritySettings withoutKeys() {
        return new SecuritySettings(
                TokenSettings.NONE, TokenSettings.NONE, whiteList, trustsNetwork, origins, recovery);
    }

    /** Returns the key for {@link ClusterKey}, or the empty string if no JWT key is set. */
    public String clusterKey() {
        return ClusterKey.textOf(volumes.writeKey(), filers.writeKey(), volumes.readKey(), filers.readKey());
    }
}
