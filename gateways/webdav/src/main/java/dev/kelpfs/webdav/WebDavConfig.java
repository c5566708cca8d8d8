package dev.kelpfs.webdav;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.serving.TrustedProxies;
import java.util.Optional;

/**
 * WebDAV server settings.
 *
 * @param identities identities from files and the environment; others are stored in the filer
 * @param root directory that clients see as {@code /}; created if missing
 * @param https TLS certificate settings for the {@code webdav} role; empty for plain HTTP
 * @param acceptsPlainLogins whether passwords from remote clients are accepted without TLS
 * @param storage data placement for new files
 * @param proxies proxies that are trusted to report client information
 */
public record WebDavConfig(
        ServerSettings server,
        Identities identities,
        EntryPath root,
        Optional<TlsSettings> https,
        boolean acceptsPlainLogins,
        Storage storage,
        TrustedProxies proxies) {
    /**
     * Data placement for new files. Unset values default to the path rules.
     *
     * @param chunkBytes maximum chunk size; 0 leaves it unset
     */
    public record Storage(WriteSpec.Place place, int chunkBytes) {
        public static final Storage BY_RULES = new Storage(WriteSpec.Place.ANY, 0);
    }

    /** Creates settings that serve the whole tree over plain HTTP. */
    public WebDavConfig(ServerSettings server, Identities identities) {
        this(server, identities, EntryPath.ROOT, Optional.empty(), false, Storage.BY_RULES, TrustedProxies.of(""));
    }
}
