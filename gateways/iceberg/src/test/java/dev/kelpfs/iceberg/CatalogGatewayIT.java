package dev.kelpfs.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.s3.monitoring.AuditSettings;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.testkit.tls.TestAuthority;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.view.BaseView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What the catalog shares with the S3 API of its gateway: object permissions, limits, logs and TLS. */
class CatalogGatewayIT extends CatalogTestBase {
    private static final String SALES_PATH = "v1/lake/namespaces/sales/";

    /** Denies the user {@code clerk}, who may otherwise read and write the bucket, the reading of some objects. */
    private void hide(String url) {
        deny("'s3:GetObject'", url);
    }

    private void deny(String actions, String url) {
        s3.send(
                        "PUT",
                        "lake?policy",
                        "{'Version':'2012-10-17','Statement':[{'Effect':'Deny','Action':[" + actions + "],'Principal':"
                                + "{'AWS':'arn:aws:iam::000000000000:user/clerk'},'Resource':'arn:aws:s3:::"
                                + target(url) + "'}]}")
                .expect(204);
    }

    private static void assertCannotRead(Reply reply, String url) {
        assertError(reply, 403, "ForbiddenException");
        assertThat(reply.text()).contains("s3:GetObject on resource: arn:aws:s3:::" + target(url));
    }

    @Test
    void registrationNeedsReadPermissionOnEveryFile() {
        Table table = create("orders");
        DataFile data = append(table, "a");
        String file = metadata(table).metadataFileLocation();
        String list = table.currentSnapshot().manifestListLocation();
        String manifest =
                table.currentSnapshot().allManifests(table.io()).getFirst().path();
        String view = ((BaseView) catalog.buildView(id("seen"))
                        .withSchema(SCHEMA)
                        .withDefaultNamespace(id("seen").namespace())
                        .withQuery("spark", "select 1")
                        .create())
                .operations()
                .current()
                .metadataFileLocation();
        catalog.dropTable(id("orders"), false);
        catalog.dropView(id("seen"));
        String register = "{'name': 'taken', 'metadata-location': '%s'}";

        for (String hidden : List.of(file, list, manifest, data.location())) {
            hide(hidden);
            assertCannotRead(rest("clerk").send("POST", SALES_PATH + "register", register.formatted(file)), hidden);
        }
        for (String hidden : List.of(view, view + ".missing")) {
            hide(hidden);
            assertCannotRead(
                    rest("clerk").send("POST", SALES_PATH + "register-view", register.formatted(hidden)), hidden);
        }
        rest("clerk")
                .send("POST", SALES_PATH + "register", register.formatted(file))
                .expect(200);
    }

    @Test
    void commitNeedsReadPermissionOnEveryFileThatItAdds() {
        Table table = create("orders");
        DataFile data = upload(table, "a");
        String request = appendRequest(table, "orders", data);
        String next = table.location() + "/metadata/next.metadata.json";
        s3.send("PUT", target(next), TableMetadataParser.toJson(metadata(table)).getBytes(StandardCharsets.UTF_8))
                .expect(200);
        String location = "tables/" + ARN + "/sales/orders/metadata-location";
        String token =
                aws.send("GET", location).expect(200).json().get("versionToken").asString();

        for (String hidden : List.of("/metadata/snap-*", "/metadata/*-m0.avro", "/data/*")) {
            hide(table.location() + hidden);
            assertCannotRead(rest("clerk").send("POST", TABLES + "/orders", request), table.location());
        }
        hide(next);
        new SignedClient(CatalogCluster.s3Url(cluster.remote), "s3tables", "clerk")
                .send("PUT", location, "{'versionToken': '" + token + "', 'metadataLocation': '" + next + "'}")
                .expect(403);
        assertThat(metadata(table).snapshots()).isEmpty();
        rest("clerk").send("POST", TABLES + "/orders", request).expect(200);
    }

    private static void assertCannotWrite(Reply reply, String url) {
        assertThat(reply.expect(403).text()).contains("s3:PutObject on resource: arn:aws:s3:::" + target(url));
    }

