package dev.kelpfs.sync.broker;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.MessageQueueProvider;
import java.time.Duration;
import java.util.List;

/**
 * Opens an {@code exchange} on an AMQP 0-9-1 broker such as RabbitMQ. The other settings are {@code routing_key},
 * {@code virtual_host}, {@code username}, {@code password} and those in {@link BrokerSettings}.
 */
public final class AmqpProvider implements MessageQueueProvider {
    private static final int CONNECT_TIMEOUT_MILLIS =
            (int) Duration.ofSeconds(5).toMillis();
    private static final int RESPONSE_TIMEOUT_MILLIS =
            (int) Duration.ofSeconds(10).toMillis();

    @Override
    public String section() {
        return "notification.amqp";
    }

    @Override
    public MessageQueue openMessages(Configuration configuration, TextFileReader files) throws ConfigurationException {
        BrokerSettings settings = new BrokerSettings(section(), configuration, files);
        AmqpConnection.Route route =
                new AmqpConnection.Route(settings.text("exchange", ""), settings.text("routing_key", ""));
        if (route.exchange().isEmpty() && route.key().isEmpty()) {
            throw new ConfigurationException("set " + settings.key("exchange") + ", or " + settings.key("routing_key")
                    + " to the name of a queue");
        }
        List<String> hosts = settings.hosts();
        List<Address> addresses = hosts.stream().map(Address::parseAddress).toList();
        ConnectionFactory factory = new ConnectionFactory();
        factory.setVirtualHost(settings.text("virtual_host", ConnectionFactory.DEFAULT_VHOST));
        factory.setUsername(settings.text("username", ConnectionFactory.DEFAULT_USER));
        factory.setPassword(settings.text("password", ConnectionFactory.DEFAULT_PASS));
        settings.tls().ifPresent(context -> {
            factory.useSslProtocol(context);
            factory.enableHostnameVerification();
        });
        factory.setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
        factory.setHandshakeTimeout(RESPONSE_TIMEOUT_MILLIS);
        factory.setChannelRpcTimeout(RESPONSE_TIMEOUT_MILLIS);
        // BrokerQueue handles reconnection.
        factory.setAutomaticRecoveryEnabled(false);
        factory.setThreadFactory(Thread.ofPlatform().daemon().name("kelp-amqp").factory());
        return new BrokerQueue(String.join(", ", hosts), () -> AmqpConnection.connect(factory, addresses, route));
    }
}
