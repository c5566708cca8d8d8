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
    private static final int MAX_ERROR_CHARS = 300;

    private PeerResponses() {}

    /**
     * Checks the response to a write.
     *
     * @return the reason the write was not stored, or empty on success
     */
    static String writeError(PeerOutcome.Responded response, int checksum) {
        String tag = response.headers().get("ETag");
        if (isSuccess(response) && tag != null) {
            String expected = '"' + NeedleChecksum.etag(checksum) + '"';
            return tag.equals(expected) ? "" : "stored different data: ETag is " + tag + ", expected " + expected;
        }
        if (response.status() == 204) return "";
        JsonNode json = json(response);
        // As in SeaweedFS, a JSON body without an error means success regardless of the status.
        if (json == null || json.has("error") || response.status() >= 400) return describeError(response, json);
        return "";
    }

    /**
     * Checks the response to a delete.
     *
     * @return the reason the file may still exist on the peer, or empty on success
     */
    static String deleteError(PeerOutcome.Responded response) {
        return switch (response.status()) {
            case 200, 202, 204, 404 -> "";
            default -> describeError(response, json(response));
        };
    }

    /** Returns the body size of the record that a peer deleted. */
    static long deletedBytes(PeerOutcome.Responded response) {
        JsonNode json = response.status() == 202 ? json(response) : null;
        return json == null || !json.path("size").isNumber()
                ? 0
                : json.path("size").asLong();
    }

    private static boolean isSuccess(PeerOutcome.Responded response) {
        return response.status() >= 200 && response.status() < 300;
    }

    private static String describeError(PeerOutcome.Responded response, @Nullable JsonNode json) {
        String message = json != null && json.has("error")
                ? json.path("error").asString("")
                : response.text().strip();
        String truncated = message.length() > MAX_ERROR_CHARS ? message.substring(0, MAX_ERROR_CHARS) + "..." : message;
        return "returned " + response.status() + (truncated.isEmpty() ? "" : ": " + truncated);
    }

    private static @Nullable JsonNode json(PeerOutcome.Responded response) {
        try {
            JsonNode json = JSON.readTree(response.body());
            return json.isObject() ? json : null;
        } catch (JacksonException e) {
            return null;
        }
    }
}
