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
 * A socket whose certificate must be the one of the host. The client for NATS accepts those of all hosts. It makes this by its name, so the
 * class is public.
 */
public final class NatsSocket extends SocketDataPort {
    /** Set before anything else is called. */
    private @Nullable SSLContext context;

    @Override
    public void afterConstruct(Options options) {
        super.afterConstruct(options);
        context = options.getSslContext();
    }

    @Override
    public void upgradeToSecure() throws IOException {
        SSLSocket secure = (SSLSocket) requireNonNull(context).getSocketFactory().createSocket(socket, host, port, true);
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
