package dev.kelpfs.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The servers of this JVM, which are asked in words: {@code dev.kelpfs.cluster.ClusterControl} says which. They are loaded at the first
 * use, and stay until the JVM ends. Safe for all threads.
 */
final class Servers {
    /** The first Java that runs them. */
    static final int JAVA = 25;

    private static final Object LOCK = new Object();
    /** Null until the first use; guarded by LOCK. */
    @GuardedBy("LOCK")
    private static @Nullable Function<List<String>, Map<String, String>> control;

    private Servers() {}

    /** @throws IllegalStateException if the servers cannot be loaded */
    static Map<String, String> ask(List<String> request) {
        Function<List<String>, Map<String, String>> asked;
        synchronized (LOCK) {
            if (control == null) control = Runtime.version().feature() >= JAVA ? ServerClasses.load() : ChildProcess.start();
            asked = control;
        }
        return asked.apply(request);
    }
}
