package dev.kelpfs.core;

import java.util.concurrent.ThreadFactory;

/** Creates the threads of client libraries, which must not keep an application's JVM alive. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a factory whose threads all have one name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
