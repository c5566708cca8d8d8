package dev.kelpfs.testkit.exchanges;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.kelpfs.testkit.exchanges.ExchangeReplay.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * Generates a test for each recorded case in the resources {@code /exchanges/<file>.json}. Servers must be added before
 * the tests are generated. Not thread-safe.
 */
public final class RecordedExchanges implements AutoCloseable {
    private static final int PARALLELISM = 4;

    private final Map<String, Endpoint> servers = new HashMap<>();
    private final Map<String, String> skipped = new HashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);

    /** A test body. */
    @FunctionalInterface
    private interface Work {
        void run() throws Exception;
    }

    /**
     * Registers a server.
     *
     * @param name the name by which cases refer to it
     */
    public void add(String name, Endpoint server) {
        servers.put(name, server);
    }

    /**
     * Skips a case.
     *
     * @param caseName its file and name, in the form {@code file: name}
     */
    public void skip(String caseName, String reason) {
        skipped.put(caseName, reason);
    }

    /** Returns tests for independent cases, which are replayed concurrently. */
    public Stream<DynamicTest> concurrent(List<String> files) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String file : files) {
            for (JsonObject recorded : cases(file)) {
                Future<?> played =
                        skipped.containsKey(title(file, recorded)) ? null : threads.submit(() -> play(recorded));
                tests.add(test(file, recorded, () -> await(requireNonNull(played))));
            }
        }
        return tests.stream();
    }

    /** Returns tests for cases that are replayed sequentially. */
    public Stream<DynamicTest> sequential(String file) throws IOException {
        return cases(file).stream().map(recorded -> test(file, recorded, () -> play(recorded)));
    }

    private DynamicTest test(String file, JsonObject recorded, Work work) {
        String title = title(file, recorded);
        return DynamicTest.dynamicTest(title, () -> {
            if (skipped.containsKey(title)) throw new TestAbortedException(skipped.get(title));
            try {
                work.run();
            } catch (AssertionError e) {
                throw new AssertionError(recorded.get("why").getAsString() + " " + e.getMessage(), e);
            }
        });
    }

    private static String title(String file, JsonObject recorded) {
        return file + ": " + recorded.get("name").getAsString();
    }

    private boolean play(JsonObject recorded) throws Exception {
        new ExchangeReplay(servers, "%08x".formatted(recorded.hashCode())).play(recorded);
        return true;
    }

    private static void await(Future<?> played) throws Exception {
        try {
            played.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AssertionError mismatch) throw mismatch;
            throw e;
        }
    }

    private static List<JsonObject> cases(String file) throws IOException {
        try (InputStream in = RecordedExchanges.class.getResourceAsStream("/exchanges/" + file + ".json")) {
            if (in == null) throw new IOException("resource /exchanges/" + file + ".json not found");
            Iterable<JsonElement> cases = JsonParser.parseString(new String(in.readAllBytes(), UTF_8))
                    .getAsJsonObject()
                    .getAsJsonArray("cases");
            return StreamSupport.stream(cases.spliterator(), false)
                    .map(JsonElement::getAsJsonObject)
                    .toList();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
