package dev.kelpfs.console.user;

import dev.kelpfs.http.HttpException;
import java.util.Arrays;
import java.util.stream.Stream;

/** What an access key for one bucket may do. None of these can change the bucket's settings. */
public enum BucketAccess {
    READ("Read-only", "ListBucket ListBucketVersions GetObject GetObjectVersion GetObjectTagging GetObjectAttributes"),
    UPLOAD("Upload only", "PutObject AbortMultipartUpload ListMultipartUploadParts"),
    READ_WRITE(
            "Read and write",
            READ.actions + " " + UPLOAD.actions
                    + " DeleteObject PutObjectTagging DeleteObjectTagging ListBucketMultipartUploads");

    private final String title;
    private final String actions;

    BucketAccess(String title, String actions) {
        this.title = title;
        this.actions = actions;
    }

    static BucketAccess parse(String name) {
        return Stream.of(values())
                .filter(access -> access.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new HttpException(400, "access must be one of " + Arrays.toString(values()) + ", got " + name));
    }

    public String title() {
        return title;
    }

    /** Returns the policy document for a bucket. */
    String policy(String bucket) {
        // Wildcards and variables would match other buckets.
        if (!bucket.matches("[A-Za-z0-9._-]+")) throw new HttpException(400, "invalid bucket name " + bucket);
        return """
            {
              "Version": "2012-10-17",
              "Statement": [
                {
                  "Effect": "Allow",
                  "Action": ["s3:GetBucketLocation", "s3:%1$s"],
                  "Resource": ["arn:aws:s3:::%2$s", "arn:aws:s3:::%2$s/*"]
                }
              ]
            }
            """.formatted(actions.replace(" ", "\", \"s3:"), bucket);
    }
}
