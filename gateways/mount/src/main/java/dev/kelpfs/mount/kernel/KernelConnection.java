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
 * A mounted directory and the threads that serve it. A few of them receive requests and answer what needs no server; all else runs on
 * virtual threads, as many as the kernel has requests open. Every request gets an answer, whatever its handler does: without one, its
 * program could not even be killed.
 */
public final class KernelConnection implements KernelCache, AutoCloseable {
    /** Most data in one request or answer; the kernel sends no more. */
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
     * Tells the kernel what it must drop. The kernel takes that when no request on the same directory or page is open. Virtual threads
     * share as many platform threads as there are processors: if these waited in system calls, such a request would never get its answer.
     */
    private final ThreadPoolExecutor notices = new ThreadPoolExecutor(
            1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("mount-notices").daemon().factory());
    /** Threads that wait for locks, by their requests. */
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
     * @throws IOException if it cannot be mounted; the message says what is missing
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
     * Serves a directory whose process has ended, over the connection that this one got. The kernel sends again what was not answered, and
     * looks up all names anew.
     */
    public static KernelConnection resume(MountPoint place, RequestHandler handler) {
        KernelConnection connection = new KernelConnection(place, Watchdog.CONNECTION, handler);
        connection.canContinue = true;
        connection.notify(FORGET_ALL_NAMES, body -> { });
        connection.notify(SEND_AGAIN, body -> { });
        // Not before, as what this process had received by then would come again, too.
        connection.startReceivers();
        return connection;
    }

    private void startReceivers() {
        for (int i = 0; i < RECEIVERS; i++) {
            receivers.add(Thread.ofPlatform().name("mount-receive-" + i).daemon().start(this::serve));
        }
    }

    /** Has another process serve the directory if this one is killed. */
    public void outlive(Restart restart) throws IOException {
        watchdog = Watchdog.start(place.directory(), restart, canContinue ? device : -1);
    }

    /** Waits until the directory is unmounted, by anybody. */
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

    /** @return null when the directory is unmounted */
    private @Nullable FuseRequest receive(Buffer in) {
        while (true) {
            long length = SystemCalls.call(SystemCalls.READ, in.state, device, in.memory.address(), in.memory.byteSize(), 0, 0);
            if (length >= FuseRequest.HEADER_BYTES) return new FuseRequest(in.bytes.slice(0, (int) length));
            int errno = SystemCalls.errno(in.state);
            // ENOENT: the request was given up while it was handed over.
            if (errno != Errno.ENOENT && errno != Errno.EINTR && errno != Errno.EAGAIN) return null;
        }
    }

    /** @param in has the request @return the buffer for the next one */
    private Buffer dispatch(FuseRequest request, Buffer in) {
        if (Operation.hasNoResponse(request.operation())) {
            takeNotice(request);
            return in;
        }
        if (respond(request)) return in;
        // What a program writes is not copied.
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

    /** Only a lock can take so long that a program gives up. All other requests go on, because they end by themselves. */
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

    /** @return false if the request must wait, which this thread may not */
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
            // What programs read is sent from other memory.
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
     * Returns when the kernel has done it. See {@code enum fuse_notify_code}. The kernel answers with an error if it does not know the
     * file, which is as good.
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

    /** @param parts what follows the bytes of the buffer */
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
        // The only failure is ENOENT: the program was killed, and nobody waits any more.
        SystemCalls.call(SystemCalls.WRITE, out.state, device, out.memory.address(), length, 0, 0);
    }

    /** Unmounts the directory, also while programs use it, and waits for the requests that are being handled. */
    @Override
    public void close() throws IOException {
        if (isUnmounted.compareAndSet(false, true)) {
            place.unmount();
            if (watchdog != null) watchdog.close();
        }
        waiting.close();
    }
}
