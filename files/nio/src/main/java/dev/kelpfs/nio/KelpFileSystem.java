package dev.kelpfs.nio;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.fs.OpenFile;
import java.io.IOException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/** The files of a cluster as one user sees them. Thread-safe. */
public final class KelpFileSystem extends FileSystem {
    private static final int CHUNK_BYTES = 4 << 20;
    private static final int MAX_UPLOADS = 2;

    private final KelpFileSystemProvider provider;
    private final String filer;
    private final FileSession session;

    /** The connection, if this file system owns one. */
    private final Optional<FilerFiles> connection;

    private final AtomicBoolean isOpen = new AtomicBoolean(true);

    private KelpFileSystem(
            KelpFileSystemProvider provider, String filer, FileSession session, Optional<FilerFiles> connection) {
        this.provider = provider;
        this.filer = filer;
        this.session = session;
        this.connection = connection;
    }

    /**
     * Creates an application's file system.
     *
     * @param filer the URI authority: one or more comma-separated addresses
     */
    static KelpFileSystem connect(KelpFileSystemProvider provider, String filer) {
        FilerClientOptions options = FilerClientOptions.of(ServerAddress.parseList(filer));
        FilerClient client = FilerClient.connect(options);
        FilerFiles files = new FilerFiles(client, List.of());
        SecureRandom random = new SecureRandom();
        // Applications read at random, and a volume server would inflate a whole chunk for every range.
        OpenFile.Settings writes = writes(WriteSpec.NOT_COMPRESSED, client.threads(), options.clock());
        OpenFiles open = new OpenFiles(
                files,
                writes,
                Optional.empty(),
                Optional.of(new FileLocks<>(client, options.ticker(), random.nextLong())));
        return new KelpFileSystem(
                provider, filer, new FileSession(files, FileUser.APPLICATION, open, random), Optional.of(files));
    }

    /**
     * Creates the file system of a file transfer session, and the user's home directory if it is missing. An upload
     * appears only once it is closed or synced, and a download sees the file as it was when opened. There are no locks,
     * watchers or file stores.
     *
     * @param threads runs uploads and read-ahead
     * @param salvages saves the uploads that {@link #close} interrupts, using {@code threads}
     */
    public static KelpFileSystem forTransfers(
            FileApi files,
            FileUser user,
            Executor threads,
            Executor salvages,
            InstantSource clock,
            RandomGenerator random)
            throws IOException {
        OpenFiles open = new OpenFiles(files, writes("", threads, clock), Optional.of(salvages), Optional.empty());
        FileSession session = new FileSession(files, user, open, random);
        session.ensureHome();
        return new KelpFileSystem(new KelpFileSystemProvider(), "", session, Optional.empty());
    }

    private static OpenFile.Settings writes(String mime, Executor threads, InstantSource clock) {
        return new OpenFile.Settings(WriteSpec.of(mime, -1).withChunksOf(CHUNK_BYTES), MAX_UPLOADS, threads, clock);
    }

    String filer() {
        return filer;
    }

    /**
     * Returns the file operations.
     *
     * @throws ClosedFileSystemException after {@link #close}
     */
    FileSession session() {
        if (isOpen()) return session;
        throw new ClosedFileSystemException();
    }

    FilerFiles filerFiles() throws IOException {
        if (!isOpen()) throw new ClosedFileSystemException();
        return connection.orElseThrow(() -> new FileSystemException("/", null, "not available in a transfer session"));
    }

    /** Returns all attributes of a path in a Kelp file system, by their names in the {@code unix} view. */
    public static NavigableMap<String, Object> attributes(Path path, LinkOption... options) throws IOException {
        return KelpPath.of(path).attributes(KelpPath.followsLinks(options)).byName("unix");
    }

    @Override
    public KelpFileSystemProvider provider() {
        return provider;
    }

    /** Closes the connection, or interrupts a transfer's unfinished uploads. The paths become unusable. */
    @Override
    public void close() {
        if (!isOpen.getAndSet(false)) return;
        provider.forget(this);
        session.end();
        connection.ifPresent(files -> files.client().close());
    }

    @Override
    public boolean isOpen() {
        return isOpen.get();
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of(new ClusterStore(this));
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic", "owner", "posix");
    }

    @Override
    public Path getPath(String first, String... more) {
        return KelpPath.of(this, more.length == 0 ? first : first + "/" + String.join("/", more));
    }

    /** Delegates to the default file system, which uses the same separator on Unix. */
    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        PathMatcher matcher = FileSystems.getDefault().getPathMatcher(syntaxAndPattern);
        return path -> matcher.matches(Path.of(path.toString()));
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        return new Owner.Lookup();
    }

    @Override
    public WatchService newWatchService() throws IOException {
        return new ChangeWatcher(filerFiles());
    }
}
