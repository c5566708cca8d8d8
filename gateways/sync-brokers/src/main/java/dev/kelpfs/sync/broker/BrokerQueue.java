package dev.kelpfs.sync.broker;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.sync.notify.MessageQueue;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends messages to a broker, all over one connection. It is opened for the first message, and opened again after a failure, as another
 * broker of the cluster may work. Safe for all threads.
 */
final class BrokerQueue implements MessageQueue {
    /** Together with the time in which a message must be confirmed this is less than a minute, after which another gateway may send. */
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(20);

    private final String hosts;
    private final Connector connector;
    /** Guarded by this, as is the next field. */
    @GuardedBy("this")
    private CompletableFuture<BrokerConnection> connection = CompletableFuture.failedFuture(new IOException("not connected yet"));
    @GuardedBy("this")
    private boolean isClosed;

    /** Connects to the first broker that answers. Its exceptions say why none does. */
    @FunctionalInterface
    interface Connector {
        BrokerConnection connect() throws IOException, InterruptedException;
    }

    /** @param hosts for people */
    BrokerQueue(String hosts, Connector connector) {
        this.hosts = hosts;
        this.connector = connector;
    }

    @Override
    public void send(String key, String json) throws IOException {
        try {
            BrokerConnection open = connection().get(CONNECT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            try {
                open.send(json.getBytes(StandardCharsets.UTF_8));
            } catch (IOException | RuntimeException failed) {
                // Libraries do not close everything in an interrupted thread. Who interrupts senders closes the queue.
                if (!Thread.currentThread().isInterrupted()) open.close();
                throw failed;
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while sending a message");
        } catch (TimeoutException silent) {
            throw new IOException("timed out connecting to " + hosts, silent);
        } catch (ExecutionException away) {
            throw new IOException(hosts + " is unreachable: " + requireNonNull(away.getCause()).getMessage(), away);
        }
    }

    /** The connection of all senders, or the attempt to open it. */
    private synchronized CompletableFuture<BrokerConnection> connection() throws IOException {
        if (isClosed) throw new IOException("the queue is closed");
        boolean isUsable = switch (connection.state()) {
            case RUNNING -> true;
            case SUCCESS -> connection.resultNow().isOpen();
            case FAILED, CANCELLED -> false;
        };
        if (!isUsable) {
            CompletableFuture<BrokerConnection> next = new CompletableFuture<>();
            Thread.ofVirtual().name("kelp-broker-connect").start(() -> connect(next));
            connection = next;
        }
        return connection;
    }

    private void connect(CompletableFuture<BrokerConnection> result) {
        try {
            result.complete(connector.connect());
        } catch (IOException away) {
            result.completeExceptionally(away);
        } catch (InterruptedException | RuntimeException | LinkageError broken) {
            result.completeExceptionally(new IOException(broken.toString(), broken));
        }
    }

    /** Also closes a connection that is still being opened, as soon as it is there. */
    @Override
    public synchronized void close() {
        isClosed = true;
        connection.thenAccept(BrokerConnection::close);
    }
}
