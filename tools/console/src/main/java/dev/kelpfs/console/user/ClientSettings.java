package dev.kelpfs.console.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;

/** What an S3 client needs to connect with a new access key. */
public record ClientSettings(String endpoint, String accessKey, String secretKey) {
    /** The settings in the syntax of one client. */
    public record Snippet(String title, String fileName, String text) {
        /** Returns a URL that contains the text, so that the secret key need not be kept on the server. */
        public String dataUrl() {
            return "data:application/octet-stream;base64," + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
        }
    }

    public List<Snippet> snippets() {
        return List.of(
                new Snippet("Environment variables", "kelp-env.sh", """
                export AWS_ENDPOINT_URL=%s
                export AWS_ACCESS_KEY_ID=%s
                export AWS_SECRET_ACCESS_KEY=%s
                export AWS_DEFAULT_REGION=us-east-1
                """.formatted(endpoint, accessKey, secretKey)),
                new Snippet("AWS CLI profile", "aws-config.ini", """
                # Add to ~/.aws/config, then run aws --profile kelp
                [profile kelp]
                endpoint_url = %s
                aws_access_key_id = %s
                aws_secret_access_key = %s
                region = us-east-1
                """.formatted(endpoint, accessKey, secretKey)),
                new Snippet("rclone configuration", "rclone.conf", """
                [kelp]
                type = s3
                provider = Other
                endpoint = %s
                access_key_id = %s
                secret_access_key = %s
                no_check_bucket = true
                """.formatted(endpoint, accessKey, secretKey)),
                new Snippet(
                        "MinIO client",
                        "mc-alias.sh",
                        "mc alias set kelp " + endpoint + " " + accessKey + " " + secretKey + "\n"));
    }

    /** Omits the secret key, to keep it out of logs. */
    @Override
    public String toString() {
        return accessKey + " at " + endpoint;
    }
}
