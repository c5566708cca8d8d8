package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;

/** The body of a response. */
sealed interface ResponseBody {
    /** An empty body. */
    record Empty() implements ResponseBody {
        static final Empty INSTANCE = new Empty();
    }

    /** An in-memory body, which its owner must release. */
    record Bytes(ByteBuf bytes) implements ResponseBody {}

    /**
     * A streamed body.
     *
     * @param length the exact number of bytes, or {@link #UNKNOWN}
     */
    record Stream(long length, BodySink.Writer writer) implements ResponseBody {
        static final long UNKNOWN = -1;
    }
}
