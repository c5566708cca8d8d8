package dev.kelpfs.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Keeps a page in {@code docs/} in sync with the code that it is generated from. Stateless. */
public final class GeneratedPage {
    private GeneratedPage() {}

    /**
     * Fails unless a page has the expected text. With {@code KELP_WRITE_DOCS=1}, it writes the page instead. The working
     * directory must be that of a module.
     *
     * @param name the page's path in {@code docs/}
     */
    public static void check(String name, String expected) throws IOException {
        Path page = Path.of("").toAbsolutePath().resolve("../../docs").resolve(name);
        if ("1".equals(System.getenv("KELP_WRITE_DOCS"))) Files.writeString(page, expected);
        List<String> actual = Files.readAllLines(page);
        List<String> lines = expected.lines().toList();
        for (int i = 0; i < Math.max(actual.size(), lines.size()); i++) {
            String found = i < actual.size() ? actual.get(i) : "(the end)";
            String wanted = i < lines.size() ? lines.get(i) : "(the end)";
            if (found.equals(wanted)) continue;
            throw new AssertionError(
                    "docs/%s is out of date; run this test with KELP_WRITE_DOCS=1. Line %d is%n%s%nbut should be%n%s"
                            .formatted(name, i + 1, found, wanted));
        }
    }
}
