package dev.kelpfs.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses an options file, which has one setting per line. The first {@code =}, space or {@code :} separates key from
 * value, one leading dash is stripped from the key, and {@code #} starts a comment line.
 */
final class OptionsFile {
    /** One setting. A key without a value sets a boolean flag to true. */
    record Line(String key, Optional<String> value) {}

    private OptionsFile() {}

    static List<Line> parse(String text) {
        List<Line> lines = new ArrayList<>();
        for (String raw : text.split("\n", -1)) {
            String line = raw.strip();
            if (line.isEmpty() || line.startsWith("#")) continue;
            String plain = line.startsWith("-") ? line.substring(1) : line;
            int split = separator(plain);
            if (split < 0) {
                lines.add(new Line(plain, Optional.empty()));
            } else {
                lines.add(new Line(
                        plain.substring(0, split),
                        Optional.of(plain.substring(split + 1).strip())));
            }
        }
        return lines;
    }

    private static int separator(String line) {
        for (int i = 0; i < line.length(); i++) {
            if ("= :".indexOf(line.charAt(i)) >= 0) return i;
        }
        return -1;
    }
}
