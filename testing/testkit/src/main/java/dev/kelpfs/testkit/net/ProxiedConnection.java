package dev.kelpfs.testkit.net;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** One proxied connection: two sockets and a forwarding thread for each direction. */
final class ProxiedConnection {
    private static final int BUFFER_BYTES = 16 * 1024;

    private final Socket sender;
    private final Socket receiver;
    private final Gate toReceiver;
    private final Gate toSender;
    private final Consumer<ProxiedConnection> onClosed;
    private final AtomicInteger openDirections = new AtomicInteger(2);

    ProxiedConnection(
            Socket sender, Socket receiver, Gate toReceiver, Gate toSender, Consumer<ProxiedConnection> onClosed) {
        this.sender = sender;
        this.receiver = receiver;
        this.toReceiver = toReceiver;
        this.toSender = toSender;
        this.onClosed = onClosed;
    }

    void run(String name) {
        Thread.ofVirtual().name(name + " forth").start(() -> pump(sender, receiver, toReceiver));
        Thread.ofVirtual().name(name + " back").start(() -> pump(receiver, sender, toSender));
    }

    /** Resets the connection at both ends. */
    void reset() {
        abort(sender);
        abort(receiver);
        onClosed.accept(this);
    }

    /** Closes a socket with a reset (RST) instead of an orderly shutdown (FIN). */
    static void abort(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            // The socket is already closed.
        }
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is already closed.
        }
    }

    private void pump(Socket from, Socket to, Gate gate) {
        byte[] buffer = new byte[BUFFER_BYTES];
        boolean bytesLost = false;
        try {
            while (true) {
                int n = from.getInputStream().read(buffer);
                Flow flow = gate.awaitDecision();
                if (flow == Flow.DROP) {
                    // In DROP mode, the end-of-stream signal is dropped too, so the connection stays open until it is
                    // reset.
                    if (n < 0) return;
                    bytesLost = true;
                } else if (bytesLost) {
                    throw new IOException("cannot resume a stream after bytes were dropped");
                } else if (n < 0) {
                    to.shutdownOutput();
                    directionEnded();
                    return;
                } else {
                    to.getOutputStream().write(buffer, 0, n);
                }
            }
        } catch (IOException e) {
            reset();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            reset();
        }
    }

    private void directionEnded() {
        if (openDirections.decrementAndGet() > 0) return;
        try {
            sender.close();
            receiver.close();
        } catch (IOException e) {
            // Both ends already know that the connection is closed.
        }
        onClosed.accept(this);
    }
}
