package dev.kelpfs.embedded;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the servers in a child process, for JVMs that are too old to host them. Requests and replies are lines of
 * URL-encoded words. The process exits when its standard input closes, including when this JVM is killed. Thread-safe.
 */
final class ChildProcess implements Function<List<String>, Map<String, String>> {
    private static final String FAILED = "failed";

    private final Writer requests;
    private final BufferedReader replies;

    private ChildProcess(Process process) {
        this.requests = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
        this.replies = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    static ChildProcess start() {
        Path java = NewerJava.find();
        try {
            String jar = Path.of(ChildProcess.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
            return new ChildProcess(new ProcessBuilder(
                            java.toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-Xmx512m",
                            "--enable-native-access=ALL-UNNAMED",
                            "--sun-misc-unsafe-memory-access=allow",
                            "-cp",
                            jar,
                            ChildProcess.class.getName())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("failed to start the Kelp servers with " + java + ": " + e.getMessage(), e);
        }
    }

    /** Entry point of the child process. */
    public static void main(String[] arguments) throws IOException {
        PrintStream replies = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        // Keep library output from interleaving with the replies.
        System.setOut(System.err);
        Function<List<String>, Map<String, String>> servers = ServerClasses.load();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            replies.println(encode(words(respond(servers, decode(line)))));
            replies.flush();
        }
        System.exit(0);
    }

    private static Map<String, String> respond(
            Function<List<String>, Map<String, String>> servers, List<String> request) {
        try {
            return servers.apply(request);
        } catch (RuntimeException failure) {
            return Map.of(FAILED, String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public synchronized Map<String, String> apply(List<String> request) {
        @Nullable String line;
        try {
            requests.write(encode(request) + "\n");
            requests.flush();
            line = replies.readLine();
        } catch (IOException e) {
            throw new IllegalStateException("the Kelp server process has exited: " + e.getMessage(), e);
        }
        if (line == null) throw new IllegalStateException("the Kelp server process has exited; see the errors above");
        List<String> words = decode(line);
        Map<String, String> reply = new LinkedHashMap<>();
        for (int i = 0; i + 1 < words.size(); i += 2) reply.put(words.get(i), words.get(i + 1));
        if (reply.containsKey(FAILED)) throw new IllegalStateException(reply.get(FAILED));
        return reply;
    }

    private static List<String> words(Map<String, String> reply) {
        List<String> words = new ArrayList<>();
        reply.forEach((name, value) -> words.addAll(List.of(name, value)));
        return words;
    }

    private static String encode(List<String> words) {
        return String.join(
                " ",
                words.stream()
                        .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                        .toList());
    }

    private static List<String> decode(String line) {
        if (line.isEmpty()) return List.of();
        return List.of(line.split(" ", -1)).stream()
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
    }
}
