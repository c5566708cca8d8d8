package dev.kelpfs.testkit.database;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A real database server on this machine. */
public interface DatabaseServer extends AutoCloseable {
    /** Returns the host and port for clients. */
    String address();

    /** Kills the process. */
    void kill() throws InterruptedException;

    /** Suspends or resumes the server. While suspended, it accepts requests but does not respond. */
    void pause(boolean isPaused);

    /** Kills the process if it is running, and restarts it with the same data. */
    void killAndStart() throws InterruptedException;

    @Override
    void close();

    /** Finds an installed executable by name. */
    static Optional<Path> executable(String name) {
        for (String directory : (System.getenv("PATH") + ":/usr/sbin:/usr/local/bin").split(":")) {
            Path executable = Path.of(directory, name);
            if (Files.isExecutable(executable)) return Optional.of(executable);
        }
        return Optional.empty();
    }
}
