package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/**
 * The entries selected by a path argument: the contents of a directory, or the entries in the parent directory whose
 * names start with the last path segment.
 *
 * @param prefix empty for all entries in the directory
 */
record Selection(String directory, String prefix) {
    /**
     * Resolves a path argument.
     *
     * @throws CommandException if the path is neither a directory nor a prefix of any name
     */
    static Selection of(FilerClient filer, String path) throws CommandException, IOException {
        if (isDirectory(filer, path)) return new Selection(path, "");
        Selection selection =
                new Selection(EntryName.of(path).directory(), EntryName.of(path).name());
        if (filer.list(selection.directory, "", selection.prefix, 1).isEmpty()) {
            throw new CommandException("no entries match " + path);
        }
        return selection;
    }

    static boolean isDirectory(FilerClient filer, String path) throws IOException {
        return path.equals("/") || filer.find(path).map(Entry::getIsDirectory).orElse(false);
    }
}
