package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static dev.kelpfs.volume.RunningServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an upload with options that cannot be honored is rejected rather than having them silently ignored. */
@ExtendWith(TestDirectories.class)
class UploadRejectionIT {
    private static final String FILE = "/3,01637037d6";

    private RunningServer server;

    @BeforeEach
    void start(TestDirectory directory) throws IOException {
        server = RunningServer.start(directory.path());
        server.allocate(3);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5q", "3600s", "d", "-1d", "soon"})
    void rejectsInvalidTtl(String ttl) throws Exception {
        HttpResponse<byte[]> rejected = server.put(FILE + "?ttl=" + ttl, new byte[10]);
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(text(rejected)).contains("ttl").contains(ttl).contains("nothing was stored");
        assertThat(server.get(FILE).statusCode()).isEqualTo(404);
        assertThat(server.put(FILE + "?type=replicate&ttl=" + ttl, new byte[10]).statusCode())
                .as("replica write")
                .isEqualTo(201);
    }

    /** A second file in the form, or fields that belong in the URL, would be silently dropped. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1 << 20})
    void rejectsFormWithPartsThatWouldBeDropped(int bytes) throws Exception {
        String file = "--x\r\nContent-Disposition: form-data; name=\"f\"; filename=\"a\"\r\n\r\n" + "a".repeat(bytes)
                + "\r\n";
        String field = "--x\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n1d\r\n";
        assertThat(text(post(file + file))).contains("multiple files").contains("nothing was stored");
        assertThat(text(post(file + field.formatted("ttl")))).contains("?ttl=");
        assertThat(text(post(field.formatted("ttl") + file))).contains("?ttl=");
        assertThat(server.get(FILE).statusCode()).isEqualTo(404);
        String unused = "--x\r\nContent-Disposition: form-data; name=\"g\"; filename=\"\"\r\n\r\n\r\n";
        assertThat(post(field.formatted("note") + file + field.formatted("submit") + unused)
                        .statusCode())
                .isEqualTo(201);
        assertThat(server.get(FILE).body()).hasSize(bytes);
    }

    private HttpResponse<byte[]> post(String parts) throws Exception {
        byte[] form = (parts + "--x--\r\n").getBytes(StandardCharsets.US_ASCII);
        return server.put(FILE, form, "Content-Type", "multipart/form-data; boundary=x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TTL=1d", "Fsync=true", "ttl=1d&ttl=2d"})
    void rejectsIneffectiveParameter(String query) throws Exception {
        assertThat(text(server.put(FILE + "?" + query, new byte[10]))).contains("parameter ");
        assertThat(server.get(FILE).statusCode()).isEqualTo(404);
    }

    /** When a volume expires, all of its files are deleted with it. */
    @Test
    void rejectsTtlLongerThanVolumeTtl() throws Exception {
        server.allocate(4, "000", "3m");
        assertThat(text(server.put("/4,01637037d6?ttl=1d", new byte[10]))).contains("/dir/assign?ttl=1d");
        assertThat(server.get("/4,01637037d6").statusCode()).isEqualTo(404);
        assertThat(server.put("/4,01637037d6?ttl=3m", new byte[10]).statusCode())
                .isEqualTo(201);
    }

    @Test
    void rejectsOversizedMetadata() throws Exception {
        String fits = "<".repeat(10_900);
        assertThat(server.put(FILE, new byte[10], "Seaweed-Note", fits).statusCode())
                .isEqualTo(201);
        assertThat(header(server.get(FILE), "Note")).isEqualTo(fits);

        HttpResponse<byte[]> rejected = server.put("/3,02637037d6", new byte[10], "Seaweed-Note", "<".repeat(11_000));
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(text(rejected)).contains("Seaweed- headers").contains("nothing was stored");
        assertThat(server.get("/3,02637037d6").statusCode()).isEqualTo(404);
        assertThat(server.put("/3,02637037d6?type=replicate", new byte[10], "Seaweed-Note", "<".repeat(11_000))
                        .statusCode())
                .as("replica write")
                .isEqualTo(201);
    }
}
