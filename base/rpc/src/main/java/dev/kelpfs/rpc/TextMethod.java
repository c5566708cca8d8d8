package dev.kelpfs.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A gRPC method that returns plain text, for modules without protobuf messages. */
public final class TextMethod {
    private final String service;
    private final MethodDescriptor<String, String> method;

    /**
     * Defines a method.
     *
     * @param service the service name, such as {@code kelp_pb.Requests}
     */
    public TextMethod(String service, String name) {
        this.service = service;
        this.method = MethodDescriptor.newBuilder(new Text(), new Text())
                .setFullMethodName(service + "/" + name)
                .setType(MethodType.UNARY)
                .build();
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream message) {
            try {
                return new String(message.readAllBytes(), UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * Returns a service with only this method.
     *
     * @param response supplies the response; must be fast
     */
    public ServerServiceDefinition bind(Supplier<String> response) {
        return ServerServiceDefinition.builder(service)
                .addMethod(method, ServerCalls.asyncUnaryCall((request, observer) -> {
                    observer.onNext(response.get());
                    observer.onCompleted();
                }))
                .build();
    }

    /**
     * Calls the method.
     *
     * @throws io.grpc.StatusRuntimeException if the call times out or the server does not support the method
     */
    public String call(ManagedChannel server, Duration timeout) {
        return ClientCalls.blockingUnaryCall(
                server, method, CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS), "");
    }
}
