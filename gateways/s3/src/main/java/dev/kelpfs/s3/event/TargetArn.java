package dev.kelpfs.s3.event;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A notification target's ARN. Accepts the MinIO form {@code arn:minio:sqs:<region>:<id>:<kind>} and the AWS form
 * {@code arn:aws:sqs:<region>:<account>:<id>}, which may also use {@code sns}. The region and account are ignored.
 *
 * @param id the target ID
 * @param kind the target type, such as {@code webhook}; empty if the ARN does not include it
 */
public record TargetArn(String id, String kind) {
    private static final Pattern MINIO_ARN = Pattern.compile("arn:minio:sqs:[^:]*:([^:]+):([^:]+)");
    private static final Pattern AWS_ARN = Pattern.compile("arn:aws:(?:sqs|sns):[^:]*:[^:]*:([^:]+)");

    /** Parses an ARN; returns empty if it cannot denote a target. */
    public static Optional<TargetArn> parse(String arn) {
        Matcher minio = MINIO_ARN.matcher(arn);
        if (minio.matches()) return Optional.of(new TargetArn(minio.group(1), minio.group(2)));
        Matcher aws = AWS_ARN.matcher(arn);
        return aws.matches() ? Optional.of(new TargetArn(aws.group(1), "")) : Optional.empty();
    }
}
