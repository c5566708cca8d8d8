package dev.kelpfs.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of the messages of one call while they arrive, and refuses the call with {@code RESOURCE_EXHAUSTED} when a message is
 * larger than its method allows, finds no memory or arrives too slowly. A message has its memory until the next one of the call begins, or
 * the call ends. Safe for all threads.
 */
final class ReceivedMessages extends ServerStreamTracer {
    private static final Context.Key<ReceivedMessages> CURRENT = Context.key("kelp-received-messages");
    private static final int MEBIBYTE = 1 << 20;

    /** Ends the call. */
    interface Refusal {
        void refuse(Status reason);
    }

    private final MessageMemory memory;
    private final String method;
    private final int maxBytes;
    /** Whether the call has one message. If another one comes, both are kept until the call ends. */
    private volatile boolean hasOne;

    // Of the present message; guarded by this.
    @GuardedBy("this")
    private long wireBytes;
    @GuardedBy("this")
    private long plainBytes;
    @GuardedBy("this")
    private long taken;
    @GuardedBy("this")
    private boolean isArriving;
    @GuardedBy("this")
    private int checks;

    @GuardedBy("this")
    private @Nullable Status refused;
    @GuardedBy("this")
    private @Nullable Refusal call;

    private ReceivedMessages(MessageMemory memory, String method, int maxBytes) {
        this.memory = memory;
        this.method = method;
        this.maxBytes = maxBytes;
    }

    /** @param maxBytes the largest message of a method, by its full name */
    static Factory factory(MessageMemory memory, ToIntFunction<String> maxBytes) {
        return new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new ReceivedMessages(memory, method, maxBytes.applyAsInt(method));
            }
        };
    }

    /** Those of the call that an interceptor sees. */
    static ReceivedMessages current() {
        return CURRENT.get();
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    /** Says how the call is refused; at once if it is too late already. */
    void refuseBy(Refusal refusal) {
        Status early;
        synchronized (this) {
            call = refusal;
            early = refused;
        }
        if (early != null) refusal.refuse(early);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        hasOne = call.getMethodDescriptor().getType().clientSendsOneMessage();
    }

    @Override
    public void inboundMessage(int number) {
        if (!hasOne || number == 0) release();
    }

    @Override
    public void inboundWireSize(long bytes) {
        Status reason;
        synchronized (this) {
            wireBytes += bytes;
            reason = grow(wireBytes);
            if (!isArriving && taken > 0) {
                isArriving = true;
                memory.begins(this);
            }
        }
        if (reason != null) refuse(reason);
    }

    /** Compressed messages are expanded while they are read; an exception ends that. */
    @Override
    public void inboundUncompressedSize(long bytes) {
        Status reason;
        synchronized (this) {
            plainBytes += bytes;
            reason = grow(plainBytes);
        }
        if (reason == null) return;
        refuse(reason);
        throw reason.asRuntimeException();
    }

    /**
     * Counts what a message takes as objects, while it is read; an exception ends that.
     *
     * @param bytes of all that was read until now
     */
    void inboundObjects(long bytes) {
        Status reason;
        synchronized (this) {
            reason = refused == null ? hold(bytes) : refused;
        }
        if (reason == null) return;
        refuse(reason);
        throw reason.asRuntimeException();
    }

    synchronized boolean isRefused() {
        return refused != null;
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
        memory.ends(this);
    }

    @Override
    public void streamClosed(Status status) {
        release();
    }

    @GuardedBy("this")
    private @Nullable Status grow(long bytes) {
        if (refused != null) return refused;
        return bytes > maxBytes ? exhausted("message exceeds the limit of " + maxBytes / MEBIBYTE + " MiB") : hold(bytes);
    }

    @GuardedBy("this")
    private @Nullable Status hold(long bytes) {
        long missing = bytes - MessageMemory.FREE_BYTES - taken;
        if (missing <= 0) return null;
        if (!memory.take(missing)) {
            return exhausted("the shared message memory of " + memory.capacity() / MEBIBYTE + " MiB, a quarter of the server's heap (-Xmx), is exhausted; try again or send smaller messages");
        }
        taken += missing;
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
            if (wireBytes >= seconds * RpcLimits.SLOWEST_MESSAGE_BYTES_PER_SECOND) return;
        }
        refuse(exhausted("message arrived too slowly; large messages must be sent at " + RpcLimits.SLOWEST_MESSAGE_BYTES_PER_SECOND / 1024 + " KiB/s or more"));
    }

    private void refuse(Status reason) {
        Refusal way;
        synchronized (this) {
            if (refused != null) return;
            refused = reason;
            way = call;
        }
        release();
        if (way != null) way.refuse(reason);
    }

    private synchronized void release() {
        arrived();
        if (taken > 0) memory.give(taken);
        taken = 0;
        wireBytes = 0;
        plainBytes = 0;
        checks = 0;
    }
}
