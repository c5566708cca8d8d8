package dev.kelpfs.system;

import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.net.SimulatedNetwork;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessLog;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine in a {@link SimulatedNetwork} that runs one server. The server can be killed and restarted, and keeps its
 * name, ports and directory.
 */
final class Machine implements AutoCloseable {

    private final TestDirectory directory;
    private final SimulatedNetwork network;
    private final int number;
    private final PortPair ports = PortPair.reserve();
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable ManagedProcess process;

    Machine(TestDirectory directory, SimulatedNetwork network, int number) throws IOException {
        this(directory, network, number, List.of());
    }

    /** Creates a machine whose server listens on further ports, which the caller releases. */
    Machine(TestDirectory directory, SimulatedNetwork network, int number, List<PortPair> more) throws IOException {
        this.directory = directory;
        this.network = network;
        this.number = number;
        network.join(
                number,
                Stream.concat(Stream.of(ports), more.stream())
                        .flatMap(pair -> Stream.of(pair.http(), pair.grpc()))
                        .toList());
    }

    int number() {
        return number;
    }

    /** Returns the server's host name and HTTP port. */
    String address() {
        return SimulatedNetwork.name(number) + ":" + ports.http();
    }

    /** Returns the server's data directory. */
    Path data() {
        return directory.resolve(SimulatedNetwork.name(number));
    }

    /**
     * Starts the server without waiting.
     *
     * @param command the subcommand; the host name and port flags are added automatically, and for {@code server} the
     *     port is the master's
     */
    void run(String command, String... flags) {
        String portFlag = command.equals("server") ? "-master.port=" : "-port=";
        List<String> arguments =
                new ArrayList<>(List.of(command, "-ip=" + SimulatedNetwork.name(number), portFlag + ports.http()));
        arguments.addAll(List.of(flags));
        network.listening(number, true);
        ProcessPlan plan = WeedLauncher.planWithWindow(SimulatedNetwork.name(number), directory.path(), arguments);
        for (var variable : environment.entrySet()) plan = plan.withEnvironment(variable.getKey(), variable.getValue());
        process = ManagedProcess.start(WeedLauncher.withJavaOption(plan, network.javaOption(number)));
    }

    /** Adds environment variables for the server's later starts. */
    void export(Map<String, String> variables) {
        environment.putAll(variables);
    }

    /** Returns the log of the server's current run. */
    ProcessLog log() {
        return process().log();
    }

    void kill() throws InterruptedException {
        process().kill();
        network.listening(number, false);
    }

    /** Sends SIGTERM without waiting. */
    void requestStop() {
        process().signal(Signal.TERM);
    }

    /**
     * Waits for a stopping server to exit.
     *
     * @return its exit code
     */
    int awaitExit() throws InterruptedException {
        int code = process().awaitExit(SpreadCluster.TIMEOUT);
        network.listening(number, false);
        return code;
    }

    void pause() {
        process().signal(Signal.STOP);
    }

    void resume() {
        process().signal(Signal.CONT);
    }

    /** Deletes the data of the stopped server. */
    void wipe() throws IOException {
        try (Stream<Path> files = Files.walk(data())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }

    private ManagedProcess process() {
        if (process == null) throw new IllegalStateException(address() + " was not started");
        return process;
    }

    /** Kills the server. */
    @Override
    public void close() {
        if (process != null) process.close();
        network.leave(number);
        ports.close();
    }

    @Override
    public String toString() {
        return address();
    }
}
