package dev.kelpfs.disk.faulty;

import java.io.IOException;

/** The fault that is injected into a call. */
public sealed interface Fault {
    /** No fault: the call works normally. */
    Fault NONE = new None();

    record None() implements Fault {}

    /**
     * The call throws; a write first writes {@code doneBytes} bytes.
     *
     * @param failure the exception to throw, unwrapped
     */
    record Fail(IOException failure, int doneBytes) implements Fault {}

    /** The process crashes during the call; a write first writes {@code doneBytes} bytes. */
    record Crash(int doneBytes) implements Fault {}

    /** A sync reports success but makes nothing durable. */
    record Lie() implements Fault {}
}
