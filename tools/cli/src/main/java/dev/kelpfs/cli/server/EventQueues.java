package dev.kelpfs.cli.server;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.s3.notification.EventTarget;
import dev.kelpfs.s3.notification.TargetDefinition;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.NotificationQueue;
import dev.kelpfs.sync.notify.NotificationSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Opens the queues that receive bucket events. Supports the same queue types and setting names as filer change
 * notifications, plus NATS and AMQP.
 */
final class EventQueues implements EventTarget.Factory {
    private final TextFileReader files;

    /**
     * Creates an instance.
     *
     * @param files reader for certificate files
     */
    EventQueues(TextFileReader files) {
        this.files = files;
    }

    @Override
    public EventTarget open(TargetDefinition definition) throws IOException {
        String kind = definition.kind();
        Map<String, String> variables = new HashMap<>();
        definition
                .settings()
                .forEach((name, value) ->
                        variables.put(Configuration.variable("notification." + kind + "." + name), value));
        Target target;
        try {
            List<URI> endpoints = endpoints(definition);
            target = new Target(NotificationSettings.openMessages(kind, Configuration.of(variables), files), endpoints);
        } catch (ConfigurationException e) {
            throw new IOException("invalid target definition: " + e.getMessage(), e);
        }
        try {
            target.check();
            return target;
        } catch (IOException e) {
            target.close();
            throw e;
        }
    }

    /** Returns the target's endpoints without their paths, because many services embed secrets in the path. */
    private static List<URI> endpoints(TargetDefinition definition) throws ConfigurationException {
        List<String> addresses = definition.kind().equals("webhook")
                ? List.of(definition.setting("endpoint"))
                : CommaList.split(definition.setting("hosts")).stream()
                        .map(host -> "http://" + host)
                        .toList();
        List<URI> endpoints = new ArrayList<>();
        for (String address : addresses) {
            try {
                endpoints.add(new URI(address).resolve("/"));
            } catch (URISyntaxException e) {
                throw new ConfigurationException(
                        "target address is not a valid URL: " + e.getReason() + " at position " + e.getIndex(), e);
            }
        }
        return endpoints;
    }

    /**
     * An open event target.
     *
     * @param endpoints checked before each message, because host names can resolve to new addresses
     */
    private record Target(MessageQueue queue, List<URI> endpoints) implements EventTarget {
        void check() throws IOException {
            for (URI endpoint : endpoints) EndpointPolicy.CONFIGURED.check(endpoint, "events will not be sent there");
        }

        @Override
        public void send(String key, String json) throws IOException {
            check();
            try {
                queue.send(key, json);
            } catch (NotificationQueue.RejectedException e) {
                throw new RejectedException(String.valueOf(e.getMessage()));
            } catch (MessageQueue.GoneException e) {
                throw new GoneException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void close() {
            queue.close();
        }
    }
}
