package dev.kelpfs.cli.command;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.rpc.RpcChannels;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * TLS settings for tools, loaded from {@code security.toml}. Source: docs/protocol/configuration.md, TLS between
 * servers, HTTPS.
 */
public final class ClusterAccess {
    private ClusterAccess() {}

    /**
     * Loads the client TLS settings.
     *
     * @param onWarning receives warnings about {@code security.toml}
     * @throws ConfigurationException if a certificate is unusable; the message names the certificate
     */
    public static ClientTls tls(Invocation invocation, Consumer<String> onWarning) throws ConfigurationException {
        return tls(invocation, List.of(), onWarning);
    }

    /**
     * Loads the client TLS settings for a tool whose servers need not appear on its command line.
     *
     * @param servers further servers that the tool connects to
     */
    public static ClientTls tls(Invocation invocation, List<ServerAddress> servers, Consumer<String> onWarning)
            throws ConfigurationException {
        Configuration configuration = ConfigurationFiles.of(invocation).load(List.of("security"));
        configuration.warnings().forEach(onWarning);

        return new TlsSettings(
                        new LocalKeys(invocation.context()).addTo(configuration, invocation, servers),
                        invocation.context().files())
                .client();
    }

    /** Opens the gRPC channels of a command that runs no server. */
    public static RpcChannels channels(ClientTls tls) {
        return RpcChannels.standalone(tls, Executors.newVirtualThreadPerTaskExecutor());
    }
}
