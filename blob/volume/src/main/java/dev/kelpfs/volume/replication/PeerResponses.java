package dev.kelpfs.volume.replication;

import dev.kelpfs.http.client.PeerOutcome;
import dev.kelpfs.storage.needle.NeedleChecksum;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Parses peer responses to replicated writes and deletes. Stateless. */
final class PeerResponses {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_SHOWN = 300;

    private PeerResponses() {}

    /**
     * Checks the response to a write.
     *
     * @return the reason the write was not stored, or empty on success
     */
    static String writeError(PeerOutcome.Responded answer, int checksum) {
        String tag = answer.headers().get("ETag");
        if (isSuccess(answer) && tag != null) {
            String expected = '"' + NeedleChecksum.etag(checksum) + '"';
            return tag.equals(expected) ? "" : "stored different data: ETag is " + tag + ", expected " + expected;
        }
        if (answer.status() == 204) return "";
        JsonNode json = json(answer);
        // As in SeaweedFS, a JSON body without an error means success regardless of the status.
        if (json == null || json.has("error") || answer.status() >= 400) return refusal(answer, json);
        return "";
    }

    /**
     * Checks the response to a delete.
     *
     * @return the reason the file may still exist on the peer, or empty on success
     */
    static String deleteError(PeerOutcome.Responded answer) {
        return switch (answer.status()) {
            case 200, 202, 204, 404 -> "";
            default -> refusal(answer, json(answer));
        };
    }

    /** Returns the body size of the record that a peer deleted. */
    static long deletedBytes(PeerOutcome.Responded answer) {
        JsonNode json = answer.status() == 202 ? json(answer) : null;
        return json == null || !json.path("size").isNumber() ? 0 : json.path("size").asLong();
    }

    private static boolean isSuccess(PeerOutcome.Responded answer) {
        return answer.status() >= 200 && answer.status() < 300;
    }

    private static String refusal(PeerOutcome.Responded answer, @Nullable JsonNode json) {
        String said = json != null && json.has("error") ? json.path("error").asString("") : answer.text().strip();
        String shown = said.length() > MAX_SHOWN ? said.substring(0, MAX_SHOWN) + "..." : said;
        return "returned " + answer.status() + (shown.isEmpty() ? "" : ": " + shown);
    }

    private static @Nullable JsonNode json(PeerOutcome.Responded answer) {
        try {
            JsonNode json = JSON.readTree(answer.body());
            return json.isObject() ? json : null;
        } catch (JacksonException noJson) {
            return null;
        }
    }
}
