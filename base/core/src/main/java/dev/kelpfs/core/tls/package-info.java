/**
 * TLS configuration for gRPC and HTTP: certificates, keys and trusted CAs. The entry point is {@link TlsSettings},
 * which reads the configuration and creates a {@link Tls} for each endpoint; a server receives all of them as one
 * {@link TlsSettings.ServerTls}.
 *
 * <p>This package opens no files or sockets: the caller supplies a file reader, and the {@code rpc} and {@code http}
 * modules create the connections. After a reload, each {@link Tls} uses the new certificates for new connections;
 * existing connections are unaffected.
 *
 * <p>Source: docs/protocol/configuration.md, TLS between servers, HTTPS.
 */
@NullMarked
package dev.kelpfs.core.tls;

import org.jspecify.annotations.NullMarked;
