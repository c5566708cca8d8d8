package dev.kelpfs.disk.faulty;

/** Decides which fault to inject into each call. Invoked under the disk's lock, in call order. */
@FunctionalInterface
public interface FaultPlan {
    FaultPlan NONE = _ -> Fault.NONE;

    Fault decide(DiskCall call);

    /** Returns a plan that crashes the process during the given call; a write first writes {@code doneBytes} bytes. */
    static FaultPlan crashAt(int number, int doneBytes) {
        return call -> call.number() == number ? new Fault.Crash(doneBytes) : Fault.NONE;
    }
}
