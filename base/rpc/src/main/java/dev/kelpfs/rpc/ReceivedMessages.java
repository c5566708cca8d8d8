package dev.kelpfs.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for a call's inbound message bytes as they arrive, and rejects the call with {@code RESOURCE_EXHAUSTED} if a
 * message exceeds its method's limit, does not fit in the memory budget, or arrives too slowly. A message holds its
 * memory until the call's next message starts or the call ends. Thread-safe.
 */
final class ReceivedMessages extends ServerStreamTracer {
    private static final Context.Key<ReceivedMessages> CURRENT = Context.key("kelp-received-messages");
    private static final int MEBIBYTE = 1 << 20;

    /** Aborts the call. */
    interface Rejector {
        void reject(Status reason);
    }

    private final MessageMemory memory;
    private final String method;
    private final int maxBytes;
    /**
     * True if the method type allows only one client message. If a second message arrives anyway, the memory of both is
     * held until the call ends.
     */
    private volatile boolean isSingleMessage;

    // State of the current message.
    @GuardedBy("this")
    private long wireBytes;

    @GuardedBy("this")
    private long plainBytes;

    @GuardedBy("this")
    private long heldBytes;

    @GuardedBy("this")
    private boolean isArriving;

    @GuardedBy("this")
    private int checks;

    @GuardedBy("this")
    private @Nullable Status rejection;

    @GuardedBy("this")
    private @Nullable Rejector call;

    private ReceivedMessages(MessageMemory memory, String method, int maxBytes) {
        this.memory = memory;
        this.method = method;
        this.maxBytes = maxBytes;
    }

    /**
     * Returns the tracer factory.
     *
     * @param maxBytes returns the maximum message size for a full method name
     */
    static Factory factory(MessageMemory memory, ToIntFunction<String> maxBytes) {
        return new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new ReceivedMessages(memory, method, maxBytes.applyAsInt(method));
            }
        };
    }

    /** Returns the tracer of the call being intercepted. */
    static ReceivedMessages current() {
        return CURRENT.get();
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    /** Registers the callback that rejects the call, invoking it immediately if the call has already been rejected. */
    void setRejector(Rejector rejector) {
        Status early;
        synchronized (this) {
            call = rejector;
            early = rejection;
        }
        if (early != null) rejector.reject(early);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        isSingleMessage = call.getMethodDescriptor().getType().clientSendsOneMessage();
    }

    @Override
    public void inboundMessage(int number) {
        if (!isSingleMessage || number == 0) release();
    }

    @Override
    public void inboundWireSize(long bytes) {
        Status reason;
        synchronized (this) {
            wireBytes += bytes;
            reason = grow(wireBytes);
            if (!isArriving && heldBytes > 0) {
                isArriving = true;
                memory.startTracking(this);
            }
        }
        if (reason != null) reject(reason);
    }

    /** Accounts for a compressed message as it is inflated; throwing aborts the read. */
    @Override
    public void inboundUncompressedSize(long bytes) {
        Status reason;
        synchronized (this) {
            plainBytes += bytes;
            reason = grow(plainBytes);
        }
        if (reason == null) return;
        reject(reason);
        throw reason.asRuntimeException();
    }

    /**
     * Accounts for a message's heap footprint as it is parsed; throwing aborts the read.
     *
     * @param bytes the total footprint so far
     */
    void inboundObjects(long bytes) {
        Status reason;
        synchronized (this) {
            reason = rejection == null ? hold(bytes) : rejection;
        }
        if (reason == null) return;
        reject(reason);
        throw reason.asRuntimeException();
    }

    synchronized boolean isRejected() {
        return rejection != null;
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long plainSize) {
        synchronized (this) {
            arrived();
        }
    }

    @GuardedBy("this")
    private void arrived() {
        if (!isArriving) return;
        isArriving = false;
        memory.stopTracking(this);
    }

    @Override
    public void streamClosed(Status status) {
        release();
    }

    @GuardedBy("this")
    private @Nullable Status grow(long bytes) {
        if (rejection != null) return rejection;
        return bytes > maxBytes
                ? exhausted("message exceeds the limit of " + maxBytes / MEBIBYTE + " MiB")
                : hold(bytes);
    }

    @GuardedBy("this")
    private @Nullable Status hold(long bytes) {
        long missing = bytes - MessageMemory.EXEMPT_BYTES - heldBytes;
        if (missing <= 0) return null;
        if (!memory.tryAcquire(missing)) {
            return exhausted("the shared message memory of " + memory.capacity() / MEBIBYTE
                    + " MiB, a quarter of the server's heap (-Xmx), is exhausted; try again or send smaller messages");
        }
        heldBytes += missing;
        return null;
    }

    private Status exhausted(String reason) {
        return Status.RESOURCE_EXHAUSTED.withDescription(method + ": " + reason);
    }

    void checkSlow() {
        synchronized (this) {
            if (!isArriving) return;
            checks++;
            long seconds = (long) checks * RpcLimits.SLOW_MESSAGE_CHECK_SECONDS - RpcLimits.SLOW_MESSAGE_GRACE_SECONDS;
            if (wireBytes >= seconds * RpcLimits.MIN_MESSAGE_BYTES_PER_SECOND) return;
        }
        reject(exhausted("message arrived too slowly; large messages must be sent at "
                + RpcLimits.MIN_MESSAGE_BYTES_PER_SECOND / 1024 + " KiB/s or more"));
    }

    private void reject(Status reason) {
        Rejector callback;
        synchronized (this) {
            if (rejection != null) return;
            rejection = reason;
            callback = call;
        }
        release();
        if (callback != null) callback.reject(reason);
    }

    private synchronized void release() {
        arrived();
        if (heldBytes > 0) memory.release(heldBytes);
        heldBytes = 0;
        wireBytes = 0;
        plainBytes = 0;
        checks = 0;
    }
}
