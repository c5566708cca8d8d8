package dev.kelpfs.sync.notify;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.sync.follow.ChangeQueue;

/**
 * A provider that can also open queues for filer changes. It is configured by a section of {@code notification.toml}.
 */
public interface QueueProvider extends MessageQueueProvider {
    /**
     * Opens the queue for publishing.
     *
     * @throws ConfigurationException if a setting is invalid; the message names its key
     */
    NotificationQueue open(Configuration configuration) throws ConfigurationException;

    /**
     * Opens the queue for consuming.
     *
     * @param reader see {@link NotificationSettings#openSource}
     */
    ChangeQueue openSource(Configuration configuration, String reader) throws ConfigurationException;
}
