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
 * The current subscribers of the change log. A subscriber with an id can have one stream: a new one with a higher epoch
 * replaces the old one, others are refused. Safe for all threads. Source: docs/protocol/filer.md, Subscriptions.
 */
public final class Subscribers {
    /** Subscriptions to one filer and to all filers are independent. */
    private record Key(boolean isLocal, int clientId) {}

    /** The registration of one stream. */
    public final class Place implements AutoCloseable {
        private final Key key;
        private final int epoch;
        private final MetadataSubscriber subscriber;
        private volatile boolean isTaken;

        private Place(Key key, int epoch, MetadataSubscriber subscriber) {
            this.key = key;
            this.epoch = epoch;
            this.subscriber = subscriber;
        }

        /** Whether a newer stream of the same subscriber has replaced this one. */
        public boolean isTaken() {
            return isTaken;
        }

        @Override
        public void close() {
            synchronized (places) {
                places.remove(key, this);
            }
        }
    }

    /** Guarded by itself. */
    @GuardedBy("itself")
    private final Map<Key, Place> places = new HashMap<>();

    /**
     * @param address of the subscriber
     * @return empty if the subscriber has a stream with the same or a higher epoch
     */
    public Optional<Place> enter(SubscribeMetadataRequest request, boolean isLocal, String address, String filer, long nowNanos) {
        Key key = new Key(isLocal, request.getClientId());
        String name = request.getClientName();
        Place place = new Place(key, request.getClientEpoch(), MetadataSubscriber.newBuilder()
                .setClientName(name).setClientType(type(name)).setAddress(address).setPathPrefix(request.getPathPrefix())
                .setClientId(request.getClientId()).setClientEpoch(request.getClientEpoch())
                .setConnectedAtNs(nowNanos).setFilerAddress(filer)
                .build());
        if (request.getClientId() == 0) return Optional.of(place);
        synchronized (places) {
            Place before = places.get(key);
            if (before != null && before.epoch >= place.epoch) return Optional.empty();
            if (before != null) before.isTaken = true;
            places.put(key, place);
        }
        return Optional.of(place);
    }

    /** Subscribers with an id, sorted. @param types empty for all */
    public List<MetadataSubscriber> all(Collection<String> types) {
        synchronized (places) {
            return places.values().stream().map(place -> place.subscriber)
                    .filter(subscriber -> types.isEmpty() || types.contains(subscriber.getClientType()))
                    .sorted(Comparator.comparing(MetadataSubscriber::getClientName).thenComparingInt(MetadataSubscriber::getClientId))
                    .toList();
        }
    }

    /** Returns the type of a client name, which has the form {@code type:address} or {@code type}. */
    private static String type(String name) {
        int colon = name.indexOf(':');
        return colon < 0 ? name : name.substring(0, colon);
    }
}
