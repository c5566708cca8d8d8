package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.IntSupplier;

/** Limits the size of one connection's socket reads, so that data which has no reader yet stays in the kernel. */
final class LimitedReads extends AdaptiveRecvByteBufAllocator {
    /** Netty's default for sockets. */
    private static final int READS_PER_WAKEUP = 16;

    private final IntSupplier maxBytes;

    /**
     * Creates the allocator.
     *
     * @param maxBytes called on the event loop before each read
     */
    LimitedReads(IntSupplier maxBytes) {
        this.maxBytes = maxBytes;
        maxMessagesPerRead(READS_PER_WAKEUP);
    }

    @Override
    public ExtendedHandle newHandle() {
        return new Limited((ExtendedHandle) super.newHandle());
    }

    private final class Limited extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle adaptive;

        Limited(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(Math.min(guess(), maxBytes.getAsInt()));
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return adaptive.continueReading(mayHaveMore);
        }
    }
}
