package dev.kelpfs.console.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * What an S3 client needs to connect with a new access key.
 *
 * @param scope empty unless the key is limited to one bucket
 */
public record ClientSettings(String endpoint, String user, String accessKey, String secretKey, Optional<Scope> scope) {
    /** The only bucket that a key can access. */
    public record Scope(String bucket, BucketAccess access) {}

    /**
     * The settings in the syntax of one client.
     *
     * @param usage where the text belongs
     * @param example a command that works with the key
     */
    public record Snippet(String title, String usage, String fileName, String text, String example) {
        /** Returns a URL that contains the text, so that the secret key need not be kept on the server. */
        public String dataUrl() {
            return "data:application/octet-stream;base64," + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
        }
    }

    public List<Snippet> snippets() {
        // Each user gets its own name, so that a second key does not replace the first.
        String name = "kelp-" + user.replaceAll("[^A-Za-z0-9_-]", "-");
        String bucket = scope.map(Scope::bucket).orElse("");
        boolean isUploadOnly =
                scope.filter(only -> only.access() == BucketAccess.UPLOAD).isPresent();
        String aws = isUploadOnly ? "s3 cp FILE s3://" + bucket + "/" : "s3 ls s3://" + bucket;
        return List.of(
                new Snippet(
                        "Environment variables",
                        "Paste into a shell",
                        "kelp-env.sh",
                        """
                export AWS_ENDPOINT_URL=%s
                export AWS_ACCESS_KEY_ID=%s
                export AWS_SECRET_ACCESS_KEY=%s
                export AWS_DEFAULT_REGION=us-east-1
                """.formatted(endpoint, accessKey, secretKey),
                        "aws " + aws),
                new Snippet(
                        "AWS CLI profile",
                        "Add to ~/.aws/config",
                        "aws-config.ini",
                        """
                [profile %s]
                endpoint_url = %s
                aws_access_key_id = %s
                aws_secret_access_key = %s
                region = us-east-1
                """.formatted(name, endpoint, accessKey, secretKey),
                        "aws --profile " + name + " " + aws),
                rclone(name, bucket, isUploadOnly),
                new Snippet(
                        "MinIO client",
                        "Paste into a shell",
                        "mc-alias.sh",
                        "mc alias set " + name + " " + endpoint + " " + accessKey + " " + secretKey + "\n",
                        (isUploadOnly ? "mc cp FILE " : "mc ls ") + name + "/" + bucket));
    }

    /** By default, rclone creates the bucket and reads each object before and after its upload, which the key may not allow. */
    private Snippet rclone(String name, String bucket, boolean isUploadOnly) {
        String text = """
                [%s]
                type = s3
                provider = Other
                endpoint = %s
                access_key_id = %s
                secret_access_key = %s
                """.formatted(name, endpoint, accessKey, secretKey);
        return new Snippet(
                "rclone configuration",
                "Add to ~/.config/rclone/rclone.conf",
                "rclone.conf",
                text + (scope.isPresent() ? "no_check_bucket = true\n" : "") + (isUploadOnly ? "no_head = true\n" : ""),
                (isUploadOnly ? "rclone copy --no-check-dest FILE " : "rclone lsf ") + name + ":" + bucket);
    }

    /** Omits the secret key, to keep it out of logs. */
    @Override
    public String toString() {
        return accessKey + " at " + endpoint;
    }
}
