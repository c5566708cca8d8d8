package dev.kelpfs.junit;

import dev.kelpfs.embedded.EmbeddedKelp;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Creates AWS SDK clients. A separate class because the SDK is an optional dependency. */
final class AmazonClient {
    private AmazonClient() {}

    static S3Client of(EmbeddedKelp kelp) {
        return S3Client.builder()
                .endpointOverride(kelp.endpoint())
                .region(Region.of(kelp.region()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(kelp.accessKey(), kelp.secretKey())))
                .forcePathStyle(true)
                .build();
    }
}
