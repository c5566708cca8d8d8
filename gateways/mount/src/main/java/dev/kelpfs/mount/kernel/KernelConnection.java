package dev.kelpfs.mount.kernel;

import dev.kelpfs.mount.kernel.ResponseBuffers.Buffer;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A mounted directory and the threads that serve it. A few receiver threads read requests and handle those that need no
 * server; everything else runs on one virtual thread per outstanding request. Every request gets a response, whatever
 * its handler does, because otherwise the calling process could not even be killed.
 */
public final class KernelConnection implements KernelCache, AutoCloseable {
    /** Maximum payload of a request or response; the kernel never sends more. */
    public static final int MOST_DATA_BYTES = 1 << 20;
    private static final int RECEIVERS = 4;
    private static final int IDLE_SECONDS = 60;
    private static final int PAGE_BYTES = 4096;
    private static final int FORGET_INODE = 2;
    private static final int FORGET_NAME = 3;
    private static final int SEND_AGAIN = 7;
    private static final int FORGET_ALL_NAMES = 8;
    private static final int MESSAGE_BYTES = MOST_DATA_BYTES + PAGE_BYTES;

    private final MountPoint place;
    private final int device;
    private final RequestHandler handler;
    private final ResponseBuffers memory = new ResponseBuffers(MESSAGE_BYTES);
    private final ExecutorService waiting = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("mount-", 0).factory());
    /**
     * Sends invalidations, which the kernel blocks while a request on the same directory or page is outstanding. This
     * needs a platform thread: virtual threads share one carrier per CPU, and if all carriers blocked in system calls,
     * that request would never complete.
     */
    private final ThreadPoolExecutor notices = new ThreadPoolExecutor(
            1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("mount-notices").daemon().factory());
    /** Threads blocked on file locks, by request ID. */
    private final Map<Long, Thread> locking = new ConcurrentHashMap<>();
    private final List<Thread> receivers = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(RECEIVERS);
    private final AtomicBoolean isUnmounted = new AtomicBoolean();
    private boolean canContinue;
    private @Nullable Watchdog watchdog;

    private KernelConnection(MountPoint place, int device, RequestHandler handler) {
        this.place = place;
        this.device = device;
        this.handler = handler;
        notices.allowCoreThreadTimeOut(true);
    }

    /**
     * Mounts a directory and serves it until it is unmounted.
     *
     * @throws IOException if it cannot be mounted; the message names the missing prerequisite
     */
    public static KernelConnection open(MountPoint place, RequestHandler handler) throws IOException {
        KernelConnection connection = new KernelConnection(place, place.mount(), handler);
        try {
            Buffer buffer = connection.memory.take(MESSAGE_BYTES);
            FuseRequest first = connection.receive(buffer);
            if (first == null || first.operation() != Operation.INIT) throw new IOException("the kernel's first request was not INIT");
            Buffer out = connection.memory.take(0);
            FuseResponse response = new FuseResponse(out.bytes);
            Handshake.respond(first, response);
            connection.canContinue = Handshake.canContinue(first);
            connection.send(out, response.complete(first.unique(), 0));
            connection.memory.giveBack(out);
            connection.memory.giveBack(buffer);
        } catch (IOException | RuntimeException failed) {
            place.unmount();
            throw failed;
        }
        connection.startReceivers();
        return connection;
    }

    /**
     * Takes over a mount whose process has died, using the inherited connection. The kernel resends unanswered requests
     * and looks up all names again.
     */
    public static KernelConnection resume(MountPoint place, RequestHandler handler) {
        KernelConnection connection = new KernelConnection(place, Watchdog.CONNECTION, handler);
        connection.canContinue = true;
        connection.notify(FORGET_ALL_NAMES, body -> { });
        connection.notify(SEND_AGAIN, body -> { });
        // Start only now; requests received before the resend notification would be delivered twice.
        connection.startReceivers();
        return connection;
    }

    private void startReceivers() {
        for (int i = 0; i < RECEIVERS; i++) {
            receivers.add(Thread.ofPlatform().name("mount-receive-" + i).daemon().start(this::serve));
        }
    }

    /** Arranges for another process to take over the mount if this one is killed. */
    public void outlive(Restart restart) throws IOException {
        watchdog = Watchdog.start(place.directory(), restart, canContinue ? device : -1);
    }

    /** Waits until the directory is unmounted, by this or any other process. */
    public void awaitUnmounted() throws InterruptedException {
        ended.await();
    }

    private void serve() {
        Buffer in = memory.take(MESSAGE_BYTES);
        try {
            for (FuseRequest request = receive(in); request != null; request = receive(in)) in = dispatch(request, in);
        } finally {
            ended.countDown();
        }
    }

    /** Reads the next request, or returns null once the directory is unmounted. */
    private @Nullable FuseRequest receive(Buffer in) {
        while (true) {
            long length = SystemCalls.call(SystemCalls.READ, in.state, device, in.memory.address(), in.memory.byteSize(), 0, 0);
            if (length >= FuseRequest.HEADER_BYTES) return new FuseRequest(in.bytes.slice(0, (int) length));
            int errno = SystemCalls.errno(in.state);
            // ENOENT means that the request was aborted during delivery.
            if (errno != Errno.ENOENT && errno != Errno.EINTR && errno != Errno.EAGAIN) return null;
        }
    }

    /**
     * Handles a request or hands it off to a virtual thread.
     *
     * @param in the buffer that holds the request
     * @return the buffer to use for the next request
     */
    private Buffer dispatch(FuseRequest request, Buffer in) {
        if (Operation.hasNoResponse(request.operation())) {
            takeNotice(request);
            return in;
        }
        if (respond(request)) return in;
        // Hand off the buffer itself to avoid copying the written data.
        if (request.operation() == Operation.WRITE) {
            waiting.execute(() -> {
                try {
                    respond(request);
                } finally {
                    memory.giveBack(in);
                }
            });
            return memory.take(MESSAGE_BYTES);
        }
        FuseRequest kept = request.copy();
        if (request.operation() == Operation.SETLKW) waiting.execute(() -> respondInterruptibly(kept));
        else waiting.execute(() -> respond(kept));
        return in;
    }

    /**
     * Handles a request that the kernel can interrupt. Only lock waits can take long enough to need this; all other
     * requests finish on their own.
     */
    private void respondInterruptibly(FuseRequest request) {
        locking.put(request.unique(), Thread.currentThread());
        try {
            respond(request);
        } finally {
            locking.remove(request.unique());
        }
    }

    private void takeNotice(FuseRequest request) {
        if (request.operation() == Operation.INTERRUPT) {
            Thread waiter = locking.get(request.longAt(0));
            if (waiter != null) waiter.interrupt();
        }
        if (request.operation() == Operation.FORGET) handler.forget(request.node(), request.longAt(0));
        if (request.operation() != Operation.BATCH_FORGET) return;
        int count = request.intAt(0);
        for (int i = 0; i < count; i++) handler.forget(request.longAt(8 + 16 * i), request.longAt(16 + 16 * i));
    }

    /**
     * Handles a request and sends the response.
     *
     * @return false if the request would block and this thread must not
     */
    private boolean respond(FuseRequest request) {
        Buffer out = memory.take(mostBytes(request));
        FuseResponse response = new FuseResponse(out.bytes, memory);
        try {
            int errno = 0;
            try {
                handler.handle(request, response);
            } catch (MustWaitException later) {
                return false;
            } catch (ErrnoException known) {
                errno = known.errno();
            } catch (Throwable failed) {
                errno = handler.errno(request, failed);
            }
            int length = response.complete(request.unique(), errno);
            send(out, length, response.parts());
            return true;
        } finally {
            response.release();
            memory.giveBack(out);
        }
    }

    private static int mostBytes(FuseRequest request) {
        return switch (request.operation()) {
            // Read data is sent from separate buffers.
            case Operation.READDIR, Operation.READDIRPLUS -> FuseResponse.HEADER_BYTES + request.intAt(16);
            case Operation.GETXATTR, Operation.LISTXATTR -> FuseResponse.HEADER_BYTES + request.intAt(0);
            default -> 0;
        };
    }

    @Override
    public void forgetName(long directory, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        notify(FORGET_NAME, body -> body.putLong(directory).putInt(bytes.length).putInt(0).put(bytes).put(new byte[1]));
    }

    @Override
    public void forgetContent(long node) {
        notify(FORGET_INODE, body -> body.putLong(node).putLong(0).putLong(0));
    }

    @Override
    public void forgetAttributes(long node) {
        notify(FORGET_INODE, body -> body.putLong(node).putLong(-1).putLong(0));
    }

    /**
     * Sends a notification and waits until the kernel has processed it. See {@code enum fuse_notify_code}. The kernel
     * returns an error if it does not know the file, which is harmless.
     */
    private void notify(int code, Consumer<FuseResponse> filled) {
        Buffer out = memory.take(0);
        try {
            FuseResponse message = new FuseResponse(out.bytes);
            filled.accept(message);
            int length = message.completeNotice(code);
            CompletableFuture.runAsync(() -> send(out, length), notices).join();
        } finally {
            memory.giveBack(out);
        }
    }

    /**
     * Sends a response.
     *
     * @param parts data to send after the buffer's content
     */
    private void send(Buffer out, int length, List<MemorySegment> parts) {
        if (parts.isEmpty()) {
            send(out, length);
            return;
        }
        out.setPlace(0, out.memory.address(), length);
        for (int i = 0; i < parts.size(); i++) out.setPlace(i + 1, parts.get(i).address(), parts.get(i).byteSize());
        SystemCalls.call(SystemCalls.WRITE_PLACES, out.state, device, out.places.address(), 1L + parts.size(), 0, 0);
    }

    private void send(Buffer out, int length) {
        // The only possible error is ENOENT: the process was killed and no longer waits for the response.
        SystemCalls.call(SystemCalls.WRITE, out.state, device, out.memory.address(), length, 0, 0);
    }

    /** Unmounts the directory, even if it is in use, and waits for in-flight requests. */
    @Override
    public void close() throws IOException {
        if (isUnmounted.compareAndSet(false, true)) {
            place.unmount();
            if (watchdog != null) watchdog.close();
        }
        waiting.close();
    }
}
