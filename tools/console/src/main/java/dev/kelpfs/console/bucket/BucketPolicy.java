package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.HttpException;

/** Reads bucket policies. */
public final class BucketPolicy {
    private BucketPolicy() {}

    /** Returns the policy document, or an empty string if there is none or the user may not read it. */
    public static String of(UserStorage storage, LoginSession session, String bucket) {
        try {
            return storage.call(s3 ->
                            s3.getBucketPolicy(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                    .policy();
        } catch (HttpException e) {
            return "";
        }
    }
}
