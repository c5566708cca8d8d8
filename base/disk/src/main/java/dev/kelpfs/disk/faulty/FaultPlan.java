package dev.kelpfs.disk.faulty;

/** Decides which fault to inject into each call. Invoked under the disk's lock, in call order. */
@FunctionalInterface
public interface FaultPlan {
    FaultPlan NONE = _ -> Fault.NONE;

    Fault decide(DiskCall call);

    /**
     * Returns a plan that crashes the process during the call with the given number. A write call writes
     * {@code doneBytes} bytes before the crash.
     */
    static FaultPlan crashAt(int number, int doneBytes) {
        return call -> call.number() == number ? new Fault.Crash(doneBytes) : Fault.NONE;
    }
}
