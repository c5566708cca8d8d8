package dev.kelpfs.iceberg;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * Sends requests that the AWS SDK has signed.
 *
 * @param endpoint ends with a slash
 * @param token empty for a user's key
 */
record SignedClient(String endpoint, String service, String key, String secret, String token) {
    SignedClient(String url, String service, String user) {
        this(url + "/", service, user, CatalogCluster.SECRET, "");
    }

    /** Sends JSON in which single quotes stand for double quotes. */
    Reply send(String method, String target, String json) {
        return send(method, target, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    Reply send(String method, String target) {
        return send(method, target, new byte[0]);
    }

    Reply copyOntoItself(String target) {
        return send(
                "PUT",
                target,
                new byte[0],
                Map.of("x-amz-copy-source", List.of(target), "x-amz-metadata-directive", List.of("REPLACE")));
    }

    Reply send(String method, String target, byte[] body) {
        return send(method, target, body, Map.of());
    }

    private Reply send(String method, String target, byte[] body, Map<String, List<String>> headers) {
        URI uri = URI.create(endpoint + target);
        AwsCredentialsIdentity identity = token.isEmpty()
                ? AwsCredentialsIdentity.create(key, secret)
                : AwsSessionCredentialsIdentity.create(key, secret, token);
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(request -> request.identity(identity)
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.fromValue(method))
                                .uri(uri)
                                .headers(headers)
                                .build())
                        .payload(() -> new ByteArrayInputStream(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, !service.equals("s3")))
                .request();
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, BodyPublishers.ofByteArray(body));
        signed.forEachHeader((name, values) -> {
            if (!name.equalsIgnoreCase("host")) request.header(name, values.getFirst());
        });
        return Reply.to(request);
    }
}
