package dev.kelpfs.system;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;

/**
 * The options of an upload and their observable effects. {@link EffectIT} sends all pairs of them.
 *
 * @param name the parameter or header name, also used in messages
 * @param options the possible values; the first one omits the option
 */
record UploadEffects(String name, List<Option> options) {
    /** Modification time for uploads that set one: November 14, 2023. */
    private static final long TIME = 1_700_000_000;

    /**
     * One value of an option.
     *
     * @param send adds the option to an upload
     * @param effect what must be observable when the file is read
     */
    record Option(Consumer<UploadDraft> send, Effect effect) {
        static final Option NONE = new Option(draft -> {}, stored -> "");
    }

    /** Checks the effect. */
    interface Effect {
        /** Returns a description of the mismatch, or an empty string if there is none. */
        String mismatch(Stored stored) throws IOException;
    }

    /**
     * A file as stored on one server.
     *
     * @param response the response to a plain GET
     * @param ttl the two TTL bytes of the on-disk record, as {@code count * 256 + unit}
     */
    record Stored(UploadDraft draft, FullResponse response, int ttl) {}

    static final List<UploadEffects> TABLE = List.of(
            of(
                    "ts",
                    draft -> draft.query.put("ts", Long.toString(TIME)),
                    header("Last-Modified", "Tue, 14 Nov 2023 22:13:20 GMT")),
            of(
                    "ttl",
                    draft -> draft.query.put("ttl", "3d"),
                    stored -> stored.ttl == 3 * 256 + 3 ? "" : "the record has TTL " + stored.ttl),
            of(
                    "fsync",
                    draft -> draft.query.put("fsync", "true"),
                    // Observable only after a power loss, which DurabilityTest simulates.
                    stored -> ""),
            of(
                    "Content-Type",
                    draft -> draft.fileHeaders.put("Content-Type", "text/x-kelp"),
                    header("Content-Type", "text/x-kelp")),
            of(
                    "Content-Disposition",
                    draft -> draft.fileName = "my file.txt",
                    header("Content-Disposition", "inline; filename=\"my file.txt\"")),
            new UploadEffects(
                    "Content-Encoding",
                    List.of(
                            Option.NONE,
                            new Option(UploadEffects::gzip, header("Content-Encoding", "")),
                            new Option(
                                    draft -> draft.fileHeaders.put("Content-Encoding", "br"),
                                    header("Content-Encoding", "br")))),
            of(
                    "Content-Language",
                    draft -> draft.headers.put("Content-Language", "de"),
                    header("Content-Language", "de")),
            of(
                    "Content-MD5",
                    draft -> draft.headers.put("Content-MD5", md5(draft.content)),
                    // Another test checks that mismatches are rejected.
                    stored -> ""),
            of("Seaweed-", draft -> draft.headers.put("Seaweed-Owner", "me & <you>"), header("Owner", "me & <you>")));

    /** Options that have no effect, with the reason. */
    static final Map<String, String> IGNORED = Map.of(
            "Cache-Control", "applies to the request; Seaweed-Cache-Control is stored with the file",
            "Expires", "see Cache-Control",
            "Content-Digest", "RFC 9530 lets servers ignore it; Content-MD5 is checked",
            "jwt", "no signing key is set here; see the volume server's SecurityIT",
            "type", "type=replicate is internal to volume servers",
            "proxied", "internal to volume servers",
            "pretty", "affects only the response format; see WriteIT");

    private static UploadEffects of(String name, Consumer<UploadDraft> send, Effect effect) {
        return new UploadEffects(name, List.of(Option.NONE, new Option(send, effect)));
    }

    private static Effect header(String name, String expected) {
        return stored -> {
            String found = stored.response.header(name);
            return found.equals(expected) ? "" : name + " is \"" + found + "\", expected \"" + expected + "\"";
        };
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
