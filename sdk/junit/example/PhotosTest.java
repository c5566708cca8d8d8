import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kelpfs.junit.KelpServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

class PhotosTest {
    @RegisterExtension static final KelpServer kelp = KelpServer.withBuckets("photos");

    @Test
    void aPhotoIsStoredAndReadBack(S3Client s3) {
        s3.putObject(request -> request.bucket("photos").key("2026/reef.jpg"), RequestBody.fromString("blue"));

        assertEquals("blue", s3.getObjectAsBytes(request -> request.bucket("photos").key("2026/reef.jpg")).asUtf8String());
    }
}
