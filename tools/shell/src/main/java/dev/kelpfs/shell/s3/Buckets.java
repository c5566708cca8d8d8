package dev.kelpfs.shell.s3;

import com.google.protobuf.ByteString;
import dev.kelpfs.filerclient.EntryEdits;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A filer's buckets, which are directories with their settings stored in extended attributes. Source:
 * docs/protocol/s3.md, Buckets on the filer.
 */
final class Buckets {
    static final String CREATOR = "s3-identity-id";
    static final String OWNER = "Seaweed-X-Amz-Owner";
    static final String VERSIONING = "Seaweed-X-Amz-Versioning";
    static final String LOCK = "Seaweed-X-Amz-Object-Lock-Enabled";
    private static final int PAGE_SIZE = 1000;

    private final FilerClient filer;
    private final String directory;

    private Buckets(FilerClient filer, String directory) {
        this.filer = filer;
        this.directory = directory;
    }

    static Buckets of(CommandRun run) throws ServerCallException, IOException {
        FilerClient filer = run.session().filer().client();
        return new Buckets(filer, filer.configuration().getDirBuckets());
    }

    FilerClient filer() {
        return filer;
    }

    /** Returns the parent directory of all buckets. */
    String directory() {
        return directory;
    }

    String path(String bucket) {
        return directory + "/" + bucket;
    }

    List<Entry> all() throws IOException {
        List<Entry> buckets = new ArrayList<>();
        String last = "";
        List<Entry> page;
        do {
            page = filer.list(directory, last, "", PAGE_SIZE);
            for (Entry entry : page) {
                last = entry.getName();
                if (entry.getIsDirectory() && !last.startsWith(".")) buckets.add(entry);
            }
        } while (page.size() == PAGE_SIZE);
        return buckets;
    }

    /** Returns the bucket given by {@code -name}. */
    Entry required(CommandRun run) throws CommandException, IOException {
        String name = name(run);
        return required(name, filer.find(path(name)));
    }

    private static String name(CommandRun run) throws CommandException {
        String name = run.required("name");
        if (name.contains("/") || name.startsWith("."))
            throw new CommandException("invalid bucket name \"" + name + "\"");
        return name;
    }

    private static Entry required(String name, Optional<Entry> found) throws CommandException {
        return found.filter(Entry::getIsDirectory)
                .orElseThrow(() -> new CommandException(
                        "bucket " + name + " not found; run s3.bucket.list to see the available buckets"));
    }

    /** An update to a bucket's settings. It may run more than once. */
    @FunctionalInterface
    interface Change {
        void apply(Entry.Builder bucket) throws CommandException;
    }

    /**
     * Atomically updates the bucket given by {@code -name}.
     *
     * @return the updated bucket
     */
    Entry change(CommandRun run, Change change) throws CommandException, IOException {
        String name = name(run);
        return new EntryEdits(filer).apply(path(name), entries -> {
            Entry old = required(name, entries.find(path(name)));
            Entry.Builder bucket = old.toBuilder();
            change.apply(bucket);
            if (!bucket.build().equals(old)) entries.put(path(name), bucket.build());
            return bucket.build();
        });
    }

    static String text(Entry bucket, String attribute) {
        return bucket.getExtendedOrDefault(attribute, ByteString.EMPTY).toStringUtf8();
    }
}
