package dev.kelpfs.identity.stored;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.wire.kelp.IamSession;
import dev.kelpfs.wire.kelp.IamSessionKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Encodes and decodes session tokens: URL-safe Base64 of a 32-byte HMAC-SHA256 followed by an {@link IamSession}. The
 * session's secret key is not in the token but derived from its access key and the servers' signing key, so the token
 * alone is useless. Stateless.
 *
 * <p>Source: docs/protocol/iam.md, Sessions.
 */
final class SessionToken {
    private static final int MAC_BYTES = 32;
    private static final int SECRET_LENGTH = 40;
    private static final int MAX_TOKEN_LENGTH = 8192;

    private SessionToken() {}

    /**
     * Returns the signed token for a session.
     *
     * @param key the signing key, whose ID is also recorded in the session
     */
    static String of(IamSession session, IamSessionKey key) {
        byte[] content = session.toByteArray();
        byte[] token = Arrays.copyOf(mac(key, "token", content), MAC_BYTES + content.length);
        System.arraycopy(content, 0, token, MAC_BYTES, content.length);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
    }

    /** Returns the session in a token, or empty if none of the keys signed it. Does not check expiry. */
    static Optional<IamSession> read(String token, List<IamSessionKey> keys) {
        if (token.length() > MAX_TOKEN_LENGTH) return Optional.empty();
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(token);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (bytes.length <= MAC_BYTES) return Optional.empty();
        byte[] content = Arrays.copyOfRange(bytes, MAC_BYTES, bytes.length);
        byte[] mac = Arrays.copyOf(bytes, MAC_BYTES);
        if (keys.stream().noneMatch(key -> MessageDigest.isEqual(mac, mac(key, "token", content))))
            return Optional.empty();
        try {
            return Optional.of(IamSession.parseFrom(content));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a session's access key, including its secret.
     *
     * @param key the key that signed the session
     */
    static AccessKey accessKey(IamSession session, IamSessionKey key) {
        byte[] secret = mac(key, "secret", session.getAccessKey().getBytes(StandardCharsets.UTF_8));
        return new AccessKey(
                session.getAccessKey(),
                Base64.getEncoder().encodeToString(secret).substring(0, SECRET_LENGTH));
    }

    /**
     * Computes an HMAC.
     *
     * @param purpose domain separator, so that a token MAC can never double as a secret
     */
    private static byte[] mac(IamSessionKey key, String purpose, byte[] content) {
        return Hashes.hmacSha256(
                key.getSecret().toByteArray(), (purpose + "\n").getBytes(StandardCharsets.UTF_8), content);
    }
}
