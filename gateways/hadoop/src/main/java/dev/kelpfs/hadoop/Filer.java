package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WriteSpec.Place;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.wire.filer.Entry;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.ParentNotDirectoryException;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;

/**
 * A connection to a filer, which lives as long as the JVM. File systems with the same settings share one connection,
 * because Hadoop sometimes creates a file system per use and never closes it. Thread-safe.
 */
final class Filer extends FilerFiles {
    private static final Map<ConnectionSettings, Filer> SHARED = new ConcurrentHashMap<>();
    private static final int WRITER_BYTES = 12;
    private static final int MAX_READS = 16;
    private static final int MAX_UPLOADS = 4;

    private final OpenFile.Settings writes;
    private final SecureRandom random = new SecureRandom();
    private final ThreadPoolExecutor reads = new ThreadPoolExecutor(
            MAX_READS,
            MAX_READS,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.named("kelp-hadoop"));

    private Filer(ConnectionSettings settings, FilerClientOptions options) {
        super(FilerClient.connect(options), List.of());
        reads.allowCoreThreadTimeOut(true);
        WriteSpec data = WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1)
                .placed(Place.of(Placement.DEFAULT.replicated(settings.replication())))
                .withChunksOf(settings.chunkBytes());
        this.writes = new OpenFile.Settings(data, MAX_UPLOADS, client().threads(), options.clock());
    }

    /**
     * Returns a shared connection without contacting the filer.
     *
     * @throws IOException if {@code security.toml} is unusable
     */
    static Filer connect(ConnectionSettings settings) throws IOException {
        Filer known = SHARED.get(settings);
        if (known != null) return known;
        ClientTls tls = SecurityFile.tls();
        return SHARED.computeIfAbsent(
                settings,
                key -> new Filer(
                        key, FilerClientOptions.of(key.filer()).withTls(tls).withAccess(key.access())));
    }

    /** Returns the executor for background reads, which runs up to {@value #MAX_READS} concurrently. */
    Executor reads() {
        return reads;
    }

    /** Generates a unique writer id. */
    ByteString newWriter() {
        byte[] name = new byte[WRITER_BYTES];
        random.nextBytes(name);
        return ByteString.copyFrom(name);
    }

    OpenFile open(EntryPath path, Entry file, BlockPool readMemory) {
        return new OpenFile(this, writes, () -> path, file, readMemory);
    }

    OpenFile.Settings writes() {
        return writes;
    }

    /** Returns the current time in nanoseconds since the epoch. */
    long now() {
        return EpochNanos.now(writes.clock());
    }

    /** Also rejects a symbolic link. */
    @Override
    public Entry readable(EntryPath path, Entry file) throws IOException {
        String link = file.getAttributes().getSymlinkTarget();
        if (link.isEmpty()) return super.readable(path, file);
        throw new IOException(path + " is a symbolic link to " + link + "; following links is not supported");
    }

    /** Returns the exception that Hadoop applications expect for a rejection. */
    static IOException translate(FilerException rejected, Object path) {
        String reason = path + ": " + rejected.getMessage();
        IOException known = switch (rejected.reason()) {
            case NOT_FOUND -> new FileNotFoundException(reason);
            case ALREADY_EXISTS, IS_DIRECTORY -> new FileAlreadyExistsException(reason);
            case IS_FILE -> new ParentNotDirectoryException(reason);
            case NOT_EMPTY -> new PathIsNotEmptyDirectoryException(path.toString());
            default -> rejected;
        };
        if (!(known instanceof FilerException)) known.addSuppressed(rejected);
        return known;
    }

    static Entry existing(Optional<Entry> entry, Object path) throws FileNotFoundException {
        return entry.orElseThrow(() -> new FileNotFoundException("File does not exist: " + path));
    }

    static Entry requireFile(Entry entry, Object path) throws FileNotFoundException {
        if (EntryMode.isDirectory(entry)) throw new FileNotFoundException("Path is not a file: " + path);
        return entry;
    }

    /** Returns an existing file. */
    Entry file(EntryPath path) throws IOException {
        return requireFile(existing(find(path), path), path);
    }
}
