package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kelpfs.embedded.EmbeddedKelp;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests an application that stores photos using the S3 client that Spring creates. */
@SpringBootTest
class PhotosApplicationTest {
    @Autowired
    S3Client s3;

    @SpringBootApplication
    static class PhotosApplication {}

    @TestConfiguration
    static class Servers {
        @Bean
        EmbeddedKelp kelp() {
            return EmbeddedKelp.start("photos");
        }
    }

    @Test
    void aPhotoIsStoredAndReadBack() {
        s3.putObject(request -> request.bucket("photos").key("reef.jpg"), RequestBody.fromString("blue"));

        assertEquals(
                "blue",
                s3.getObjectAsBytes(request -> request.bucket("photos").key("reef.jpg"))
                        .asUtf8String());
    }
}
