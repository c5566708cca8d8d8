package dev.kelpfs.cli.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Md5;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.DataAccess;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.mount.MountOptions;
import dev.kelpfs.mount.filer.IdMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Flags for {@code weed mount}. Source: docs/mount.md, Guarantees. */
final class MountFlags {
    private static final int MAX_CHUNK_MEBIBYTES = 64;
    private static final int MAX_BUFFER_MEBIBYTES = 1 << 20;
    /**
     * The write buffer defaults to the heap size divided by this value. That leaves headroom for in-flight copies of
     * the data and for file segments, which double in size as they grow.
     */
    private static final int DEFAULT_HEAP_DIVISOR = 8;

    private static final int PERMISSIONS = 0777;
    private static final String PROFILING = "profiling; use jcmd and Flight Recorder";
    private static final String PEERS = "peer-to-peer data sharing between mounts";
    private static final String RDMA = "RDMA";

    static final List<Flag> ALL = List.of(
            Flag.text("filer", "localhost:8888", "comma-separated addresses of filers that share a namespace"),
            Flag.text("filer.path", "/", "filer directory to mount; created if missing"),
            Flag.text("dir", ".", "local mount point"),
            Flag.toggle("dirAutoCreate", false, "create the mount point if it is missing"),
            Flag.text("collection", "", "collection for new data; empty uses the filer's rules"),
            Flag.text("replication", "", "replication for new data, such as 001; empty uses the filer's rules"),
            Flag.text("disk", "", "disk type for new data; empty uses the filer's rules"),
            Flag.text("dataCenter", "", "preferred data center for new data"),
            Flag.integer("ttl", 0, "TTL for new data in seconds; 0 for no expiry"),
            Flag.integer("chunkSizeLimitMB", 2, "maximum chunk size in MiB"),
            Flag.toggle("allowOthers", true, "allow other users to access the mount"),
            Flag.toggle("readOnly", false, "mount read-only"),
            Flag.text("umask", "022", "octal umask for the mounted directory, if it is created"),
            Flag.text("map.uid", "", "uid mappings as comma-separated local:filer pairs"),
            Flag.text("map.gid", "", "gid mappings as comma-separated local:filer pairs"),
            Flag.toggle("includeSystemEntries", false, "list the filer's system directories, /topics and /etc"),
            Flag.text(
                    "volumeServerAccess", "direct", "how to reach the volume servers: direct, publicUrl or filerProxy"),
            Flag.toggle("dlm", false, "distributed locks across mounts; always enabled"),
            Flag.toggle("defaultPermissions", true, "let the kernel check permissions"),
            Flag.toggle("nonempty", false, "allow mounting over a non-empty directory; always enabled"),
            Flag.toggle("autofs", false, "for automounters; has no effect"),
            Flag.integer(
                    "collectionQuotaMB", 0, "quota in MiB to set on the bucket in -filer.path; 0 leaves it unchanged"),
            Flag.text(
                    "keeper",
                    "",
                    "socket of a weed mount.keeper, which keeps the directory mounted between mount processes"),
            Flag.toggle("df.logical", false, "report logical sizes, excluding replicas")
                    .ignored("logical size reporting"),
            Flag.integer("concurrentWriters", 128, "maximum number of concurrent uploads")
                    .ignored("upload concurrency setting; each file uses up to 5"),
            Flag.integer("concurrentReaders", 128, "maximum number of concurrent downloads")
                    .ignored("download concurrency setting; downloads are bounded by memory"),
            Flag.text("cacheDir", "", "directory for the read cache")
                    .ignored("on-disk read cache; the kernel page cache is used instead"),
            Flag.integer("cacheCapacityMB", 128, "read cache size in MiB").ignored("on-disk read cache"),
            Flag.text(
                    "cacheDirWrite",
                    "",
                    "directory for writes that the cluster cannot accept; defaults to ~/.cache/kelp"),
            Flag.integer(
                    "writeBufferSizeMB", 0, "maximum in-memory write buffer in MiB; 0 uses one eighth of the heap"),
            Flag.integer(
                    "cacheMetaTtlSec",
                    60,
                    "metadata cache TTL in seconds, while the mount is subscribed to remote changes; 0 disables the cache"),
            Flag.integer("cacheDirMaxEntries", 100_000, "maximum number of entries in a cached directory")
                    .ignored("directory cache"),
            Flag.integer("dirIdleEvictSec", 600, "seconds after which an idle directory is evicted from the cache")
                    .ignored("directory cache"),
            Flag.toggle("disableXAttr", false, "disable extended attributes")
                    .ignored("option to disable extended attributes; they add no overhead"),
            Flag.integer("metadataFlushSeconds", 120, "interval in seconds for flushing writes to open files")
                    .ignored("periodic flush before a file is closed or synced"),
            Flag.duration("readRetryTime", "6s", "how long to retry a read"),
            Flag.toggle("posix.dirNLink", false, "count subdirectories in a directory's link count")
                    .ignored("directory link counts"),
            Flag.toggle("writebackCache", false, "return from close before the data is stored")
                    .rejected("asynchronous close"),
            Flag.toggle("asyncDio", false, "run direct I/O concurrently with other requests; always enabled"),
            Flag.toggle("cacheSymlink", false, "let the kernel cache symlinks; always enabled"),
            Flag.integer("fuse.maxBackground", 128, "maximum number of concurrent kernel requests")
                    .ignored("FUSE request limit"),
            Flag.integer("fuse.congestionThreshold", 0, "number of pending requests at which the kernel throttles")
                    .ignored("FUSE request limit"),
            Flag.integer("windows.uid", 0, "Windows only"),
            Flag.integer("windows.gid", 0, "Windows only"),
            Flag.toggle("sys.novncache", false, "macOS only"),
            Flag.toggle("rdma.enabled", false, "RDMA").rejected(RDMA),
            Flag.text("rdma.sidecar", "", "RDMA").ignored(RDMA),
            Flag.toggle("rdma.fallback", true, "RDMA"),
            Flag.toggle("rdma.readOnly", false, "RDMA").ignored(RDMA),
            Flag.integer("rdma.maxConcurrent", 64, "RDMA").ignored(RDMA),
            Flag.integer("rdma.timeoutMs", 5000, "RDMA").ignored(RDMA),
            Flag.toggle("peer.enable", false, "share data with other mounts").rejected(PEERS),
            Flag.text("peer.listen", ":18080", "listen address for peer mounts").ignored(PEERS),
            Flag.text("peer.advertise", "", "address").ignored(PEERS),
            Flag.text("peer.dataCenter", "", "data center of this mount").ignored(PEERS),
            Flag.text("peer.rack", "", "rack of this mount").ignored(PEERS),
            Flag.text("localSocket", "", "socket for mount.configure").ignored("mount.configure"),
            Flag.toggle("debug", false, "profiling").ignored(PROFILING),
            Flag.integer("debug.port", 6061, "profiling").ignored(PROFILING),
            Flag.toggle("debug.fuse", false, "log every FUSE request").ignored("FUSE request logging; use strace"),
            Flag.text("cpuprofile", "", "profiling").ignored(PROFILING),
            Flag.text("memprofile", "", "profiling").ignored(PROFILING));

