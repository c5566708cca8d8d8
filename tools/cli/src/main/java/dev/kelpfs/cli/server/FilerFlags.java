package dev.kelpfs.cli.server;

import dev.kelpfs.core.Durability;
import dev.kelpfs.flags.Flag;
import java.util.List;

/** Filer flags. Source: docs/protocol/command-line.md, weed filer. */
final class FilerFlags {
    /** Filer flags that {@code weed server} also accepts, with the prefix {@code filer.}. */
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 8888, "HTTP port"),
            Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
            Flag.text(
                    "filerGroup",
                    "",
                    "name of a separate namespace; filers with the same masters and group share their metadata"),
            Flag.text("collection", "", "default collection for files without a bucket or path rule"),
            Flag.text(
                    "defaultReplicaPlacement", "", "default replication, such as 001; empty uses the master's default"),
            Flag.text("disk", "", "default disk type, such as ssd"),
            Flag.integer("maxMB", 4, "split larger files into chunks of this size"),
            Flag.integer(
                    "saveToFilerLimit",
                    0,
                    "store files smaller than this many bytes inline in the filer instead of on volume servers"),
            Flag.toggle(
                    "encryptVolumeData",
                    false,
                    "encrypt files before sending them to volume servers; the keys are stored in the filer"),
            Flag.integer("dirListLimit", 100_000, "maximum number of entries per directory listing response"),
            Flag.toggle("disableDirListing", false, "disable directory listings over HTTP"),
            Flag.toggle("exposeDirectoryData", true, "expose entry metadata over HTTP"),
            Flag.text("allowedOrigins", "*", "allowed CORS origins, such as http://a.example,http://b.example"),
            Flag.text("tusBasePath", "/.tus", "base path for resumable uploads; empty disables them"),
            Flag.integer("tusMaxSizeMB", 5120, "maximum size of a resumable upload"),
            Flag.duration("tusSessionExpiry", "24h", "delete resumable uploads that are idle for this long"),
            Flag.toggle("ui.deleteDir", true, "show a button for deleting directories in the web UI"),
            Flag.integer("downloadMaxMBps", 0, "maximum rate per download; 0 for unlimited"),
            Flag.integer(
                    "concurrentUploadLimitMB",
                    0,
                    "maximum total size of in-flight uploads before new ones wait; 0 for unlimited"),
            Flag.integer(
                    "concurrentFileUploadLimit",
                    0,
                    "maximum number of in-flight uploads before new ones wait; 0 for unlimited"),
            Flag.text(
                    "localSocket",
                    "",
                    "Unix socket for local HTTP access; defaults to /tmp/seaweedfs-filer-<port>.sock"));

    /** Has no prefix in {@code weed server}, because it also governs the gateways. */
    static final Flag DURABILITY = Flag.text(
            "durability",
            Durability.DURABLE.toString(),
            "durable syncs data and metadata before the filer or a gateway acknowledges a change;"
                    + " relaxed is faster, but a power loss can undo the last seconds");

    /** Flags specific to {@code weed filer}, in addition to the common server and gateway flags. */
    static final List<Flag> STANDALONE = List.of(
            Flag.text("master", "localhost:9333", "master addresses, such as a:9333,b:9333"),
            Flag.text("defaultStoreDir", ".", "directory for the filer's metadata store"),
            DURABILITY,
            Flag.integer("port.readonly", 0, "additional read-only HTTP port; 0 for none"),
            Flag.text("dataCenter", "", "preferred data center for new data"),
            Flag.text("rack", "", "preferred rack for new data"),
            Flag.toggle("allowUntrustedRemoteEndpoints", false, "allow remote storage endpoints on any network"),
            Flag.toggle("disableHttp", false, "serve only gRPC").rejected("gRPC-only filer mode"),
            Flag.toggle("s3", false, "also start an S3 gateway"),
            Flag.toggle("webdav", false, "also start a WebDAV server"),
            Flag.toggle("sftp", false, "also start an SFTP server"));

    private FilerFlags() {}
}
