package dev.kelpfs.sftp;

import dev.kelpfs.core.ConnectionSlots;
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
final class SessionLimiter implements SessionListener {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLimiter.class);
    private static final int MAX_CONNECTIONS = 4000;

    private final ConnectionSlots slots = new ConnectionSlots(MAX_CONNECTIONS);
    private final Map<Session, InetAddress> admitted = new ConcurrentHashMap<>();

    @Override
    public void sessionCreated(Session session) {
        if (!(session.getRemoteAddress() instanceof InetSocketAddress peer)) return;
        if (slots.tryAcquire(peer.getAddress())) {
            admitted.put(session, peer.getAddress());
        } else {
            LOG.debug("rejecting {}: per-client or total connection limit reached", peer);
            session.close(true);
        }
    }

    @Override
    public void sessionClosed(Session session) {
        InetAddress from = admitted.remove(session);
        if (from != null) slots.release(from);
    }
}
