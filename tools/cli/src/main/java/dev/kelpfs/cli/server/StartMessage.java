package dev.kelpfs.cli.server;

import dev.kelpfs.serving.Server;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Prints where the servers of a process and its data are, once the last one has started. Used by one thread. */
final class StartMessage {
    /** What users look for, by the kind of the server, in the order of the lines. */
    private static final Map<String, String> NAMES = names();

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final String place;
    private final Supplier<String> link;
    private final PrintStream out;

    private StartMessage(String place, Supplier<String> link, PrintStream out) {
        this.place = place;
        this.link = link;
        this.out = out;
    }

    /**
     * The same components, the last of which prints the message.
     *
     * @param isS3Secure whether the S3 port speaks TLS, for which it has settings of its own
     * @param place where the data is; empty text without any
     * @param link that logs in to the console once; empty text without one
     */
    static List<Component> after(List<Component> components, boolean isS3Secure, String place, Supplier<String> link, PrintStream out) {
        StartMessage message = new StartMessage(place, link, out);
        List<Component> announced = new ArrayList<>();
        for (int i = 0; i < components.size(); i++) {
            boolean isLast = i == components.size() - 1;
            Component component = components.get(i);
            announced.add(new Component(component.kind(), component.role(), context -> {
                Server server = component.factory().start(context);
                boolean isSecure = component.kind().equals("S3 gateway") ? isS3Secure : context.environment().tls().http().isPresent();
                message.started(component.kind(), (isSecure ? "https://" : "http://") + server.address().http(), isLast);
                return server;
            }, component.companions()));
        }
        return announced;
    }

    private void started(String kind, String address, boolean isLast) {
        addresses.put(kind, kind.equals("SFTP server") ? address.replaceFirst("https?", "sftp") : address);
        if (!isLast) return;
        out.println("ready");
        NAMES.forEach((each, name) -> {
            if (addresses.containsKey(each)) out.printf("  %-15s%s%n", name, addresses.get(each));
        });
        if (!place.isEmpty()) out.printf("  %-15s%s%n", "data", place);
        if (!link.get().isEmpty()) out.println("To open the console, use this link within ten minutes:\n  " + link.get());
        out.flush();
    }

    private static Map<String, String> names() {
        Map<String, String> names = new LinkedHashMap<>();
        names.put("S3 gateway", "S3");
        names.put("filer", "files");
        names.put(AdminSettings.KIND, "console");
        names.put("WebDAV server", "WebDAV");
        names.put("SFTP server", "SFTP");
        names.put("master", "master");
        names.put("volume server", "volume server");
        return names;
    }
}
