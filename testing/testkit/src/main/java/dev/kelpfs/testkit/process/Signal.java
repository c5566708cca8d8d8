package dev.kelpfs.testkit.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Linux signals and their numbers. */
public enum Signal {
    HUP(1),
    INT(2),
    QUIT(3),
    KILL(9),
    TERM(15),
    CONT(18),
    STOP(19);

    @SuppressWarnings("restricted") // Safe: kill(2) takes two integers and accesses no memory.
    private static final MethodHandle KILL_CALL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private final int number;

    Signal(int number) {
        this.number = number;
    }

    /**
     * Sends this signal to a process.
     *
     * @throws IllegalStateException if the process does not exist or permission is denied
     */
    void send(long pid) {
        int result;
        try {
            result = (int) KILL_CALL.invokeExact((int) pid, number);
        } catch (Throwable e) {
            throw new IllegalStateException("failed to invoke kill(2)", e);
        }
        if (result != 0)
            throw new IllegalStateException(
                    "failed to send SIG" + this + " to process " + pid + ": no such process, or permission denied");
    }
}
