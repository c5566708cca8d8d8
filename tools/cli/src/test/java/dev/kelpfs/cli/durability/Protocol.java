package dev.kelpfs.cli.durability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import java.io.IOException;
import java.util.Map;

/** The ways to change an object over HTTP. Each method returns once the change is acknowledged. */
enum Protocol {
    S3,
    S3_MULTIPART,
    WEBDAV,
    FILER,
    /** An upload that is durable even in relaxed mode. */
    FILER_WITH_FSYNC;

    static final byte[] NO_BODY = {};

    void put(Stack stack, String key, byte[] content) throws IOException {
        if (this != S3_MULTIPART) {
            change(stack, "PUT", key + (this == FILER_WITH_FSYNC ? "?fsync=true" : ""), content);
            return;
        }
        String created = change(stack, "POST", key + "?uploads", NO_BODY).text();
        String upload = key + "?uploadId=" + created.replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
        String tag = change(stack, "PUT", upload + "&partNumber=1", content)
                .headers()
                .get("etag");
        String parts = "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + tag
                + "</ETag></Part></CompleteMultipartUpload>";
        assertThat(change(stack, "POST", upload, parts.getBytes(UTF_8)).text()).doesNotContain("<Error>");
    }

    void delete(Stack stack, String key) throws IOException {
        change(stack, "DELETE", key, NO_BODY);
    }

    private RawResponse change(Stack stack, String method, String target, byte[] body) throws IOException {
        RawResponse response = switch (this) {
            case S3, S3_MULTIPART -> send(stack.s3(), method, "/data/" + target, body);
            case WEBDAV -> send(stack.webDav(), method, Stack.BUCKET + "/" + target, body);
            case FILER, FILER_WITH_FSYNC -> send(stack.filer(), method, Stack.BUCKET + "/" + target, body);
        };
        assertThat(response.status())
                .as(() -> this + " " + method + " " + target + ": " + response.text())
                .isBetween(200, 204);
        return response;
    }

    static RawResponse send(ServerAddress server, String method, String target, byte[] body) throws IOException {
        return RawHttpClient.send(server.http(), method, target, Map.of(), body);
    }
}
