package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.storage.files.VolumeName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file names of one erasure-coded volume in one data directory. A file being written has the suffix {@code .tmp}.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 *
 * @param index the directory for index files; defaults to the data directory
 */
public record EcFiles(VolumeName name, Path data, Path index) {
    static final String STAGED = ".tmp";
    private static final Pattern SHARD = Pattern.compile("\\.ec([0-9]{2})");

    /** Returns the path of a shard. */
    public Path shard(int number) {
        return data.resolve(name + (number < 10 ? ".ec0" : ".ec") + number);
    }

    /** Returns the path of the sorted index next to the shards, where servers look first. */
    public Path ecx() {
        return data.resolve(name + ".ecx");
    }

    /** Returns the path of the journal of keys deleted since encoding. */
    public Path ecj() {
        return data.resolve(name + ".ecj");
    }

    /** Returns the path of the shard checksums. */
    public Path ecsum() {
        return data.resolve(name + ".ecsum");
    }

    /** Returns the path of the volume info file, which is shared with a regular volume of the same name. */
    public Path vif() {
        return data.resolve(name + ".vif");
    }

    /** Returns the possible index paths, in order of preference. */
    List<Path> indexes() {
        return data.equals(index) ? List.of(ecx()) : List.of(ecx(), index.resolve(name + ".ecx"));
    }

    /** Returns the possible journal paths. The first path is the active journal. */
    List<Path> journals() {
        return data.equals(index) ? List.of(ecj()) : List.of(ecj(), index.resolve(name + ".ecj"));
    }

    static Path staged(Path path) {
        return path.resolveSibling(path.getFileName() + STAGED);
    }

    /** Parses the shard number from a suffix such as {@code .ec07}, or returns empty if it is not a shard suffix. */
    static Optional<Integer> shardNumber(String suffix) {
        Matcher shard = SHARD.matcher(suffix);
        if (!shard.matches()) return Optional.empty();
        int number = Integer.parseInt(shard.group(1));
        return number < ShardRatio.MAX_SHARDS ? Optional.of(number) : Optional.empty();
    }
}
