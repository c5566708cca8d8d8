package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.sync.FollowerMetrics;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.sync.notify.NotificationQueue;
import dev.kelpfs.sync.notify.NotificationSettings;
import dev.kelpfs.sync.notify.Notifications;
import java.io.IOException;
import java.util.List;

/**
 * Adds a companion to a filer component that publishes the filer's changes to the queues configured in
 * {@code notification.toml}.
 */
final class FilerNotifications {
    private FilerNotifications() {}

    /**
     * Returns the filer component with notifications attached.
     *
     * @throws StartException if a queue setting is invalid
     */
    static Component of(Component filer, Configuration configuration) throws StartException {
        List<NotificationQueue> queues;
        try {
            queues = NotificationSettings.open(configuration);
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
        if (queues.isEmpty()) return filer;
        return filer.withCompanion((server, environment) -> {
            Notifications notifications = start(server, queues, environment);
            FollowerMetrics.register(environment.metrics(), notifications::status);
            return notifications;
        });
    }

    private static Notifications start(Server server, List<NotificationQueue> queues, ServerEnvironment environment)
            throws IOException {
        FilerClient client =
                FilerClient.connect(FilerClientOptions.of(server.address()).withTls(server.clientTls()));
        return Notifications.start(client, queues, environment.clock(), environment.ticker(), environment.random());
    }
}
