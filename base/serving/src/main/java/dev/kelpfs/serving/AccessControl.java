package dev.kelpfs.serving;

import dev.kelpfs.core.token.ClusterKey;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.http.WhiteList;
import java.time.InstantSource;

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

    /** Wraps a handler so that clients not on the white list receive 401 with an empty body. */
    EventLoopHandler requireWhiteListed(EventLoopHandler handler) {
        return exchange -> {
            if (whiteList.allowsAll()
                    || whiteList.allows(exchange.request().remoteAddress().getAddress())) handler.handle(exchange);
            else exchange.respond(Response.of(401));
        };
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
