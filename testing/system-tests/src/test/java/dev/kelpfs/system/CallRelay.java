package dev.kelpfs.system;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Relays gRPC calls that have one request to a server, and lets a test act before and after each. Responses are held back
 * until the call has ended. Thread-safe.
 */
final class CallRelay implements AutoCloseable {
    private static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    /** Surrounds each call. */
    interface Observer {
        /**
         * Runs a call.
         *
         * @param method the method's name, without its service
         * @param call sends the request and waits for the end of the call
         * @return false to drop the response, as if the connection had been lost
         */
        boolean around(String method, Runnable call);
    }

    private final ManagedChannel upstream;
    private final Observer observer;
    private final Server server;

    CallRelay(InetSocketAddress listen, InetSocketAddress target, Observer observer) throws IOException {
        this.observer = observer;
        this.upstream = NettyChannelBuilder.forAddress(target).usePlaintext().build();
        this.server = NettyServerBuilder.forAddress(listen)
                .permitKeepAliveTime(0, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
                        return ServerMethodDefinition.create(
                                MethodDescriptor.newBuilder(BYTES, BYTES)
                                        .setFullMethodName(name)
                                        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                                        .build(),
                                CallRelay.this::start);
                    }
                })
                .build()
                .start();
    }

    private ServerCall.Listener<byte[]> start(ServerCall<byte[], byte[]> call, Metadata headers) {
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(byte[] request) {
                relay(call, headers, request);
            }
        };
    }

    /** Runs in the context of the incoming call, so its cancellation reaches the server. */
    private void relay(ServerCall<byte[], byte[]> call, Metadata headers, byte[] request) {
        MethodDescriptor<byte[], byte[]> method = call.getMethodDescriptor();
        Channel channel = ClientInterceptors.intercept(upstream, MetadataUtils.newAttachHeadersInterceptor(headers));
        List<byte[]> responses = new ArrayList<>();
        StatusRuntimeException[] end = {Status.OK.asRuntimeException()};
        upstream.resetConnectBackoff();
        boolean isDelivered = observer.around(method.getBareMethodName(), () -> {
            try {
                ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, request)
                        .forEachRemaining(responses::add);
            } catch (StatusRuntimeException e) {
                end[0] = e;
            }
        });
        if (!isDelivered) {
            call.close(Status.UNAVAILABLE.withDescription("connection lost"), new Metadata());
            return;
        }
        call.sendHeaders(new Metadata());
        responses.forEach(call::sendMessage);
        call.close(end[0].getStatus(), Objects.requireNonNullElseGet(end[0].getTrailers(), Metadata::new));
    }

    @Override
    public void close() {
        server.shutdownNow();
        upstream.shutdownNow();
    }
}
