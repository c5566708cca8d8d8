package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs all examples from the HTTP reference pages in one shell, and compares their output with the documented output.
 */
@ExtendWith(TestDirectories.class)
class HttpReferenceIT {
    private static final Path PAGES = Path.of("..", "..", "docs");
    private static final String BLOCK = "```console";
    private static final String MARK = "\u0001example ";
    private static final int TIMEOUT_SECONDS = 300;

    /**
     * An example from a page.
     *
     * @param expected the expected output; {@code …} matches anything within a line
     */
    private record Example(int line, String command, String expected) {}

    @Test
    void volumeServerExamplesWork(TestDirectory directory) throws Exception {
        check("http.md", 60, directory);
    }

    @Test
    void firstStepsExamplesWork(TestDirectory directory) throws Exception {
        check(List.of("../README.md", "first-steps.md"), 20, directory);
    }

    @Test
    void masterExamplesWork(TestDirectory directory) throws Exception {
        check("master.md", 15, directory);
    }

    @Test
    void filerExamplesWork(TestDirectory directory) throws Exception {
        check(List.of("filer.md", "key-value.md", "filer-http.md"), 60, directory);
    }

    private static void check(String page, int minExamples, TestDirectory directory) throws Exception {
        check(List.of(page), minExamples, directory);
    }

    private static void check(List<String> pages, int minExamples, TestDirectory directory) throws Exception {
        for (String program : List.of("bash", "curl", "gzip", "openssl")) {
            assumeThat(installed(program)).as(program + " is not installed").isTrue();
        }
        List<Example> examples = new ArrayList<>();
        for (String page : pages) examples.addAll(examples(Files.readAllLines(PAGES.resolve(page))));
        assertThat(examples).hasSizeGreaterThan(minExamples);
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(directory, http).withFiler().start()) {
            http.assign(server.master());
            List<String> printed = run(examples, directory, server);
            SoftAssertions softly = new SoftAssertions();
            for (int i = 0; i < examples.size(); i++) {
                Example example = examples.get(i);
                softly.assertThat(i < printed.size() ? printed.get(i) : "(the shell exited early)")
                        .as("line %d: %s", example.line, example.command)
                        .matches(Pattern.compile(pattern(example.expected), Pattern.DOTALL));
            }
            softly.assertAll();
        }
    }

    private static List<Example> examples(List<String> lines) {
        List<Example> examples = new ArrayList<>();
        boolean inBlock = false;
        int commandLine = 0;
        String command = "";
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean starts = inBlock && line.startsWith("$ ");
            boolean ends = inBlock && line.equals("```");
            if ((starts || ends) && !command.isEmpty()) {
                examples.add(new Example(commandLine, command, expected.toString()));
                command = "";
                expected.setLength(0);
            }
            if (ends || line.equals(BLOCK)) {
                inBlock = !ends;
            } else if (starts) {
                command = line.substring(2);
                commandLine = i + 1;
            } else if (inBlock) {
                expected.append(line).append('\n');
            }
        }
        return examples;
    }

    /** Replaces the {@code weed mini} addresses used in the pages with those of the test server. */
    private static String localize(String command, WeedServer server) {
        return command.replace("localhost:9333", server.master())
                .replace("localhost:9340", server.volume())
                .replace("localhost:8888", server.filer());
    }

    /** Runs the examples and returns the output of each. */
    private static List<String> run(List<Example> examples, TestDirectory directory, WeedServer server)
            throws IOException, InterruptedException {
        StringBuilder script = new StringBuilder("curl() { command curl --no-progress-meter --max-time 30 \"$@\"; }\n");
        for (Example example : examples) {
            script.append("printf '")
                    .append(MARK)
                    .append("\\n'\n")
                    .append(localize(example.command, server))
                    .append('\n');
        }
        Path file = Files.writeString(directory.resolve("examples.sh"), script.toString());
        Path out = directory.resolve("examples.out");
        ProcessBuilder shell = new ProcessBuilder("bash", file.toString())
                .directory(directory.path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        shell.environment().put("MASTER", server.master());
        shell.environment().put("VOLUME", server.volume());
        shell.environment().put("FILER", server.filer());
        Process process = shell.start();
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .as("the examples finish")
                .isTrue();
        String all = Files.readString(out, StandardCharsets.UTF_8).replace("\r", "");
        List<String> printed = new ArrayList<>(List.of(all.split(Pattern.quote(MARK + "\n"), -1)));
        return printed.subList(1, printed.size());
    }

    /** Builds a pattern that allows a missing final newline, because curl prints the body as received. */
    private static String pattern(String expected) {
        StringBuilder pattern = new StringBuilder();
        for (String part : expected.strip().split("…", -1)) {
            if (!pattern.isEmpty()) pattern.append("[^\n]*?");
            pattern.append(Pattern.quote(part));
        }
        return pattern.append("\\s*").toString();
    }

    private static boolean installed(String program) {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(part -> Files.isExecutable(Path.of(part, program)));
    }
}
