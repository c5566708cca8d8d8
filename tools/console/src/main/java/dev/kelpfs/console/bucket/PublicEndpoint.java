package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.PageContext;
import java.net.URI;
import java.util.Optional;

/**
 * Determines the URL at which the user's clients reach the S3 gateway.
 *
 * @param configured the value of {@code -s3.url}
 */
public record PublicEndpoint(UserStorage storage, Optional<URI> configured) {
    /**
     * Returns the URL for client settings. Keys are also used without an S3 gateway, for WebDAV and SFTP. In that case the
     * result is a placeholder that never resolves, since a client without an endpoint would send the key to Amazon.
     */
    public String orPlaceholder(PageContext context) {
        return configured.isPresent() || storage.hasGateway() ? of(context).toString() : "http://no-s3-gateway.invalid";
    }

    /** Returns the configured URL, or else the gateway's port on the host through which the browser reached the console. */
    public URI of(PageContext context) {
        if (configured.isPresent()) return configured.get();
        URI gateway = storage.gateway();
        String host = context.request()
                .header("x-forwarded-host")
                .or(() -> context.request().header("host"))
                .orElse("")
                .replaceFirst(":[0-9]+$", "");
        return host.matches("[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+]")
                ? URI.create(gateway.getScheme() + "://" + host + ":" + gateway.getPort())
                : gateway;
    }
}
