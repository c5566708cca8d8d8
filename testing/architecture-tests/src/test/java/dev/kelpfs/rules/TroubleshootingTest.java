package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that the troubleshooting page lists every server message that gives the operator a next step. Such a message
 * has a clause that starts with a verb or a command, as in "the port is taken; choose another". Each row of the page
 * identifies a message by an excerpt.
 */
class TroubleshootingTest {
    private static final Path PAGE = SourceTree.ROOT.resolve("docs/troubleshooting.md");

    /** Matches server sources. Libraries and tools report directly to their caller. */
    private static final Pattern SERVERS = Pattern.compile(
            "(base/(core|disk|flags|http|content|rpc|serving)|blob/(storage|volume|master|consensus|repair)"
                    + "|files/(?!chunks|entry|filer-client|nio)[^/]+|gateways/(?!hadoop)[^/]+|tools/cli)"
                    + "/src/main/java/dev/kelpfs/(?!cli/(?!server/|configuration/|mount/)).*\\.java");
    /** Matches rejections of an invalid request or flag, whose message goes to the caller, who has the context. */
    private static final Pattern CALLER_ERRORS =
            Pattern.compile("HttpException\\(4(?!09)|IllegalArgumentException|NamespaceException"
                    + "|S3Error\\.|ObjectError\\.|IamError\\.|StepFailedException|InvalidArgumentsException|Flag\\.");

    private static final Pattern TOKEN = Pattern.compile(
            "/\\*.*?\\*/|//[^\\n]*|\"\"\".*?\"\"\"|\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\""
                    + "|'(?:\\\\.|[^'\\\\])++'|([;{}])|[^\\s+;{}\"'/]++|/",
            Pattern.DOTALL);
    /** Matches the first word of a clause, which may be a command such as volume.fsck. */
    private static final Pattern CLAUSE =
            Pattern.compile("(?:[;.]|(?<=[a-z])\\?) ([A-Za-z]+(?:\\.[a-z][A-Za-z]*)*)(?=[ :.,])");

    private static final Pattern HTML = Pattern.compile("<[a-z]");
    /** Words that start a statement rather than an instruction, as do words ending in -ing. */
    private static final Set<String> NO_STEP = Set.of(
            "a",
            "an",
            "the",
            "it",
            "its",
            "this",
            "that",
            "these",
            "those",
            "they",
            "their",
            "there",
            "nothing",
            "nobody",
            "no",
            "none",
            "not",
            "some",
            "all",
            "any",
            "each",
            "every",
            "everybody",
            "most",
            "both",
            "other",
            "others",
            "only",
            "one",
            "two",
            "is",
            "are",
            "was",
            "were",
            "has",
            "have",
            "had",
            "can",
            "cannot",
            "did",
            "in",
            "on",
            "at",
            "of",
            "for",
            "from",
            "by",
            "with",
            "without",
            "until",
            "while",
            "when",
            "where",
            "which",
            "who",
            "what",
            "whose",
            "whether",
            "and",
            "or",
            "but",
            "as",
            "so",
            "then",
            "else",
            "otherwise",
            "still",
            "already",
            "also",
            "next",
            "new",
            "old",
            "expected",
            "got",
            "known",
            "asked",
            "yet",
            "reserved",
            "failed",
            "waits",
            "clients",
            "clusters",
            "members",
            "leader",
            "changes",
            "directories",
            "files",
            "filers",
            "large",
            "values",
            "volume",
            "anyone",
            "writes",
            "runs",
            "term",
            "could",
            "configured",
            "repair",
            "first",
            "shards",
            "deleted",
            "harmless",
            "error",
            "skipped",
            "masters",
            "now",
            "records",
            "objects",
            "events",
            "last");

    private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
    /** Messages from other software that users also look up on this page. */
    private static final Set<String> THIRD_PARTY_MESSAGES = Set.of(
            "Network closed for unknown reason", "PKIX path building failed", "UnknownHostException: bucket.localhost");

