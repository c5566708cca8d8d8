package dev.kelpfs.sync.kafka;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A single-node Kafka broker that requires a password. Its jars are in the directory given by the {@code kelp.kafka}
 * property; {@code real-kafka} downloads them.
 */
final class KafkaBroker implements AutoCloseable {
    static final String USER = "filer";
    /** Contains characters that need escaping in Kafka broker and client configuration. */
    static final String PASSWORD = "a \\ \"b;";

    private final PortPair ports = PortPair.reserve();
    private final Path directory;
    private final String jars;
    private ManagedProcess process;

    private KafkaBroker(Path directory, String jars) throws IOException, InterruptedException {
        this.directory = directory;
        this.jars = jars;
        Files.writeString(directory.resolve("broker.properties"), """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:CONTROLLER
                listeners=SASL_PLAINTEXT://127.0.0.1:CLIENTS,CONTROLLER://127.0.0.1:CONTROLLER
                advertised.listeners=SASL_PLAINTEXT://127.0.0.1:CLIENTS
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                inter.broker.listener.name=SASL_PLAINTEXT
                sasl.mechanism.inter.broker.protocol=PLAIN
                sasl.enabled.mechanisms=PLAIN
                listener.name.sasl_plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
                  username="broker" password="b" user_broker="b" user_filer="PASSWORD";
                log.dirs=DIRECTORY/log
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                group.initial.rebalance.delay.ms=0
                """.replace(
                        "PASSWORD",
                        PASSWORD.replace("\\", "\\\\").replace("\"", "\\\"").replace("\\", "\\\\"))
                .replace("CLIENTS", String.valueOf(ports.http()))
                .replace("127.0.0.1:CONTROLLER", "127.0.0.1:" + ports.grpc())
                .replace("DIRECTORY", directory.toString()));
        try (ManagedProcess format =
                run("format", "kafka.tools.StorageTool", "format", "-t", "AAAAAAAAAAAAAAAAAAAAAQ", "-c")) {
            Await.until("the log directory is formatted", Await.MAX_TIMEOUT, () -> !format.isAlive());
        }
        this.process = start();
    }

    static KafkaBroker start(Path directory) throws IOException, InterruptedException {
        String jars = System.getProperty("kelp.kafka", "");
        if (jars.isEmpty())
            abort("skipping Kafka tests: -Dkelp.kafka is not set to a directory with the broker jars;"
                    + " gateways/sync-kafka/real-kafka downloads them");
        return new KafkaBroker(directory, jars);
    }

    private ManagedProcess run(String name, String... program) {
        ProcessPlan plan = ProcessPlan.of(
                name,
                directory,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        jars + "/*"));
        return ManagedProcess.start(plan.withArguments(program)
                .withArguments(directory.resolve("broker.properties").toString()));
    }

    private ManagedProcess start() throws InterruptedException {
        ManagedProcess started = run("broker", "kafka.Kafka");
        started.awaitUntil("Kafka accepts connections", Await.MAX_TIMEOUT, () -> {
            try (Socket socket = new Socket("127.0.0.1", ports.http())) {
                return socket.isConnected();
            }
        });
        return started;
    }

    String address() {
        return "127.0.0.1:" + ports.http();
    }

    void kill() throws InterruptedException {
        process.kill();
    }

    void restart() throws InterruptedException {
        process = start();
    }

    @Override
    public void close() {
        process.close();
        ports.close();
    }
}
