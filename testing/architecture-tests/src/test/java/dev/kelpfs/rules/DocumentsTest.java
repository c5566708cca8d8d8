package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that documentation and code agree: comments cite pages and headings that exist, as in {@code Source:
 * docs/protocol/master.md, Heartbeats, Volume digest; RFC 9110}, links resolve, and ARCHITECTURE.md matches the actual
 * modules and types.
 */
class DocumentsTest {
    private static final Pattern COMMENT =
            Pattern.compile("/\\*.*?\\*/|(?:^[ \\t]*//[^\\n]*\\n)+|//[^\\n]*", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern LINE_START = Pattern.compile("\\s*\\n\\s*(?:\\*(?!/)|//)?\\s*");
    private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md");
    /** Matches a "Source:" that is not followed by a page, an RFC, a URL, or a paper with its year. */
    private static final Pattern SOURCE = Pattern.compile(
            "\\bSources?: (?!docs/[\\w/-]+\\.md, |[^.]*(?:RFC \\d|https?://|\\b(?:19|20)\\d\\d\\b))[^.]*");

    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?://|mailto:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("^#+ +(.+?) *$", Pattern.MULTILINE);
    private static final Pattern CODE_BLOCK = Pattern.compile("^```.*?^```", Pattern.DOTALL | Pattern.MULTILINE);

    /** Matches a type name in ARCHITECTURE.md: a code span that is capitalized but not all uppercase. */
    private static final Pattern TYPE = Pattern.compile("`([A-Z][a-z]\\w*)`");

    private static final Set<String> JDK_TYPES = Set.of("InstantSource", "RandomGenerator");

    private static final Path ROOT = SourceTree.ROOT;
    /** Headings of each document, keyed by path relative to the root. */
    private static final Map<String, List<String>> HEADINGS = new TreeMap<>();
    /** Comments of each source file, each joined into one line, keyed by path relative to the root. */
    private static final Map<String, List<String>> COMMENTS = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        List<Path> modules = SourceTree.modules();
        for (Path module : modules) {
            for (Path file : files(module.resolve("src"), ".java", ".proto"))
                COMMENTS.put(name(file), comments(Files.readString(file)));
        }
        List<Path> documents = new ArrayList<>(files(ROOT.resolve("docs"), ".md"));
        for (Path folder : Stream.concat(Stream.of(ROOT), modules.stream()).toList()) {
            try (Stream<Path> entries = Files.list(folder)) {
                entries.filter(entry -> entry.toString().endsWith(".md")).forEach(documents::add);
            }
        }
        for (Path document : documents) {
            Matcher heading = HEADING.matcher(text(document));
            List<String> all = new ArrayList<>();
            while (heading.find()) all.add(heading.group(1));
            HEADINGS.put(name(document), all);
        }
    }

    private static List<Path> files(Path folder, String... endings) throws IOException {
        try (Stream<Path> walk = Files.walk(folder)) {
            return walk.filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                    .toList();
        }
    }

    private static String name(Path file) {
        return ROOT.relativize(file).toString().replace('\\', '/');
    }

    /** Returns the document without its code blocks, whose lines may look like headings or links. */
    private static String text(Path document) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(document)).replaceAll("");
    }

    private static List<String> comments(String source) {
        return COMMENT.matcher(source)
                .results()
                .map(comment -> LINE_START.matcher(comment.group()).replaceAll(" "))
                .toList();
    }

    @Test
    void findsDocumentsAndSources() {
        assertThat(HEADINGS).hasSizeGreaterThan(10);
        assertThat(COMMENTS).hasSizeGreaterThan(100);
    }

    @Test
    void citedPagesAndHeadingsExist() {
        List<String> violations = new ArrayList<>();
        COMMENTS.forEach((file, comments) -> comments.forEach(comment -> {
            Matcher page = PAGE.matcher(comment);
            while (page.find()) {
                problem(page.group(), comment.substring(page.end()))
                        .ifPresent(problem -> violations.add(file + ": " + problem));
            }
        }));
        assertThat(violations)
                .as("cite the page and its headings exactly, separated by commas, with different punctuation after the"
                        + " last one")
                .isEmpty();
    }

    /**
     * Returns the problem with a citation, if any.
     *
     * @param suffix the text after the page name: headings, each preceded by a comma
     */
    private static Optional<String> problem(String page, String suffix) {
        List<String> headings = HEADINGS.get(page);
        if (headings == null) return Optional.of(page + " does not exist");
        String rest = suffix;
        while (rest.startsWith(", ")) {
            String named = rest.substring(2);
            Optional<String> heading =
                    headings.stream().filter(known -> begins(named, known)).max(Comparator.comparing(String::length));
            if (heading.isEmpty()) {
                return Optional.of(
                        page + " has no heading \"" + named.substring(0, Math.min(40, named.length())) + "\"");
            }
            rest = named.substring(heading.get().length());
        }
        return Optional.empty();
    }

    private static boolean begins(String text, String heading) {
        return text.startsWith(heading)
                && (text.length() == heading.length() || !Character.isLetterOrDigit(text.charAt(heading.length())));
    }

    @Test
    void sourcesAreVerifiable() {
        List<String> violations = new ArrayList<>();
        COMMENTS.forEach((file, comments) -> comments.forEach(comment ->
                SOURCE.matcher(comment).results().forEach(source -> violations.add(file + ": " + source.group()))));
        assertThat(violations)
                .as("cite a page in docs/ with a heading, an RFC, a URL, or a paper with its year")
                .isEmpty();
    }

    @Test
    void architectureMatchesCode() throws IOException {
        StringBuilder pages = new StringBuilder(text(ROOT.resolve("ARCHITECTURE.md")));
        for (String note : List.of("modules", "volumes", "masters", "filer", "decisions"))
            pages.append(text(ROOT.resolve("docs/design/" + note + ".md")));
        String text = pages.toString();
        List<String> types = TYPE.matcher(text)
                .results()
                .map(name -> name.group(1))
                .filter(name -> !JDK_TYPES.contains(name))
                .toList();
        assertThat(types).hasSizeGreaterThan(10);
        assertThat(types.stream()
                        .filter(name ->
                                COMMENTS.keySet().stream().noneMatch(file -> file.endsWith("/" + name + ".java"))))
                .as("types in ARCHITECTURE.md or docs/design that do not exist; rename them there too")
                .isEmpty();
        assertThat(SourceTree.modules().stream()
                        .map(module -> "| `" + module.getFileName() + "` |")
                        .filter(row -> !text.contains(row)))
                .as("modules without a row in docs/design/modules.md")
                .isEmpty();
    }

    @Test
    void linksResolve() throws IOException {
        Map<String, List<String>> anchors = new HashMap<>();
        HEADINGS.forEach((document, headings) -> anchors.put(
                document, headings.stream().map(DocumentsTest::anchor).toList()));
        List<String> dead = new ArrayList<>();
        for (String document : HEADINGS.keySet()) {
            Path file = ROOT.resolve(document);
            Matcher link = LINK.matcher(text(file));
            while (link.find()) {
                Path target = link.group(1).isEmpty()
                        ? file
                        : file.resolveSibling(link.group(1)).normalize();
                boolean resolves = link.group(2) == null
                        ? Files.exists(target)
                        : anchors.getOrDefault(name(target), List.of()).contains(link.group(2));
                if (!resolves) dead.add(document + ": " + link.group());
            }
        }
        assertThat(dead).as("links to files and headings that do not exist").isEmpty();
    }

    /**
     * Returns the anchor that code hosting sites generate: lowercase, with dashes for spaces and other punctuation
     * removed.
     */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }
}
