package dev.kelpfs.filer.exchanges;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.testkit.exchanges.ExchangeReplay.CallFailedException;
import dev.kelpfs.wire.filer.FilerProto;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Calls any method of the filer's gRPC service with JSON requests and responses. Streams are represented as arrays. */
final class JsonCalls {
    private static final ServiceDescriptor SERVICE = FilerProto.getDescriptor().findServiceByName("SeaweedFiler");
    private static final int TIMEOUT_SECONDS = 60;

    private JsonCalls() {}

    /**
     * Calls a method and returns its response.
     *
     * @param take the maximum number of responses to read from a stream
     * @throws CallFailedException if the call failed
     */
    static JsonElement call(ManagedChannel channel, String method, JsonElement message, int take) throws Exception {
        try {
            return respond(channel, method, message, take);
        } catch (StatusRuntimeException e) {
            throw new CallFailedException(
                    e.getStatus().getCode() + ": " + e.getStatus().getDescription(), e);
        }
    }

    private static JsonElement respond(ManagedChannel channel, String method, JsonElement message, int take)
            throws Exception {
        var descriptor = SERVICE.findMethodByName(method);
        MethodType type = descriptor.isClientStreaming()
                ? MethodType.BIDI_STREAMING
                : descriptor.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY;
        MethodDescriptor<DynamicMessage, DynamicMessage> call =
                MethodDescriptor.<DynamicMessage, DynamicMessage>newBuilder()
                        .setType(type)
                        .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE.getFullName(), method))
                        .setRequestMarshaller(
                                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(descriptor.getInputType())))
                        .setResponseMarshaller(
                                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(descriptor.getOutputType())))
                        .build();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (type == MethodType.UNARY) {
            return json(
                    ClientCalls.blockingUnaryCall(channel, call, options, message(descriptor.getInputType(), message)));
        }
        JsonArray responses = new JsonArray();
        if (type == MethodType.SERVER_STREAMING) {
            Iterator<DynamicMessage> stream = ClientCalls.blockingServerStreamingCall(
                    channel, call, options, message(descriptor.getInputType(), message));
            while (responses.size() < take && stream.hasNext()) responses.add(json(stream.next()));
            return responses;
        }
        List<DynamicMessage> requests = new ArrayList<>();
        for (JsonElement one : message.getAsJsonArray()) requests.add(message(descriptor.getInputType(), one));
        Responses stream = new Responses();
        StreamObserver<DynamicMessage> to = ClientCalls.asyncBidiStreamingCall(channel.newCall(call, options), stream);
        requests.forEach(to::onNext);
        to.onCompleted();
        for (Object next = stream.take(); next instanceof DynamicMessage response; next = stream.take()) {
            responses.add(json(response));
            if (responses.size() == take) break;
        }
        return responses;
    }

    /** Queues responses in arrival order. The observer itself marks the end of the stream. */
    private static final class Responses implements StreamObserver<DynamicMessage> {
        private final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();

        @Override
        public void onNext(DynamicMessage response) {
            arrived.add(response);
        }

        @Override
        public void onError(Throwable failed) {
            arrived.add(failed);
        }

        @Override
        public void onCompleted() {
            arrived.add(this);
        }

        Object take() throws Exception {
            Object next = arrived.take();
            if (next instanceof Exception failed) throw failed;
            return next;
        }
    }

    private static DynamicMessage message(Descriptor type, JsonElement json) throws InvalidProtocolBufferException {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        JsonFormat.parser().merge(json.toString(), message);
        return message.build();
    }

    private static JsonElement json(DynamicMessage message) throws InvalidProtocolBufferException {
        return JsonParser.parseString(
                JsonFormat.printer().preservingProtoFieldNames().print(message));
    }
}
