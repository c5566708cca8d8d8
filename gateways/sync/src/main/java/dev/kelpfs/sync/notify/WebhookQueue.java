package dev.kelpfs.sync.notify;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Posts each change to a URL. */
final class WebhookQueue implements NotificationQueue {
    private final Webhook webhook;
    private final Options options;

    /**
     * Delivery settings.
     *
     * @param parallel number of concurrent requests
     * @param types event types to send; empty for all
     * @param prefixes path prefixes to send; empty for all
     */
    record Options(int parallel, Set<Notification.Type> types, List<String> prefixes) {
        Options {
            types = Set.copyOf(types);
            prefixes = List.copyOf(prefixes);
        }
    }

    /**
     * Creates a queue.
     *
     * @param webhook closed along with this queue
     */
    WebhookQueue(Webhook webhook, Options options) {
        this.webhook = webhook;
        this.options = options;
    }

    @Override
    public String name() {
        return "webhook";
    }

    @Override
    public int parallel() {
        return options.parallel;
    }

    @Override
    public boolean wants(Notification change) {
        return (options.types.isEmpty() || options.types.contains(change.type()))
                && (options.prefixes.isEmpty()
                        || options.prefixes.stream().anyMatch(prefix -> isBelow(change, prefix)));
    }

    /**
     * Matches the old or the new path, because many applications write a file elsewhere and rename it when it is
     * complete.
     */
    private static boolean isBelow(Notification change, String prefix) {
        return change.key().startsWith(prefix) || change.pathAfter().startsWith(prefix);
    }

    @Override
    public void send(Notification change) throws IOException {
        webhook.send(change.key(), change.json());
    }

    @Override
    public void close() {
        webhook.close();
    }
}