    @Test
    void tableTakesOnNoFileThatItsAuthorCouldNotDestroy() {
        String writes = "'s3:PutObject','s3:DeleteObject'";
        SignedClient clerk = rest("clerk");
        Table table = create("orders");
        DataFile data = upload(table, "a");
        String append = appendRequest(table, "orders", data);
        String next = table.location() + "/metadata/next.metadata.json";
        String log = "\"metadata-log\":[{\"timestamp-ms\":1,\"metadata-file\":\"" + data.location() + "\"}";
        s3.send(
                        "PUT",
                        target(next),
                        TableMetadataParser.toJson(metadata(table))
                                .replace("\"metadata-log\":[", log)
                                .getBytes(StandardCharsets.UTF_8))
                .expect(200);
        String location = "tables/" + ARN + "/sales/orders/metadata-location";
        String token =
                aws.send("GET", location).expect(200).json().get("versionToken").asString();
        String statistics = "{'requirements': [], 'updates': [{'action': 'set-partition-statistics',"
                + " 'partition-statistics': {'snapshot-id': 1, 'file-size-in-bytes': 4, 'statistics-path': '"
                + data.location() + "'}}]}";

        deny(writes, data.location());
        assertCannotWrite(clerk.send("POST", TABLES + "/orders", append), data.location());
        assertCannotWrite(clerk.send("POST", TABLES + "/orders", statistics), data.location());
        assertCannotWrite(
                new SignedClient(CatalogCluster.s3Url(cluster.remote), "s3tables", "clerk")
                        .send("PUT", location, "{'versionToken': '" + token + "', 'metadataLocation': '" + next + "'}"),
                data.location());
        // A writer that may only add objects can still append.
        deny("'s3:DeleteObject'", "s3://lake/*");
        clerk.send("POST", TABLES + "/orders", append).expect(200);

        String register =
                "{'name': 'taken', 'metadata-location': '" + metadata(table).metadataFileLocation() + "'}";
        catalog.dropTable(id("orders"), false);
        deny(writes, data.location());
        assertCannotWrite(clerk.send("POST", SALES_PATH + "register", register), data.location());
        deny(writes, table.location() + "/*");
        String create = "{'name': 'own', 'schema': {'type': 'struct', 'fields': []}, 'location': '%s'}";
        assertCannotWrite(clerk.send("POST", TABLES, create.formatted(table.location())), table.location());
        clerk.send("POST", TABLES, create.formatted("s3://lake/sales/free")).expect(200);
    }

