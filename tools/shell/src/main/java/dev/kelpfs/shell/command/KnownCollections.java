package dev.kelpfs.shell.command;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.WildcardPattern;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Rejects unknown collection names; a typo would otherwise select no volumes and make the command silently do nothing.
 */
public final class KnownCollections {
    private KnownCollections() {}

    /**
     * Checks with the master that at least one collection matches.
     *
     * @param given the user's input, for the error message
     * @throws CommandException if no collection matches
     */
    public static void requireMatch(CommandRun run, String given, Predicate<String> matches)
            throws CommandException, ServerCallException {
        if (run.admin().masters().collections().stream().anyMatch(matches)) return;
        throw new CommandException(
                "collection " + given + " not found; run collection.list to see the available collections");
    }

    /**
     * Returns whether a collection matches a pattern.
     *
     * @param pattern empty for all collections; {@code _default} for the unnamed collection
     */
    public static boolean matches(String pattern, String collection) {
        if (pattern.isEmpty()) return true;
        return pattern.equals("_default") ? collection.isEmpty() : new WildcardPattern(pattern).matches(collection);
    }

    /**
     * Returns a filter for the one collection that {@code -collection} names, which must exist.
     *
     * @param all the value that selects every collection
     */
    public static Predicate<CollectionName> selected(CommandRun run, String all)
            throws CommandException, ServerCallException {
        String given = run.flags().text("collection");
        if (given.equals(all)) return _ -> true;
        String name = given.equals("_default") ? "" : given;
        requireMatch(run, given, name::equals);
        return collection -> collection.text().equals(name);
    }

    /** Returns a filter that accepts collection names in which the regular expression finds a match. */
    public static Predicate<String> matching(String expression) throws CommandException {
        if (expression.isEmpty() || expression.equals("_default")) return String::isEmpty;
        try {
            return Pattern.compile(expression).asPredicate();
        } catch (PatternSyntaxException e) {
            throw new CommandException("-collection is not a valid regular expression: " + e.getMessage());
        }
    }
}
