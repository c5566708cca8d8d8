package dev.kelpfs.sync.notify;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;

/**
 * Opens message queues of one type whose client library is packaged separately. Loaded by
 * {@link java.util.ServiceLoader}, so implementations need a public no-argument constructor.
 */
public interface MessageQueueProvider {
    /** Returns the configuration section, such as {@code notification.nats}. */
    String section();

    /**
     * Opens the queue, which need not be reachable yet.
     *
     * @param files reader for certificate files
     * @throws ConfigurationException if a setting is invalid; the message names its key
     */
    MessageQueue openMessages(Configuration configuration, TextFileReader files) throws ConfigurationException;
}
