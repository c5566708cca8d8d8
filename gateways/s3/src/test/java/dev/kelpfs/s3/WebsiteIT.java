package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests static websites. The S3 requests are unsigned, which a new gateway allows for local clients. */
@ExtendWith(TestDirectories.class)
class WebsiteIT {
    private static final String CONFIGURATION = """
            <WebsiteConfiguration>
              <IndexDocument><Suffix>index.html</Suffix></IndexDocument>
              <ErrorDocument><Key>error.html</Key></ErrorDocument>
              <RoutingRules>
                <RoutingRule><Condition><KeyPrefixEquals>old/</KeyPrefixEquals></Condition>
                  <Redirect><ReplaceKeyPrefixWith>docs/</ReplaceKeyPrefixWith></Redirect></RoutingRule>
                <RoutingRule>
                  <Condition><KeyPrefixEquals>img/</KeyPrefixEquals><HttpErrorCodeReturnedEquals>404</HttpErrorCodeReturnedEquals></Condition>
                  <Redirect><HostName>example.com</HostName><Protocol>https</Protocol><HttpRedirectCode>307</HttpRedirectCode></Redirect>
                </RoutingRule>
              </RoutingRules>
            </WebsiteConfiguration>""";
    private static final String POLICY = """
            {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::blog/*"},
                           {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::blog/drafts/*"}]}""";

    private static String send(S3Cluster cluster, String method, String path, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(cluster.url() + path)).method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) request.headers(headers);
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            return response.statusCode() + " "
                    + response.headers().firstValue("location").orElse(response.body());
        }
    }

    private static String visit(S3Cluster cluster, String method, String path) throws Exception {
        return send(cluster, method, path, "", "x-forwarded-host", "blog.web.localhost");
    }

    @Test
    void servesPublicObjectsWithIndexErrorPageAndRedirects(TestDirectory directory) throws Exception {
        try (S3Cluster cluster =
                S3Cluster.start(directory, Identities.NONE, config -> config.with(S3Config.BUCKETS, List.of("blog")))) {
            for (String key :
                    List.of("index.html", "error.html", "docs/index.html", "drafts/index.html", "blog/index.html"))
                send(cluster, "PUT", "/blog/" + key, key);
            send(cluster, "PUT", "/blog/moved", "", "x-amz-website-redirect-location", "/docs/");
            assertThat(visit(cluster, "GET", "/")).startsWith("404").contains("NoSuchWebsiteConfiguration");
            assertThat(send(cluster, "PUT", "/blog?website", CONFIGURATION)).startsWith("200");
            assertThat(send(cluster, "GET", "/blog?website", "")).isEqualTo("200 " + CONFIGURATION);
            assertThat(visit(cluster, "GET", "/"))
                    .as("a private bucket, even for a local client")
                    .startsWith("403 <!doctype html>");

            assertThat(send(cluster, "PUT", "/blog?policy", POLICY)).startsWith("20");
            Map<String, String> expected = Map.of(
                    "/", "200 index.html",
                    "/?policy", "200 index.html",
                    "/blog/index.html", "200 blog/index.html",
                    "/docs/", "200 docs/index.html",
                    "/docs?a=1", "302 /docs/?a=1",
                    "/missing", "404 error.html",
                    "/drafts/", "403 error.html",
                    "/moved", "301 /docs/",
                    "/old/a%20b", "301 http://blog.web.localhost/docs/a%20b",
                    "/img/a", "307 https://example.com/img/a");
            for (Map.Entry<String, String> each : expected.entrySet())
                assertThat(visit(cluster, "GET", each.getKey()))
                        .as(each.getKey())
                        .isEqualTo(each.getValue());
            assertThat(visit(cluster, "HEAD", "/missing")).isEqualTo("404 ");
            assertThat(visit(cluster, "DELETE", "/index.html")).startsWith("405");

            assertThat(send(cluster, "GET", "/", "", "x-forwarded-host", "blog.web.localhost", "if-none-match", "*"))
                    .isEqualTo("304 ");

            assertThat(send(cluster, "PUT", "/blog?website", CONFIGURATION.replace("error.html", "/error.html")))
                    .startsWith("200");
            assertThat(visit(cluster, "GET", "/missing")).isEqualTo("404 error.html");
            for (String page : List.of("error.html", "index.html"))
                assertThat(send(cluster, "PUT", "/blog?website", CONFIGURATION.replace(page, "..")))
                        .as(page)
                        .startsWith("400");
            assertThat(send(cluster, "PUT", "/blog?website", CONFIGURATION.replace("307", "200")))
                    .contains("InvalidArgument");
            send(
                    cluster,
                    "PUT",
                    "/blog?website",
                    "<WebsiteConfiguration><RedirectAllRequestsTo><HostName>example.com</HostName></RedirectAllRequestsTo></WebsiteConfiguration>");
            assertThat(visit(cluster, "GET", "/docs/")).isEqualTo("301 http://example.com/docs/");
            send(cluster, "DELETE", "/blog?website", "");
            assertThat(visit(cluster, "GET", "/")).startsWith("404");
        }
    }
}
