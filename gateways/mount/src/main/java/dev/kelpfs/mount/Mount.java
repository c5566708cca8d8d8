package dev.kelpfs.mount;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.fs.FilerFiles.Creation;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.mount.data.CacheInvalidator;
import dev.kelpfs.mount.data.Freshness;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.data.OpenInodes;
import dev.kelpfs.mount.data.WriteSpool;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.filer.ClusterFiles;
import dev.kelpfs.mount.filer.FileModes;
import dev.kelpfs.mount.kernel.KernelCache;
import dev.kelpfs.mount.kernel.KernelConnection;
import dev.kelpfs.mount.kernel.MountPoint;
import dev.kelpfs.mount.kernel.Restart;
import dev.kelpfs.mount.tree.InodeTable;
import dev.kelpfs.mount.tree.KnownNode;
import dev.kelpfs.mount.tree.NodeLog;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mounts a filer's files at a local directory and serves them until closed. */
public final class Mount implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Mount.class);
    /** The file system type name used in {@code fstab} and scripts. */
    private static final String TYPE = "seaweedfs";

    /** Part of the line that {@code weed mount} prints once the directory is usable. */
    public static final String READY = " is mounted at ";

    private static final Set<String> SYSTEM = Set.of("/topics", "/etc");
    private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(1);
    private static final int IDS_IN_SECOND_BITS = 22;

    /** Maximum concurrent chunk uploads per file. A higher limit would grow the heap of {@code weed mount}. */
    private static final int MAX_UPLOADS = 5;

    private final MountContext context;
    private final KernelConnection kernel;
    private final OpenInodes files;
    private final DirectoryTimes times;
    private final FileLocks<Long> locks;
    private final CacheInvalidator changes;
    private final ExecutorService threads;
    private final NodeLog log;
    private final PeriodicTask flushTask;

    private Mount(
            MountContext mount,
            KernelConnection kernel,
            OpenInodes files,
            WriteSpool spool,
            DirectoryTimes times,
            CacheInvalidator changes,
            ExecutorService threads) {
        this.context = mount;
        this.kernel = kernel;
        this.files = files;
        this.times = times;
        this.locks = mount.locks();
        this.changes = changes;
        this.threads = threads;
        this.log = mount.log();
        this.flushTask = new PeriodicTask(
                        "flushing pending changes",
                        Thread.ofVirtual().name("mount-times").factory(),
                        mount.ticker(),
                        FLUSH_INTERVAL,
                        () -> flushPending(mount, spool))
                .startImmediately();
    }

    /**
     * Mounts a directory.
     *
     * @param filer the filer client, which must stay open for the lifetime of the mount
     * @param random the source of inode numbers and IDs
     * @param restart settings for restarting the mount process if it is killed
     * @throws IOException if the filer does not respond or the directory cannot be mounted
     */
    public static Mount open(
            FilerClient filer,
            MountOptions options,
            Disk disk,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random,
            Restart restart)
            throws IOException {
        AttributeMapping attributes = new AttributeMapping(options.users(), options.groups());
        Entry root = restart.isRestarted() ? awaitDirectory(filer, options, ticker) : directory(filer, options);
        Path record =
                options.spoolDirectory().resolveSibling(options.spoolDirectory().getFileName() + ".nodes");
        List<KnownNode> known = restart.hasConnection() ? NodeLog.read(disk, record) : List.of();
        // Seed node IDs from the clock so that they increase across restarts; no process allocates 2^22 IDs per second.
        InodeTable nodes = new InodeTable(
                options.path(), attributes.of(root), clock.instant().getEpochSecond() << IDS_IN_SECOND_BITS);
        ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("mount-data-", 0).factory());
        // Requests start arriving as soon as the directory is mounted.
        CompletableFuture<KernelCache> mounted = new CompletableFuture<>();
        long session = random.nextLong(1, Long.MAX_VALUE / 2);
        MountContext mount = new MountContext(
                new ClusterFiles(filer, random.nextInt(1, Integer.MAX_VALUE)),
                nodes,
                attributes,
                new ReentrantReadWriteLock(),
                clock,
                ticker,
                new Freshness(ticker, options.validNanos()),
                new FileLocks<>(filer, ticker, session),
                NodeLog.create(disk, record),
                threads,
                new OpenFile.Settings(data(options), MAX_UPLOADS, threads, clock),
                // The kernel blocks an invalidation while a request on the same page is outstanding, so request threads
                // must not wait for it.
                node -> mounted.thenAcceptAsync(kernel -> kernel.invalidateContent(node.id()), threads));
        WriteSpool spool = new WriteSpool(disk, options.spoolDirectory(), mount.remote(), mount.writes(), random);
        spool.load();
        OpenInodes files = new OpenInodes(mount, spool, options.writeBytes());
        DirectoryTimes times = new DirectoryTimes(mount);
        NamespaceCalls namespace = new NamespaceCalls(mount, files, times, random);
        DirectoryCalls directories = new DirectoryCalls(
                mount, files, times, path -> !options.showsSystem() && SYSTEM.contains(path.toString()));

        FileLockCalls locks = new FileLockCalls(mount, files, session);
        FileSystemCalls calls = new FileSystemCalls(
                nodes,
                namespace,
                new AttributeCalls(mount, files, times),
                directories,
                new FileCalls(mount, files, namespace, locks),
                locks,
                mounted::join);
        MountPoint mountPoint = new MountPoint(
                options.directory(), options.source(), TYPE, options.allowsOthers(), options.isReadOnly());
        if (!known.isEmpty()) await(() -> MountRecovery.run(mount, files, known));
        KernelConnection kernel = restart.hasConnection()
                ? KernelConnection.resume(mountPoint, restart.connection().getAsInt(), calls)
                : KernelConnection.open(mountPoint, calls);
        mounted.complete(kernel);
        KernelReadAhead.increase(disk, options.directory());
        kernel.prepare(restart);
        if (restart.keeper().isPresent() && !kernel.isKept())
            LOG.warn("{} will not outlive this process, because that requires Linux 6.9", options.directory());
        return new Mount(mount, kernel, files, spool, times, CacheInvalidator.start(mount, files, kernel), threads);
    }

    /** Returns how data is stored: uncompressed, since a volume server would inflate a whole chunk for every range read. */
    private static WriteSpec data(MountOptions options) {
        return WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1)
                .placed(WriteSpec.Place.of(options.placement()))
                .withTtl(options.placement().ttl())
                .withChunksOf(options.chunkBytes());
    }

    /** Retries until the filer responds. Applications that use the mount block in the meantime. */
    private static Entry awaitDirectory(FilerClient filer, MountOptions options, Ticker ticker) throws IOException {
        while (true) {
            try {
                return directory(filer, options);
            } catch (FilerException e) {
                if (e.reason() != FilerException.Reason.UNREACHABLE) throw e;
                LOG.warn("{} will resume when the filer is reachable: {}", options.directory(), e.getMessage());
            }
            try {
                ticker.sleep(FLUSH_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the filer");
            }
        }
    }

    private static Entry directory(FilerClient filer, MountOptions options) throws IOException {
        Optional<Entry> known = filer.find(options.path());
        if (known.isPresent()) return known.get();
        Entry.Builder directory = Entry.newBuilder().setIsDirectory(true);
        directory.getAttributesBuilder().setFileMode(FileModes.toEntry(FileModes.DIRECTORY | options.rootMode()));
        return new FilerFiles(filer, List.of())
                .create(EntryPath.parse(options.path()), directory.build(), Set.of(Creation.PARENTS))
                .entry();
    }

    private void flushPending(MountContext mount, WriteSpool spool) {

        times.flush();
        files.retryFailedCommits();
        record(mount);
        try {
            spool.commitLeftovers();
        } catch (IOException e) {
            LOG.error("cannot read the spooled writes", e);
        }
    }

    private void record(MountContext mount) {
        try {
            mount.log().add(mount.nodes().takeUnrecorded());
            files.record();
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot record open files; they will become stale if this process is killed: {}", e.getMessage());
        }
    }

    /** Waits until the directory is unmounted, by this or any other process. */
    public void awaitUnmounted() throws InterruptedException {
        kernel.awaitUnmounted();
    }

    /** Unmounts a directory whose mount process has died, so that it can be mounted again. */
    public static void freeDeadMount(String directory) throws IOException {
        MountPoint mountPoint = new MountPoint(directory, "", TYPE, false, false);
        if (mountPoint.isDead()) mountPoint.unmount();
    }

    /**
     * Commits pending writes and unmounts the directory, even if it is in use. If a keeper holds the connection, the
     * directory stays mounted instead, and this process must exit before the next one starts.
     */
    @Override
    public void close() throws IOException {
        flushTask.stop();
        if (kernel.isKept()) {
            handOver();
            return;
        }
        locks.close();
        changes.close();
        store();
        kernel.close();
        store();
        threads.close();
        log.close();
    }

    private void handOver() throws IOException {
        kernel.suspend();
        changes.close();
        // Only files without pending writes are recorded, and only recorded files stay open.
        store();
        await(() -> record(context));
        locks.close();
        log.close();
    }

    private void store() {
        await(() -> {
            files.commitAll();
            times.flush();
        });
    }

    /** Runs a blocking task on a virtual thread, like a FUSE request, and waits for it to finish. */
    private static void await(Runnable work) {
        Thread worker = Thread.ofVirtual().start(work);
        try {
            worker.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
