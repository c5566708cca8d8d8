package dev.kelpfs.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends text commands to this JVM's servers; see {@code dev.kelpfs.cluster.ClusterControl} for the commands. The
 * servers are loaded on first use and remain until the JVM exits. Thread-safe.
 */
final class Servers {
    /** Minimum Java version that can run the servers. */
    static final int MIN_JAVA_VERSION = 25;

    private static final Object LOCK = new Object();
    /** Null until first use. */
    @GuardedBy("LOCK")
    private static @Nullable Function<List<String>, Map<String, String>> control;

    private Servers() {}

    /**
     * Sends a command and returns the reply.
     *
     * @throws IllegalStateException if the servers cannot be loaded
     */
    static Map<String, String> call(List<String> request) {
        Function<List<String>, Map<String, String>> target;
        synchronized (LOCK) {
            if (control == null)
                control = Runtime.version().feature() >= MIN_JAVA_VERSION ? ServerClasses.load() : ChildProcess.start();
            target = control;
        }
        return target.apply(request);
    }
}
