package dev.kelpfs.cli.command;

import java.nio.file.FileSystems;
import java.nio.file.PathMatcher;
import java.util.regex.PatternSyntaxException;

/** Parses a flag whose value is a file name pattern. */
public final class GlobFlag {
    private GlobFlag() {}

    /** Parses the value of a flag. An empty value matches every file name. */
    public static PathMatcher of(String flag, String pattern) throws InvalidArgumentsException {
        try {
            return FileSystems.getDefault().getPathMatcher("glob:" + (pattern.isEmpty() ? "*" : pattern));
        } catch (PatternSyntaxException e) {
            throw new InvalidArgumentsException("-" + flag + " is not a valid glob such as *.jpg: " + e.getMessage());
        }
    }
}
