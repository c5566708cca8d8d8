package dev.kelpfs.sync.broker;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Publishes to an AMQP 0-9-1 exchange and waits for the publisher confirm. Sets the mandatory flag to detect unroutable
 * messages, which the broker would otherwise confirm and drop.
 */
final class AmqpConnection implements BrokerConnection {
    private static final int CONFIRM_MILLIS = (int) Duration.ofSeconds(15).toMillis();
    private static final int CLOSE_MILLIS = (int) Duration.ofSeconds(2).toMillis();
    private static final int PERSISTENT = 2;
    private static final AMQP.BasicProperties PROPERTIES = new AMQP.BasicProperties.Builder()
            .contentType("application/json")
            .deliveryMode(PERSISTENT)
            .build();

    private final Connection connection;
    private final Route route;
    private final Deque<Sender> idle = new ConcurrentLinkedDeque<>();

    /**
     * An exchange and routing key.
     *
     * @param exchange empty for the default exchange, which routes to the queue named by the key
     */
    record Route(String exchange, String key) {}

    /**
     * A channel that sends one message at a time, so that any broker response refers to that message.
     *
     * @param returned the message returned as unroutable, if any
     */
    private record Sender(Channel channel, AtomicReference<@Nullable Return> returned) {}

    private AmqpConnection(Connection connection, Route route) {
        this.connection = connection;
        this.route = route;
    }

    static AmqpConnection connect(ConnectionFactory factory, List<Address> brokers, Route route) throws IOException {
        try {
            return new AmqpConnection(factory.newConnection(brokers, "kelp"), route);
        } catch (TimeoutException e) {
            throw new IOException("AMQP handshake timed out", e);
        } catch (IOException e) {
            throw e.getCause() instanceof ShutdownSignalException rejected
                    ? failure(rejected)
                    : new IOException(BrokerConnection.reasonOf(e), e);
        }
    }

    @Override
    public boolean isOpen() {
        return connection.isOpen();
    }

    @Override
    public void send(byte[] message) throws IOException, InterruptedException {
        try {
            Sender known = idle.pollFirst();
            Sender sender = known == null ? open() : known;
            sender.channel.basicPublish(route.exchange, route.key, true, PROPERTIES, message);
            if (!sender.channel.waitForConfirms(CONFIRM_MILLIS))
                throw new IOException("the broker could not store the message");
            Return rejected = sender.returned.get();
            if (rejected != null) {
                throw new IOException("exchange \"" + route.exchange + "\" could not route the message to any queue: "
                        + rejected.getReplyCode() + " " + rejected.getReplyText() + "; bind a queue to routing key \""
                        + route.key + "\"");
            }
            idle.addFirst(sender);
        } catch (TimeoutException e) {
            throw new IOException("timed out waiting for the broker to confirm a message", e);
        } catch (ShutdownSignalException e) {
            throw failure(e);
        }
    }

    private Sender open() throws IOException {
        Channel channel = connection.createChannel();
        if (channel == null) throw new IOException("the broker's channel limit is reached");
        AtomicReference<@Nullable Return> returned = new AtomicReference<>();
        channel.addReturnListener(returned::set);
        channel.confirmSelect();
        return new Sender(channel, returned);
    }

    /** Converts a shutdown signal, including the broker's reason if it closed the channel or connection. */
    private static IOException failure(ShutdownSignalException closed) {
        return new IOException(
                switch (closed.getReason()) {
                    case AMQP.Channel.Close reason ->
                        "the broker closed the channel: " + reason.getReplyCode() + " " + reason.getReplyText();
                    case AMQP.Connection.Close reason ->
                        "the broker closed the connection: " + reason.getReplyCode() + " " + reason.getReplyText();
                    case null, default -> "lost the connection to the broker: " + BrokerConnection.reasonOf(closed);
                },
                closed);
    }

    @Override
    public void close() {
        connection.abort(CLOSE_MILLIS);
    }
}
