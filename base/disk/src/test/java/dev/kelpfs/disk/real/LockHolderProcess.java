package dev.kelpfs.disk.real;

import dev.kelpfs.disk.LockHeldException;
import java.io.IOException;
import java.nio.file.Path;

/** A separate process that acquires the lock named in its arguments and holds it until killed. */
final class LockHolderProcess {
    static final int EXIT_LOCK_HELD = 3;

    private LockHolderProcess() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        try {
            RealDisk.create()
                    .lock(Path.of(args[0]), "taker " + ProcessHandle.current().pid());
        } catch (LockHeldException e) {
            System.out.println(e.getMessage());
            System.exit(EXIT_LOCK_HELD);
        }
        System.out.println("locked");
        Thread.currentThread().join();
    }
}
