package dev.kelpfs.s3;

import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.signature.Authenticator.KeyHolders;
import java.io.UncheckedIOException;

/** Looks up user and session access keys, reporting failures with S3 error codes. */
record CurrentKeys(StoredIdentities identities) implements KeyHolders {
    @Override
    public KeyHolder find(String accessKeyId, String sessionToken) {
        try {
            return identities.holderOf(accessKeyId, sessionToken);
        } catch (IamException e) {
            throw switch (e.code()) {
                case "ExpiredToken" -> S3Error.EXPIRED_TOKEN.failure(e.reason());
                case "InvalidToken" -> S3Error.INVALID_TOKEN.failure(e.reason());
                default -> S3Error.INVALID_ACCESS_KEY_ID.failure().with("AWSAccessKeyId", accessKeyId);
            };
        } catch (UncheckedIOException e) {
            throw S3Error.SERVICE_UNAVAILABLE.failure(
                    "the filer that stores the access keys is unreachable; try again");
        }
    }

    @Override
    public void recordUse(KeyHolder holder) {
        // Do not track session keys: every session has a new one.
        if (isKnown(holder.key().id(), ""))
            identities.keyUsage().recordUse(holder.key().id());
    }

    @Override
    public boolean isKnown(String accessKeyId, String sessionToken) {
        return identities.get().holderOf(accessKeyId).isPresent()
                || identities.session(sessionToken).isPresent();
    }
}
