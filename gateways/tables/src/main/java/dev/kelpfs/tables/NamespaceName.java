package dev.kelpfs.tables;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.tables.TableException.Reason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A namespace in a table bucket. Immutable.
 *
 * @param levels the names from the outermost namespace inwards; none for the bucket's top level
 */
public record NamespaceName(String bucket, List<String> levels) {
    /** Excludes what is special in paths and policies, and the names that buckets reserve. */
    private static final Pattern VALID = Pattern.compile("(?!\\.|.*\\.versions$)[^/*?$%\\p{Cntrl}]+");

    public NamespaceName {
        levels = List.copyOf(levels);
    }

    /** Parses levels that are joined by dots. */
    public static NamespaceName parse(String bucket, String joined) {
        return new NamespaceName(bucket, joined.isEmpty() ? List.of() : List.of(joined.split("\\.", -1)));
    }

    public TableName table(String name) {
        return new TableName(this, name);
    }

    /** Returns the enclosing namespace, or this one, that has the given number of levels. */
    NamespaceName truncated(int depth) {
        return new NamespaceName(bucket, levels.subList(0, depth));
    }

    boolean isBelow(NamespaceName other) {
        return levels.size() > other.levels.size()
                && truncated(other.levels.size()).equals(other);
    }

    boolean isValid() {
        return isValidName(toString()) && levels.stream().noneMatch(level -> level.isEmpty() || level.contains("."));
    }

    void requireValid() {
        if (!isValid()) throw invalid(levels.toString(), " A level of a namespace cannot be empty or contain a dot.");
    }

    static boolean isValidName(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length <= EntryPath.MAX_NAME_BYTES
                && VALID.matcher(name).matches();
    }

    static TableException invalid(String name, String detail) {
        return Reason.INVALID.failure("Invalid name " + name + ": expected 1 to " + EntryPath.MAX_NAME_BYTES
                + " bytes without / * ? $ % or control characters, a leading dot or the suffix .versions." + detail);
    }

    TableException notFound() {
        return Reason.NO_NAMESPACE.failure("Namespace does not exist: " + this);
    }

    /** Returns the levels joined by dots, which is also the name of the namespace's directory. */
    @Override
    public String toString() {
        return String.join(".", levels);
    }
}
