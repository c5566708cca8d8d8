package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Signals;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles this process's signals. Uses {@code sun.misc.Signal}, the only API that allows exiting with status 0 on
 * SIGTERM and surviving SIGHUP. The API is called reflectively, because the compiler warns about every direct use.
 * Thread-safe.
 */
final class ProcessSignals implements Signals {
    private static final int FORCED_EXIT_STATUS = 1;

    private final CountDownLatch stopping = new CountDownLatch(1);

    @Override
    public boolean install(Runnable reload) {
        for (String stop : new String[] {"INT", "TERM", "ALRM"}) handle(stop, this::stopOrHalt);
        return handle("HUP", reload);
    }

    @Override
    public void stop() {
        stopping.countDown();
    }

    @Override
    public void awaitStop() throws InterruptedException {
        stopping.await();
    }

    @Override
    public boolean awaitStop(Duration limit) throws InterruptedException {
        return stopping.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Shuts down gracefully on the first signal and halts on the second. Halting is safe, because acknowledged data is
     * already on disk.
     */
    private void stopOrHalt() {
        if (stopping.getCount() == 0) Runtime.getRuntime().halt(FORCED_EXIT_STATUS);
        stop();
    }

    /**
     * Installs a signal handler.
     *
     * @return false if the process was started with the signal ignored, which the JVM does not override
     */
    private static boolean handle(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            InvocationHandler calls = (self, method, arguments) -> switch (method.getName()) {
                case "hashCode" -> System.identityHashCode(self);
                case "equals" -> self == arguments[0];
                case "toString" -> "handler for " + name;
                default -> {
                    action.run();
                    yield null;
                }
            };
            Object proxy = Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, calls);
            Object instance = signal.getConstructor(String.class).newInstance(name);
            Object previous = signal.getMethod("handle", signal, handler).invoke(null, instance, proxy);
            return previous != handler.getField("SIG_IGN").get(null);
        } catch (InvocationTargetException e) {
            // The JVM or the OS reserves this signal, so it keeps its default action.
            return true;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "sun.misc.Signal is not available in this Java runtime; JDK 25 is required", e);
        }
    }
}
