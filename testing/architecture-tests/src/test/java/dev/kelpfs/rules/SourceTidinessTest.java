package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Text-based checks of the sources. Every failure message says how to fix it. */
class SourceTidinessTest {
    private static final int MAX_FILE_LINES = 600;
    private static final Pattern VAGUE_NAMES = Pattern.compile(".*(Utils?|Common|Helpers?|Manager|Misc)\\.java");
    private static final Pattern UNFINISHED =
            Pattern.compile("\\b(TODO|FIXME|XXX)\\b|new UnsupportedOperationException|not implemented");

    private static List<Path> sources = List.of();

    @BeforeAll
    static void find() throws IOException {
        List<Path> found = new ArrayList<>();
        // Scan only src, because builds and checkouts create and delete files elsewhere.
        for (Path module : SourceTree.projects()) {
            try (Stream<Path> walk = Files.walk(module.resolve("src"))) {
                walk.filter(file -> file.toString().endsWith(".java")).forEach(found::add);
            }
        }
        sources = List.copyOf(found);
    }

    @Test
    void findsSources() {
        assertThat(sources).hasSizeGreaterThan(100);
    }

    @Test
    void filesAreWithinLineLimit() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (Path file : main()) {
            int lines = Files.readAllLines(file).size();
            if (lines > MAX_FILE_LINES) tooLong.add(file + " has " + lines + " lines");
        }
        assertThat(tooLong)
                .as("files over " + MAX_FILE_LINES + " lines have more than one responsibility; split them")
                .isEmpty();
    }

    @Test
    void classNamesAreSpecific() {
        assertThat(main().stream()
                        .filter(file -> VAGUE_NAMES
                                .matcher(file.getFileName().toString())
                                .matches()))
                .as("name the class after its concept, such as Crc32c or Ttl")
                .isEmpty();
    }

    @Test
    void hasNoUnfinishedCode() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : main()) {
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (UNFINISHED.matcher(lines.get(i)).find())
                    found.add(file + ":" + (i + 1) + " " + lines.get(i).strip());
            }
        }
        assertThat(found)
                .as("finish the implementation, or reject the operation with a clear reason")
                .isEmpty();
    }

    @Test
    void everyPackageHasPackageInfo() {
        TreeSet<Path> missing = new TreeSet<>();
        for (Path file : main()) {
            if (!Files.exists(file.resolveSibling("package-info.java"))) missing.add(file.getParent());
        }
        assertThat(missing)
                .as("add a package-info.java that describes the package's contents, entry points and public API")
                .isEmpty();
    }

    private static List<Path> main() {
        return sources.stream()
                .filter(file -> file.toString().contains("/src/main/java/"))
                .toList();
    }
}
