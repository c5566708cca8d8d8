package dev.kelpfs.sync.broker;

import dev.kelpfs.core.Hashes;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Publishes to a NATS JetStream stream, which acknowledges each stored message. Core NATS would silently drop messages
 * that have no subscriber.
 */
final class NatsConnection implements BrokerConnection {
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(20);

    private final Connection connection;
    private final JetStream stream;
    private final String subject;

    /** Records the last connection error, which the client's exception omits. */
    private static final class LastErrorListener implements ErrorListener {
        private volatile String last = "";

        @Override
        public void errorOccurred(Connection connection, String error) {
            last = error;
        }

        @Override
        public void exceptionOccurred(Connection connection, Exception failure) {
            last = BrokerConnection.reasonOf(failure);
        }
    }

    private NatsConnection(Connection connection, String subject) throws IOException {
        this.connection = connection;
        this.stream = connection.jetStream(
                JetStreamOptions.builder().requestTimeout(ACK_TIMEOUT).build());
        this.subject = subject;
    }

    static NatsConnection connect(Options.Builder options, String subject) throws IOException, InterruptedException {
        LastErrorListener errors = new LastErrorListener();
        try {
            return new NatsConnection(Nats.connect(options.errorListener(errors).build()), subject);
        } catch (IOException e) {
            throw new IOException(errors.last.isEmpty() ? e.getMessage() : errors.last, e);
        }
    }

    @Override
    public boolean isOpen() {
        return connection.getStatus() == Connection.Status.CONNECTED;
    }

    @Override
    public void send(byte[] message) throws IOException {
        try {
            // The stream deduplicates by message ID, which covers retries after an unknown outcome.
            stream.publish(
                    subject,
                    message,
                    PublishOptions.builder().messageId(id(message)).build());
        } catch (JetStreamApiException e) {
            throw new IOException("the stream rejected the message: " + e.getErrorDescription(), e);
        } catch (IllegalStateException e) {
            throw new IOException("lost the connection to the broker: " + e.getMessage(), e);
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("No Responders")) throw e;
            throw new IOException(
                    "no JetStream stream captures subject " + subject + "; create one with: nats stream add --subjects="
                            + subject,
                    e);
        }
    }

    private static String id(byte[] message) {
        return HexFormat.of().formatHex(Hashes.sha256().digest(message));
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
