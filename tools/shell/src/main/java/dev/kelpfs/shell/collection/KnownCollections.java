package dev.kelpfs.shell.collection;

import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import java.util.function.Predicate;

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
        if (CollectionListCommand.names(run.session().masters()).stream().anyMatch(matches)) return;
        throw new CommandException(
                "collection " + given + " not found; run collection.list to see the available collections");
    }
}
