package dev.kelpfs.system;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Runs the examples in {@code docs/changes.md} as a reader would. */
final class ChangesGuide implements AutoCloseable {
    private static final String PAGE = "docs/changes.md";
    private static final String PROGRAM = """
            import dev.kelpfs.core.*;
            import dev.kelpfs.filerclient.*;
            import dev.kelpfs.wire.filer.*;

            public class Changes {
                public static void main(String[] arguments) throws Exception {
            %s    }
            }
            """;

    private final TestDirectory directory;
    private final PortPair hook = PortPair.reserve();

    ChangesGuide(TestDirectory directory) {
        this.directory = directory;
    }

    /** Configures a server to send its change notifications to the Python example. */
    void configureWebhook(TestDirectory server) throws IOException {
        Receiver.writeWebhookConfig(server, hook.http());
    }

    void verifyPythonExample(FilerTree filer) throws Exception {
        if (!Files.isExecutable(Path.of("/usr/bin/python3"))) return;
        String program = GuideExamples.blocks(PAGE, "python").getFirst().replace("8000", String.valueOf(hook.http()));
        Path script = Files.writeString(directory.resolve("hook.py"), program);
        filer.put("/told/python.txt", "x");
        awaitLine("hook", List.of("python3", script.toString()), "create /told/python\\.txt", () -> {});
    }

    void verifyJavaExample(FilerTree filer) throws Exception {
        String example = GuideExamples.blocks(PAGE, "java").getFirst().replace("localhost:8888", filer.filer());
        List<String> command = GuideExamples.compile(directory, "Changes", PROGRAM.formatted(example));
        // The example only prints changes made after it starts.
        awaitLine("changes", command, "/pictures java\\.txt", () -> filer.put("/pictures/java.txt", "x"));
    }

    private interface Change {
        void apply() throws Exception;
    }

    private void awaitLine(String name, List<String> command, String line, Change change) throws Exception {
        try (ManagedProcess program = ManagedProcess.start(ProcessPlan.of(name, directory.path(), command))) {
            program.awaitUntil("the example prints " + line, Await.MAX_TIMEOUT, () -> {
                change.apply();
                return program.log().find(Pattern.compile(line)).isPresent();
            });
        }
    }

    @Override
    public void close() {
        hook.close();
    }
}
