package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.InvalidArgumentsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

    private enum Field {
        ID,
        NAME,
        MIME,
        KEY,
        EXT
    }

    /** Literal text or a field reference. */
    private sealed interface Part {
        record Text(String text) implements Part {}

        record Value(Field field) implements Part {}
    }

    /**
     * The template field values for one file.
     *
     * @param id the needle key in decimal
     * @param key the file id, such as {@code 3,01637037d6}
     * @param extension the file extension, including the dot; empty if the name already has an extension or the MIME
     *     type is unknown
     */
    record Values(String id, String name, String mime, String key, String extension) {}

    private final List<Part> parts;

    private FileNameTemplate(List<Part> parts) {
        this.parts = List.copyOf(parts);
    }

    static FileNameTemplate parse(String text) throws InvalidArgumentsException {
        List<Part> parts = new ArrayList<>();
        Matcher fields = FIELD.matcher(text);
        int at = 0;
        while (fields.find()) {
            addText(parts, text.substring(at, fields.start()));
            parts.add(new Part.Value(field(fields.group(1))));
            at = fields.end();
        }
        addText(parts, text.substring(at));
        if (parts.isEmpty()) throw new InvalidArgumentsException("-fileNameFormat must not be empty");
        return new FileNameTemplate(parts);
    }

    private static void addText(List<Part> parts, String text) throws InvalidArgumentsException {
        if (UNMATCHED_BRACES.matcher(text).find()) {
            throw new InvalidArgumentsException(
                    "-fileNameFormat supports only {{.Id}}, {{.Name}}, {{.Ext}}, {{.Mime}} and {{.Key}}, got \"" + text
                            + "\"");
        }
        if (!text.isEmpty()) parts.add(new Part.Text(text));
    }

    private static Field field(String name) throws InvalidArgumentsException {
        for (Field field : Field.values()) {
            String known = field.name().charAt(0) + field.name().substring(1).toLowerCase(Locale.ROOT);
            if (known.equals(name)) return field;
        }
        throw new InvalidArgumentsException(
                "-fileNameFormat supports only the fields Id, Name, Ext, Mime and Key, got {{." + name + "}}");
    }

    /** Returns whether distinct files always get distinct names. */
    boolean isUnique() {
        return parts.contains(new Part.Value(Field.ID)) || parts.contains(new Part.Value(Field.KEY));
    }

    String name(Values values) {
        StringBuilder name = new StringBuilder();
        for (Part part : parts) {
            name.append(
                    switch (part) {
                        case Part.Text(var text) -> text;
                        case Part.Value(var field) ->
                            switch (field) {
                                case ID -> values.id();
                                case NAME -> values.name();
                                case MIME -> values.mime();
                                case KEY -> values.key();
                                case EXT -> values.extension();
                            };
                    });
        }
        return name.toString();
    }
}
