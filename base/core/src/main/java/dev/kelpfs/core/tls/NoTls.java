package dev.kelpfs.core.tls;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A stub TLS context for HTTP clients that require a context but never use TLS. A real one loads all security providers
 * and, by default, the system trust store, which slows down startup.
 */
final class NoTls extends SSLContextSpi {
    private NoTls() {}

    static SSLContext context() {
        return new SSLContext(new NoTls(), null, "none") {};
    }

    private static IllegalStateException tlsDisabled() {
        return new IllegalStateException("this client supports plain HTTP only; enable TLS in security.toml");
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trusted, SecureRandom random)
            throws KeyManagementException {
        throw tlsDisabled();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        throw tlsDisabled();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        throw tlsDisabled();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        throw tlsDisabled();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        throw tlsDisabled();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        throw tlsDisabled();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        throw tlsDisabled();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return new SSLParameters(new String[0], new String[0]);
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return engineGetDefaultSSLParameters();
    }
}
