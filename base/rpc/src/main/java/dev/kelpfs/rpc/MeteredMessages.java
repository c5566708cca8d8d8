package dev.kelpfs.rpc;

import com.google.protobuf.Message;
import dev.kelpfs.core.BulkFilterStream;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Estimates the heap footprint of inbound messages during parsing, and rejects an oversized message before its memory
 * is allocated.
 */
final class MeteredMessages {
    /**
     * Messages up to this size skip the estimation, because their parsed form always fits within the per-message
     * exemption from the memory budget.
     */
    private static final int SMALL_BYTES = 256;

    private MeteredMessages() {}

    /** Wraps the service to estimate the heap footprint of large request messages. */
    static ServerServiceDefinition of(ServerServiceDefinition service) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        for (ServerMethodDefinition<?, ?> method : service.getMethods()) methods.add(of(method));
        ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(
                        service.getServiceDescriptor().getName())
                .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder metered = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(metered::addMethod);
        return metered.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> of(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> delegate = method.getMethodDescriptor();
        if (!(delegate.getRequestMarshaller() instanceof PrototypeMarshaller<Q> requests)) return method;
        if (!(requests.getMessagePrototype() instanceof Message)) return method;
        return ServerMethodDefinition.create(
                delegate.toBuilder(new MeteringMarshaller<>(requests), delegate.getResponseMarshaller())
                        .build(),
                method.getServerCallHandler());
    }

    private record MeteringMarshaller<T>(PrototypeMarshaller<T> delegate) implements Marshaller<T> {
        @Override
        public InputStream stream(T message) {
            return delegate.stream(message);
        }

        @Override
        public T parse(InputStream message) {
            if (isSmall(message)) return delegate.parse(message);
            ReceivedMessages call = ReceivedMessages.current();
            T empty = Objects.requireNonNull(delegate.getMessagePrototype());
            HeapSizeEstimator estimator = new HeapSizeEstimator(((Message) empty).getDescriptorForType());
            try {
                boolean hasKnownLength = message instanceof KnownLength;
                return delegate.parse(
                        hasKnownLength
                                ? new KnownLengthMeteredStream(message, call, estimator)
                                : new MeteredStream(message, call, estimator));
            } catch (RuntimeException e) {
                if (!call.isRejected()) throw e;
                // The call has already been rejected, so the handler never sees this placeholder message.
                return empty;
            }
        }

        private static boolean isSmall(InputStream message) {
            try {
                return message instanceof KnownLength && message.available() <= SMALL_BYTES;
            } catch (IOException e) {
                throw new IllegalStateException("the length of an in-memory message must be known", e);
            }
        }
    }

    /** An input stream that passes message bytes through the heap size estimator on their way to the parser. */
    private static class MeteredStream extends BulkFilterStream {
        private final ReceivedMessages call;
        private final HeapSizeEstimator estimator;

        MeteredStream(InputStream message, ReceivedMessages call, HeapSizeEstimator estimator) {
            super(message);
            this.call = call;
            this.estimator = estimator;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = in.read(target, offset, length);
            if (count <= 0) return count;
            estimator.read(target, offset, count);
            call.inboundObjects(estimator.bytes());
            return count;
        }

        @Override
        public long skip(long count) throws IOException {
            if (count <= 0) return 0;
            return Math.max(0, read(new byte[(int) Math.min(count, MessageMemory.EXEMPT_BYTES)]));
        }
    }

    /**
     * A variant that keeps the {@code KnownLength} marker, so that the parser can read an in-memory message in one
     * pass.
     */
    private static final class KnownLengthMeteredStream extends MeteredStream implements KnownLength {
        KnownLengthMeteredStream(InputStream message, ReceivedMessages call, HeapSizeEstimator estimator) {
            super(message, call, estimator);
        }
    }
}
