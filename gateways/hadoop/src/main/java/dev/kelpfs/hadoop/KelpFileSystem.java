package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.LeaseRecoverable;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathFilter;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.impl.AbstractFSBuilderImpl;
import org.apache.hadoop.fs.impl.OpenFileParameters;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;
import org.apache.hadoop.util.functional.RemoteIterators;
import org.jspecify.annotations.Nullable;

/**
 * The {@code seaweedfs://host:port/} file system, where the port is the filer's HTTP port. Behaves like HDFS;
 * docs/hadoop.md lists the differences and the guarantees beyond Hadoop's specification.
 *
 * <p>Thread-safe once {@link #initialize} has returned. Cheap to create, because all instances share their connections.
 */
public class KelpFileSystem extends AttributeFileSystem implements LeaseRecoverable {
    private static final int PAGE_SIZE = 1000;

    @Override
    public FSDataInputStream open(Path path, int bufferSize) throws IOException {
        return open(path, ReadPolicy.ADAPTIVE);
    }

    @Override
    protected CompletableFuture<FSDataInputStream> openFileWithOptions(Path path, OpenFileParameters parameters)
            throws IOException {
        AbstractFSBuilderImpl.rejectUnknownMandatoryKeys(
                parameters.getMandatoryKeys(),
                Options.OpenFileOptions.FS_OPTION_OPENFILE_STANDARD_OPTIONS,
                "for " + path);
        ReadPolicy policy =
                ReadPolicy.of(parameters.getOptions().get(Options.OpenFileOptions.FS_OPTION_OPENFILE_READ_POLICY, ""));
        CompletableFuture<FSDataInputStream> opened = new CompletableFuture<>();
        try {
            opened.complete(open(path, policy));
        } catch (IOException e) {
            opened.completeExceptionally(e);
        }
        return opened;
    }

    private FSDataInputStream open(Path path, ReadPolicy policy) throws IOException {
        statistics.incrementReadOps(1);
        Entry file = filer().readable(text(path), FileEdits.requireFile(entry(path), path));
        return new FSDataInputStream(new KelpInputStream(
                new OpenedFile(filer(), text(path), file), policy, StreamStatistics.ofReads(statistics)));
    }

    @Override
    public FSDataOutputStream create(
            Path path,
            FsPermission permission,
            boolean overwrite,
            int bufferSize,
            short replication,
            long blockSize,
            @Nullable Progressable progress)
            throws IOException {
        return create(path, permission, overwrite, false);
    }

    @Override
    public FSDataOutputStream createNonRecursive(
            Path path,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int bufferSize,
            short replication,
            long blockSize,
            @Nullable Progressable progress)
            throws IOException {
        if (flags.contains(CreateFlag.APPEND)) return append(path, bufferSize, progress);
        return create(path, permission, flags.contains(CreateFlag.OVERWRITE), true);
    }

    private FSDataOutputStream create(Path path, FsPermission permission, boolean overwrite, boolean needsDirectory)
            throws IOException {
        statistics.incrementWriteOps(1);
        String text = text(path);
        if (text.equals("/")) throw new FileAlreadyExistsException(path + " is a directory");
        ByteString writer = filer().newWriter();
        Entry file = created(text, false, permission);
        EntryOutcome outcome = filer().create(text, EntryAttributes.openedBy(writer, file), !overwrite, needsDirectory);
        require(outcome, path);
        return new FSDataOutputStream(
                new KelpOutputStream(filer(), text, writer, 0, StreamStatistics.ofWrites(statistics)), null);
    }

    @Override
    public FSDataOutputStream append(Path path, int bufferSize, @Nullable Progressable progress) throws IOException {
        statistics.incrementWriteOps(1);
        ByteString writer = filer().newWriter();
        long length = EntryContent.size(filer().edits().append(text(path), writer));
        return new FSDataOutputStream(
                new KelpOutputStream(filer(), text(path), writer, length, StreamStatistics.ofWrites(statistics)),
                null,
                length);
    }

