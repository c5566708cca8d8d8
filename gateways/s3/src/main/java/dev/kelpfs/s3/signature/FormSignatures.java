package dev.kelpfs.s3.signature;

import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.signature.Authenticator.KeyHolders;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Verifies the signature of an upload form, which covers its policy. Supports Signature Version 4, and Version 2, which
 * many libraries still use for forms. Thread-safe.
 */
public final class FormSignatures {
    private final KeyHolders holders;

    public FormSignatures(KeyHolders holders) {
        this.holders = holders;
    }

    /**
     * Returns the signer of a form.
     *
     * @param field returns a field's value by lowercase name, or an empty string if it is missing
     * @return empty if the form has neither a policy nor a signature
     * @throws dev.kelpfs.s3.protocol.S3Exception if only one of them is present or the signature is invalid
     */
    public Optional<Identity> signer(UnaryOperator<String> field) {
        String policy = field.apply("policy");
        boolean isVersion4 = !field.apply("x-amz-signature").isEmpty();
        String signature = field.apply(isVersion4 ? "x-amz-signature" : "signature");
        if (policy.isEmpty() && signature.isEmpty()) return Optional.empty();
        if (policy.isEmpty()) throw S3Error.ACCESS_DENIED.failure("the form has a signature but no policy");
        if (signature.isEmpty())
            throw S3Error.INVALID_ARGUMENT.failure("Bucket POST must contain a field named 'signature'.");
        return Optional.of(isVersion4 ? version4(policy, signature, field) : version2(policy, signature, field));
    }

    private Identity version4(String policy, String signature, UnaryOperator<String> field) {
        CredentialScope scope = CredentialScope.parse(field.apply("x-amz-credential"))
                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure(
                        "x-amz-credential must be <key id>/<yyyyMMdd>/<region>/s3/aws4_request"));
        KeyHolder holder = holders.find(scope.accessKeyId(), field.apply("x-amz-security-token"));
        if (Hmac.isSame(Hmac.hex(scope.signingKey(holder.key().secret()), policy), signature)) return recordUse(holder);
        throw S3Error.SIGNATURE_DOES_NOT_MATCH.failure();
    }

    private Identity version2(String policy, String signature, UnaryOperator<String> field) {
        String accessKeyId = field.apply("awsaccesskeyid");
        if (accessKeyId.isEmpty())
            throw S3Error.INVALID_ARGUMENT.failure("Bucket POST must contain a field named 'AWSAccessKeyId'.");
        KeyHolder holder = holders.find(accessKeyId, field.apply("x-amz-security-token"));
        if (Hmac.isSame(Hmac.sha1Base64(holder.key().secret(), policy), signature)) return recordUse(holder);
        throw S3Error.SIGNATURE_DOES_NOT_MATCH.failure();
    }

    private Identity recordUse(KeyHolder holder) {
        holders.recordUse(holder);
        return holder.identity();
    }
}
