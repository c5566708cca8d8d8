package com.example;

import jakarta.enterprise.context.ApplicationScoped;
import java.net.URI;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** An application that stores photos. */
@ApplicationScoped
public class Photos {
    @ConfigProperty(name = "kelp.endpoint")
    URI endpoint;

    @ConfigProperty(name = "kelp.access-key")
    String accessKey;

    @ConfigProperty(name = "kelp.secret-key")
    String secretKey;

    @ConfigProperty(name = "kelp.region")
    String region;

    public String storeAndRead(String name, String content) {
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.of(region))
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secretKey)))
                .build()) {
            s3.putObject(request -> request.bucket("photos").key(name), RequestBody.fromString(content));
            return s3.getObjectAsBytes(request -> request.bucket("photos").key(name))
                    .asUtf8String();
        }
    }
}
