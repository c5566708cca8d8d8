package dev.kelpfs.volume.file;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Removes local directory names from storage engine error messages before they are sent to clients. Thread-safe. */
final class RedactedErrors {
    private static final String NAME_CHARACTER = "[\\p{Alnum}._/-]";

    private final Pattern paths;

    /**
     * Creates a redactor.
     *
     * @param directories the data and index directories
     */
    RedactedErrors(Collection<Path> directories) {
        // Match the longest paths first, because one directory may contain another.
        String names = directories.stream()
                .map(Path::toString)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        paths = Pattern.compile("(?<!" + NAME_CHARACTER + ")(?:" + names + ")(/|(?!" + NAME_CHARACTER + "))");
    }

    String of(@Nullable String reason) {
        return paths.matcher(String.valueOf(reason))
                .replaceAll(found -> found.group(1).isEmpty() ? "its directory" : "");
    }
}
