package dev.kelpfs.testkit.database;

import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A locally installed PostgreSQL or MariaDB server. The caller must have the JDBC driver on the class path. */
public final class SqlServer extends DatabaseServer {
    private static final int MAX_STARTS = 100;
    private static final Path POSTGRES = Path.of("/usr/lib/postgresql");

    private final String type;
    private final String user;
    private int databases;

    private SqlServer(PortPair ports, String type, String user, ProcessPlan plan) {
        super(ports, plan);
        this.type = type;
        this.user = user;
    }

    /** Starts PostgreSQL. Skips the test if it is not installed. */
    public static SqlServer postgres(Path directory) throws IOException, InterruptedException {
        List<Path> versions = new ArrayList<>();
        if (Files.isDirectory(POSTGRES)) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(POSTGRES)) {
                for (Path version : all)
                    if (Files.isExecutable(version.resolve("bin/postgres"))) versions.add(version.resolve("bin"));
            }
        }
        if (versions.isEmpty())
            skip("skipping PostgreSQL tests: PostgreSQL is not installed (Debian: apt install postgresql)");
        Path bin = versions.getFirst();
        PortPair ports = PortPair.reserve();
        Path data = directory.resolve("data");
        // PostgreSQL will not run as root.
        List<String> asUser = System.getProperty("user.name").equals("root")
                ? List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups")
                : List.of();
        if (!asUser.isEmpty()) run(directory, List.of("chown", "postgres", directory.toString()));
        run(
                directory,
                with(
                        asUser,
                        bin + "/initdb",
                        "-D",
                        data.toString(),
                        "-A",
                        "trust",
                        "-U",
                        "kelp",
                        "-N",
                        "--locale=C.UTF-8"));
        return started(new SqlServer(
                ports,
                "postgres2",
                "kelp",
                ProcessPlan.of(
                        "postgres",
                        directory,
                        with(
                                asUser,
                                bin + "/postgres",
                                "-D",
                                data.toString(),
                                "-p",
                                String.valueOf(ports.http()),
                                "-h",
                                "127.0.0.1",
                                // No Unix socket: its path could exceed the length limit.
                                "-c",
                                "unix_socket_directories="))));
    }

    /**
     * Starts MariaDB. Skips the test if it is not installed.
     *
     * @param options additional command-line options
     */
    public static SqlServer mariadb(Path directory, String... options) throws IOException, InterruptedException {
        Path executable = executable("mariadbd")
                .orElseGet(() ->
                        skip("skipping MariaDB tests: MariaDB is not installed (Debian: apt install mariadb-server)"));
        PortPair ports = PortPair.reserve();
        String user = System.getProperty("user.name");
        run(
                directory,
                List.of(
                        "mariadb-install-db",
                        "--no-defaults",
                        "--user=" + user,
                        "--datadir=" + directory.resolve("data"),
                        "--auth-root-authentication-method=normal",
                        "--skip-test-db"));
        return started(new SqlServer(
                ports,
                "mysql2",
                "root",
                ProcessPlan.of(
                                "mariadb",
                                directory,
                                List.of(
                                        executable.toString(),
                                        "--no-defaults",
                                        "--user=" + user,
                                        "--datadir=" + directory.resolve("data"),
                                        "--port=" + ports.http(),
                                        "--bind-address=127.0.0.1",
                                        "--socket=" + directory.resolve("socket")))
                        .withArguments(options)));
    }

    private static List<String> with(List<String> first, String... more) {
        List<String> all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all;
    }

    private static void run(Path directory, List<String> command) throws IOException, InterruptedException {
        Path log = directory.resolve("install.log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        if (process.waitFor(2, TimeUnit.MINUTES) && process.exitValue() == 0) return;
        process.destroyForcibly();
        throw new IOException(command + " failed: " + Files.readString(log));
    }

    /**
     * Creates an empty database.
     *
     * @return filer store settings for it
     */
    public StoreSettings emptyDatabase() throws SQLException {
        String name = "place" + ++databases;
        try (Connection connection = connect("")) {
            execute(connection, "CREATE DATABASE " + name);
        }
        return StoreSettings.of(
                type,
                Map.of(
                        "hostname",
                        "127.0.0.1",
                        "port",
                        String.valueOf(ports.http()),
                        "username",
                        user,
                        "database",
                        name));
    }

    /** Connects to the most recently created database. */
    public Connection connect() throws SQLException {
        return connect("place" + databases);
    }

    private Connection connect(String database) throws SQLException {
        boolean isPostgres = type.equals("postgres2");
        return DriverManager.getConnection("jdbc:" + (isPostgres ? "postgresql" : "mariadb") + "://" + address() + "/"
                + (isPostgres && database.isEmpty() ? "postgres" : database) + "?user=" + user);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Starts the server with retries, because PostgreSQL will not start until the last process of a killed server has
     * exited.
     */
    @Override
    ManagedProcess start(ProcessPlan plan) throws InterruptedException {
        for (int attempt = 1; attempt < MAX_STARTS; attempt++) {
            ManagedProcess started = ManagedProcess.start(plan);
            started.awaitUntil(
                    "the server responds or exits", Await.MAX_TIMEOUT, () -> !started.isAlive() || isResponsive());
            if (started.isAlive()) return started;
            started.close();
        }
        ManagedProcess last = ManagedProcess.start(plan);
        last.awaitUntil("the server responds", Await.MAX_TIMEOUT, this::isResponsive);
        return last;
    }

    private boolean isResponsive() throws SQLException {
        try (Connection connection = connect("")) {
            return connection.isValid(5);
        }
    }
}
