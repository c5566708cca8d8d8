package dev.kelpfs.disk.faulty;

import java.io.IOException;

/** The fault that is injected into a call. */
public sealed interface Fault {
    /** No fault: the call works normally. */
    Fault NONE = new None();

    record None() implements Fault {}

    /**
     * The call throws an exception. A write call writes {@code doneBytes} bytes before failing.
     *
     * @param failure the exception, which is thrown as is
     */
    record Fail(IOException failure, int doneBytes) implements Fault {}

    /** The process crashes during the call. A write call writes {@code doneBytes} bytes before the crash. */
    record Crash(int doneBytes) implements Fault {}

    /** A sync reports success but makes nothing durable. */
    record Lie() implements Fault {}
}
