package dev.kelpfs.s3.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The token with which a client requests the next page of a listing: the last name on the current page, in URL-safe
 * Base64.
 */
public final class ContinuationToken {
    private ContinuationToken() {}

    public static String of(String lastName) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(lastName.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Decodes a token into the last name of the previous page.
     *
     * @throws S3Exception InvalidArgument if the token is malformed, since resuming at an arbitrary point could
     *     silently skip keys
     */
    public static String lastName(String token) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getUrlDecoder().decode(token)))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw S3Error.INVALID_ARGUMENT.failure("The continuation token provided is incorrect");
        }
    }
}
