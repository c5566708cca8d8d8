package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.filer.Entry;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** Selects files by name, size and age according to flags. */
final class FileFilter {
    static final List<Flag> FLAGS = List.of(
            Flag.text("include", "", "include only names that match this pattern, e.g. *.jpg"),
            Flag.text("exclude", "", "exclude names that match this pattern"),
            Flag.integer("minSize", -1, "minimum file size in bytes; -1 means no limit"),
            Flag.integer("maxSize", -1, "maximum file size in bytes; -1 means no limit"),
            Flag.integer("minAge", -1, "minimum seconds since the file was created; -1 means no limit"),
            Flag.integer("maxAge", -1, "maximum seconds since the file was created; -1 means no limit"),
            Flag.integer("minCacheAge", -1, "minimum seconds since the file was cached; -1 means no limit"));

    private final FlagValues flags;
    private final long nowSeconds;
    private final PathMatcher included;
    private final PathMatcher excluded;

    private FileFilter(FlagValues flags, long nowSeconds, PathMatcher included, PathMatcher excluded) {
        this.flags = flags;
        this.nowSeconds = nowSeconds;
        this.included = included;
        this.excluded = excluded;
    }

    static FileFilter of(CommandRun run) throws CommandException {
        return new FileFilter(
                run.flags(),
                run.admin().clock().instant().getEpochSecond(),
                pattern(run, "include", true),
                pattern(run, "exclude", false));
    }

    static PathMatcher pattern(CommandRun run, String flag, boolean defaultValue) throws CommandException {
        String text = run.flags().text(flag);
        try {
            return text.isEmpty()
                    ? path -> defaultValue
                    : FileSystems.getDefault().getPathMatcher("glob:" + text);
        } catch (PatternSyntaxException e) {
            throw new CommandException("-" + flag + " is not a valid glob pattern (e.g. *.jpg): " + e.getMessage());
        }
    }

    boolean matches(Entry file) {
        Path name = Path.of(file.getName());
        long size = EntryContent.size(file);
        long age = nowSeconds - file.getAttributes().getCrtime();
        long fetched = file.getRemoteEntry().getLastLocalSyncTsNs() / EpochNanos.PER_SECOND;
        long cacheAge = fetched == 0 ? age : nowSeconds - fetched;
        return matches(name)
                && isAtLeast(size, "minSize")
                && isAtMost(size, "maxSize")
                && isAtLeast(age, "minAge")
                && isAtMost(age, "maxAge")
                && isAtLeast(cacheAge, "minCacheAge");
    }

    /** Returns whether the file name in a path passes the include and exclude patterns. */
    boolean matchesName(String path) {
        return matches(Path.of(path.substring(path.lastIndexOf('/') + 1)));
    }

    private boolean matches(Path name) {
        return included.matches(name) && !excluded.matches(name);
    }

    private boolean isAtLeast(long value, String flag) {
        return flags.integer(flag) < 0 || value >= flags.integer(flag);
    }

    private boolean isAtMost(long value, String flag) {
        return flags.integer(flag) < 0 || value <= flags.integer(flag);
    }
}
