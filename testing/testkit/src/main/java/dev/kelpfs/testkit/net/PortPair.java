package dev.kelpfs.testkit.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reserves two free ports at the offset that all servers expect: HTTP on {@code p} and gRPC on {@code p + 10000}. Both
 * are below the kernel's ephemeral port range. File locks keep other tests, including those in other processes, from
 * using them until {@link #close()}.
 */
public final class PortPair implements AutoCloseable {
    private static final int FIRST = 10_000;
    private static final int LAST = 22_000;
    private static final int GRPC_OFFSET = 10_000;
    private static final int MAX_ATTEMPTS = 2_000;

    private final int http;
    private final PortLock httpLock;
    private final PortLock grpcLock;

    private PortPair(int http, PortLock httpLock, PortLock grpcLock) {
        this.http = http;
        this.httpLock = httpLock;
        this.grpcLock = grpcLock;
    }

    /**
     * Reserves a pair that is currently free on all local addresses.
     *
     * @throws IllegalStateException if none is found
     */
    public static PortPair reserve() {
        Path locks = PortLock.sharedDirectory();
        SecureRandom random = new SecureRandom();
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Optional<PortPair> pair = tryReserve(locks, FIRST + random.nextInt(LAST - FIRST + 1));
            if (pair.isPresent()) return pair.get();
        }
        throw new IllegalStateException("no free port pair in " + FIRST + "-" + LAST + " after " + MAX_ATTEMPTS
                + " attempts; is " + locks + " writable by this user?");
    }

    /** Reserves pairs with consecutive HTTP ports, in ascending order. */
    public static List<PortPair> reserveConsecutive(int count) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            List<PortPair> pairs = new ArrayList<>(List.of(reserve()));
            for (int next = 1; next == pairs.size() && next < count; next++)
                tryReserve(PortLock.sharedDirectory(), pairs.get(0).http + next).ifPresent(pairs::add);
            if (pairs.size() == count) return pairs;
            pairs.forEach(PortPair::close);
        }
        throw new IllegalStateException("no " + count + " consecutive port pairs are free");
    }

    static Optional<PortPair> tryReserve(Path locks, int http) {
        Optional<PortLock> httpLock = PortLock.tryAcquire(locks, http);
        if (httpLock.isEmpty()) return Optional.empty();
        Optional<PortLock> grpcLock = PortLock.tryAcquire(locks, http + GRPC_OFFSET);
        if (grpcLock.isPresent() && isFree(http) && isFree(http + GRPC_OFFSET)) {
            return Optional.of(new PortPair(http, httpLock.get(), grpcLock.get()));
        }
        grpcLock.ifPresent(PortLock::close);
        httpLock.get().close();
        return Optional.empty();
    }

    /** Returns the HTTP port. */
    public int http() {
        return http;
    }

    /** Returns the gRPC port: {@link #http()} + 10000. */
    public int grpc() {
        return http + GRPC_OFFSET;
    }

    /** Releases the ports. Any servers using them should already be stopped. */
    @Override
    public void close() {
        grpcLock.close();
        httpLock.close();
    }

    @Override
    public String toString() {
        return http + "/" + grpc();
    }

    /**
     * Returns whether a port is free. Binding the wildcard address fails if any address has a listener; IPv6 is tested
     * separately because it can be bound independently.
     */
    private static boolean isFree(int port) {
        try {
            return canBind("0.0.0.0", port) && (!hasIpv6() || canBind("::1", port));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("numeric addresses always resolve", e);
        }
    }

    private static boolean hasIpv6() throws UnknownHostException {
        return canBind("::1", 0);
    }

    private static boolean canBind(String address, int port) throws UnknownHostException {
        InetSocketAddress socketAddress = new InetSocketAddress(InetAddress.getByName(address), port);
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(socketAddress);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
