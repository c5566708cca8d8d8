package dev.kelpfs.system;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.JsonNode;

/**
 * The options of a filer upload and their observable effects. {@link EffectIT} sends all pairs of them.
 *
 * @param name the parameter or header name
 * @param options the possible values; the first one omits the option
 */
record FilerEffects(String name, List<Option> options) {
    /**
     * One value of an option.
     *
     * @param effect what must be observable on the stored file
     */
    record Option(Consumer<UploadDraft> send, Effect effect) {
        static final Option NONE = new Option(draft -> {}, stored -> "");
    }

    /** Checks the effect. */
    interface Effect {
        /** Returns a description of the mismatch, or an empty string if there is none. */
        String mismatch(Stored stored);
    }

    /**
     * A stored file.
     *
     * @param response the response to a plain GET
     * @param entry the file's entry as JSON
     * @param volume the volume that holds the data, as reported by one of its servers; empty if the data is stored
     *     inline
     * @param servers the addresses of all servers that hold the volume
     */
    record Stored(FullResponse response, JsonNode entry, Optional<JsonNode> volume, List<String> servers) {
        private String ofVolume(String pointer, String expected) {
            return volume.map(found -> difference(pointer, found.at(pointer).asString(), expected))
                    .orElse("");
        }
    }

    /**
     * Returns the table.
     *
     * @param server a volume server that can store any file; used as the {@code dataNode}
     * @param elsewhere a volume server in another rack
     */
    static List<FilerEffects> table(String server, String elsewhere) {
        return List.of(
                query(
                        "mode",
                        "640",
                        stored -> difference(
                                "mode",
                                Integer.toOctalString(stored.entry.path("Mode").asInt() & 0777),
                                "640")),
                query(
                        "ttl",
                        "3d",
                        stored ->
                                difference("TtlSec", stored.entry.path("TtlSec").asString(), "259200")
                                        + stored.ofVolume("/Ttl/Count", "3")),
                query("collection", "effects", stored -> stored.ofVolume("/Collection", "effects")),
                query("replication", "001", stored -> stored.ofVolume("/ReplicaPlacement/node", "1")),
                query("disk", "hdd", stored -> stored.ofVolume("/DiskType", "")),
                query("dataCenter", "DefaultDataCenter", stored -> stored.ofVolume("/ReadOnly", "false")),
                query("rack", "r1", stored -> stored.servers.contains(elsewhere) ? "stored in another rack" : ""),
                query(
                        "dataNode",
                        server,
                        stored -> stored.volume.isEmpty() || stored.servers.contains(server)
                                ? ""
                                : "stored on " + stored.servers),
                query("saveInside", "true", stored -> stored.volume.isEmpty() ? "" : "not stored inline"),
                // Observable only after a power loss.
                query("fsync", "true", stored -> ""),
                header("Content-Disposition", "attachment; filename=\"x.txt\""),
                header("Content-Language", "de"),
                header("Cache-Control", "max-age=7"),
                header("Expires", "Thu, 01 Dec 2033 16:00:00 GMT"),
                header("Seaweed-Owner", "me & <you>"),
                new FilerEffects(
                        "Content-Type",
                        List.of(
                                Option.NONE,
                                new Option(
                                        draft -> draft.fileHeaders.put("Content-Type", "text/x-kelp"),
                                        returnsHeader("Content-Type", "text/x-kelp")))),
                new FilerEffects(
                        "Content-Encoding",
                        List.of(
                                Option.NONE,
                                new Option(FilerEffects::gzip, returnsHeader("Content-Encoding", "gzip")),
                                new Option(
                                        draft -> draft.fileHeaders.put("Content-Encoding", "br"),
                                        returnsHeader("Content-Encoding", "br")))),
                // The filer's FilesOverHttpIT checks that mismatches are rejected.
                new FilerEffects(
                        "Content-MD5",
                        List.of(
                                Option.NONE,
                                new Option(
                                        draft -> draft.fileHeaders.put("Content-MD5", md5(draft.sent)),
                                        stored -> ""))));
    }

    /** Parameters that are not in the table above, with where they are tested or why they have no effect. */
    static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("maxMB", "EffectIT counts the chunks"),
            Map.entry("op", "EffectIT appends"),
            Map.entry("offset", "EffectIT overwrites a range"),
            Map.entry("overwrite", "see the filer's RequestOptionsIT"),
            Map.entry("skipCheckParentDir", "RequestOptionsIT"),
            Map.entry("filename", "not a parameter, but an Upload-Metadata key in resumable uploads"),
            Map.entry("recursive", "RequestOptionsIT"),
            Map.entry("skipChunkDeletion", "RequestOptionsIT"),
            Map.entry("dataOnly", "RequestOptionsIT"),
            Map.entry("copy.src", "see the filer's move-copy-delete.json, which also covers the following"),
            Map.entry("copy.dst", "see copy.src"),
            Map.entry("copy.requestId", "see copy.src"),
            Map.entry("metadata", "EffectIT reads entries with it"),
            Map.entry("resolveManifest", "see the filer's chunks-and-etags.json"),
            Map.entry("limit", "see the filer's listing.json"),
            Map.entry("lastFileName", "listing.json"),
            Map.entry("namePattern", "listing.json"),
            Map.entry("namePatternExclude", "listing.json"),
            Map.entry("pretty", "affects only the response format; see listing.json"));

    private static FilerEffects query(String name, String value, Effect effect) {
        return new FilerEffects(name, List.of(Option.NONE, new Option(draft -> draft.query.put(name, value), effect)));
    }

    private static FilerEffects header(String name, String value) {
        return new FilerEffects(
                name,
                List.of(Option.NONE, new Option(draft -> draft.headers.put(name, value), returnsHeader(name, value))));
    }

    private static Effect returnsHeader(String header, String expected) {
        return stored -> difference(header, stored.response.header(header), expected);
    }

    private static String difference(String what, String found, String expected) {
        return found.equals(expected) ? "" : what + " is \"" + found + "\", expected \"" + expected + "\"; ";
    }

    private static void gzip(UploadDraft draft) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(draft.content);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        draft.sent = compressed.toByteArray();
        draft.fileHeaders.put("Content-Encoding", "gzip");
    }

    private static String md5(byte[] content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
