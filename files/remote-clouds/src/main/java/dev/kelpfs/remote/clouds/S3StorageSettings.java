package dev.kelpfs.remote.clouds;

import dev.kelpfs.wire.remote.RemoteConf;
import java.util.Locale;

/**
 * Settings for an S3-compatible storage.
 *
 * @param endpoint empty for Amazon's default endpoint
 * @param accessKey empty for anonymous requests
 */
record S3StorageSettings(
        String endpoint, String region, String accessKey, String secretKey, boolean isPathStyle, String storageClass) {
    static S3StorageSettings of(RemoteConf of) {
        return switch (of.getType().toLowerCase(Locale.ROOT)) {
            case "s3", "" ->
                s3(
                        of.getS3Endpoint(),
                        or(of.getS3Region(), "us-east-2"),
                        of.getS3AccessKey(),
                        of.getS3SecretKey(),
                        of.getS3ForcePathStyle(),
                        of.getS3StorageClass());
            case "b2" ->
                s3(
                        or(
                                of.getBackblazeEndpoint(),
                                "s3." + or(of.getBackblazeRegion(), "us-west-002") + ".backblazeb2.com"),
                        or(of.getBackblazeRegion(), "us-west-002"),
                        of.getBackblazeKeyId(),
                        of.getBackblazeApplicationKey(),
                        true,
                        "");
            case "aliyun" ->
                s3(
                        of.getAliyunEndpoint(),
                        or(of.getAliyunRegion(), "us-east-1"),
                        of.getAliyunAccessKey(),
                        of.getAliyunSecretKey(),
                        false,
                        "");
            case "tencent" ->
                s3(of.getTencentEndpoint(), "us-west-2", of.getTencentSecretId(), of.getTencentSecretKey(), true, "");
            case "baidu" ->
                s3(
                        of.getBaiduEndpoint(),
                        or(of.getBaiduRegion(), "us-east-1"),
                        of.getBaiduAccessKey(),
                        of.getBaiduSecretKey(),
                        false,
                        "");
            case "wasabi" ->
                s3(
                        of.getWasabiEndpoint(),
                        or(of.getWasabiRegion(), "us-east-1"),
                        of.getWasabiAccessKey(),
                        of.getWasabiSecretKey(),
                        false,
                        "");
            case "filebase" ->
                s3(
                        of.getFilebaseEndpoint(),
                        "us-east-1",
                        of.getFilebaseAccessKey(),
                        of.getFilebaseSecretKey(),
                        true,
                        "");
            case "storj" ->
                s3(of.getStorjEndpoint(), "us-west-2", of.getStorjAccessKey(), of.getStorjSecretKey(), true, "");
            case "contabo" ->
                s3(
                        of.getContaboEndpoint(),
                        or(of.getContaboRegion(), "us-east-1"),
                        of.getContaboAccessKey(),
                        of.getContaboSecretKey(),
                        true,
                        "");
            default -> throw new IllegalArgumentException("storage type " + of.getType() + " is not S3-compatible");
        };
    }

    private static S3StorageSettings s3(
            String endpoint,
            String region,
            String accessKey,
            String secretKey,
            boolean isPathStyle,
            String storageClass) {
        String uri = endpoint.isEmpty() || endpoint.contains("://") ? endpoint : "https://" + endpoint;
        return new S3StorageSettings(uri, region, accessKey, secretKey, isPathStyle, storageClass);
    }

    private static String or(String text, String defaultValue) {
        return text.isEmpty() ? defaultValue : text;
    }

    /** Returns a description without the credentials, because these settings are logged. */
    @Override
    public String toString() {
        return "S3 at " + (endpoint.isEmpty() ? region : endpoint);
    }
}
