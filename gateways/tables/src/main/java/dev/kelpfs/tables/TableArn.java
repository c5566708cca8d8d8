package dev.kelpfs.tables;

import dev.kelpfs.tables.TableException.Reason;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table bucket or a table, as policies and the S3 Tables API name it. Immutable.
 *
 * @param table empty for the bucket itself
 */
public record TableArn(String bucket, Optional<TableName> table) {
    private static final Pattern FORM =
            Pattern.compile("arn:[^:]*:s3tables:[^:]*:[^:]*:bucket/([^/]+)(?:/table/([^/]+)/([^/]+))?");

    public static TableArn of(String bucket) {
        return new TableArn(bucket, Optional.empty());
    }

    public static TableArn of(TableName table) {
        return new TableArn(table.bucket(), Optional.of(table));
    }

    /** Parses an ARN with any region and account. */
    public static TableArn parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw Reason.INVALID.failure(
                    "expected arn:aws:s3tables:REGION:ACCOUNT:bucket/NAME[/table/NAMESPACE/TABLE], got " + text);
        }
        if (parts.group(2) == null) return of(parts.group(1));
        return of(NamespaceName.parse(parts.group(1), parts.group(2)).table(parts.group(3)));
    }

    /** Returns the bucket that is given as {@code NAME}, {@code s3://NAME} or its ARN. */
    public static String bucketOf(String text) {
        if (!text.startsWith("arn:")) return text.replaceAll("^s3://|/$", "");
        TableArn arn = parse(text);
        if (arn.table.isPresent()) throw Reason.INVALID.failure("expected the ARN of a table bucket, got " + text);
        return arn.bucket;
    }

    /** Formats the ARN with the account that owns the bucket. */
    public String text(String account) {
        return "arn:aws:s3tables:us-east-1:" + account + ":bucket/" + bucket
                + table.map(name -> "/table/" + name.namespace() + "/" + name.name())
                        .orElse("");
    }
}
