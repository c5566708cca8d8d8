package dev.kelpfs.mount.kernel;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * A Unix socket whose messages can carry a file descriptor, which the JDK's sockets cannot. Calls block in native code,
 * so use platform threads. Source: https://man7.org/linux/man-pages/man7/unix.7.html
 *
 * @param descriptor the socket's own file descriptor
 */
record DescriptorSocket(int descriptor) implements AutoCloseable {
    /** Stands for the absence of a descriptor. */
    static final int NONE = -1;

    private static final int UNIX = 1;
    private static final int CLOEXEC = 0x80000;
    private static final int SEQUENCED_PACKETS = 5;
    private static final int NO_SIGNAL = 0x4000;
    private static final int RECEIVE_CLOEXEC = 0x40000000;
    private static final int SHUT_BOTH = 2;
    private static final int BACKLOG = 128;
    private static final int MAX_TEXT_BYTES = 8192;
    private static final int MAX_PATH_BYTES = 107;

    // The layouts of struct msghdr and of a struct cmsghdr with one descriptor.
    private static final int HEADER_BYTES = 56;
    private static final int VECTOR = 16;
    private static final int VECTOR_COUNT = 24;
    private static final int CONTROL = 32;
    private static final int CONTROL_SIZE = 40;
    private static final int CONTROL_BYTES = 24;
    private static final int CONTROL_LEVEL = 8;
    private static final int CONTROL_TYPE = 12;
    private static final int CONTROL_DATA = 16;

    /**
     * A message.
     *
     * @param text never empty
     * @param descriptor a file descriptor that the receiver must close, or {@link #NONE}
     */
    record Message(String text, int descriptor) {}

    static DescriptorSocket connect(Path path) throws IOException {
        return open("connecting to " + path, SystemCalls.CONNECT, path);
    }

    static DescriptorSocket listen(Path path) throws IOException {
        DescriptorSocket socket = open("binding " + path, SystemCalls.BIND, path);
        call("listening on " + path, SystemCalls.LISTEN, socket.descriptor, BACKLOG, 0, 0);
        return socket;
    }

    private static DescriptorSocket open(String operation, MethodHandle function, Path path) throws IOException {
        byte[] name = path.toString().getBytes(UTF_8);
        if (name.length > MAX_PATH_BYTES)
            throw new IOException("a socket path can have at most " + MAX_PATH_BYTES + " bytes, got " + path);
        DescriptorSocket socket = new DescriptorSocket(
                call("creating a socket", SystemCalls.SOCKET, UNIX, SEQUENCED_PACKETS | CLOEXEC, 0, 0));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(Short.BYTES + name.length + 1L, Short.BYTES);
            address.set(JAVA_SHORT, 0, (short) UNIX);
            MemorySegment.copy(name, 0, address, JAVA_BYTE, Short.BYTES, name.length);
            call(operation, function, socket.descriptor, address.address(), address.byteSize(), 0);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    DescriptorSocket accept() throws IOException {
        return new DescriptorSocket(call("accepting a connection", SystemCalls.ACCEPT, descriptor, 0, 0, CLOEXEC));
    }

    /** Sends a message. The receiver gets a duplicate of its descriptor. */
    void send(Message message) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment control = arena.allocate(message.descriptor == NONE ? 0 : CONTROL_BYTES, Long.BYTES);
            if (message.descriptor != NONE) {
                control.set(JAVA_LONG, 0, CONTROL_DATA + Integer.BYTES);
                control.set(JAVA_INT, CONTROL_LEVEL, 1);
                control.set(JAVA_INT, CONTROL_TYPE, 1);
                control.set(JAVA_INT, CONTROL_DATA, message.descriptor);
            }
            MemorySegment header = header(arena, arena.allocateFrom(JAVA_BYTE, message.text.getBytes(UTF_8)), control);
            call("sending a message", SystemCalls.SEND, descriptor, header.address(), NO_SIGNAL, 0);
        }
    }

    /**
     * Waits for a message.
     *
     * @throws EOFException if the connection was closed
     */
    Message receive() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(MAX_TEXT_BYTES);
            MemorySegment control = arena.allocate(CONTROL_BYTES, Long.BYTES);
            MemorySegment header = header(arena, text, control);
            int length =
                    call("receiving a message", SystemCalls.RECEIVE, descriptor, header.address(), RECEIVE_CLOEXEC, 0);
            if (length == 0) throw new EOFException("the connection was closed");
            return new Message(
                    new String(text.asSlice(0, length).toArray(JAVA_BYTE), UTF_8),
                    header.get(JAVA_LONG, CONTROL_SIZE) == 0 ? NONE : control.get(JAVA_INT, CONTROL_DATA));
        }
    }

    private static MemorySegment header(Arena arena, MemorySegment text, MemorySegment control) {
        MemorySegment header = arena.allocate(HEADER_BYTES, Long.BYTES);
        header.set(
                JAVA_LONG,
                VECTOR,
                arena.allocateFrom(JAVA_LONG, text.address(), text.byteSize()).address());
        header.set(JAVA_LONG, VECTOR_COUNT, 1);
        header.set(JAVA_LONG, CONTROL, control.address());
        header.set(JAVA_LONG, CONTROL_SIZE, control.byteSize());
        return header;
    }

    /** Ends the connection, and wakes up a thread that is blocked on it. */
    void shutDown() {
        try (Arena arena = Arena.ofConfined()) {
            SystemCalls.call(SystemCalls.SHUTDOWN, SystemCalls.state(arena), descriptor, SHUT_BOTH, 0, 0, 0);
        }
    }

    @Override
    public void close() {
        SystemCalls.close(descriptor);
    }

    private static int call(String operation, MethodHandle function, long a, long b, long c, long d)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            while (true) {
                try {
                    return SystemCalls.require(operation, function, SystemCalls.state(arena), a, b, c, d, 0);
                } catch (ErrnoException e) {
                    if (e.errno() != Errno.EINTR) throw e;
                }
            }
        }
    }
}
