package dev.kelpfs.shell.collection;

import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import java.util.function.Predicate;

/** Refuses names of collections that do not exist: a misspelt name would select no volume, and the command would do nothing. */
public final class KnownCollections {
    private KnownCollections() {}

    /**
     * Asks the master whether a collection is selected.
     *
     * @param given what the user typed, for the message
     * @throws CommandException if no collection matches
     */
    public static void requireMatch(CommandRun run, String given, Predicate<String> matches) throws CommandException, ServerCallException {
        if (CollectionListCommand.names(run.session().masters()).stream().anyMatch(matches)) return;
        throw new CommandException("collection " + given + " not found; run collection.list to see the available collections");
    }
}
