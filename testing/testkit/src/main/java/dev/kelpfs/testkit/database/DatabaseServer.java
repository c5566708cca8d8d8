package dev.kelpfs.testkit.database;

import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** A real database server on this machine. */
public abstract class DatabaseServer implements AutoCloseable {
    /** The port for clients, and a second one for servers that need it. */
    final PortPair ports;

    private final ProcessPlan plan;
    private @Nullable ManagedProcess process;

    DatabaseServer(PortPair ports, ProcessPlan plan) {
        this.ports = ports;
        this.plan = plan;
    }

    /** Starts the process and waits until it serves requests. */
    abstract ManagedProcess start(ProcessPlan plan) throws InterruptedException;

    /** Returns the {@code host:port} that clients connect to. */
    public final String address() {
        return "127.0.0.1:" + ports.http();
    }

    /** Kills the server with SIGKILL, if it is running. */
    public final void kill() throws InterruptedException {
        if (process != null) process.kill();
    }

    /** Suspends or resumes the server. Its connections stay open. */
    public final void pause(boolean isPaused) {
        Objects.requireNonNull(process).signalAll(isPaused ? Signal.STOP : Signal.CONT);
    }

    /** Kills the server if it is running, starts it on the same data and port, and waits until it responds. */
    public final void killAndStart() throws InterruptedException {
        kill();
        process = start(plan);
    }

    @Override
    public void close() {
        if (process != null) process.close();
        ports.close();
    }

    static <S extends DatabaseServer> S started(S server) throws InterruptedException {
        server.killAndStart();
        return server;
    }

    /** Skips the calling test instead of returning a program. The reason is printed, because Maven reports nothing when a whole class is skipped. */
    static Path skip(String reason) {
        System.out.println(reason);
        return Assumptions.abort(reason);
    }

    /** Searches the {@code PATH} and the usual directories of servers for a program. */
    public static Optional<Path> executable(String name) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin:/usr/local/bin").split(":"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
