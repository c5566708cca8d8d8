package dev.kelpfs.sync.broker;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.MessageQueueProvider;
import io.nats.client.Options;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Opens a NATS stream by its {@code subject}. Authenticates with {@code token}, or with {@code username} and
 * {@code password}. The other settings are those in {@link BrokerSettings}.
 */
public final class NatsProvider implements MessageQueueProvider {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public String section() {
        return "notification.nats";
    }

    @Override
    public MessageQueue openMessages(Configuration configuration, TextFileReader files) throws ConfigurationException {
        BrokerSettings settings = new BrokerSettings(section(), configuration, files);
        String subject = settings.required("subject");
        if (!subject.matches("[^\\s*>.]+(\\.[^\\s*>.]+)*")) {
            throw new ConfigurationException(settings.key("subject")
                    + " must be a dot-separated name without whitespace or wildcards, got " + subject);
        }
        List<String> hosts = settings.hosts();
        Optional<SSLContext> tls = settings.tls();
        return new BrokerQueue(
                String.join(", ", hosts), () -> NatsConnection.connect(options(settings, hosts, tls), subject));
    }

    private static Options.Builder options(BrokerSettings settings, List<String> hosts, Optional<SSLContext> tls) {
        Options.Builder options = new Options.Builder()
                .servers(hosts.stream().map(host -> "nats://" + host).toArray(String[]::new))
                .connectionName("kelp")
                .connectionTimeout(CONNECT_TIMEOUT)
                // BrokerQueue handles reconnection. Ignore discovered servers so that only operator-configured hosts
                // are contacted.
                .noReconnect()
                .ignoreDiscoveredServers();
        tls.ifPresent(context -> options.sslContext(context)
                .dataPortType(NatsSocket.class.getName())
                .hostnameResolveMode(Options.HostnameResolveMode.HappyEyeballs));
        String token = settings.text("token", "");
        String user = settings.text("username", "");
        if (!token.isEmpty()) options.token(token.toCharArray());
        else if (!user.isEmpty())
            options.userInfo(user.toCharArray(), settings.text("password", "").toCharArray());
        return options;
    }
}
