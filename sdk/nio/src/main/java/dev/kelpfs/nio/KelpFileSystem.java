package dev.kelpfs.nio;

import dev.kelpfs.filerclient.FilerClient;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** The file system of one filer. Thread-safe. */
final class KelpFileSystem extends FileSystem {
    private final KelpFileSystemProvider provider;
    private final String filer;
    private final FilerClient client;
    private final FilerRequests files;
    private final InstantSource clock;
    private volatile boolean open = true;

    /**
     * Creates a file system.
     *
     * @param filer the URI authority: one or more comma-separated addresses
     */
    KelpFileSystem(KelpFileSystemProvider provider, String filer, FilerClient client, InstantSource clock) {
        this.clock = clock;
        this.provider = provider;
        this.filer = filer;
        this.client = client;
        this.files = new FilerRequests(client, clock);
    }

    InstantSource clock() {
        return clock;
    }

    String filer() {
        return filer;
    }

    /**
     * Returns the request interface.
     *
     * @throws ClosedFileSystemException after {@link #close}
     */
    FilerRequests files() {
        if (open) return files;
        throw new ClosedFileSystemException();
    }

    @Override
    public KelpFileSystemProvider provider() {
        return provider;
    }

    /** Closes the connection. This file system's paths become unusable, but a new file system can be opened. */
    @Override
    public void close() {
        if (!open) return;
        open = false;
        provider.forget(this);
        files.locks().close();
        client.close();
    }

    @Override
    public boolean isOpen() {
        return open;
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
    public KelpPath getPath(String first, String... more) {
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
    public WatchService newWatchService() {
        return new ChangeWatcher(files());
    }
}
