package dev.kelpfs.iceberg.access;

import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.operation.Permissions;
import dev.kelpfs.wire.kelp.IamSession;
import java.util.List;
import java.util.function.Function;

/**
 * The authenticated sender of a request.
 *
 * @param session the session that it used, or what a new one for its access key starts from
 * @param keys returns the values of a policy condition key
 * @param objects its permissions in the S3 API
 */
public record Caller(Identity identity, IamSession session, Function<String, List<String>> keys, Permissions objects) {
    /** Returns the id of the caller's account. */
    public String account() {
        return identity.account().id();
    }
}
