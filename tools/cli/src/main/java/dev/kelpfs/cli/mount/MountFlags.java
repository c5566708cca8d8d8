package dev.kelpfs.cli.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.cli.tool.FilerAccess;
import dev.kelpfs.cli.tool.WrongArgumentsException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Md5;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.DataAccess;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.mount.MountOptions;
import dev.kelpfs.mount.filer.IdMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Flags for {@code weed mount}. Source: docs/mount.md, Guarantees. */
final class MountFlags {
    private static final int MOST_CHUNK_MEBIBYTES = 64;
    private static final int MOST_BUFFER_MEBIBYTES = 1 << 20;
    /**
     * The default write buffer is only this fraction of the heap, because data is copied in transit and file segments
     * grow by doubling.
     */
    private static final int USUAL_SHARE = 8;
    private static final int PERMISSIONS = 0777;
    private static final String PROFILING = "profiling; use jcmd and Flight Recorder";
    private static final String PEERS = "peer-to-peer data sharing between mounts";
    private static final String RDMA = "RDMA";

    static final FlagTable TABLE = FlagTable.of(List.of(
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
            Flag.text("volumeServerAccess", "direct", "how to reach the volume servers: direct, publicUrl or filerProxy"),
            Flag.toggle("dlm", false, "distributed locks across mounts; always enabled"),
            Flag.toggle("defaultPermissions", true, "let the kernel check permissions"),
            Flag.toggle("nonempty", false, "allow mounting over a non-empty directory; always enabled"),
            Flag.toggle("autofs", false, "for automounters; has no effect"),
            Flag.integer("collectionQuotaMB", 0, "collection quota in MiB").refused("per-mount quota (use s3.bucket.quota instead)"),
            Flag.toggle("df.logical", false, "report logical sizes, excluding replicas").later("logical size reporting"),
            Flag.integer("concurrentWriters", 128, "maximum number of concurrent uploads").later("upload concurrency setting; each file uses up to 5"),
            Flag.integer("concurrentReaders", 128, "maximum number of concurrent downloads").later("download concurrency setting; downloads are bounded by memory"),
            Flag.text("cacheDir", "", "directory for the read cache").later("on-disk read cache; the kernel page cache is used instead"),
            Flag.integer("cacheCapacityMB", 128, "read cache size in MiB").later("on-disk read cache"),
            Flag.text("cacheDirWrite", "", "directory for writes that the cluster cannot accept; defaults to ~/.cache/kelp"),
            Flag.integer("writeBufferSizeMB", 0, "maximum in-memory write buffer in MiB; 0 uses one eighth of the heap"),
            Flag.integer("cacheMetaTtlSec", 60, "metadata cache TTL in seconds, while the mount is subscribed to remote changes"),
            Flag.integer("cacheDirMaxEntries", 100_000, "maximum number of entries in a cached directory").later("directory cache"),
            Flag.integer("dirIdleEvictSec", 600, "seconds after which an idle directory is evicted from the cache").later("directory cache"),
            Flag.toggle("disableXAttr", false, "disable extended attributes").later("option to disable extended attributes; they add no overhead"),
            Flag.integer("metadataFlushSeconds", 120, "interval in seconds for flushing writes to open files")
                    .later("periodic flush before a file is closed or synced"),
            Flag.duration("readRetryTime", "6s", "how long to retry a read"),
            Flag.toggle("posix.dirNLink", false, "count subdirectories in a directory's link count").later("directory link counts"),
            Flag.toggle("writebackCache", false, "return from close before the data is stored").refused("asynchronous close"),
            Flag.toggle("asyncDio", false, "run direct I/O concurrently with other requests; always enabled"),
            Flag.toggle("cacheSymlink", false, "let the kernel cache symlinks; always enabled"),
            Flag.integer("fuse.maxBackground", 128, "maximum number of concurrent kernel requests").later("FUSE request limit"),
            Flag.integer("fuse.congestionThreshold", 0, "number of pending requests at which the kernel throttles").later("FUSE request limit"),
            Flag.integer("windows.uid", 0, "Windows only"), Flag.integer("windows.gid", 0, "Windows only"),
            Flag.toggle("sys.novncache", false, "macOS only"),
            Flag.toggle("rdma.enabled", false, "RDMA").refused(RDMA), Flag.text("rdma.sidecar", "", "RDMA").later(RDMA),
            Flag.toggle("rdma.fallback", true, "RDMA"), Flag.toggle("rdma.readOnly", false, "RDMA").later(RDMA),
            Flag.integer("rdma.maxConcurrent", 64, "RDMA").later(RDMA), Flag.integer("rdma.timeoutMs", 5000, "RDMA").later(RDMA),
            Flag.toggle("peer.enable", false, "share data with other mounts").refused(PEERS),
            Flag.text("peer.listen", ":18080", "listen address for peer mounts").later(PEERS),
            Flag.text("peer.advertise", "", "address").later(PEERS),
            Flag.text("peer.dataCenter", "", "data center of this mount").later(PEERS),
            Flag.text("peer.rack", "", "rack of this mount").later(PEERS),
            Flag.text("localSocket", "", "socket for mount.configure").later("mount.configure"),
            Flag.toggle("debug", false, "profiling").later(PROFILING), Flag.integer("debug.port", 6061, "profiling").later(PROFILING),
            Flag.toggle("debug.fuse", false, "log every FUSE request").later("FUSE request logging; use strace"),
            Flag.text("cpuprofile", "", "profiling").later(PROFILING), Flag.text("memprofile", "", "profiling").later(PROFILING)));

