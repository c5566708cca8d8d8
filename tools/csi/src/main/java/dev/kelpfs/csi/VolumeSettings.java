package dev.kelpfs.csi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.csi.VolumeCapability;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Validates the parameters of a storage class or volume, and translates them to mount flags. Source: docs/csi.md, Parameters. */
final class VolumeSettings {
    static final String PATH = "path";
    static final String PARENT = "parentDir";
    /** Separates a shared directory from the claim's name in a volume id. No path contains it. */
    static final String SHARED = "//";

    private static final Map<String, String> FLAGS = new TreeMap<>(Map.of(
            "collection", "collection",
            "replication", "replication",
            "diskType", "disk",
            "ttl", "ttl",
            "dataCenter", "dataCenter",
            "uidMap", "map.uid",
            "gidMap", "map.gid",
            "chunkSizeLimitMB", "chunkSizeLimitMB",
            "volumeServerAccess", "volumeServerAccess",
            "readRetryTime", "readRetryTime"));

    /** The access modes SINGLE_NODE_READER_ONLY and MULTI_NODE_READER_ONLY. */
    private static final Set<Integer> READ_ONLY_MODES = Set.of(2, 3);

    private static final int NAME_HASH_BYTES = 16;

    private VolumeSettings() {}

    /** Returns the flags of {@code weed mount}, and rejects parameters that would have no effect. */
    static List<String> flags(Map<String, String> parameters) throws StatusException {
        List<String> flags = new ArrayList<>();
        for (Map.Entry<String, String> parameter : new TreeMap<>(parameters).entrySet()) {
            String name = parameter.getKey();
            String flag = FLAGS.get(name);
            // Kubernetes adds its own keys, which have a domain prefix.
            boolean isForOthers = name.contains("/") || name.equals(PATH) || name.equals(PARENT);
            if (flag != null) flags.add("-" + flag + "=" + parameter.getValue());
            else if (!isForOthers && !parameter.equals(Map.entry("dataLocality", "none")))
                throw Calls.invalid("unsupported parameter " + name + "; expected path, parentDir, "
                        + String.join(", ", FLAGS.keySet()));
        }
        return flags;
    }

    static void requireSupported(List<VolumeCapability> capabilities) throws StatusException {
        if (capabilities.isEmpty() || !capabilities.stream().allMatch(VolumeCapability::hasMount))
            throw Calls.invalid("expected the capability of a file system volume; block volumes are not supported");
    }

    static boolean isReadOnly(VolumeCapability capability) {
        return READ_ONLY_MODES.contains(capability.getAccessMode().getMode());
    }

    /** Returns a name that is valid for buckets, snapshots and files: the given one if possible, otherwise its hash. */
    static String safeName(String name) {
        if (Buckets.isValidName(name)) return name;
        return "csi-" + HexFormat.of().formatHex(Hashes.sha256().digest(name.getBytes(UTF_8)), 0, NAME_HASH_BYTES);
    }

    /** Returns a volume's directory on the filer. An id is that path, or the name of a bucket. */
    static EntryPath directory(FilerClient filer, String volumeId) throws IOException {
        int end = volumeId.lastIndexOf(SHARED);
        String path = end < 0 ? volumeId : volumeId.substring(0, end);
        return EntryPath.parse(path.startsWith("/") ? path : Buckets.of(filer).path(path));
    }
}
