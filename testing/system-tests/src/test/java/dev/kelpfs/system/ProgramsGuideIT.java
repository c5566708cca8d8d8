package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs every example in {@code docs/clients.md}, and the Java example from the first steps, as a reader would. */
@ExtendWith(TestDirectories.class)
class ProgramsGuideIT {
    private static final String IMPORTS = """
            import dev.kelpfs.client.*;
            import dev.kelpfs.core.*;
            import java.io.*;
            import java.nio.charset.StandardCharsets;
            import java.nio.file.*;
            import java.util.*;
            """;

    private static HttpFiles http;
    private static WeedServer server;
    private static TestDirectory directory;

    @BeforeAll
    static void start(TestDirectory testDirectory) throws InterruptedException {
        directory = testDirectory;
        http = new HttpFiles();
        server = new WeedServer(testDirectory, http, "-volume.max=60").start();
    }

    @AfterAll
    static void stop() {
        server.close();
        http.close();
    }

    private static List<String> blocks(String page, String language) throws IOException {
        return GuideExamples.blocks(page, language).stream()
                .map(block -> block.replace("localhost:9333", server.master()))
                .toList();
    }

    @Test
    void javaProgramRuns() throws Exception {
        String program = blocks("docs/clients.md", "java").getFirst();
        assertThat(java("Hello", program)).matches("(?s)\\d+,[0-9a-f]+ holds hello\\R");
    }

    @Test
    void javaExamplesRun() throws Exception {
        List<String> examples = blocks("docs/clients.md", "java");
        assertThat(examples).hasSizeGreaterThan(4);
        StringBuilder calls = new StringBuilder();
        StringBuilder methods = new StringBuilder();
        for (int i = 1; i < examples.size(); i++) {
            calls.append("example").append(i).append("(kelp);\n");
            methods.append("static void example")
                    .append(i)
                    .append("(KelpClient kelp) throws Exception {\n")
                    .append(examples.get(i))
                    .append("}\n");
        }
        String program = IMPORTS + "public class Examples {\n" + methods
                + "public static void main(String[] args) throws Exception {\n"
                + "try (KelpClient kelp = KelpClient.connect(ClientOptions.of(ServerAddress.parse(\"" + server.master()
                + "\")))) {\n" + calls + "}}}\n";

        assertThat(java("Examples", program))
                .contains("holiday.jpg, image/jpeg, kim", "10000000 bytes in 3 chunks", "23456");
    }

    @Test
    void firstStepsExampleRuns() throws Exception {
        String example = blocks("docs/first-steps.md", "java").getFirst();
        Files.writeString(directory.resolve("holiday.jpg"), "a holiday");
        String program =
                IMPORTS + "public class FirstSteps {\npublic static void main(String[] args) throws Exception {\n"
                        + example + "System.out.println(\"done\");\n}}\n";
        assertThat(java("FirstSteps", program)).isEqualTo("done\n");
    }

    @Test
    void shellExamplesRun() throws Exception {
        assumeThat(installed("curl")).as("curl is not installed").isTrue();
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Path weed = Files.writeString(
                bin.resolve("weed"), "#!/bin/sh\nexec '" + GuideExamples.ROOT.resolve("weed") + "' \"$@\"\n");
        assertThat(weed.toFile().setExecutable(true)).isTrue();
        String script = "set -eu\nPATH='" + bin + "':$PATH\n" + String.join("\n", blocks("docs/clients.md", "sh"));
        String output = run(List.of("bash", "-c", script));
        assertThat(output).contains("\"name\":\"hello.txt\"", "}hello\n", "ell{");
        assertThat(directory.resolve("fetched/large.bin")).hasSize(10_000_000);
    }

    @Test
    void pythonExampleRuns() throws Exception {
        assumeThat(installed("python3")).as("python3 is not installed").isTrue();
        Path script = directory.resolve("example.py");
        Files.writeString(script, String.join("\n", blocks("docs/clients.md", "python")));
        assertThat(run(List.of("python3", script.toString()))).contains("holds hello from Python");
    }

    private static String java(String name, String program) throws Exception {
        return run(GuideExamples.compile(directory, name, program));
    }

    private static String run(List<String> command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.path().toFile());
        Path errors = directory.resolve("errors.txt");
        builder.redirectError(errors.toFile());
        WeedLauncher.dist().ifPresent(dist -> builder.environment().put("KELP_DIST", dist));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue())
                .as("%s: %s %s", command.getFirst(), output, Files.readString(errors))
                .isZero();
        return output;
    }

    private static boolean installed(String program) {
        return Arrays.stream(System.getenv("PATH").split(":"))
                .anyMatch(part -> Files.isExecutable(Path.of(part, program)));
    }
}
