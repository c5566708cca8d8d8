package dev.kelpfs.shell.fs;

import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** The paths that a command was given. */
final class Paths {
    private static final String VERSIONS = ".versions";

    private Paths() {}

    /** The only argument, or the current directory if there is none. */
    static String oneOrCurrent(CommandRun run) throws CommandException {
        if (run.arguments().size() > 1) throw new CommandException("expected one path, got " + String.join(" ", run.arguments()));
        return run.arguments().isEmpty() ? run.session().filer().directory() : resolve(run, run.arguments().getFirst());
    }

    /** The only argument. */
    static String one(CommandRun run) throws CommandException {
        if (run.arguments().size() != 1) throw new CommandException("expected one path, got " + run.arguments().size());
        return resolve(run, run.arguments().getFirst());
    }

    static String resolve(CommandRun run, String path) throws CommandException {
        if (path.startsWith("http://") || path.startsWith("https://")) {
            throw new CommandException("expected a path such as /pictures, got the URL " + path);
        }
        return run.session().filer().resolve(path);
    }

    /** The entry at a path. */
    static Entry entry(CommandRun run, String path) throws CommandException, ServerCallException, IOException {
        FilerClient filer = run.session().filer().client();
        Optional<Entry> found = filer.find(path);
        if (found.isPresent()) return found.get();
        throw missing(filer, path);
    }

    /** Says that there is no entry at a path. An object with versions has none, though gateways and the filer give its latest one. */
    static CommandException missing(FilerClient filer, String path) throws IOException {
        boolean hasVersions = filer.find(path + VERSIONS).isPresent();
        return new CommandException(hasVersions ? path + " is a versioned object and can only be modified through S3" : path + " not found");
    }
}