    /**
     * A message found in the sources.
     *
     * @param text the message, with … in place of inserted values
     * @param isForOperators whether the page must list the message if it contains a next step
     */
    private record Message(String file, String text, boolean isForOperators) {
        /** Returns the first word of each next step in the message. */
        private Stream<MatchResult> steps() {
            return HTML.matcher(text).find()
                    ? Stream.of()
                    : CLAUSE.matcher(text)
                            .results()
                            .filter(clause -> !NO_STEP.contains(clause.group(1).toLowerCase(Locale.ROOT))
                                    && !clause.group(1).endsWith("ing"));
        }

        boolean has(String words) {
            int at = 0;
            for (String piece : words.split("…")) {
                int found = text.indexOf(piece.strip(), at);
                if (found < 0) return false;
                at = found + piece.strip().length();
            }
            return true;
        }

        /** Returns a template row for the page. */
        String row() {
            MatchResult step = steps().findFirst().orElseThrow();
            return file + ":\n    | `" + text.substring(0, step.start()).strip() + "` | (cause) | "
                    + text.substring(step.start(1)) + " |\n    (if \"" + step.group(1)
                    + "\" does not start an instruction, add it to NO_STEP)";
        }
    }

    private static final List<Message> MESSAGES = new ArrayList<>();
    /** The code spans in the first column of the page. */
    private static final List<String> ROWS = new ArrayList<>();

    @BeforeAll
    static void read() throws IOException {
        for (Path module : SourceTree.modules()) {
            try (Stream<Path> walk = Files.walk(module.resolve("src"))) {
                for (Path file :
                        walk.filter(each -> each.toString().endsWith(".java")).toList()) {
                    String name = SourceTree.ROOT.relativize(file).toString().replace('\\', '/');
                    if (name.contains("/src/main/")) addMessages(name, Files.readString(file));
                }
            }
        }
        for (String line : Files.readAllLines(PAGE)) {
            if (line.startsWith("|"))
                SPAN.matcher(line.split(" \\| ")[0]).results().forEach(span -> ROWS.add(span.group(1)));
        }
    }

    /** Adds the string literals of each statement as one message. */
    private static void addMessages(String file, String source) {
        boolean isServer = SERVERS.matcher(file).matches();
        StringBuilder text = new StringBuilder();
        StringBuilder code = new StringBuilder();
        boolean hasValue = false;
        for (Matcher token = TOKEN.matcher(source); token.find(); ) {
            if (token.group(2) != null) {
                if (!text.isEmpty()) {
                    boolean isForOperators =
                            isServer && !CALLER_ERRORS.matcher(code).find();
                    MESSAGES.add(new Message(
                            file, text.toString().replace("{}", "…").replace("\\\"", "\""), isForOperators));
                }
                text.setLength(0);
                code.setLength(0);
                hasValue = false;
            } else if (token.group(1) != null) {
                text.append(hasValue && !text.isEmpty() ? "…" : "").append(token.group(1));
                hasValue = false;
            } else if (!token.group().startsWith("/*") && !token.group().startsWith("//")) {
                code.append(token.group());
                hasValue = true;
            }
        }
    }

    @Test
    void pageListsEveryActionableMessage() {
        List<Message> steps = MESSAGES.stream()
                .filter(message ->
                        message.isForOperators && message.steps().findAny().isPresent())
                .toList();
        assertThat(steps).as("messages found in the sources").hasSizeGreaterThan(100);
        assertThat(steps.stream()
                        .filter(message -> ROWS.stream().noneMatch(message::has))
                        .map(Message::row))
                .as("add these to the relevant section of " + PAGE.getFileName()
                        + ", or add an excerpt to a matching row")
                .isEmpty();
    }

    @Test
    void pageHasNoStaleMessages() throws IOException {
        List<Message> all = new ArrayList<>(MESSAGES);
        for (String script : List.of("weed", "launcher/build", "launcher/memory"))
            all.add(new Message(script, Files.readString(SourceTree.ROOT.resolve(script)), false));
        assertThat(ROWS.stream()
                        .filter(words -> !THIRD_PARTY_MESSAGES.contains(words)
                                && all.stream().noneMatch(message -> message.has(words))))
                .as("these excerpts no longer occur in the sources;"
                        + " update the row to match the message, or delete it")
                .isEmpty();
    }
}
