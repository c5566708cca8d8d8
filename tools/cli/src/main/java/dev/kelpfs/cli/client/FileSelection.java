package dev.kelpfs.cli.client;

import dev.kelpfs.cli.command.GlobFlag;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;

/** Selects files under a directory. */
final class FileSelection {
    private FileSelection() {}

    /**
     * Returns everything except directories, sorted by path. Symlinks to directories are listed but not followed, so
     * that a caller that accepts only regular files can report them.
     *
     * @param include glob for file names; empty for all
     */
    static List<Path> below(Path directory, String include) throws IOException, InvalidArgumentsException {
        if (!Files.isDirectory(directory)) throw new IOException("-dir=" + directory + " is not a directory");
        PathMatcher namePattern = GlobFlag.of("include", include);
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                    .filter(file -> namePattern.matches(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }
}
