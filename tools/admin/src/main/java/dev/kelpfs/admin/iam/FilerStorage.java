package dev.kelpfs.admin.iam;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.EntryEdits;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.stored.IamStorage;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The IAM records behind a filer client. A transaction locks all of {@code /etc/iam}, so checks across records, such as
 * the uniqueness of access keys, still hold at the commit. Thread-safe.
 */
record FilerStorage(FilerClient filer) implements IamStorage {
    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return filer.find(path.toString());
    }

    @Override
    public void list(EntryPath directory, Consumer<Entry> each) throws IOException {
        new EntryWalk(filer).children(directory.toString(), "", (_, entry) -> each.accept(entry));
    }

    @Override
    public String text(Entry file) throws IOException {
        try (InputStream in = filer.data().open(file)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Override
    public <T> T change(Edit<T> edit) throws IOException {
        return new EntryEdits(filer)
                .apply(
                        "/etc/iam",
                        entries -> edit.run(new Entries() {
                            @Override
                            public Optional<Entry> find(EntryPath path) throws IOException {
                                return entries.find(path.toString());
                            }

                            @Override
                            public void set(EntryPath path, Optional<Entry> file) throws IOException {
                                if (file.isPresent()) entries.put(path.toString(), file.get());
                                else entries.delete(path.toString());
                            }
                        }));
    }
}
