package dev.kelpfs.sync.broker;

import static java.util.Objects.requireNonNull;

import io.nats.client.Options;
import io.nats.client.impl.SocketDataPort;
import java.io.IOException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A socket that verifies the host name in the server's certificate, which the NATS client does not do. Public because
 * the client instantiates it by name.
 */
public final class NatsSocket extends SocketDataPort {
    /** Initialized by {@link #afterConstruct}, before any other method is called. */
    private @Nullable SSLContext context;

    @Override
    public void afterConstruct(Options options) {
        super.afterConstruct(options);
        context = options.getSslContext();
    }

    @Override
    public void upgradeToSecure() throws IOException {
        SSLSocket secure =
                (SSLSocket) requireNonNull(context).getSocketFactory().createSocket(socket, host, port, true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        socket = secure;
        in = secure.getInputStream();
        out = secure.getOutputStream();
        isSecure = true;
    }
}
