package dev.kelpfs.cli.command;

import java.time.Duration;

/** The signals that stop or reload a process. */
public interface Signals {
    /**
     * Installs the signal handlers: SIGINT and SIGTERM unblock {@link #awaitStop}, and SIGHUP runs {@code reload}
     * instead of terminating the process.
     *
     * @return false if the process was started with SIGHUP ignored, in which case that signal is never delivered
     */
    boolean install(Runnable reload);

    /** Requests a stop and unblocks {@link #awaitStop}, as a signal would. */
    void stop();

    /** Blocks until a stop is requested. */
    void awaitStop() throws InterruptedException;

    /**
     * Like {@link #awaitStop()}, but with a timeout.
     *
     * @return whether a stop was requested
     */
    boolean awaitStop(Duration timeout) throws InterruptedException;
}
