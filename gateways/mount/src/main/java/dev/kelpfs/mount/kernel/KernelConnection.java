package dev.kelpfs.mount.kernel;

import dev.kelpfs.core.Interrupts;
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
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A FUSE connection and the threads that serve it. A few receiver threads read requests and handle the non-blocking
 * ones inline; each blocking request runs on its own virtual thread. Every request gets a response even if its handler
 * fails, because the calling process would otherwise hang and be unkillable.
 */
public final class KernelConnection implements KernelCache, AutoCloseable {
    /** Maximum payload of a request or response; the kernel never sends more. */
    public static final int MAX_DATA_BYTES = 1 << 20;

    private static final int RECEIVERS = 4;
    private static final int IDLE_SECONDS = 60;
    private static final int PAGE_BYTES = 4096;
    private static final int INVALIDATE_INODE = 2;
    private static final int INVALIDATE_ENTRY = 3;
    private static final int RESEND = 7;
    private static final int INVALIDATE_ALL_ENTRIES = 8;
    private static final int MESSAGE_BYTES = MAX_DATA_BYTES + PAGE_BYTES;

    private final MountPoint mountPoint;
    private final int device;
    private final RequestHandler handler;
    private final ResponseBuffers memory = new ResponseBuffers(MESSAGE_BYTES);
    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("mount-", 0).factory());
    /**
     * Executor for invalidations, which block in the kernel while a request on the same directory or page is
     * outstanding. Uses a platform thread to avoid a deadlock: on virtual threads, invalidations could pin every
     * carrier thread and starve that request.
     */
    private final ThreadPoolExecutor notifier = new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("mount-notices").daemon().factory());
    /** Threads blocked on file locks, by request ID. */
    private final Map<Long, Thread> lockWaiters = new ConcurrentHashMap<>();

    private final List<Thread> receivers = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(RECEIVERS);
    private final AtomicBoolean isUnmounted = new AtomicBoolean();
    /** Held for reading while a request is dispatched. */
    private final ReadWriteLock dispatching = new ReentrantReadWriteLock();
    /** Runs the lock waits, which {@link #suspend} cannot wait for. */
    private final ExecutorService waiters = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("mount-lock-", 0).factory());

    private volatile boolean isSuspending;
    private boolean isKept;
    private boolean canResume;
    private @Nullable Watchdog watchdog;

    private KernelConnection(MountPoint mountPoint, int device, RequestHandler handler) {
        this.mountPoint = mountPoint;
        this.device = device;
        this.handler = handler;
        notifier.allowCoreThreadTimeOut(true);
    }

    /**
     * Mounts a directory and serves it until it is unmounted.
     *
     * @throws IOException if it cannot be mounted; the message names the missing prerequisite
     */
    public static KernelConnection open(MountPoint mountPoint, RequestHandler handler) throws IOException {
        KernelConnection connection = new KernelConnection(mountPoint, mountPoint.mount(), handler);
        try {
            Buffer buffer = connection.memory.acquire(MESSAGE_BYTES);
            FuseRequest first = connection.receive(buffer);
            if (first == null || first.operation() != Operation.INIT)
                throw new IOException("the kernel's first request was not INIT");
            Buffer out = connection.memory.acquire(0);
            FuseResponse response = new FuseResponse(out.bytes);
            Handshake.respond(first, response);
            connection.canResume = Handshake.canResume(first);
            connection.send(out, response.complete(first.unique(), 0));
            connection.memory.release(out);
            connection.memory.release(buffer);
        } catch (IOException | RuntimeException e) {
            mountPoint.unmount();
            throw e;
        }
        connection.startReceivers();
        return connection;
    }

    /**
     * Takes over a mount whose process has died, using the inherited connection. The kernel resends unanswered requests
     * and looks up all names again.
     */
    public static KernelConnection resume(MountPoint mountPoint, int device, RequestHandler handler) {
        KernelConnection connection = new KernelConnection(mountPoint, device, handler);
        connection.canResume = true;
        connection.notify(INVALIDATE_ALL_ENTRIES, body -> {});
        connection.notify(RESEND, body -> {});
        // Start the receivers last; requests read before the resend notification would be delivered twice.
        connection.startReceivers();
        return connection;
    }

    private void startReceivers() {
        for (int i = 0; i < RECEIVERS; i++) {
            receivers.add(
                    Thread.ofPlatform().name("mount-receive-" + i).daemon().start(this::serve));
        }
    }

    /** Arranges for another process to take over the mount if this one is killed. */
    public void prepare(Restart restart) throws IOException {
        if (!restart.command().isEmpty())
            watchdog = Watchdog.start(mountPoint.directory(), restart, canResume ? device : -1);
        if (restart.keeper().isEmpty() || !canResume) return;
        try {
            restart.keeper().get().deposit(device);
            isKept = true;
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("waiting for the keeper");
        }
    }

    /** Returns whether a keeper holds the connection, and the directory is still mounted. */
    public boolean isKept() {
        return isKept && ended.getCount() > 0;
    }

    /**
     * Stops serving for good, and waits for the requests in flight. Later ones get no response, so the kernel resends
     * them to the next process.
     */
    @SuppressWarnings("LockNotBeforeTry") // The lock is never released.
    public void suspend() {
        // An invalidation waits for requests on the same page, and not even exiting would end that wait.
        isSuspending = true;
        CompletableFuture.runAsync(() -> {}, notifier).join();
        dispatching.writeLock().lock();
        workers.close();
    }

    /** Waits until the directory is unmounted, by this or any other process. */
    public void awaitUnmounted() throws InterruptedException {
        ended.await();
    }

    private void serve() {
        Buffer in = memory.acquire(MESSAGE_BYTES);
        try {
            for (FuseRequest request = receive(in); request != null; request = receive(in)) {
                dispatching.readLock().lock();
                try {
                    in = dispatch(request, in);
                } finally {
                    dispatching.readLock().unlock();
                }
            }
        } finally {
            ended.countDown();
        }
    }

    /** Reads the next request, or returns null once the directory is unmounted. */
    private @Nullable FuseRequest receive(Buffer in) {
        while (true) {
            long length = SystemCalls.call(
                    SystemCalls.READ, in.state, device, in.memory.address(), in.memory.byteSize(), 0, 0);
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
            handleOneWay(request);
            return in;
        }
        if (respond(request)) return in;
        // Hand off the buffer itself to avoid copying the written data.
        if (request.operation() == Operation.WRITE) {
            workers.execute(() -> {
                try {
                    respond(request);
                } finally {
                    memory.release(in);
                }
            });
            return memory.acquire(MESSAGE_BYTES);
        }
        FuseRequest copy = request.copy();
        if (request.operation() == Operation.SETLKW) waiters.execute(() -> respondInterruptibly(copy));
        else workers.execute(() -> respond(copy));
        return in;
    }

    /**
     * Handles a request that the kernel can interrupt. Only lock waits need this, since all other requests complete in
     * bounded time.
     */
    private void respondInterruptibly(FuseRequest request) {
        lockWaiters.put(request.unique(), Thread.currentThread());
        try {
            respond(request);
        } finally {
            lockWaiters.remove(request.unique());
        }
    }

    private void handleOneWay(FuseRequest request) {
        if (request.operation() == Operation.INTERRUPT) {
            Thread waiter = lockWaiters.get(request.longAt(0));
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
     * @return false if the request would block and must be rerun on a worker thread
     */
    private boolean respond(FuseRequest request) {
        Buffer out = memory.acquire(maxResponseBytes(request));
        FuseResponse response = new FuseResponse(out.bytes, memory);
        try {
            int errno = 0;
            try {
                handler.handle(request, response);
            } catch (MustWaitException e) {
                return false;
            } catch (ErrnoException e) {
                errno = e.errno();
            } catch (Throwable e) {
                errno = handler.errno(request, e);
            }
            int length = response.complete(request.unique(), errno);
            send(out, length, response.parts());
            return true;
        } finally {
            response.release();
            memory.release(out);
        }
    }

    private static int maxResponseBytes(FuseRequest request) {
        return switch (request.operation()) {
            // READ is not listed because its data is sent from separate buffers.
            case Operation.READDIR, Operation.READDIRPLUS -> FuseResponse.HEADER_BYTES + request.intAt(16);
            case Operation.GETXATTR, Operation.LISTXATTR -> FuseResponse.HEADER_BYTES + request.intAt(0);
            default -> 0;
        };
    }

    @Override
    public void invalidateEntry(long directory, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        notify(
                INVALIDATE_ENTRY,
                body -> body.putLong(directory)
                        .putInt(bytes.length)
                        .putInt(0)
                        .put(bytes)
                        .put(new byte[1]));
    }

    @Override
    public void invalidateContent(long node) {
        notify(INVALIDATE_INODE, body -> body.putLong(node).putLong(0).putLong(0));
    }

    @Override
    public void invalidateAttributes(long node) {
        notify(INVALIDATE_INODE, body -> body.putLong(node).putLong(-1).putLong(0));
    }

    /**
     * Sends a notification and waits until the kernel has processed it. See {@code enum fuse_notify_code}. The kernel
     * returns an error if it does not know the file, which is harmless.
     */
    private void notify(int code, Consumer<FuseResponse> bodyWriter) {
        Buffer out = memory.acquire(0);
        try {
            FuseResponse message = new FuseResponse(out.bytes);
            bodyWriter.accept(message);
            int length = message.completeNotification(code);
            Runnable send = () -> {
                if (!isSuspending) send(out, length);
            };
            CompletableFuture.runAsync(send, notifier).join();
        } finally {
            memory.release(out);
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
        out.setIovec(0, out.memory.address(), length);
        for (int i = 0; i < parts.size(); i++)
            out.setIovec(i + 1, parts.get(i).address(), parts.get(i).byteSize());
        SystemCalls.call(SystemCalls.WRITEV, out.state, device, out.iovecs.address(), 1L + parts.size(), 0, 0);
    }

    private void send(Buffer out, int length) {
        // The only possible error is ENOENT: the process was killed and no longer waits for the response.
        SystemCalls.call(SystemCalls.WRITE, out.state, device, out.memory.address(), length, 0, 0);
    }

    /** Unmounts the directory, even if it is in use, and waits for in-flight requests. */
    @Override
    public void close() throws IOException {
        if (isUnmounted.compareAndSet(false, true)) {
            mountPoint.unmount();
            if (watchdog != null) watchdog.close();
        }
        workers.close();
        waiters.close();
    }
}
