package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.fs.FileApi.Created;
import dev.kelpfs.fs.FilerFiles.Creation;
import dev.kelpfs.fs.ModifiedEntry;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.hadoop.fs.CompositeCrcFileChecksum;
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
import org.apache.hadoop.util.DataChecksum;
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
    /** Bytes per CRC, which HDFS includes in the checksum's algorithm name. It does not affect the checksum value. */
    private static final int BYTES_PER_CRC = 512;

    @Override
    public FSDataInputStream open(Path path, int bufferSize) throws IOException {
        return open(path, "adaptive");
    }

    @Override
    protected CompletableFuture<FSDataInputStream> openFileWithOptions(Path path, OpenFileParameters parameters)
            throws IOException {
        AbstractFSBuilderImpl.rejectUnknownMandatoryKeys(
                parameters.getMandatoryKeys(),
                Options.OpenFileOptions.FS_OPTION_OPENFILE_STANDARD_OPTIONS,
                "for " + path);
        String policy = parameters.getOptions().get(Options.OpenFileOptions.FS_OPTION_OPENFILE_READ_POLICY, "");
        CompletableFuture<FSDataInputStream> opened = new CompletableFuture<>();
        try {
            opened.complete(open(path, policy));
        } catch (IOException e) {
            opened.completeExceptionally(e);
        }
        return opened;
    }

    private FSDataInputStream open(Path path, String policy) throws IOException {
        statistics.incrementReadOps(1);
        EntryPath at = entryPath(path);
        Entry file = filer().readable(at, filer().file(at));
        return new FSDataInputStream(
                new KelpInputStream(filer(), at, file, policy, StreamStatistics.ofReads(statistics)));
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
        ByteString writer = filer().newWriter();
        Set<Creation> options = EnumSet.noneOf(Creation.class);
        if (overwrite) options.add(Creation.REPLACE);
        if (!needsDirectory) options.add(Creation.PARENTS);
        Entry.Builder entry = EntryAttributes.openedBy(writer, created(false, permission)).toBuilder();
        // A new inode tells the readers of a replaced file that it is gone.
        entry.getAttributesBuilder().setInode(writer.asReadOnlyByteBuffer().getLong());
        Created file = createEntry(path, entry.build(), options);
        if (!file.isNew()) throw new FileAlreadyExistsException(path + " already exists");
        return stream(path, file.entry(), writer);
    }

    private Created createEntry(Path path, Entry entry, Set<Creation> options) throws IOException {
        statistics.incrementWriteOps(1);
        try {
            return filer().create(entryPath(path), entry, options);
        } catch (FilerException e) {
            throw Filer.translate(e, path);
        }
    }

    private FSDataOutputStream stream(Path path, Entry file, ByteString writer) throws IOException {
        return new FSDataOutputStream(
                new KelpOutputStream(filer(), entryPath(path), file, writer, StreamStatistics.ofWrites(statistics)),
                null,
                EntryContent.size(file));
    }

    @Override
    public FSDataOutputStream append(Path path, int bufferSize, @Nullable Progressable progress) throws IOException {
        filer().chunked(entryPath(path), filer().file(entryPath(path)));
        // This fences off any other writer.
        ByteString writer = filer().newWriter();
        return stream(
                path,
                edit(path, current -> EntryAttributes.openedBy(writer, Filer.requireFile(current, path))),
                writer);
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
        EntryPath source = entryPath(from);
        EntryPath target = entryPath(to);
        if (source.isRoot() || target.isBelow(source)) return false;
        if (source.equals(target))
            return find(from).filter(entry -> !EntryMode.isDirectory(entry)).isPresent();
        if (!target.isRoot() && tryRename(source, target)) return true;
        EntryPath inside = target.child(source.name());
        return !inside.equals(source)
                && find(to).filter(EntryMode::isDirectory).isPresent()
                && tryRename(source, inside);
    }

    private boolean tryRename(EntryPath from, EntryPath to) throws IOException {
        try {
            filer().rename(from, to, false);
            return true;
        } catch (FilerException e) {
            return switch (e.reason()) {
                case NOT_FOUND, ALREADY_EXISTS, IS_FILE, IS_DIRECTORY, NOT_EMPTY -> false;
                default -> throw e;
            };
        }
    }

    /**
     * Renames atomically. With OVERWRITE, a file or empty directory at the new path is replaced; otherwise the new path
     * must not exist.
     */
    @Override
    @SuppressWarnings("deprecation")
    public void rename(Path from, Path to, Options.Rename... options) throws IOException {
        statistics.incrementWriteOps(1);
        if (entryPath(from).equals(entryPath(to))) throw renamedToItself(from);
        try {
            filer().rename(entryPath(from), entryPath(to), List.of(options).contains(Options.Rename.OVERWRITE));
        } catch (FilerException e) {
            throw Filer.translate(e, e.reason() == Reason.NOT_FOUND ? from : to);
        }
    }

    private IOException renamedToItself(Path path) throws IOException {
        entry(path);
        return new FileAlreadyExistsException("cannot rename " + path + " to itself");
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        statistics.incrementWriteOps(1);
        try {
            if (!entryPath(path).isRoot()) return filer().delete(entryPath(path), recursive);
        } catch (FilerException e) {
            throw Filer.translate(e, path);
        }
        if (!recursive && filer().list(EntryPath.ROOT).hasNext())
            throw new PathIsNotEmptyDirectoryException(path.toString());
        // As on HDFS, the root cannot be deleted.
        return false;
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        return RemoteIterators.toList(listStatusIterator(path)).toArray(new FileStatus[0]);
    }

    /** Lists a directory one page at a time, or returns the status of a file. */
    @Override
    public RemoteIterator<FileStatus> listStatusIterator(Path path) throws IOException {
        statistics.incrementReadOps(1);
        Path directory = makeQualified(path);
        Listing entries = filer().list(entryPath(path));
        if (!entries.hasNext()) {
            Entry itself = entry(path);
            if (!EntryMode.isDirectory(itself))
                return RemoteIterators.remoteIteratorFromSingleton(status(itself, directory));
        }
        return new RemoteIterator<>() {
            @Override
            public boolean hasNext() throws IOException {
                return entries.hasNext();
            }

            @Override
            public FileStatus next() throws IOException {
                Entry entry = entries.next();
                // If a name contains a colon, Path(String) would parse the part before it as a scheme.
                return status(entry, new Path(directory, new Path(null, null, entry.getName())));
            }
        };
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
        Created directory = createEntry(path, created(true, permission), Set.of(Creation.PARENTS));
        if (!EntryMode.isDirectory(directory.entry())) throw new FileAlreadyExistsException(path + " is a file");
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
        EntryPath at = entryPath(path);
        Entry file = filer().readable(at, filer().file(at));
        long size = EntryContent.size(file);
        if (length < 0 || length > size)
            throw new IOException("cannot truncate " + path + " (" + size + " bytes) to " + length + " bytes");
        filer().modify(
                        at,
                        EntryModification.newBuilder()
                                .setInode(file.getAttributes().getInode())
                                .setCutTo(length)
                                .setModifiedNs(filer().now())
                                .addRemovedExtended(ModifiedEntry.WRITER_KEY)
                                .setComplete(true));
        return true;
    }

    /**
     * Moves the content of closed files to the end of the target and deletes them, atomically and without copying data.
     */
    @Override
    public void concat(Path target, Path[] sources) throws IOException {
        statistics.incrementWriteOps(1);
        List<EntryPath> parts = new ArrayList<>();
        for (Path source : sources) parts.add(entryPath(source));
        Concatenation.run(filer(), entryPath(target), parts);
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
        try (CheckedInputStream in = new CheckedInputStream(open(path, "sequential"), new CRC32C())) {
            // Skipping reads all the bytes, or those up to the end of the file.
            long unused = in.skip(length);
            return new CompositeCrcFileChecksum(
                    (int) in.getChecksum().getValue(), DataChecksum.Type.CRC32C, BYTES_PER_CRC);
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
                current -> Filer.requireFile(current, path).toBuilder()
                        .removeExtended(ModifiedEntry.WRITER_KEY)
                        .build());
        return true;
    }

    @Override
    public boolean isFileClosed(Path path) throws IOException {
        return !Filer.requireFile(entry(path), path).containsExtended(ModifiedEntry.WRITER_KEY);
    }
}
