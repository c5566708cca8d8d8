package dev.kelpfs.serving;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.AllowedCommonNames;
import dev.kelpfs.rpc.CallToken;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Denies unauthorized gRPC calls. If a white list is set, only the caller's address is checked. Otherwise, if a JWT key
 * is set, the caller needs a certificate or a token. If neither is set, all calls are allowed. Thread-safe.
 *
 * <p>Source: docs/security.md, Access control.
 */
final class RpcGuard implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(RpcGuard.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final AccessControl access;
    private final Ticker ticker;
    private final AtomicLong nextLogNanos;

    RpcGuard(AccessControl access, Ticker ticker) {
        this.access = access;
        this.ticker = ticker;
        this.nextLogNanos = new AtomicLong(ticker.nanos());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Status denial = access.isOpen() ? null : denial(call, headers);
        if (denial == null) denial = recoveryDenial(call);
        if (denial == null) return next.startCall(call, headers);
        log(call, denial);
        call.close(denial, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private @Nullable Status denial(ServerCall<?, ?> call, Metadata headers) {
        InetAddress address = address(call);
        boolean isListed = access.whiteList().allowsAll()
                || (address != null && access.whiteList().allows(address));
        RpcPermissions callers = RpcPermissions.of(call.getMethodDescriptor().getFullMethodName())
                .callers();
        boolean isAuthenticated =
                certificate(call).isPresent() || access.clusterKey().accepts(CallToken.of(headers));
        if (access.trustsNetwork()) {
            if (callers == RpcPermissions.KNOWN || (callers == RpcPermissions.LISTED && isListed)) return null;
            if (callers == RpcPermissions.LISTED) return unlisted(call);
            // In SeaweedFS the white list covers only clients, so accept servers that authenticate with a token or
            // certificate.
            if (isAuthenticated) return null;
        }
        if (!isListed) return unlisted(call);
        if (!access.whiteList().allowsAll() || isAuthenticated) return null;
        return Status.UNAUTHENTICATED.withDescription(
                "authentication required; use the same jwt keys in security.toml as this server, present a"
                        + " certificate, or add the caller's address to the server's white list;"
                        + " for SeaweedFS servers and clients, set trustNetwork = true under [grpc] on the Kelp servers");
    }

    /** Checks the additional permission of a method that restores or destroys deleted data, and logs its caller. */
    private @Nullable Status recoveryDenial(ServerCall<?, ?> call) {
        String method = call.getMethodDescriptor().getFullMethodName();
        String permission = RpcPermissions.of(method).permission();
        if (permission.isEmpty()) return null;
        InetAddress address = address(call);
        Optional<String> name = certificate(call).flatMap(AllowedCommonNames::commonName);
        String caller = name.map(each -> each + " at ").orElse("")
                + (address == null ? "an unknown address" : address.getHostAddress());
        boolean isAllowed = access.recovery().allows(permission, name, address);
        LOG.info("{} by {} was {}", method, caller, isAllowed ? "allowed" : "denied");
        return isAllowed
                ? null
                : Status.PERMISSION_DENIED.withDescription(caller + " is not listed in guard." + permission);
    }

    private static Status unlisted(ServerCall<?, ?> call) {
        InetAddress address = address(call);
        String caller = address == null ? "the caller" : address.getHostAddress();
        return Status.PERMISSION_DENIED.withDescription(
                caller + " is not on the server's white list (guard.white_list, -whiteList)");
    }

    private static @Nullable InetAddress address(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
                ? peer.getAddress()
                : null;
    }

    private static Optional<X509Certificate> certificate(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) return Optional.empty();
        try {
            return Arrays.stream(session.getPeerCertificates()).findFirst().map(X509Certificate.class::cast);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** Logs at most one denial per minute, because clients keep retrying. */
    private void log(ServerCall<?, ?> call, Status denial) {
        long now = ticker.nanos();
        long next = nextLogNanos.get();
        if (now - next < 0 || !nextLogNanos.compareAndSet(next, now + LOG_INTERVAL_NANOS)) return;
        LOG.warn(
                "{} from {} was denied: {}",
                call.getMethodDescriptor().getFullMethodName(),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                denial.getDescription());
    }
}
