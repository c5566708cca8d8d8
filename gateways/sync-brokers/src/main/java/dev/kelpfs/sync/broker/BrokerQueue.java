package dev.kelpfs.sync.broker;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.sync.notify.MessageQueue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends messages to a broker over one shared connection. It is opened for the first message and reopened after a
 * failure, since another broker in the cluster may be healthy. Thread-safe.
 */
final class BrokerQueue implements MessageQueue {
    /**
     * Connect timeout. Together with the confirm timeout, it must stay under one minute, after which another gateway
     * may take over delivery.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

    private final String hosts;
    private final Connector connector;
    /** The shared connection, or the pending or failed attempt to open it. */
    @GuardedBy("this")
    private CompletableFuture<BrokerConnection> connection =
            CompletableFuture.failedFuture(new IOException("not connected yet"));

    @GuardedBy("this")
    private boolean isClosed;

    /** Connects to the first broker that responds, or throws an exception that explains why none did. */
    @FunctionalInterface
    interface Connector {
        BrokerConnection connect() throws IOException, InterruptedException;
    }

    /**
     * Creates a queue.
     *
     * @param hosts the broker addresses, for error messages
     */
    BrokerQueue(String hosts, Connector connector) {
        this.hosts = hosts;
        this.connector = connector;
    }

    @Override
    public void send(String key, String json) throws IOException {
        try {
            BrokerConnection open = connection().get(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            try {
                open.send(json.getBytes(StandardCharsets.UTF_8));
            } catch (IOException | RuntimeException e) {
                // If interrupted, leave closing to the interrupting thread: client libraries do not close cleanly on an
                // interrupted thread.
                if (!Thread.currentThread().isInterrupted()) open.close();
                throw e;
            }
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while sending a message");
        } catch (TimeoutException e) {
            throw new IOException("timed out connecting to " + hosts, e);
        } catch (ExecutionException e) {
            throw new IOException(
                    hosts + " is unreachable: " + requireNonNull(e.getCause()).getMessage(), e);
        }
    }

    /** Returns the shared connection, or the pending attempt to open it. */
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
        } catch (IOException e) {
            result.completeExceptionally(e);
        } catch (InterruptedException | RuntimeException | LinkageError e) {
            result.completeExceptionally(new IOException(e.toString(), e));
        }
    }

    /** Closes the connection. If it is still being opened, it is closed as soon as it is established. */
    @Override
    public synchronized void close() {
        isClosed = true;
        connection.thenAccept(BrokerConnection::close);
    }
}
