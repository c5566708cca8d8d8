package dev.kelpfs.core.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenKeyTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
    private static final String FID = "3,01637037d6";

    private final AtomicReference<Instant> clock = new AtomicReference<>(NOW);
    private final TokenKey key = new TokenKey("secret", 10, clock::get);

    @Test
    void signsFileAndExpiry() throws Exception {
        String[] parts = key.sign(FID).split("\\.");
        assertThat(decoded(parts[0])).isEqualTo("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");
        assertThat(decoded(parts[1])).isEqualTo("{\"fid\":\"3,01637037d6\",\"exp\":1700000010}");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("secret".getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        byte[] expected = mac.doFinal((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
        assertThat(Base64.getUrlDecoder().decode(parts[2])).isEqualTo(expected);
        assertThat(decoded(key.sign(FID, Duration.ZERO).split("\\.")[1])).isEqualTo("{\"fid\":\"3,01637037d6\"}");
    }

    @Test
    void acceptsOwnTokenUntilExpiryOrKeyChange() {
        String token = key.sign(FID);
        assertThat(key.accepts(token, FID)).isTrue();
        assertThat(key.accepts(token, "3,02637037d6")).isFalse();
        clock.set(NOW.plusSeconds(10));
        assertThat(key.accepts(token, FID)).isFalse();
        assertThat(key.accepts(key.sign(FID, Duration.ofMinutes(1)), FID)).isTrue();
        clock.set(NOW);
        key.rotateTo("other", 10);
        assertThat(key.accepts(token, FID)).isFalse();
    }

    @Test
    void writtenIdTokenDoesNotCoverLaterIds() {
        assertThat(key.accepts(key.signVerbatim(FID + ".jpg"), FID, 0)).isTrue();
        assertThat(key.accepts(key.signVerbatim(FID), FID, 1)).isFalse();
        assertThat(key.accepts(key.signVerbatim(FID + "_2.jpg"), FID, 2)).isTrue();
        assertThat(key.accepts(key.signVerbatim(FID + "_2"), FID, 3)).isFalse();
        assertThat(key.signVerbatim("3,nonsense") + key.signVerbatim("") + key.signVerbatim(FID + "\"_1"))
                .isEmpty();
    }

    @Test
    void emptyKeyDisablesSigningAndChecks() {
        key.rotateTo("", 10);
        assertThat(key.isSet()).isFalse();
        assertThat(key.sign(FID)).isEmpty();
        assertThat(key.accepts("", FID)).isTrue();
        assertThat(key.claims("")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"HS256, HmacSHA256", "HS384, HmacSHA384", "HS512, HmacSHA512"})
    void acceptsExternallySignedTokens(String algorithm, String mac) throws Exception {
        String token = token(
                algorithm,
                mac,
                "secret",
                "{\"exp\":1700000001,\"more\":{\"fid\":\"x\"},\"fid\":\"" + FID
                        + "\",\"allowed_methods\":[\"GET\",7,[\"x\"],\"PUT\"],\"nbf\":null}");
        assertThat(key.accepts(token, FID)).isTrue();
        assertThat(key.claims(token).orElseThrow().texts("allowed_methods")).containsExactly("GET", "PUT");
        assertThat(key.claims(token).orElseThrow().texts("fid")).isEmpty();
        clock.set(NOW.plusSeconds(1));
        assertThat(key.accepts(token, FID)).as("expired").isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a.b", "a.b.c", "a.b.c.d", "!!.??.--"})
    void rejectsGarbage(String token) {
        assertThat(key.accepts(token, FID)).isFalse();
    }

    @Test
    void rejectsWrongKeyAlgorithmOrTime() throws Exception {
        String claims = "{\"fid\":\"" + FID + "\"}";
        assertThat(key.accepts(token("HS256", "HmacSHA256", "other", claims), FID))
                .isFalse();
        assertThat(key.accepts(token("none", "HmacSHA256", "secret", claims), FID))
                .isFalse();
        assertThat(key.accepts(token("HS256", "HmacSHA256", "secret", claims + "{}"), FID))
                .isFalse();
        assertThat(key.accepts(token("HS256", "HmacSHA256", "secret", "{\"fid\":\"" + FID), FID))
                .isFalse();
        assertThat(key.accepts(token("HS256", "HmacSHA256", "secret", "[\"" + FID + "\"]"), FID))
                .isFalse();
        String early = token("HS256", "HmacSHA256", "secret", "{\"fid\":\"" + FID + "\",\"nbf\":1700000100}");
        assertThat(key.accepts(early, FID)).isFalse();
        String textTime = token("HS256", "HmacSHA256", "secret", "{\"fid\":\"" + FID + "\",\"exp\":\"never\"}");
        assertThat(key.accepts(textTime, FID)).isFalse();
    }

    private static String token(String algorithm, String macName, String key, String claims) throws Exception {
        String text = encoded("{\"alg\":\"" + algorithm + "\",\"typ\":\"JWT\"}") + "." + encoded(claims);
        Mac mac = Mac.getInstance(macName);
        mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), macName));
        byte[] signature = mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        return text + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    private static String decoded(String part) {
        return new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8);
    }
}
