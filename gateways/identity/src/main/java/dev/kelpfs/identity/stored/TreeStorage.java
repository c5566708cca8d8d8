package dev.kelpfs.identity.stored;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.StoredContent;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The IAM records in a gateway's file tree. Thread-safe. */
record TreeStorage(FileTree files) implements IamStorage {
    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return files.find(path);
    }

    @Override
    public void list(EntryPath directory, Consumer<Entry> each) throws IOException {
        files.list(directory, NameRange.ALL, entry -> {
            each.accept(entry);
            return true;
        });
    }

    @Override
    public String text(Entry file) throws IOException {
        try (var content = StoredContent.of(files, file)) {
            return new String(content.readAll(), StandardCharsets.UTF_8);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while reading /etc/iam");
        }
    }

    @Override
    public <T> T change(Edit<T> edit) throws IOException {
        return files.change(
                List.of(),
                changes -> edit.run(new Entries() {
                    @Override
                    public Optional<Entry> find(EntryPath path) throws IOException {
                        return changes.find(path);
                    }

                    @Override
                    public void set(EntryPath path, Optional<Entry> file) throws IOException {
                        if (file.isPresent()) changes.put(path, file.get());
                        else changes.delete(path);
                    }
                }));
    }
}