    private MountFlags() {}

    /**
     * Builds the mount options from the flags.
     *
     * @param cache default spill directory for writes that the cluster cannot accept
     */
    static MountOptions options(FlagValues flags, Path directory, Path cache) throws InvalidArgumentsException {
        if (!flags.isOn("defaultPermissions")) {
            throw new InvalidArgumentsException(
                    "-defaultPermissions=false is not supported: only the kernel checks permissions");
        }
        String path = FilerAccess.path(flags, "filer.path");
        if (path.length() > 1 && path.endsWith("/")) path = path.substring(0, path.length() - 1);
        long mebibytes = flags.integer("chunkSizeLimitMB", 1, MAX_CHUNK_MEBIBYTES, InvalidArgumentsException::new);
        return new MountOptions(
                path,
                directory.toString(),
                flags.text("filer") + ":" + path,
                placement(flags),
                (int) mebibytes << 20,
                writeBytes(flags),
                flags.isOn("allowOthers"),
                flags.isOn("readOnly"),
                flags.parse("map.uid", IdMap::parse, InvalidArgumentsException::new),
                flags.parse("map.gid", IdMap::parse, InvalidArgumentsException::new),
                PERMISSIONS & ~umask(flags),
                flags.isOn("includeSystemEntries"),
                Duration.ofSeconds(Math.clamp(flags.integer("cacheMetaTtlSec"), 0, 86_400))
                        .toNanos(),
                spillDirectory(flags, cache, directory + "=" + path));
    }

    private static long writeBytes(FlagValues flags) throws InvalidArgumentsException {
        long mebibytes = flags.integer("writeBufferSizeMB", 0, MAX_BUFFER_MEBIBYTES, InvalidArgumentsException::new);
        return mebibytes == 0 ? Runtime.getRuntime().maxMemory() / DEFAULT_HEAP_DIVISOR : mebibytes << 20;
    }

    private static Path spillDirectory(FlagValues flags, Path cache, String mount) {
        String configured =
                flags.text("cacheDirWrite").isEmpty() ? flags.text("cacheDir") : flags.text("cacheDirWrite");
        return (configured.isEmpty() ? cache : LocalPath.of(configured))
                .resolve("unstored-" + HexFormat.of().formatHex(Md5.of(mount.getBytes(UTF_8)), 0, 8));
    }

    private static Placement placement(FlagValues flags) throws InvalidArgumentsException {
        try {
            Placement placement = Placement.DEFAULT
                    .inCollection(flags.text("collection"))
                    .replicated(flags.text("replication"))
                    .withTtl(Ttl.covering(Math.clamp(flags.integer("ttl"), 0, Integer.MAX_VALUE)))
                    .inDataCenter(flags.text("dataCenter"));
            return flags.text("disk").isEmpty() ? placement : placement.onDisk(flags.text("disk"));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("invalid placement for new data: " + e.getMessage());
        }
    }

    private static int umask(FlagValues flags) throws InvalidArgumentsException {
        try {
            return Integer.parseInt(flags.text("umask"), 8) & PERMISSIONS;
        } catch (NumberFormatException e) {
            throw new InvalidArgumentsException(
                    "-umask must be octal, such as 022, got \"" + flags.text("umask") + "\"");
        }
    }

    static DataAccess access(FlagValues flags) throws InvalidArgumentsException {
        return flags.parse("volumeServerAccess", DataAccess::parse, InvalidArgumentsException::new);
    }

    /** Returns how long a request is retried while servers are down; at least one second. */
    static Duration retryTimeout(FlagValues flags) {
        Duration configured = flags.duration("readRetryTime");
        return configured.compareTo(Duration.ofSeconds(1)) < 0 ? Duration.ofSeconds(1) : configured;
    }
}
