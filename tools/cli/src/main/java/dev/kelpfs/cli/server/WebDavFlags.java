package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** WebDAV server flags. Source: docs/protocol/command-line.md, weed webdav. */
final class WebDavFlags {
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 7333, "WebDAV server port"),
            Flag.text("filer.path", "/", "directory exposed to clients as /; created if missing"),
            Flag.text("key.file", "", "TLS private key file (PEM); reloaded when it changes")
                    .notSecret(),
            Flag.text("cert.file", "", "TLS certificate file (PEM); reloaded when it changes"),
            Flag.toggle("plainLogin", false, "accept passwords from remote hosts without TLS")
                    .notSecret(),
            Flag.text(
                    "trustedProxies",
                    "",
                    "trusted remote proxies, e.g. 10.0.0.7,10.1.0.0/16; local proxies are always trusted"),
            Flag.text("collection", "", "collection for new files; defaults to the path's storage rule"),
            Flag.text("replication", "", "replication for new files, e.g. 001; defaults to the path's storage rule"),
            Flag.text("disk", "", "disk type for new files, e.g. ssd; defaults to the path's storage rule"),
            Flag.text("cacheDir", "", "cache directory").ignored("disk cache for WebDAV"),
            Flag.integer("cacheCapacityMB", 0, "cache size").ignored("disk cache for WebDAV"),
            Flag.integer(
                    "maxMB",
                    4,
                    "split larger files into chunks of this size; if not set, the filer's chunk size is used"));

    /** Flags specific to {@code weed webdav}, in addition to the common server flags. */
    static final List<Flag> STANDALONE = List.of(GatewayFilers.FLAG);

    private WebDavFlags() {}
}
