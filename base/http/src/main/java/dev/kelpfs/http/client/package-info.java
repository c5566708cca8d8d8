/**
 * The HTTP/1.1 client for server-to-server requests. It runs on the server's event loops, pools connections, and bounds
 * all queues and buffers. It is designed for many short exchanges with a few peers; use the JDK client for occasional
 * requests.
 *
 * <p>Start with {@link dev.kelpfs.http.client.PeerClient}. Internally, {@code EventLoopPeers} and {@code PeerPool} hold
 * the connections of one event loop and are confined to it, so they need no locks. A {@code PeerConnection} carries one
 * {@code PeerExchange} at a time, whose response is either buffered or streamed.
 *
 * <p>Peers that accept the upgrade ({@code MessageUpgrade}) also receive short messages, multiplexed over one
 * connection ({@code PeerMessageChannel}) that {@code PeerMessages} manages.
 */
@NullMarked
package dev.kelpfs.http.client;

import org.jspecify.annotations.NullMarked;
