package dev.kelpfs.sftp;

import dev.kelpfs.core.ConnectionPlaces;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of connections to a server, authenticated or not. Connections over the limit are closed
 * immediately. Thread-safe.
 */
final class SessionPlaces implements SessionListener {
    private static final Logger LOG = LoggerFactory.getLogger(SessionPlaces.class);
    private static final int MOST = 4000;

    private final ConnectionPlaces places = new ConnectionPlaces(MOST);
    private final Map<Session, InetAddress> taken = new ConcurrentHashMap<>();

    @Override
    public void sessionCreated(Session session) {
        if (!(session.getRemoteAddress() instanceof InetSocketAddress peer)) return;
        if (places.take(peer.getAddress())) {
            taken.put(session, peer.getAddress());
        } else {
            LOG.debug("rejecting {}: per-client or total connection limit reached", peer);
            session.close(true);
        }
    }

    @Override
    public void sessionClosed(Session session) {
        InetAddress from = taken.remove(session);
        if (from != null) places.give(from);
    }
}
