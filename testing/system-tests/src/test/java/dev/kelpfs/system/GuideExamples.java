package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts examples from the documentation so that they can be run as a reader would. */
final class GuideExamples {
    static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\\n(.*?)^```$");

    private GuideExamples() {}

    /** Returns a page's code blocks in the given language. */
    static List<String> blocks(String page, String language) throws IOException {
        List<String> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(Files.readString(ROOT.resolve(page)));
        while (block.find()) {
            if (block.group(1).equals(language)) blocks.add(block.group(2));
        }
        return blocks;
    }

    /**
     * Returns the first line of a page that starts with the given prefix.
     *
     * @param replacements pairs of a text to replace, such as an address, and its replacement
     */
    static String line(String page, String start, String... replacements) throws IOException {
        String line = Files.readAllLines(ROOT.resolve(page)).stream()
                .map(String::strip)
                .filter(each -> each.startsWith(start))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no line starting with " + start));
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(line).as(page).contains(replacements[i]);
            line = line.replaceFirst(Pattern.quote(replacements[i]), Matcher.quoteReplacement(replacements[i + 1]));
        }
        return line;
    }

    /**
     * Like {@link #line}, but for a {@code weed …} command.
     *
     * @return the command's arguments
     */
    static String[] arguments(String page, String start, String... replacements) throws IOException {
        return line(page, "weed " + start, replacements)
                .substring("weed ".length())
                .split(" ");
    }

    /**
     * Compiles a program for the oldest Java version that the client libraries support.
     *
     * @param program the source of a class with the given name, which depends only on the class path
     * @return the command that runs it
     */
    static List<String> compile(TestDirectory directory, String name, String program)
            throws IOException, InterruptedException {
        Path classes = Files.createDirectories(directory.resolve("classes-" + name));
        Path source = Files.writeString(classes.resolve(name + ".java"), program);
        String jars = System.getProperty("java.class.path");
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        Path messages = classes.resolve("messages.txt");
        Process compiler = new ProcessBuilder(
                        bin.resolve("javac").toString(),
                        "--release",
                        "17",
                        "-cp",
                        jars,
                        "-d",
                        classes.toString(),
                        source.toString())
                .redirectErrorStream(true)
                .redirectOutput(messages.toFile())
                .start();
        assertThat(compiler.waitFor()).as(Files.readString(messages)).isZero();
        return List.of(
                bin.resolve("java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classes + ":" + jars,
                name);
    }
}
