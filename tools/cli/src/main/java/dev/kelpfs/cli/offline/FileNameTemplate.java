package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.InvalidArgumentsException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds exported file names from a template such as <code>{{.Mime}}/{{.Id}}_{{.Name}}{{.Ext}}</code>. The fields match
 * SeaweedFS's; other template features are rejected. Has no side effects.
 */
final class FileNameTemplate {
    static final String DEFAULT = "{{.Id}}_{{.Name}}{{.Ext}}";

    private static final Pattern FIELD = Pattern.compile("\\{\\{-?\\s*\\.([A-Za-z]+)\\s*-?}}");
    private static final Pattern UNMATCHED_BRACES = Pattern.compile("\\{\\{|}}");
    private static final Map<String, Function<Values, String>> FIELDS = Map.of(
            "Id", Values::id, "Name", Values::name, "Mime", Values::mime, "Key", Values::key, "Ext", Values::extension);

    /**
     * The template field values for one file.
     *
     * @param id the needle key in decimal
     * @param key the file id, such as {@code 3,01637037d6}
     * @param extension the file extension, including the dot; empty if the name already has an extension or the MIME
     *     type is unknown
     */
    record Values(String id, String name, String mime, String key, String extension) {}

    private final String text;

    private FileNameTemplate(String text) {
        this.text = text;
    }

    static FileNameTemplate parse(String text) throws InvalidArgumentsException {
        if (text.isEmpty()) throw new InvalidArgumentsException("-fileNameFormat must not be empty");
        for (String literal : FIELD.split(text, -1)) {
            if (!UNMATCHED_BRACES.matcher(literal).find()) continue;
            throw new InvalidArgumentsException(
                    "-fileNameFormat supports only {{.Id}}, {{.Name}}, {{.Ext}}, {{.Mime}} and {{.Key}}, got \""
                            + literal + "\"");
        }
        for (Matcher field = FIELD.matcher(text); field.find(); ) {
            if (FIELDS.containsKey(field.group(1))) continue;
            throw new InvalidArgumentsException(
                    "-fileNameFormat supports only the fields Id, Name, Ext, Mime and Key, got {{." + field.group(1)
                            + "}}");
        }
        return new FileNameTemplate(text);
    }

    /** Returns whether distinct files always get distinct names. */
    boolean isUnique() {
        return FIELD.matcher(text)
                .results()
                .anyMatch(field -> List.of("Id", "Key").contains(field.group(1)));
    }

    String name(Values values) {
        return FIELD.matcher(text)
                .replaceAll(field -> Matcher.quoteReplacement(
                        Objects.requireNonNull(FIELDS.get(field.group(1))).apply(values)));
    }
}
