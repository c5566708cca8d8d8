package dev.kelpfs.admin;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.wire.filer.Entry;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A console login session. The filer stores each session as a file under {@link #DIRECTORY}, so that all consoles share
 * it; deleting the file ends the session. The file alone is not enough to gain access.
 *
 * @param id the file name, derived from hashes of the user and the browser's cookie
 * @param user display name
 * @param loginMethod how the user logged in: an access key id, {@code link}, {@code password}, or an identity
 *     provider's name
 * @param used time of the last request, accurate to a minute
 * @param ends when the session expires regardless of activity
 */
public record ConsoleSession(
        String id,
        String user,
        String loginMethod,
        Instant started,
        Instant used,
        Instant ends,
        Origin origin,
        Credentials credentials) {
    /**
     * Directory for session files. Kept outside {@code /etc/iam}, where any change triggers a full reload on the
     * gateways.
     */
    public static final EntryPath DIRECTORY = EntryPath.parse("/etc/s3/console-sessions");

    public static final Duration MAX_LIFETIME = Duration.ofHours(12);
    public static final Duration IDLE_TIMEOUT = Duration.ofHours(1);
    private static final int FILE_MODE = 0600;
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * The client that a session belongs to.
     *
     * @param browser a name such as {@code Firefox on Linux}
     */
    public record Origin(String address, String browser) {}

    /**
     * The credentials that the console uses on the user's behalf.
     *
     * @param accessKey the access key id, without its secret
     * @param token STS session token, which is unusable without the servers' key; empty for a user's long-term key
     * @param proof a verifier derived from the browser's cookie and the secret key
     * @param renewal the identity provider's refresh token, encrypted with the cookie; empty if the login cannot be
     *     renewed
     * @param validUntil when the login must be renewed with the provider
     */
    public record Credentials(String accessKey, String token, String proof, String renewal, Instant validUntil) {}

    public boolean isExpired(Instant now) {
        return !now.isBefore(ends) || now.isAfter(used.plus(IDLE_TIMEOUT));
    }

    public ConsoleSession usedAt(Instant now) {
        return new ConsoleSession(id, user, loginMethod, started, now, ends, origin, credentials);
    }

    public ConsoleSession with(Credentials changed) {
        return new ConsoleSession(id, user, loginMethod, started, used, ends, origin, changed);
    }

    /** Returns the session's file, with a TTL equal to the maximum session lifetime. */
    public Entry file() {
        ByteString text = ByteString.copyFromUtf8(JsonObject.of(json -> json.put("user", user)
                .put("way", loginMethod)
                .put("started", started.toString())
                .put("used", used.toString())
                .put("ends", ends.toString())
                .put("address", origin.address)
                .put("browser", origin.browser)
                .put("accessKey", credentials.accessKey)
                .put("token", credentials.token)
                .put("proof", credentials.proof)
                .put("renewal", credentials.renewal)
                .put("validUntil", credentials.validUntil.toString())));
        Entry.Builder file = NewEntries.inline(text, FILE_MODE, used).setName(id);
        file.getAttributesBuilder()
                .setCrtime(started.getEpochSecond())
                .setTtlSec((int) MAX_LIFETIME.toSeconds())
                .setMime("application/json");
        return file.build();
    }

    /** Parses a session file; returns empty if the file is not a valid session. */
    public static Optional<ConsoleSession> read(Entry file) {
        try {
            JsonNode json = JSON.readTree(file.getContent().toStringUtf8());
            return Optional.of(new ConsoleSession(
                    file.getName(),
                    text(json, "user"),
                    text(json, "way"),
                    time(json, "started"),
                    time(json, "used"),
                    time(json, "ends"),
                    new Origin(text(json, "address"), text(json, "browser")),
                    new Credentials(
                            text(json, "accessKey"),
                            text(json, "token"),
                            text(json, "proof"),
                            text(json, "renewal"),
                            time(json, "validUntil"))));
        } catch (JacksonException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static String text(JsonNode json, String name) {
        return json.path(name).asString("");
    }

    private static Instant time(JsonNode json, String name) {
        return Instant.parse(text(json, name));
    }
}
