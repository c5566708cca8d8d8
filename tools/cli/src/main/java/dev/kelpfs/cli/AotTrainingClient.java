package dev.kelpfs.cli;

import dev.kelpfs.core.Polling;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stores, reads and deletes small files the way curl does, for {@link AotCacheTraining}. */
final class AotTrainingClient {
    /**
     * Number of request rounds: enough to exercise every code path several times, but not so many that the JVM treats
     * the code as hot and compiles it on every start.
     */
    private static final int ROUNDS = 40;

    private static final int ATTEMPTS = 3;
    private static final int PATHS = 10;
    private static final Polling STARTUP = new Polling(Ticker.system(), Duration.ofSeconds(30), Duration.ofMillis(50));
    private static final int FILE_BYTES = 1024;
    private static final Pattern FILE_ID = Pattern.compile("\"fid\":\"([^\"]+)\"");
    private static final Pattern LEADER = Pattern.compile("\"Leader\":\"[^\"]*?:([0-9]+)");
    private static final Pattern URL = Pattern.compile("\"url\":\"[^\"]*:([0-9]+)\"");

    private final int masterPort;

    AotTrainingClient(int masterPort) {
        this.masterPort = masterPort;
    }

    void run() throws IOException, InterruptedException {
        IOException last = new IOException("no attempt was made");
        for (int i = 0; i < ATTEMPTS; i++) {
            try {
                useFiles();
                return;
            } catch (IOException failure) {
                // On a busy machine, the leader may change and connections may time out.
                last = failure;
            }
        }
        throw last;
    }

    private void useFiles() throws IOException, InterruptedException {
        int volumePort = volumePort();
        try (TrainingConnection master = new TrainingConnection(masterPort);
                TrainingConnection volume = new TrainingConnection(volumePort)) {
            for (int i = 0; i < ROUNDS; i++) round(master, volume, i);
            for (String path : List.of("/cluster/status", "/dir/status", "/cluster/healthz"))
                master.call("GET", path, "", "");
            for (String path : List.of("/status", "/healthz")) volume.call("GET", path, "", "");
        }
    }

    /** Stores, lists, reads and deletes some files by path. */
    static void usePaths(int filerPort) throws IOException, InterruptedException {
        try (TrainingConnection filer = connect(filerPort)) {
            for (int i = 0; i < PATHS; i++) {
                filer.call(
                        "PUT", "/training/" + i, "Content-Type: application/octet-stream\r\n", "x".repeat(FILE_BYTES));
                filer.call("GET", "/training/" + i, "", "");
                filer.call("DELETE", "/training/" + i, "", "");
            }
            filer.call("GET", "/", "Accept: application/json\r\n", "");
        }
    }

    /** Connects to a server that is starting on another thread, retrying until it is listening. */
    static TrainingConnection connect(int port) throws IOException, InterruptedException {
        return STARTUP.retry(IOException.class::isInstance, () -> new TrainingConnection(port));
    }

    /** Assigns {@code count} file ids with consecutive keys, and returns the first. */
    String assign(int count) throws IOException {
        try (TrainingConnection master = new TrainingConnection(masterPort)) {
            return find(FILE_ID, master.call("GET", "/dir/assign?count=" + count, "", ""));
        }
    }

    /** Returns a volume server's HTTP port. */
    int volumePort() throws IOException, InterruptedException {
        return STARTUP.retry(IOException.class::isInstance, () -> {
            try (TrainingConnection master = new TrainingConnection(masterPort)) {
                return Integer.parseInt(find(URL, master.call("GET", "/dir/assign", "", "")));
            }
        });
    }

    /** Returns the leader's HTTP port. */
    int leaderPort() throws IOException, InterruptedException {
        try (TrainingConnection master = new TrainingConnection(masterPort)) {
            return Integer.parseInt(requestUntilMatch(master, "/cluster/status", LEADER));
        }
    }

    /**
     * Repeats a request until the response matches the pattern, because the leader can change at any time on a busy
     * machine.
     */
    private static String requestUntilMatch(TrainingConnection master, String path, Pattern expected)
            throws IOException, InterruptedException {
        return STARTUP.retry(
                ProtocolException.class::isInstance, () -> find(expected, master.call("GET", path, "", "")));
    }

    private static void round(TrainingConnection master, TrainingConnection volume, int number)
            throws IOException, InterruptedException {
        String id = requestUntilMatch(master, "/dir/assign", FILE_ID);
        master.call("GET", "/dir/lookup?volumeId=" + id.substring(0, id.indexOf(',')), "", "");
        String content = "x".repeat(FILE_BYTES);
        if (number % 2 == 0) {
            volume.call("PUT", "/" + id, "Content-Type: application/octet-stream\r\n", content);
        } else {
            @SuppressWarnings("StringConcatToTextBlock") // Explicit CRLF line endings are clearer in a plain literal.
            String head = "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.txt\"\r\n"
                    + "Content-Type: text/plain\r\n\r\n";
            volume.call(
                    "POST",
                    "/" + id,
                    "Content-Type: multipart/form-data; boundary=b\r\n",
                    head + content + "\r\n--b--\r\n");
        }
        volume.call("GET", "/" + id, "", "");
        if (number % 4 == 0) volume.call("GET", "/" + id, "Range: bytes=1-9\r\n", "");
        if (number % 8 == 0) volume.call("DELETE", "/" + id, "", "");
    }

    private static String find(Pattern pattern, String text) throws IOException {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) throw new ProtocolException("expected " + pattern + " in the response, got: " + text);
        return matcher.group(1);
    }
}
