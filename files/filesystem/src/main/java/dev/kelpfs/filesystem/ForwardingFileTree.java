package dev.kelpfs.filesystem;

import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.KeyRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Forwards all calls to another tree. Subclasses override the ones they need. */
public abstract class ForwardingFileTree implements FileTree {
    private final FileTree files;

    protected ForwardingFileTree(FileTree files) {
        this.files = files;
    }

    @Override
    public EntryPath buckets() {
        return files.buckets();
    }

    @Override
    public <T> T current(Callable<T> request) throws Exception {
        return files.current(request);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return files.find(path);
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        files.list(directory, range, visitor);
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        return files.change(paths, step);
    }

    @Override
    public <T> T changeObjects(Collection<EntryPath> paths, Step<T> step) throws IOException {
        return files.changeObjects(paths, step);
    }

    @Override
    public void rename(EntryPath from, EntryPath to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public <P, T> T write(
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        return files.write(path, content, spec, preparation, step);
    }

    @Override
    public WrittenContent store(EntryPath path, InputStream content, WriteSpec spec) throws IOException {
        return files.store(path, content, spec);
    }

    @Override
    public void discard(Collection<FileChunk> unused) throws IOException {
        files.discard(unused);
    }

    @Override
    public Entry fetch(EntryPath path, Entry entry) throws IOException {
        return files.fetch(path, entry);
    }

    @Override
    public InputStream open(List<FileChunk> chunks, long offset, long length) throws IOException {
        return files.open(chunks, offset, length);
    }

    @Override
    public ContentSource content(List<FileChunk> chunks, long bytes) {
        return files.content(chunks, bytes);
    }

    @Override
    public long latestChange() throws IOException {
        return files.latestChange();
    }

    @Override
    public void readChanges(long afterNanos, long untilNanos, Visitor visitor) throws IOException {
        files.readChanges(afterNanos, untilNanos, visitor);
    }

    @Override
    public void follow(long afterNanos, Follower follower) throws IOException {
        files.follow(afterNanos, follower);
    }

    @Override
    public void watch(EntryPath directory, Runnable action) {
        files.watch(directory, action);
    }

    @Override
    public void addCache(List<EntryPath> directories, Loader loader) {
        files.addCache(directories, loader);
    }

    @Override
    public void addBucketCache(Runnable clear) {
        files.addBucketCache(clear);
    }

    @Override
    public void refreshCaches() throws IOException {
        files.refreshCaches();
    }

    @Override
    public void rename(EntryPath from, EntryPath to, boolean replaces) throws IOException {
        files.rename(from, to, replaces);
    }

    @Override
    public Entry modify(EntryPath path, EntryModification.Builder change) throws IOException {
        return files.modify(path, change);
    }

    @Override
    public FileChunk storeChunk(EntryPath path, byte[] content, WriteSpec spec) throws IOException {
        return files.storeChunk(path, content, spec);
    }

    @Override
    public List<KeyRange> keys(Entry file, long offset, long length) throws IOException {
        return files.keys(file, offset, length);
    }
}
