package dev.kelpfs.cli.command;

import java.time.Duration;

/** The signals that stop or reload a process. */
public interface Signals {
    /**
     * Installs the handlers: INT and TERM release {@link #awaitStop}, and HUP runs {@code reload} instead of
     * terminating the process.
     *
     * @return false if the process was started with HUP ignored, so that it is never delivered
     */
    boolean install(Runnable reload);

    /** Releases {@link #awaitStop}, as a signal would. */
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
