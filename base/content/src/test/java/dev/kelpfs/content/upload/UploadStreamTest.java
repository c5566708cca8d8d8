package dev.kelpfs.content.upload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.content.ContentServer;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class UploadStreamTest {
    private static final String FORM = "--x\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\nhello\r\n"
            + "--x\r\nContent-Disposition: form-data; name=\"f\"; filename=\"C:\\\\a.css\"\r\n\r\nbody {}\r\n--x--\r\n";

    @Test
    void findsFileInStreamedBody() throws Exception {
        try (ContentServer server =
                new ContentServer(Routes.builder().any("/up.txt", EventLoopHandler.blocking(UploadStreamTest::echo)))) {
            assertThat(server.send("POST", "/up.txt", FORM, "Content-Type", "multipart/form-data; boundary=x")
                            .body())
                    .isEqualTo("a.css text/css; charset=utf-8 body {}");
            assertThat(server.send("PUT", "/up.txt", "raw").body()).isEqualTo("up.txt text/plain; charset=utf-8 raw");
            assertThat(server.send(
                                    "PUT",
                                    "/up.txt",
                                    "raw",
                                    "Content-Disposition",
                                    "attachment; filename=\"b\"",
                                    "Content-Type",
                                    "a/b")
                            .body())
                    .isEqualTo("b a/b raw");
            String nameless = FORM.replace("; filename=\"C:\\\\a.css\"", "");
            assertThat(server.send("POST", "/up.txt", nameless, "Content-Type", "multipart/form-data; boundary=x")
                            .statusCode())
                    .isEqualTo(400);
        }
    }

    private static Response echo(Request request) throws IOException {
        UploadStream upload = UploadStream.open(request, UploadFormat.of(request), MediaTypeRule.GUESSED);
        ByteBuffer data = ByteBuffer.allocate(1000);
        while (upload.data().read(data) >= 0) assertThat(data.hasRemaining()).isTrue();
        return Response.text(
                200,
                upload.head().name() + " " + upload.head().mime() + " "
                        + new String(data.array(), 0, data.position(), UTF_8));
    }
}
