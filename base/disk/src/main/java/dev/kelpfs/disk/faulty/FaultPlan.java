package dev.kelpfs.disk.faulty;

import java.nio.file.Path;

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

    /**
     * A call made to a faulty disk.
     *
     * @param number one-based index among mutating and sync calls; 0 for a read
     * @param bytes length of the write, read or reservation; otherwise 0
     */
    record DiskCall(int number, Kind kind, Path path, long bytes) {
        public enum Kind {
            READ,
            CREATE,
            RESERVE,
            WRITE,
            TRUNCATE,
            SYNC,
            RENAME,
            DELETE,
            SYNC_DIRECTORY
        }
    }
}
