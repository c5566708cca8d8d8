package dev.kelpfs.filer.rpc;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.bucket.FileEvents;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.subscription.Subscribers;
import dev.kelpfs.namespace.subscription.Subscribers.Registration;
import dev.kelpfs.namespace.subscription.Subscription;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.filer.ListMetadataSubscribersRequest;
import dev.kelpfs.wire.filer.ListMetadataSubscribersResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Handles the calls that subscribe to the change log. Source: docs/protocol/filer.md, Subscriptions. */
final class SubscriptionCalls {
    private final ChangeLog log;
    private final BucketFiles view;
    private final Subscribers subscribers;
    private final Ticker ticker;
    private final Supplier<String> self;
    private final BooleanSupplier isStopping;

    /**
     * Creates the handler.
     *
     * @param self this filer's address
     * @param isStopping returns true when all subscriptions must end
     */
    SubscriptionCalls(
            ChangeLog log, BucketFiles view, Ticker ticker, Supplier<String> self, BooleanSupplier isStopping) {
        this.isStopping = isStopping;
        this.log = log;
        this.view = view;
        this.subscribers = new Subscribers();
        this.ticker = ticker;
        this.self = self;
    }

    /**
     * Streams events to a subscriber.
     *
     * @param isLocal whether to send only changes made on this filer
     */
    void subscribe(
            SubscribeMetadataRequest request,
            boolean isLocal,
            CallDetails call,
            StreamingResponse<SubscribeMetadataResponse> out)
            throws StatusException, IOException {
        Registration registration = subscribers
                .register(request, isLocal, call.caller(), self.get(), log.settledNanos())
                .orElseThrow(() -> Status.UNKNOWN
                        .withDescription("duplicated " + (isLocal ? "local " : "") + "subscription detected for client "
                                + request.getClientName() + " id " + request.getClientId())
                        .asException());
        try (registration) {
            new Subscription(log, ticker, request, call.isFileView() ? translating(out) : out::send)
                    .run(() -> registration.isReplaced() || out.isCancelled() || isStopping.getAsBoolean());
        }
        // Fail the call on shutdown; a normal completion would tell the subscriber that it has received all requested
        // events.
        if (isStopping.getAsBoolean())
            throw Status.UNAVAILABLE.withDescription("filer is shutting down").asException();
    }

    private Subscription.Sender translating(StreamingResponse<SubscribeMetadataResponse> out) {
        FileEvents events = view.events();
        return message -> {
            List<SubscribeMetadataResponse> batch = new ArrayList<>(message.getEventsList());
            batch.addFirst(
                    batch.isEmpty()
                            ? message
                            : message.toBuilder().clearEvents().build());
            for (SubscribeMetadataResponse stored : batch) {
                Optional<SubscribeMetadataResponse> event = events.translate(stored);
                if (event.isPresent()) out.send(event.get());
            }
        };
    }

    ListMetadataSubscribersResponse subscribers(ListMetadataSubscribersRequest request) {
        return ListMetadataSubscribersResponse.newBuilder()
                .addAllSubscribers(subscribers.all(request.getClientTypesList()))
                .build();
    }
}
