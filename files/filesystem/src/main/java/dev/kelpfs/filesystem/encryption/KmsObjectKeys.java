package dev.kelpfs.filesystem.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.filesystem.encryption.ObjectKeys.ObjectKey;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.kms.KeyManagement.DataKey;
import dev.kelpfs.filesystem.object.ObjectError;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Manages object keys that are protected by a KMS. Each object key is wrapped by a KMS data key. The bucket and
 * encryption context are bound as associated data, because the KMS itself would not detect a mismatch. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, KMS keys.
 *
 * @param service the KMS; empty if this gateway has none
 */
record KmsObjectKeys(Optional<KeyManagement> service, RandomGenerator random) {
    /**
     * Generates the key for a new object.
     *
     * @param id the KMS key ID, as sent by the client
     * @param hasBucketKey whether the data key may be shared with other objects in the bucket, which saves a call
     */
    ObjectKey next(String id, String bucket, EncryptionContext context, boolean hasBucketKey) {
        String name = required().name(id);
        DataKey dataKey =
                hasBucketKey ? required().ofBucket(bucket, name) : required().create(name);
        byte[] key = new byte[Aes.KEY_BYTES];
        random.nextBytes(key);
        byte[] nonce = new byte[Aes.NONCE_BYTES];
        random.nextBytes(nonce);
        String associated = context.of(bucket);
        byte[] sealed = Aes.seal(dataKey.bytes(), nonce, key, associated.getBytes(UTF_8));
        return new ObjectKey(
                key, KeyRecord.ofKms(id.isEmpty() ? name : id, dataKey.wrapped(), sealed, nonce, associated));
    }

    /** Unwraps the key of a stored object. */
    byte[] open(KeyRecord stored) {
        byte[] opened = required().open(stored.wrapped());
        // SeaweedFS encrypts content directly with the data key.
        if (!stored.hasOwnKey()) return opened;
        try {
            return Aes.open(opened, stored.bytes("nonce"), stored.bytes("encryptedDEK"), stored.associated());
        } catch (GeneralSecurityException e) {
            throw ObjectError.ACCESS_DENIED.failure(
                    "The object's key does not match its encryption context, which was modified");
        }
    }

    private KeyManagement required() {
        return service.orElseThrow(() -> ObjectError.KMS_NOT_FOUND.failure(
                "The object's key is protected by a KMS, but this gateway has none configured"));
    }
}
