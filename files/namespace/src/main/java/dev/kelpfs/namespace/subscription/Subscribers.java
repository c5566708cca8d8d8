package dev.kelpfs.namespace.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.wire.filer.MetadataSubscriber;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The current change log subscribers. A subscriber with an id may have only one stream: a new stream with a higher
 * epoch replaces the old one, and any other is rejected. Thread-safe. Source: docs/protocol/filer.md, Subscriptions.
 */
public final class Subscribers {
    /** Identifies a subscriber. Local and cluster-wide subscriptions are independent. */
    private record Key(boolean isLocal, int clientId) {}

    /** The registration of one stream. */
    public final class Registration implements AutoCloseable {
        private final Key key;
        private final int epoch;
        private final MetadataSubscriber subscriber;
        private volatile boolean isReplaced;

        private Registration(Key key, int epoch, MetadataSubscriber subscriber) {
            this.key = key;
            this.epoch = epoch;
            this.subscriber = subscriber;
        }

        /** Returns whether a newer stream from the same subscriber has replaced this one. */
        public boolean isReplaced() {
            return isReplaced;
        }

        @Override
        public void close() {
            synchronized (registrations) {
                registrations.remove(key, this);
            }
        }
    }

    @GuardedBy("itself")
    private final Map<Key, Registration> registrations = new HashMap<>();

    /**
     * Registers a stream.
     *
     * @param address the subscriber's address
     * @return empty if the subscriber already has a stream with the same or a higher epoch
     */
    public Optional<Registration> register(
            SubscribeMetadataRequest request, boolean isLocal, String address, String filer, long nowNanos) {
        Key key = new Key(isLocal, request.getClientId());
        String name = request.getClientName();
        Registration registration = new Registration(
                key,
                request.getClientEpoch(),
                MetadataSubscriber.newBuilder()
                        .setClientName(name)
                        .setClientType(type(name))
                        .setAddress(address)
                        .setPathPrefix(request.getPathPrefix())
                        .setClientId(request.getClientId())
                        .setClientEpoch(request.getClientEpoch())
                        .setConnectedAtNs(nowNanos)
                        .setFilerAddress(filer)
                        .build());
        if (request.getClientId() == 0) return Optional.of(registration);
        synchronized (registrations) {
            Registration before = registrations.get(key);
            if (before != null && before.epoch >= registration.epoch) return Optional.empty();
            if (before != null) before.isReplaced = true;
            registrations.put(key, registration);
        }
        return Optional.of(registration);
    }

    /**
     * Returns the subscribers that have an id, sorted.
     *
     * @param types the client types to include; empty for all
     */
    public List<MetadataSubscriber> all(Collection<String> types) {
        synchronized (registrations) {
            return registrations.values().stream()
                    .map(registration -> registration.subscriber)
                    .filter(subscriber -> types.isEmpty() || types.contains(subscriber.getClientType()))
                    .sorted(Comparator.comparing(MetadataSubscriber::getClientName)
                            .thenComparingInt(MetadataSubscriber::getClientId))
                    .toList();
        }
    }

    /** Extracts the type from a client name of the form {@code type:address} or {@code type}. */
    private static String type(String name) {
        int colon = name.indexOf(':');
        return colon < 0 ? name : name.substring(0, colon);
    }
}