    /**
     * Renames an entry, moving it into {@code to} if that is a directory, as HDFS does.
     *
     * @return false if {@code from} does not exist, the new path is a file, or its parent does not exist
     * @throws IOException on any other failure
     */
    @Override
    public boolean rename(Path from, Path to) throws IOException {
        statistics.incrementWriteOps(1);
        String source = text(from);
        String target = text(to);
        if (source.equals("/")) return false;
        if (source.equals(target))
            return find(from).filter(entry -> !EntryMode.isDirectory(entry)).isPresent();
        Optional<EntryOutcome> direct =
                target.equals("/") ? Optional.empty() : Optional.of(filer().rename(source, target, false));
        if (direct.isPresent() && direct.get().getRefusal() != EntryRefusal.ENTRY_EXISTS)
            return isDone(direct.get(), source, target);
        if (find(to).filter(EntryMode::isDirectory).isEmpty()) return false;
        String inside = (target.equals("/") ? "" : target) + "/" + nameOf(source);
        return !inside.equals(source) && isDone(filer().rename(source, inside, false), source, inside);
    }

    private static boolean isDone(EntryOutcome outcome, String from, String to) throws IOException {
        return switch (outcome.getRefusal()) {
            case ENTRY_ACCEPTED -> true;
            case ENTRY_NOT_FOUND, ENTRY_EXISTS, ENTRY_IS_FILE, ENTRY_IS_DIRECTORY, ENTRY_NOT_EMPTY -> false;
            case ENTRY_HAS_OTHER_WRITER,
                    ENTRY_REFUSED,
                    ENTRY_NAME_TOO_LONG,
                    ENTRY_READ_ONLY,
                    ENTRY_WRITE_ONCE,
                    ENTRY_BUSY,
                    UNRECOGNIZED -> {
                if (to.startsWith(from + "/")) yield false;
                throw new IOException("cannot rename " + from + " to " + to + ": " + outcome.getReason());
            }
        };
    }

    /**
     * Renames atomically. With OVERWRITE, a file or empty directory at the new path is replaced; otherwise the new path
     * must not exist.
     */
    @Override
    @SuppressWarnings("deprecation")
    public void rename(Path from, Path to, Options.Rename... options) throws IOException {
        statistics.incrementWriteOps(1);
        if (text(from).equals(text(to))) throw renamedToItself(from);
        boolean replaces = List.of(options).contains(Options.Rename.OVERWRITE);
        EntryOutcome outcome = filer().rename(text(from), text(to), replaces);
        require(outcome, outcome.getRefusal() == EntryRefusal.ENTRY_NOT_FOUND ? from : to);
    }

    private IOException renamedToItself(Path path) throws IOException {
        entry(path);
        return new FileAlreadyExistsException("cannot rename " + path + " to itself");
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        statistics.incrementWriteOps(1);
        String text = text(path);
        if (!text.equals("/")) return filer().delete(text, recursive);
        FileStatus[] contents = listStatus(path);
        if (contents.length > 0 && !recursive) throw new PathIsNotEmptyDirectoryException(path.toString());
        // As on HDFS, the root cannot be deleted.
        return false;
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        List<FileStatus> all = new ArrayList<>();
        DirectoryEntries page = listStatusBatch(path, null);
        all.addAll(List.of(page.getEntries()));
        while (page.hasMore()) {
            page = listStatusBatch(path, page.getToken());
            all.addAll(List.of(page.getEntries()));
        }
        return all.toArray(new FileStatus[0]);
    }

