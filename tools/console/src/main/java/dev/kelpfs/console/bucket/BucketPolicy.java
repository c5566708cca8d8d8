package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.HttpException;
import java.util.regex.Pattern;

/** Reads bucket policies. */
public final class BucketPolicy {

    private static final Pattern PLACEHOLDER = Pattern.compile(":::BUCKET\\b");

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

    /**
     * Returns a submitted policy document of any kind.
     *
     * @throws HttpException 400 if it still has the placeholder of the example, and so would match no bucket
     */
    public static String withoutPlaceholder(String document) {
        if (!PLACEHOLDER.matcher(document).find()) return document;
        throw new HttpException(
                400, "the policy still has the placeholder BUCKET; replace it with the name of a bucket");
    }
}
