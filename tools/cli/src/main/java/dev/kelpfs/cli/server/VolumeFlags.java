package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** Volume server flags. Source: docs/protocol/command-line.md, weed volume. */
final class VolumeFlags {
    /** Flags shared with {@code weed server}, which prefixes them with {@code volume.}. */
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 8080, "HTTP port"),
            Flag.integer("port.grpc", 0, "gRPC port; 0 means the HTTP port plus 10000"),
            Flag.integer("port.public", 0, "additional read-only HTTP port; 0 disables it"),
            Flag.text("id", "", "stable server id; defaults to ip:port"),
            Flag.text("publicUrl", "", "address advertised to clients; defaults to ip:port.public"),
            Flag.text("max", "0", "maximum volumes per directory, e.g. 8,100; 0 derives the limit from free space"),
            Flag.text("disk", "", "disk type per directory, e.g. hdd,ssd"),
            Flag.text("tags", "", "tags per directory; separate directories with commas and tags with colons"),
            Flag.text("minFreeSpacePercent", "1", "legacy form of -minFreeSpace, in percent"),
            Flag.text(
                    "minFreeSpace",
                    "",
                    "minimum free space, below which a directory becomes read-only: a percentage up to 100, or a"
                            + " size such as 10GiB"),
            Flag.text("dir.idx", "", "separate directory for index files"),
            Flag.text("index", "memory", "index type: memory, leveldb, leveldbMedium, leveldbLarge"),
            Flag.integer("index.leveldbTimeout", 0, "idle hours before an index is unloaded; 0 means never")
                    .ignored("index unloading; indexes stay in memory"),
            Flag.text("readMode", "proxy", "how to handle reads of non-local volumes: local, proxy or redirect"),
            Flag.integer("fileSizeLimitMB", 256, "maximum upload size; larger uploads are rejected"),
            Flag.integer(
                    "concurrentUploadLimitMB",
                    0,
                    "limit on in-flight upload bytes; further uploads wait; 0 means unlimited"),
            Flag.integer(
                    "concurrentDownloadLimitMB",
                    0,
                    "limit on in-flight download bytes; further downloads wait; 0 means unlimited"),
            Flag.duration("inflightUploadDataTimeout", "1m", "maximum time an upload waits when the limit is reached"),
            Flag.duration(
                    "inflightDownloadDataTimeout", "1m", "maximum time a download waits when the limit is reached"),
            Flag.toggle("hasSlowRead", true, "accepted for compatibility; slow readers never block writers in Kelp"),
            Flag.integer("readBufferSizeMB", 4, "accepted for compatibility; Kelp does not need a read buffer"),
            Flag.integer("compactionMBps", 0, "read rate limit for vacuum; 0 means unlimited"),
            Flag.integer("maintenanceMBps", 0, "read rate limit for volume.scrub; 0 means unlimited"),
            Flag.integer("scrubMBps", 5, "read rate of the weekly scrub that repairs corrupt files; 0 disables it"),
            Flag.toggle(
                    "fsync",
                    false,
                    "fsync every write and delete before acknowledging it, even if the client did not request it"),
            Flag.toggle(
                    "warmUp",
                    true,
                    "warm up with small internal requests after startup, so that the first client requests are fast"),
            Flag.integer(
                    "preStopSeconds",
                    8,
                    "seconds to keep serving after deregistering from the master; also bounds the shutdown wait"),
            Flag.toggle("images.fix.orientation", false, "rotate uploaded JPEGs according to their EXIF orientation"),
            Flag.toggle("pprof", false, "enable HTTP profiling")
                    .ignored("HTTP profiling; use jcmd and Flight Recorder"));

    /**
     * Unlike the shared flags, this flag has the {@code volume.} prefix in both {@code weed volume} and
     * {@code weed server}.
     */
    static final Flag UNTRUSTED_ENDPOINTS =
            Flag.toggle("volume.allowUntrustedRemoteEndpoints", false, "allow remote storage endpoints on any network");

    /** Flags specific to {@code weed volume}, in addition to the common server flags. */
    static final List<Flag> STANDALONE = List.of(
            Flag.text("master", "localhost:9333", "master addresses, e.g. a:9333,b:9333"),
            Flag.text("mserver", "", "legacy alias for -master"),
            Flag.text("dir", "", "data directories, e.g. /a,/b; defaults to the system temp directory"),
            Flag.text("dataCenter", "", "data center of this server"),
            Flag.text("rack", "", "rack of this server"),
            Flag.integer("idleTimeout", 30, "idle connection timeout, in seconds"),
            Flag.integer("pulseSeconds", 5, "accepted for compatibility")
                    .ignored("heartbeat interval other than 5 seconds"));

    private VolumeFlags() {}
}