    /**
     * Returns one page of a directory listing.
     *
     * @param token the UTF-8 name of the previous page's last entry, or null for the first page
     */
    @Override
    protected DirectoryEntries listStatusBatch(Path path, byte @Nullable [] token) throws IOException {
        statistics.incrementReadOps(1);
        String after = token == null ? "" : ByteString.copyFrom(token).toStringUtf8();
        List<Entry> entries = filer().list(text(path), after, PAGE_SIZE);
        Path directory = makeQualified(path);
        if (entries.isEmpty() && token == null) {
            Entry itself = entry(path);
            FileStatus[] alone =
                    EntryMode.isDirectory(itself) ? new FileStatus[0] : new FileStatus[] {status(itself, directory)};
            return new DirectoryEntries(alone, new byte[0], false);
        }
        FileStatus[] page = new FileStatus[entries.size()];
        for (int i = 0; i < page.length; i++) {
            Entry entry = entries.get(i);
            // If a name contains a colon, Path(String) would parse the part before it as a scheme.
            page[i] = status(entry, new Path(directory, new Path(null, null, entry.getName())));
        }
        byte[] last = entries.isEmpty()
                ? new byte[0]
                : entries.get(page.length - 1).getNameBytes().toByteArray();
        return new DirectoryEntries(page, last, page.length == PAGE_SIZE);
    }

    @Override
    protected RemoteIterator<LocatedFileStatus> listLocatedStatus(Path path, PathFilter filter) throws IOException {
        RemoteIterator<FileStatus> filtered = RemoteIterators.filteringRemoteIterator(
                listStatusIterator(path), status -> filter.accept(status.getPath()));
        return RemoteIterators.mappingRemoteIterator(
                filtered, status -> new EntryStatus.Located(status, getFileBlockLocations(status, 0, status.getLen())));
    }

    @Override
    public boolean mkdirs(Path path, FsPermission permission) throws IOException {
        statistics.incrementWriteOps(1);
        String text = text(path);
        if (text.equals("/")) return true;
        Entry directory = created(text, true, permission);
        EntryOutcome outcome = filer().create(text, directory, true, false);
        boolean alreadyExists =
                outcome.getRefusal() == EntryRefusal.ENTRY_EXISTS && EntryMode.isDirectory(outcome.getEntry());
        if (!alreadyExists) require(outcome, path);
        return true;
    }

    /**
     * Truncates a file atomically.
     *
     * @return true, because the file can be written to immediately
     */
    @Override
    public boolean truncate(Path path, long length) throws IOException {
        statistics.incrementWriteOps(1);
        filer().edits().truncate(text(path), length);
        return true;
    }

    /**
     * Moves the content of closed files to the end of the target and deletes them, atomically and without copying data.
     */
    @Override
    public void concat(Path target, Path[] sources) throws IOException {
        statistics.incrementWriteOps(1);
        List<String> texts = new ArrayList<>();
        for (Path source : sources) texts.add(text(source));
        filer().concat(text(target), texts);
    }

    /**
     * Returns a content checksum that is independent of the storage layout and therefore comparable with an HDFS
     * checksum. It is computed by reading the whole content, and only if {@code dfs.checksum.combine.mode} is
     * {@code COMPOSITE_CRC}, since HDFS uses a different checksum otherwise.
     *
     * @param length the number of leading bytes to include
     * @return null in any other mode
     */
    @Override
    public @Nullable FileChecksum getFileChecksum(Path path, long length) throws IOException {
        if (!hasChecksums()) return null;
        try (FSDataInputStream in = open(path, ReadPolicy.SEQUENTIAL)) {
            return ContentChecksum.of(in, length);
        }
    }

    /**
     * Force-closes a file whose writer has died or stalled. That writer's next flush fails, so the length no longer
     * changes.
     *
     * @return true, because the file is closed immediately
     */
    @Override
    public boolean recoverLease(Path path) throws IOException {
        edit(
                path,
                current -> FileEdits.requireFile(current, path).toBuilder()
                        .removeExtended(EntryAttributes.WRITER_KEY)
                        .build());
        return true;
    }

    @Override
    public boolean isFileClosed(Path path) throws IOException {
        return !FileEdits.requireFile(entry(path), path).containsExtended(EntryAttributes.WRITER_KEY);
    }
}
