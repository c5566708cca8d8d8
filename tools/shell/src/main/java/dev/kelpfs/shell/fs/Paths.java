package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Parses the path arguments of a command. */
final class Paths {
    private static final String VERSIONS = ".versions";

    private Paths() {}

    /** Returns the single path argument, or the current directory if there is none. */
    static String oneOrCurrent(CommandRun run) throws CommandException {
        if (run.arguments().size() > 1)
            throw new CommandException("expected one path, got " + String.join(" ", run.arguments()));
        return run.arguments().isEmpty()
                ? run.session().cwd().directory()
                : resolve(run, run.arguments().getFirst());
    }

    /** Returns the single path argument. */
    static String one(CommandRun run) throws CommandException {
        if (run.arguments().size() != 1)
            throw new CommandException(
                    "expected one path, got " + run.arguments().size());
        return resolve(run, run.arguments().getFirst());
    }

    static String resolve(CommandRun run, String path) throws CommandException {
        if (path.startsWith("http://") || path.startsWith("https://")) {
            throw new CommandException("expected a path such as /pictures, got the URL " + path);
        }
        return run.session().cwd().resolve(path);
    }

    /** Returns the entry at a path. */
    static Entry entry(CommandRun run, String path) throws CommandException, IOException {
        FilerClient filer = run.filer();
        Optional<Entry> found = filer.find(path);
        if (found.isPresent()) return found.get();
        throw missing(filer, path);
    }

    /**
     * Returns the error for a missing entry. Versioned objects get a specific message: they have no entry at their
     * path, although gateways and the filer serve their latest version there.
     */
    static CommandException missing(FilerClient filer, String path) throws IOException {
        boolean hasVersions = filer.find(path + VERSIONS).isPresent();
        return new CommandException(
                hasVersions
                        ? path + " is a versioned object and can only be modified through S3"
                        : path + " not found");
    }
}
