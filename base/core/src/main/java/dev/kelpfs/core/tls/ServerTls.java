package dev.kelpfs.core.tls;

import java.util.Optional;

/**
 * The TLS settings of one server. An empty value means plaintext.
 *
 * @param http settings for the HTTP port
 * @param outgoing settings for HTTP requests to other servers
 * @param grpc settings for the gRPC port
 * @param outgoingGrpc settings for gRPC calls to other servers
 */
public record ServerTls(Optional<Tls> http, PeerHttpSettings outgoing, Optional<Tls> grpc, Optional<Tls> outgoingGrpc) {
    /** Plaintext everywhere. */
    public static final ServerTls NONE =
            new ServerTls(Optional.empty(), PeerHttpSettings.PLAIN, Optional.empty(), Optional.empty());
}
