package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
class PhotosTest {
    @Inject
    Photos photos;

    @Test
    void aPhotoIsStoredAndReadBack() {
        assertEquals("blue", photos.storeAndRead("reef.jpg", "blue"));
    }
}
