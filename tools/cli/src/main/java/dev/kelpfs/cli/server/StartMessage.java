package dev.kelpfs.cli.server;

import dev.kelpfs.cli.logging.Logging;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.Server;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/** Prints the server addresses and the data location once a process's last server has started. Not thread-safe. */
final class StartMessage {
    private static final String CATALOG = "Iceberg catalog";

    /** Display labels by server kind, in output order. */
    private static final Map<String, String> LABELS = labels();

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final String dataLocation;
    private final Supplier<String> instructions;
    private final Supplier<String> access;
    private final PrintStream out;

    private StartMessage(String dataLocation, Supplier<String> instructions, Supplier<String> access, PrintStream out) {
        this.access = access;
        this.dataLocation = dataLocation;
        this.instructions = instructions;
        this.out = out;
    }

    /**
     * Wraps the components so that the message is printed once the last component has started.
     *
     * @param s3 the settings of the S3 gateway, which may have its own certificate
     * @param dataLocation where data is stored; empty if the process stores no data
     * @param instructions the lines on how to log in to S3 and the console
     * @param access describes which ports require credentials; empty to omit that
     */
    static List<Component> after(
            List<Component> components,
            Optional<S3Config> s3,
            String dataLocation,
            Supplier<String> instructions,
            Supplier<String> access,
            PrintStream out) {
        StartMessage message = new StartMessage(dataLocation, instructions, access, out);
        List<Component> announced = new ArrayList<>();
        for (int i = 0; i < components.size(); i++) {
            boolean isLast = i == components.size() - 1;
            Component component = components.get(i);
            Optional<DiskServers.Placement> disk = component.disk();
            Optional<String> shared = disk.flatMap(DiskServers.Placement::sharedPorts)
                    .map(ports -> new ServerAddress(
                                    ports.ip(),
                                    ports.listeners().httpPort(),
                                    ports.listeners().grpcPort())
                            .http());
            // The last disk may be lost, and its servers may start more than once.
            Component last =
                    isLast && disk.isPresent() ? component.on(disk.get().thenRun(message::print)) : component;
            announced.add(last.withFactory(context -> {
                Server server = component.factory().start(context);
                boolean isS3 = component.kind().equals("S3 gateway");
                boolean hasSharedTls = context.environment().tls().http().isPresent();
                boolean isSecure = isS3 ? s3.filter(S3Command::isSecure).isPresent() : hasSharedTls;
                if (isS3)
                    message.catalogStarted(
                            server,
                            hasSharedTls
                                    || s3.flatMap(config -> config.get(S3Config.HTTPS))
                                            .isPresent());
                message.started(
                        component.kind(),
                        (isSecure ? "https://" : "http://")
                                + shared.orElse(server.address().http()));
                if (isLast && disk.isEmpty()) message.print();
                return server;
            }));
        }
        return announced;
    }

    private synchronized void started(String kind, String address) {
        addresses.merge(
                kind,
                kind.equals("SFTP server") ? address.replaceFirst("https?", "sftp") : address,
                BinaryOperator.minBy(String::compareTo));
    }

    private void catalogStarted(Server gateway, boolean isSecure) {
        String host = gateway.address().http().replaceFirst("[0-9]+$", "");
        S3Server.catalogPort(gateway)
                .ifPresent(port -> started(CATALOG, (isSecure ? "https://" : "http://") + host + port));
    }

    /** Returns the instructions for a one-time login link; empty if there is none, or the console's flags disable it. */
    static String consoleLogin(SettingSource flags, String link) {
        return link.isEmpty() || !flags.isOn("loginLink")
                ? ""
                : "To open the console, use this link within ten minutes:\n  " + link + "\n";
    }

    /** Prints with a single write, so that no log line lands in between. */
    private synchronized void print() {
        Map<String, String> rows = new LinkedHashMap<>();
        LABELS.forEach((serverKind, name) -> rows.put(name, addresses.getOrDefault(serverKind, "")));
        rows.put("data", dataLocation);
        rows.put("log", Logging.file().map(Path::toString).orElse(""));
        rows.put("access", access.get());
        StringBuilder text = new StringBuilder("ready\n");
        rows.forEach((name, value) -> text.append(value.isEmpty() ? "" : "  %-15s%s\n".formatted(name, value)));
        out.print(text.append(instructions.get()));
        out.flush();
    }

    private static Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("S3 gateway", "S3");
        labels.put(CATALOG, "Iceberg");
        labels.put("filer", "files");
        labels.put(AdminCommand.KIND, "console");
        labels.put("WebDAV server", "WebDAV");
        labels.put("SFTP server", "SFTP");
        labels.put("master", "master");
        labels.put("volume server", "volume server");
        return labels;
    }
}
