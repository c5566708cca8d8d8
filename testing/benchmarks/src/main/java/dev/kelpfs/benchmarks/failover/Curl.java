package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Uploads files with {@code curl}, as a user would: assign from a master, then upload to a volume server. Thread-safe.
 */
final class Curl {
    private static final Pattern ASSIGNED = Pattern.compile("\"fid\":\"([^\"]+)\".*\"url\":\"([^\"]+)\"");

    private final Path file;

    /**
     * Creates a client.
     *
     * @param file the file to upload
     */
    Curl(Path file) {
        this.file = file;
    }

    /**
     * Assigns a file id with a single request.
     *
     * @return {@code host:port/fid}, or empty on failure
     */
    Optional<String> assign(InetSocketAddress master, String query) throws InterruptedException {
        Matcher found =
                ASSIGNED.matcher(run("-m", "30", "http://" + HttpFiles.hostPort(master) + "/dir/assign" + query));
        return found.find() ? Optional.of(found.group(2) + "/" + found.group(1)) : Optional.empty();
    }

    /**
     * Assigns an id and uploads the file.
     *
     * @return whether both steps succeeded
     */
    boolean write(InetSocketAddress master) throws InterruptedException {
        Optional<String> location = assign(master, "");
        return location.isPresent()
                && run(
                                "-m",
                                "2",
                                "-o",
                                "/dev/null",
                                "-w",
                                "%{http_code}",
                                "-F",
                                "file=@" + file,
                                "http://" + location.get())
                        .equals("201");
    }

    private static String run(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "-s"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException("this benchmark requires curl (apt-get install curl)", e);
        }
    }
}