    @Test
    void circuitBreakerRejectsRequestsOfBothProtocols() throws IOException {
        String namespace = "{'namespace': ['other']}";
        setLimits("{'global': {'enabled': true, 'actions': {'Read:Count': 1}},"
                + " 'buckets': {'lake': {'enabled': true, 'actions': {'Write:MB': 1}}}}");
        try {
            assertError(rest.send("POST", "v1/lake/namespaces", namespace), 503, "SlowDownException");
            assertThat(aws.send("PUT", "namespaces/" + ARN, namespace)
                            .expect(429)
                            .errorType())
                    .isEqualTo("TooManyRequestsException");
            // A request stops counting once its response has been sent.
            for (int i = 0; i < 3; i++)
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> rest.send("GET", TABLES).status() == 200);
        } finally {
            setLimits("{}");
        }
        rest.send("POST", "v1/lake/namespaces", namespace).expect(200);
    }

    private static void setLimits(String json) throws IOException {
        EntryPath path = EntryPath.parse("/etc/s3/circuit_breaker.json");
        cluster.files.change(List.of(path), changes -> {
            changes.put(
                    path,
                    NewEntries.inline(ByteString.copyFromUtf8(json.replace('\'', '"')), 0600, Instant.now())
                            .build());
            return path;
        });
    }

    @Test
    void requestsAreInTheAuditLogAndTheAccessLog(@TempDir Path directory) throws IOException {
        Path audit = directory.resolve("audit.log");
        s3.send("PUT", "logs").expect(200);
        s3.send(
                        "PUT",
                        "logs?policy",
                        "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':'s3:PutObject',"
                                + "'Principal':{'Service':'logging.s3.amazonaws.com'},'Resource':'arn:aws:s3:::logs/*'}]}")
                .expect(204);
        s3.send(
                        "PUT",
                        "lake?logging",
                        "<BucketLoggingStatus><LoggingEnabled><TargetBucket>logs</TargetBucket>"
                                + "<TargetPrefix></TargetPrefix></LoggingEnabled></BucketLoggingStatus>")
                .expect(200);
        try (S3Server gateway = cluster.startGateway(
                config -> config.with(
                        S3Config.AUDIT, Optional.of(AuditSettings.parse("{\"file\": \"" + audit + "\"}", ""))),
                Duration.ZERO)) {
            new SignedClient(CatalogCluster.catalogUrl(gateway), "s3tables", "stranger")
                    .send("GET", TABLES)
                    .expect(403);
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(Files.readString(audit))
                            .contains(
                                    "iceberg:GET namespaces/{namespace}/tables",
                                    "stranger",
                                    "ForbiddenException",
                                    "lake"));
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(accessLog())
                            .containsPattern("user/stranger \\S+ REST.GET.CATALOG - \"GET /" + TABLES
                                    + " HTTP/1.1\" 403 ForbiddenException"));
        } finally {
            s3.send("PUT", "lake?logging", "<BucketLoggingStatus/>").expect(200);
        }
    }

    private String accessLog() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Entry object : cluster.files.list(cluster.path("s3://logs")).toList())
            lines.append(s3.send("GET", "logs/" + object.getName()).text());
        return lines.toString();
    }

    @Test
    void catalogUsesTheCertificateOfTheGateway() throws Exception {
        create("orders");
        TestAuthority authority = TestAuthority.named("test");
        TestAuthority.Issued issued = authority.issue("gateway");
        TlsSettings tls = new TlsSettings(
                Configuration.of(Map.of(
                        Configuration.variable("https.s3.cert"),
                        "cert",
                        Configuration.variable("https.s3.key"),
                        "key")),
                file -> Optional.of(file.endsWith("key") ? issued.key() : issued.certificate()));
        aws.send(
                        "PUT",
                        "buckets/" + ARN + "/policy",
                        "{'resourcePolicy': '"
                                + ("{'Version':'2012-10-17','Statement':[{'Effect':'Deny',"
                                                + "'Principal':'*','Action':'s3tables:GetTableData','Resource':'*','Condition':{'Bool':{'aws:SecureTransport':'false'}}}]}")
                                        .replace("'", "\\'")
                                + "'}")
                .expect(200);

        try (S3Server gateway = cluster.startGateway(
                        config -> config.with(S3Config.HTTPS, Optional.of(new S3Config.Https(tls, 0))), Duration.ZERO);
                HttpClient https =
                        HttpClient.newBuilder().sslContext(trusting(authority)).build()) {
            String url = CatalogCluster.catalogUrl(gateway).replace("http:", "https:") + "/";
            JsonNode login = send(
                    https,
                    HttpRequest.newBuilder(URI.create(url + "v1/oauth/tokens"))
                            .POST(BodyPublishers.ofString(
                                    "grant_type=client_credentials&client_id=reader&client_secret=secret")));
            JsonNode table = send(
                    https,
                    HttpRequest.newBuilder(URI.create(url + TABLES + "/orders"))
                            .header(
                                    "Authorization",
                                    "Bearer " + login.get("access_token").asString()));

            assertThat(table.at("/config/s3.endpoint").asString(""))
                    .as(table.toString())
                    .isEqualTo(CatalogCluster.s3Url(gateway).replace("http:", "https:") + "/");
            rest("reader").send("GET", TABLES + "/orders").expect(403);
            SignedClient plain = new SignedClient(CatalogCluster.catalogUrl(gateway), "s3tables", "admin");
            assertThatThrownBy(() -> plain.send("GET", TABLES).expect(200))
                    .isInstanceOfAny(UncheckedIOException.class, IllegalStateException.class);
        } finally {
            aws.send("DELETE", "buckets/" + ARN + "/policy").expect(204);
        }
    }

    private static JsonNode send(HttpClient client, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return JsonTree.object(
                client.send(request.timeout(Duration.ofMinutes(2)).build(), BodyHandlers.ofString())
                        .body());
    }

    private static SSLContext trusting(TestAuthority authority) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "ca",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(authority.certificate().getBytes(StandardCharsets.US_ASCII))));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    @Test
    void gatewayReportsItsPortOnlyIfItIsBound() throws IOException {
        int taken = S3Server.catalogPort(cluster.local.server()).orElseThrow();

        try (S3Server gateway = cluster.startGateway(
                config -> config.with(S3Config.CATALOG_PORT, Optional.of(new S3Config.CatalogPort(taken, false))),
                Duration.ZERO)) {
            assertThat(s3.send("HEAD", "lake").expect(200).headers().firstValueAsLong(TableCatalog.PORT_HEADER))
                    .hasValue(taken);
            assertThat(new SignedClient(CatalogCluster.s3Url(gateway), "s3", "admin")
                            .send("HEAD", "lake")
                            .expect(200)
                            .headers()
                            .firstValue(TableCatalog.PORT_HEADER))
                    .isEmpty();
        }
    }
}
