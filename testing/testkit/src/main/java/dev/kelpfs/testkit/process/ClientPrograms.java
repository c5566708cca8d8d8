package dev.kelpfs.testkit.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs external client programs in a test directory. Skips the test if a required program is not installed. */
public record ClientPrograms(TestDirectory work, Map<String, String> environment) {
    private static final String LIMIT_SECONDS = "100";

    public ClientPrograms(TestDirectory work) {
        this(work, Map.of());
    }

    public ClientPrograms with(Map<String, String> variables) {
        return new ClientPrograms(work, variables);
    }

    public Path directory() {
        return work.path();
    }

    /**
     * The result of a finished program.
     *
     * @param code the exit code
     * @param out the combined standard output and standard error
     */
    public record ProgramResult(int code, String out) {}

    public ProgramResult run(String... command) throws IOException, InterruptedException {
        requireInstalled(command[0]);
        List<String> limited = new ArrayList<>(List.of("timeout", LIMIT_SECONDS));
        limited.addAll(List.of(command));
        ProcessBuilder builder =
                new ProcessBuilder(limited).directory(work.path().toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(10, TimeUnit.SECONDS));
        return new ProgramResult(process.exitValue(), out);
    }

    public static void requireInstalled(String program) {
        boolean isInstalled = program.startsWith("/")
                || Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(part -> Files.isExecutable(Path.of(part, program)));
        assumeTrue(isInstalled, program + " is not installed");
    }

    /** Runs a program, asserts that it exits with status 0, and returns its output. */
    public String succeeds(String... command) throws IOException, InterruptedException {
        ProgramResult result = run(command);
        assertEquals(0, result.code, String.join(" ", command) + " failed with output: " + result.out);
        return result.out;
    }
}
