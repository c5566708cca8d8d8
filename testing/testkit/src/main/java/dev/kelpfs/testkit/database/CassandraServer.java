package dev.kelpfs.testkit.database;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A single-node Cassandra server. The {@code kelp.cassandra} property names the directory with its jars, which
 * {@code real-databases} downloads. Requires Java 17. Clients may use TLS.
 */
public final class CassandraServer extends DatabaseServer {
    /**
     * Startup timeout. Cassandra needs about 20 seconds of CPU time to start, which takes much longer on a busy
     * machine.
     */
    private static final int START_TIMEOUT_MINUTES = 5;

    private static final List<String> EXPORTS = List.of(
            "java.base/jdk.internal.misc",
            "java.base/jdk.internal.ref",
            "java.base/sun.nio.ch",
            "java.management.rmi/com.sun.jmx.remote.internal.rmi",
            "java.rmi/sun.rmi.registry",
            "java.rmi/sun.rmi.server",
            "java.sql/java.sql",
            "jdk.unsupported/sun.misc");
    private static final List<String> OPENS = List.of(
            "java.base/java.lang.module",
            "java.base/jdk.internal.loader",
            "java.base/jdk.internal.ref",
            "java.base/jdk.internal.reflect",
            "java.base/jdk.internal.math",
            "java.base/jdk.internal.module",
            "java.base/jdk.internal.util.jar",
            "jdk.management/com.sun.management.internal",
            "java.base/sun.nio.ch",
            "java.base/java.io",
            "java.base/java.lang",
            "java.base/java.lang.reflect",
            "java.base/java.util",
            "java.base/java.util.concurrent",
            "java.base/java.util.concurrent.atomic",
            "java.base/java.nio",
            "java.base/java.net");

    private final PortPair storage;

    private CassandraServer(PortPair ports, PortPair storage, ProcessPlan plan) {
        super(ports, plan);
        this.storage = storage;
    }

    private static ProcessPlan configure(PortPair ports, PortPair storage, Path java, Path jars, Path directory)
            throws IOException {
        TestAuthority authority = TestAuthority.named("cassandra");
        Files.writeString(authority(directory), authority.certificate());
        TestAuthority.Issued issued = authority.issue("localhost");
        Files.writeString(directory.resolve("server.pem"), issued.key() + issued.certificate());
        Files.writeString(directory.resolve("cassandra.yaml"), """
                cluster_name: test
                num_tokens: 1
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                commitlog_sync: batch
                data_file_directories: [D/data]
                commitlog_directory: D/commitlog
                saved_caches_directory: D/saved_caches
                hints_directory: D/hints
                cdc_raw_directory: D/cdc_raw
                listen_address: 127.0.0.1
                rpc_address: 127.0.0.1
                storage_port: STORAGE
                native_transport_port: CLIENTS
                auto_snapshot: false
                seed_provider:
                  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                    parameters: [{seeds: "127.0.0.1:STORAGE"}]
                memtable_heap_space: 64MiB
                memtable_offheap_space: 64MiB
                file_cache_size: 32MiB
                client_encryption_options:
                  enabled: true
                  optional: true
                  ssl_context_factory:
                    class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
                  keystore: D/server.pem
                """.replace("D/", directory + "/")
                .replace("STORAGE", String.valueOf(storage.http()))
                .replace("CLIENTS", String.valueOf(ports.http())));
        Files.writeString(directory.resolve("logback.xml"), """
                <configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%d %m%n</pattern></encoder>
                </appender><root level="INFO"><appender-ref ref="out"/></root></configuration>""");
        List<String> command = new ArrayList<>(List.of(
                java.toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.attach.allowAttachSelf=true",
                "-Dcassandra.jmx.local.port=" + ports.grpc(),
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "-Dcassandra.initial_token=0",
                "-Dio.netty.tryReflectionSetAccessible=true",
                "-Dcassandra.config=file://" + directory.resolve("cassandra.yaml"),
                "-Dcassandra.storagedir=" + directory));
        EXPORTS.forEach(name -> command.add("--add-exports=" + name + "=ALL-UNNAMED"));
        OPENS.forEach(name -> command.add("--add-opens=" + name + "=ALL-UNNAMED"));
        command.addAll(List.of("-cp", directory + ":" + jars + "/*", "org.apache.cassandra.service.CassandraDaemon"));
        return ProcessPlan.of("cassandra", directory, command);
    }

    /** Starts the server. Skips the test if its jars or Java 17 are missing. */
    public static CassandraServer start(Path directory) throws IOException, InterruptedException {
        String jars = System.getProperty("kelp.cassandra", "");
        if (jars.isEmpty()) {
            skip("skipping Cassandra tests: -Dkelp.cassandra is not set to a directory with the server jars;"
                    + " files/namespace/real-databases downloads them");
        }
        Optional<Path> java = java17();
        if (java.isEmpty())
            skip("skipping Cassandra tests: Java 17 is required but was not found in JAVA17_HOME or /usr/lib/jvm");
        PortPair ports = PortPair.reserve();
        PortPair storage = PortPair.reserve();
        return started(new CassandraServer(
                ports, storage, configure(ports, storage, java.orElseThrow(), Path.of(jars), directory)));
    }

    private static Optional<Path> java17() throws IOException {
        List<Path> homes = new ArrayList<>();
        String configured = System.getenv("JAVA17_HOME");
        if (configured != null) homes.add(Path.of(configured));
        if (Files.isDirectory(Path.of("/usr/lib/jvm"))) {
            try (Stream<Path> all = Files.list(Path.of("/usr/lib/jvm"))) {
                all.forEach(homes::add);
            }
        }
        for (Path home : homes) {
            Path release = home.resolve("release");
            boolean is17 =
                    Files.isReadable(release) && Files.readString(release).contains("JAVA_VERSION=\"17");
            if (is17) return Optional.of(home.resolve("bin/java"));
        }
        return Optional.empty();
    }

    /**
     * Returns the path of the CA certificate that signed the server's certificate.
     *
     * @param directory the server's directory
     */
    public static Path authority(Path directory) {
        return directory.resolve("authority.crt");
    }

    @Override
    ManagedProcess start(ProcessPlan plan) throws InterruptedException {
        ManagedProcess started = ManagedProcess.start(plan);
        for (int minute = 1; ; minute++) {
            try {
                started.awaitUntil("Cassandra accepts connections", Await.MAX_TIMEOUT, () -> {
                    try (Socket socket = new Socket("127.0.0.1", ports.http())) {
                        return socket.isConnected();
                    }
                });
                break;
            } catch (AssertionError e) {
                if (minute == START_TIMEOUT_MINUTES || !started.isAlive()) throw e;
            }
        }
        return started;
    }

    @Override
    public void close() {
        super.close();
        storage.close();
    }
}