    private MountFlags() {}

    /**
     * Builds the mount options from the flags.
     *
     * @param cache default directory for writes that cannot be stored
     */
    static MountOptions options(FlagValues flags, Path directory, Path cache) throws WrongArgumentsException {
        if (!flags.isOn("defaultPermissions")) {
            throw new WrongArgumentsException("-defaultPermissions=false is not supported: only the kernel checks permissions");
        }
        String path = FilerAccess.path(flags, "filer.path");
        if (path.length() > 1 && path.endsWith("/")) path = path.substring(0, path.length() - 1);
        long mebibytes = flags.integer("chunkSizeLimitMB");
        if (mebibytes < 1 || mebibytes > MOST_CHUNK_MEBIBYTES) {
            throw new WrongArgumentsException("-chunkSizeLimitMB must be between 1 and " + MOST_CHUNK_MEBIBYTES + ", got " + mebibytes);
        }
        return new MountOptions(path, directory.toString(), flags.text("filer") + ":" + path, placement(flags), (int) mebibytes << 20,
                writeBytes(flags),
                flags.isOn("allowOthers"), flags.isOn("readOnly"), ids(flags, "map.uid"), ids(flags, "map.gid"),
                PERMISSIONS & ~umask(flags), flags.isOn("includeSystemEntries"),
                Duration.ofSeconds(Math.clamp(flags.integer("cacheMetaTtlSec"), 1, 86_400)).toNanos(),
                unstored(flags, cache, directory + "=" + path));
    }

    private static long writeBytes(FlagValues flags) throws WrongArgumentsException {
        long mebibytes = flags.integer("writeBufferSizeMB");
        if (mebibytes < 0 || mebibytes > MOST_BUFFER_MEBIBYTES) {
            throw new WrongArgumentsException("-writeBufferSizeMB must be between 0 and " + MOST_BUFFER_MEBIBYTES + ", got " + mebibytes);
        }
        return mebibytes == 0 ? Runtime.getRuntime().maxMemory() / USUAL_SHARE : mebibytes << 20;
    }

    private static Path unstored(FlagValues flags, Path cache, String mount) {
        String given = flags.text("cacheDirWrite").isEmpty() ? flags.text("cacheDir") : flags.text("cacheDirWrite");
        return (given.isEmpty() ? cache : LocalPath.of(given))
                .resolve("unstored-" + HexFormat.of().formatHex(Md5.of(mount.getBytes(UTF_8)), 0, 8));
    }

    private static Placement placement(FlagValues flags) throws WrongArgumentsException {
        try {
            Placement placement = Placement.DEFAULT.inCollection(flags.text("collection")).replicated(flags.text("replication"))
                    .withTtl(Ttl.covering(Math.clamp(flags.integer("ttl"), 0, Integer.MAX_VALUE)))
                    .inDataCenter(flags.text("dataCenter"));
            return flags.text("disk").isEmpty() ? placement : placement.onDisk(flags.text("disk"));
        } catch (IllegalArgumentException wrong) {
            throw new WrongArgumentsException("invalid placement for new data: " + wrong.getMessage());
        }
    }

    private static IdMap ids(FlagValues flags, String flag) throws WrongArgumentsException {
        try {
            return IdMap.parse(flags.text(flag));
        } catch (IllegalArgumentException wrong) {
            throw new WrongArgumentsException("-" + flag + ": " + wrong.getMessage());
        }
    }

    private static int umask(FlagValues flags) throws WrongArgumentsException {
        try {
            return Integer.parseInt(flags.text("umask"), 8) & PERMISSIONS;
        } catch (NumberFormatException wrong) {
            throw new WrongArgumentsException("-umask must be octal, such as 022, got \"" + flags.text("umask") + "\"");
        }
    }

    static DataAccess access(FlagValues flags) throws WrongArgumentsException {
        try {
            return DataAccess.parse(flags.text("volumeServerAccess"));
        } catch (IllegalArgumentException wrong) {
            throw new WrongArgumentsException("-volumeServerAccess " + wrong.getMessage());
        }
    }

    /** Returns how long a request is retried while servers are down; at least one second. */
    static Duration patience(FlagValues flags) {
        Duration given = flags.duration("readRetryTime");
        return given.compareTo(Duration.ofSeconds(1)) < 0 ? Duration.ofSeconds(1) : given;
    }
}
