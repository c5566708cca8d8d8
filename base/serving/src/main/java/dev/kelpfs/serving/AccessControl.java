package dev.kelpfs.serving;

import dev.kelpfs.core.token.ClusterKey;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.http.WhiteList;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** A server's white list and token keys, updated on configuration reload. Thread-safe. */
public final class AccessControl {
    private final WhiteList whiteList;
    private final TokenKey volumeWrites;
    private final TokenKey volumeReads;
    private final TokenKey filerWrites;
    private final TokenKey filerReads;
    private final ClusterKey clusterKey;
    private volatile boolean trustsNetwork;
    private volatile RecoveryCallers recovery;
    private volatile boolean requiresToken;

    /**
     * Creates the access control from the settings.
     *
     * @throws IllegalArgumentException if the white list is invalid
     */
    public AccessControl(SecuritySettings settings, InstantSource clock) {
        this.whiteList = WhiteList.of(settings.whiteList());
        this.volumeWrites =
                new TokenKey(settings.volumes().writeKey(), settings.volumes().writeSeconds(), clock);
        this.volumeReads =
                new TokenKey(settings.volumes().readKey(), settings.volumes().readSeconds(), clock);
        this.filerWrites =
                new TokenKey(settings.filers().writeKey(), settings.filers().writeSeconds(), clock);
        this.filerReads =
                new TokenKey(settings.filers().readKey(), settings.filers().readSeconds(), clock);
        this.clusterKey = new ClusterKey(settings.clusterKey(), clock);
        this.trustsNetwork = settings.trustsNetwork();
        this.recovery = settings.recovery();
        this.requiresToken = settings.requiresToken();
    }

    /**
     * Applies new settings.
     *
     * @throws IllegalArgumentException if the white list is invalid, in which case nothing is changed
     */
    void update(SecuritySettings settings) {
        whiteList.replaceWith(WhiteList.of(settings.whiteList()));
        volumeWrites.rotateTo(settings.volumes().writeKey(), settings.volumes().writeSeconds());
        volumeReads.rotateTo(settings.volumes().readKey(), settings.volumes().readSeconds());
        filerWrites.rotateTo(settings.filers().writeKey(), settings.filers().writeSeconds());
        filerReads.rotateTo(settings.filers().readKey(), settings.filers().readSeconds());
        clusterKey.rotateTo(settings.clusterKey());
        recovery = settings.recovery();
        requiresToken = settings.requiresToken();
        trustsNetwork = settings.trustsNetwork();
    }

    /**
     * Wraps additional routes with the checks of {@link HttpPermissions}.
     *
     * @param kind the server type, as in {@link Server#start}
     */
    public Routes guarded(String kind, Routes routes) {
        return HttpPermissions.guarded(kind, routes, this);
    }

    /** Wraps a handler so that clients not on the white list, or without a required token, receive 401. */
    EventLoopHandler requireWhiteListed(EventLoopHandler handler) {
        return exchange -> {
            if (!whiteList.allowsAll()
                    && !whiteList.allows(exchange.request().remoteAddress().getAddress()))
                exchange.respond(Response.of(401));
            else if (requiresToken && !clusterKey.accepts(RequestToken.of(exchange.request())))
                exchange.respond(Response.error(401, "this API requires a token (guard.require_token)"));
            else handler.handle(exchange);
        };
    }

    /** Returns whether {@code guard.require_token} is set, in which case not even local clients are trusted. */
    public boolean requiresToken() {
        return requiresToken;
    }

    /**
     * Returns the interfaces through which these settings let a client without credentials read or delete the files in
     * buckets, such as {@code the filer's HTTP port}. Firewalls and client certificates are not considered.
     */
    public List<String> openInterfaces() {
        List<String> open = new ArrayList<>();
        if (!filerReads.isSet() || !filerWrites.isSet()) open.add("the filer's HTTP port");
        if (!whiteList.allowsAll()) return open;
        if (!requiresToken) open.add("the master's HTTP port");
        if (!clusterKey.isSet() || trustsNetwork) open.add("the gRPC ports");
        return open;
    }

    public WhiteList whiteList() {
        return whiteList;
    }

    /** Returns the key for write and delete tokens on volume servers. The {@code fid} claim identifies the file. */
    public TokenKey volumeWrites() {
        return volumeWrites;
    }

    /** Returns the key for read tokens on volume servers. The {@code fid} claim identifies the file. */
    public TokenKey volumeReads() {
        return volumeReads;
    }

    /** Returns the key for write tokens on the filer HTTP port. */
    public TokenKey filerWrites() {
        return filerWrites;
    }

    /** Returns the key for read tokens on the filer HTTP port. */
    public TokenKey filerReads() {
        return filerReads;
    }

    /** Returns the key that signs and verifies gRPC calls between servers. */
    public ClusterKey clusterKey() {
        return clusterKey;
    }

    /**
     * Returns whether {@code grpc.trustNetwork} is set. If so, gRPC calls are authorized as in SeaweedFS, so that
     * SeaweedFS servers and clients can join the cluster.
     */
    boolean trustsNetwork() {
        return trustsNetwork;
    }

    RecoveryCallers recovery() {
        return recovery;
    }

    /** Returns whether all gRPC calls are allowed, regardless of the caller. */
    boolean isOpen() {
        return whiteList.allowsAll() && !clusterKey.isSet();
    }
}
