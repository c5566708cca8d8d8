package dev.kelpfs.s3.bucket;

import java.util.regex.Pattern;

/** Validates new bucket names against the AWS naming rules. Stateless. */
final class BucketNames {
    private static final Pattern ALLOWED = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");
    private static final Pattern RESERVED = Pattern.compile(".*[.-]\\..*|.*\\.-.*|[0-9]+(\\.[0-9]+){3}"
            + "|xn--.*|sthree-.*|amzn-s3-demo-.*|.*-s3alias|.*--ol-s3|.*\\.mrap|.*--x-s3|.*--table-s3");

    private BucketNames() {}

    static boolean isValid(String name) {
        return ALLOWED.matcher(name).matches() && !RESERVED.matcher(name).matches();
    }
}
