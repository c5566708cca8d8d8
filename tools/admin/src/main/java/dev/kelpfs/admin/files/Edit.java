package dev.kelpfs.admin.files;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.ToolFiles;
import java.io.IOException;
import java.util.List;

/** A read-modify-write of a command, which may reject what it reads. It may run more than once. */
@FunctionalInterface
public interface Edit<T> {
    T run(Changes changes) throws CommandException, IOException;

    /**
     * Applies an edit atomically.
     *
     * @param locked the path that no other client can change during the edit, including everything below it
     * @throws CommandException if the edit throws it, in which case nothing was changed
     */
    static <T> T apply(FilerClient filer, EntryPath locked, Edit<T> edit) throws CommandException, IOException {
        try {
            return new ToolFiles(filer).change(List.of(locked), changes -> {
                try {
                    return edit.run(changes);
                } catch (CommandException e) {
                    throw new IOException(e);
                }
            });
        } catch (IOException e) {
            if (e.getCause() instanceof CommandException rejected) throw rejected;
            throw e;
        }
    }
}
