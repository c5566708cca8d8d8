package dev.kelpfs.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.s3.table.CatalogSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.rest.RESTCatalog;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Credentials, permissions, bad requests and the S3 Tables API. */
class CatalogApiIT extends CatalogTestBase {
    private static final String LOGIN = "grant_type=client_credentials&client_id=reader&client_secret=";
    private static final String EXCHANGE = "grant_type=urn:ietf:params:oauth:grant-type:token-exchange&subject_token=";
    private static final byte[] CONTENT = {1};

    private static Reply get(String path, String token) {
        return Reply.to(HttpRequest.newBuilder(URI.create(CatalogCluster.catalogUrl(cluster.remote) + path))
                .header("Authorization", "Bearer " + token));
    }

    private static VendedFileIO vended(SignedClient client, String table) {
        Map<String, String> properties = new HashMap<>();
        client.send("GET", TABLES + "/" + table)
                .expect(200)
                .json()
                .get("config")
                .properties()
                .forEach(each -> properties.put(each.getKey(), each.getValue().asString()));
        VendedFileIO io = new VendedFileIO();
        io.initialize(properties);
        return io;
    }

    @Test
    void tokensNeedTheSecretWorkOnEveryGatewayAndCanBeRenewed() {
        create("orders");
        post("/v1/oauth/tokens", LOGIN + "wrong").expect(401);
        post("/v1/oauth/tokens", "grant_type=password").expect(400);
        String token = post("/v1/oauth/tokens", LOGIN + "secret")
                .expect(200)
                .json()
                .get("access_token")
                .asString();
        String renewed = post("/v1/oauth/tokens", EXCHANGE + token)
                .expect(200)
                .json()
                .get("access_token")
                .asString();
        Map<String, String> session = vended(rest, "orders").properties();

        get("/v1/config?warehouse=s3://lake/", renewed).expect(200);
        get("/v1/namespaces/sales/tables/orders", token).expect(200);
        assertError(get("/v1/config?warehouse=missing", token), 404, "NoSuchWarehouseException");
        for (String bad : List.of(
                "x",
                token.substring(0, token.indexOf('.')),
                token + "x",
                session.get("s3.session-token") + "."
                        + session.get("s3.secret-access-key").replace('+', '-').replace('/', '_')))
            assertError(get("/v1/config", bad), 401, "NotAuthorizedException");
        assertError(post("/v1/lake/namespaces", "{}"), 401, "NotAuthorizedException");
        assertError(
                new SignedClient(rest.endpoint(), "execute-api", "admin", "wrong", "").send("GET", TABLES),
                401,
                "NotAuthorizedException");
    }

    private static String token(String key) {
        return post("/v1/oauth/tokens", LOGIN.replace("reader", key) + "secret")
                .expect(200)
                .json()
                .get("access_token")
                .asString();
    }

    private static void importServiceAccount(String key, String secret, String actions) {
        importWithStatements(key, secret, "{'Effect':'Allow','Action':[" + actions + "],'Resource':'*'}");
    }

    private static void importWithStatements(String key, String secret, String statements) {
        SignedClient iam = new SignedClient(CatalogCluster.s3Url(cluster.local), "iam", "admin");
        iam.send("POST", "", "Action=ImportUser&Name=parent&Record={'actions':['Admin']}")
                .expect(200);
        iam.send(
                        "POST",
                        "",
                        "Action=ImportServiceAccount&Parent=parent&Name=" + key
                                + "&Record={'credential':{'accessKey':'" + key + "','secretKey':'" + secret + "'}}"
                                + "&PolicyDocument={'Version':'2012-10-17','Statement':[" + statements + "]}")
                .expect(200);
    }

    @Test
    void tokensAndVendedCredentialsKeepThePolicyOfAServiceAccount() {
        String file = append(create("orders"), "a").location();
        importServiceAccount("limited", "secret", "'s3tables:GetTableData','s3:GetObject'");
        String token = token("limited");

        get("/" + TABLES + "/orders", token).expect(200);
        assertError(get("/" + TABLES, token), 403, "ForbiddenException");
        VendedFileIO io = vended(rest("limited"), "orders");
        io.send("GET", file, new byte[0]).expect(200);
        io.send("PUT", file + "2", CONTENT).expect(403);
    }

    @Test
    void renewalAndVendingKeepTheIssueTime() throws IOException {
        String file = append(create("orders"), "a").location();
        Instant revoked = Instant.now().plus(Duration.ofMinutes(15)).truncatedTo(ChronoUnit.SECONDS);
        importWithStatements(
                "revoked",
                "secret",
                "{'Effect':'Allow','Action':'*','Resource':'*'},{'Effect':'Deny','Action':'s3:GetObject','Resource':'*',"
                        + "'Condition':{'DateLessThan':{'aws:TokenIssueTime':'" + revoked + "'}}}");
        String later = CatalogCluster.catalogUrl(cluster.startGateway(config -> config, Duration.ofMinutes(30)));

        Map.of(EXCHANGE + token("revoked"), 403, LOGIN.replace("reader", "revoked") + "secret", 200)
                .forEach((form, status) -> {
                    String token = Reply.to(HttpRequest.newBuilder(URI.create(later + "/v1/oauth/tokens"))
                                    .POST(BodyPublishers.ofString(form)))
                            .expect(200)
                            .json()
                            .get("access_token")
                            .asString();
                    JsonNode config = Reply.to(HttpRequest.newBuilder(URI.create(later + "/" + TABLES + "/orders"))
                                    .header("Authorization", "Bearer " + token))
                            .expect(200)
                            .json()
                            .get("config");
                    new SignedClient(
                                    CatalogCluster.s3Url(cluster.local) + "/",
                                    "s3",
                                    config.get("s3.access-key-id").asString(),
                                    config.get("s3.secret-access-key").asString(),
                                    config.get("s3.session-token").asString())
                            .send("GET", target(file))
                            .expect(status);
                });
    }

    @Test
    void registrationDoesNotQuoteAnInvalidFile() {
        s3.send("PUT", "lake/private/files/a.metadata.json", "confidential").expect(200);
        assertThatThrownBy(() -> catalog.registerTable(id("new"), "s3://lake/private/files/a.metadata.json"))
                .isInstanceOf(BadRequestException.class)
                .hasMessageContaining("Invalid metadata file")
                .hasMessageNotContaining("confidential");
    }

    @Test
    void tokenEndsWhenItsKeyGetsAnotherSecret() {
        importServiceAccount("rotated", "secret", "'s3tables:*'");
        String token = token("rotated");
        get("/" + TABLES, token).expect(200);

        importServiceAccount("rotated", "another", "'s3tables:*'");

        get("/" + TABLES, token).expect(401);
        post("/v1/oauth/tokens", EXCHANGE + token).expect(401);
    }

    @Test
    void locationInAnotherNamespaceNeedsPermissionThere() {
        Table dropped = create("orders");
        String register =
                "{'name': 'taken', 'metadata-location': '" + metadata(dropped).metadataFileLocation() + "'}";
        catalog.dropTable(id("orders"), false);
        catalog.createNamespace(Namespace.of("team"));
        SignedClient team = rest("team");
        String own = "v1/lake/namespaces/team/";
        String create = "{'name': 'own', 'schema': {'type': 'struct', 'fields': []}, 'location': '%s'}";

        team.send("POST", own + "register", register).expect(403);
        team.send("POST", own + "tables", create.formatted(dropped.location())).expect(403);
        team.send("POST", own + "tables", create.formatted("s3://lake/team/place"))
                .expect(200);
        team.send(
                        "POST",
                        own + "tables/own",
                        "{'requirements': [], 'updates': [{'action': 'set-properties', 'updates': {'write.data.path': '"
                                + dropped.location() + "'}}]}")
                .expect(403);
        rest.send("POST", own + "register", register).expect(200);
    }

    @Test
    void s3TablesApiChecksTheResourceThatItActsOn() {
        catalog.createNamespace(Namespace.of("team"));
        SignedClient team = new SignedClient(aws.endpoint(), "s3tables", "team", CatalogCluster.SECRET, "");
        String table = "{'name': 'own', 'format': 'ICEBERG'}";
        String ownArn = "?tableArn=" + ARN + "%2Ftable%2Fteam%2Fown";
        team.send("PUT", "tables/" + ARN + "/team", table).expect(200);

        team.send("GET", "get-table" + ownArn).expect(200);
        team.send("GET", "get-table?tableBucketARN=" + ARN + "&namespace=team&name=own")
                .expect(200);
        team.send("GET", "tables/" + ARN + "?namespace=team").expect(200);
        team.send("GET", "tables/" + ARN + ownArn).expect(403);
        team.send("PUT", "tables/" + ARN + "/sales" + ownArn, table).expect(403);
        team.send("DELETE", "namespaces/" + ARN + "/sales" + ownArn).expect(403);
        team.send("DELETE", "buckets/" + ARN + "/policy?namespace=team").expect(403);
    }

    @Test
    void vendedCredentialsReachOnlyTheTableWithTheCallersPermissions() throws IOException {
        Table orders = create("orders");
        String own = append(orders, "a").location();
        String other = append(create("items"), "a").location();
        VendedFileIO writer = vended(rest, "orders");
        VendedFileIO reader = vended(rest("reader"), "orders");

        writer.send("PUT", own + "2", CONTENT).expect(200);
        writer.send(
                        "GET",
                        "s3://lake?list-type=2&prefix=" + orders.location().substring("s3://lake/".length()) + "/",
                        new byte[0])
                .expect(200);
        for (String url : List.of(other, "s3://lake?list-type=2", "s3://lake?policy", "s3://"))
            writer.send("GET", url, new byte[0]).expect(403);
        writer.send("PUT", orders.location() + "x/a", CONTENT).expect(403);
        reader.send("GET", own, new byte[0]).expect(200);
        reader.send("PUT", own + "3", CONTENT).expect(403);
        Map<String, String> keys = writer.properties();
        SignedClient session = new SignedClient(
                rest.endpoint(),
                "s3tables",
                keys.get("s3.access-key-id"),
                keys.get("s3.secret-access-key"),
                keys.get("s3.session-token"));
        assertError(session.send("GET", TABLES + "/items"), 403, "ForbiddenException");
        try (RESTCatalog readOnly = CatalogCluster.connect(cluster.local, "reader", "reader", Map.of())) {
            assertThatThrownBy(() -> readOnly.dropTable(id("orders"))).isInstanceOf(ForbiddenException.class);
            assertThatThrownBy(() -> readOnly.loadTable(id("orders"))
                            .updateProperties()
                            .set("a", "b")
                            .commit())
                    .isInstanceOf(ForbiddenException.class);
        }
    }

    @Test
    void vendingKeepsTheLimitsOfTheCallersSession() {
        Table orders = create("orders");
        String file = append(orders, "a").location();
        String limit =
                "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':['s3tables:*','s3:GetObject'],'Resource':'*'}]}";
        String xml = new SignedClient(CatalogCluster.s3Url(cluster.local), "sts", "admin")
                .send("POST", "", "Action=AssumeRole&Version=2011-06-15&Policy=" + limit)
                .expect(200)
                .text();
        UnaryOperator<String> element = name -> xml.replaceFirst("(?s).*<" + name + ">([^<]*)<.*", "$1");

        VendedFileIO io = vended(
                new SignedClient(
                        rest.endpoint(),
                        "s3tables",
                        element.apply("AccessKeyId"),
                        element.apply("SecretAccessKey"),
                        element.apply("SessionToken")),
                "orders");

        io.send("GET", file, new byte[0]).expect(200);
        io.send("PUT", file + "2", CONTENT).expect(403);
    }

    @Test
    void credentialRoleLimitsWhatIsVended() throws IOException {
        String file = append(create("orders"), "a").location();
        SignedClient iam = new SignedClient(CatalogCluster.s3Url(cluster.local), "iam", "admin");
        iam.send(
                        "POST",
                        "",
                        "Action=CreateRole&RoleName=readers&AssumeRolePolicyDocument={'Version':'2012-10-17','Statement':"
                                + "[{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'*'}}]}")
                .expect(200);
        iam.send(
                        "POST",
                        "",
                        "Action=AttachRolePolicy&RoleName=readers&PolicyArn=arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess")
                .expect(200);
        CatalogSettings settings = new CatalogSettings("readers", Duration.ofHours(1), "", Duration.ZERO);
        S3Server gateway = cluster.startGateway(config -> config.with(S3Config.CATALOG, settings), Duration.ZERO);

        VendedFileIO io = vended(new SignedClient(CatalogCluster.catalogUrl(gateway), "s3tables", "admin"), "orders");

        io.send("GET", file, new byte[0]).expect(200);
        io.send("PUT", file + "2", CONTENT).expect(403);
    }

    @Test
    void policiesOfATableGrantAndDeny() {
        create("orders");
        create("items");
        assertError(rest("stranger").send("GET", TABLES + "/orders"), 403, "ForbiddenException");
        putPolicy("orders", "Allow", "stranger");
        putPolicy("items", "Deny", "reader");

        rest("stranger").send("GET", TABLES + "/orders").expect(200);
        rest("stranger").send("GET", TABLES + "/items").expect(403);
        rest("reader").send("GET", TABLES + "/items").expect(403);
        aws.send("DELETE", "tables/" + ARN + "/sales/items/policy").expect(204);
        rest("reader").send("GET", TABLES + "/items").expect(200);
    }

    private void putPolicy(String table, String effect, String user) {
        String policy = "{'Version':'2012-10-17','Statement':[{'Effect':'" + effect
                + "','Action':'s3tables:Get*','Principal':{'AWS':" + "'arn:aws:iam::000000000000:user/" + user
                + "'},'Resource':'arn:aws:s3tables:*:*:bucket/lake/table/sales/*'}]}";
        aws.send(
                        "PUT",
                        "tables/" + ARN + "/sales/" + table + "/policy",
                        "{'resourcePolicy': '" + policy.replace("'", "\\'") + "'}")
                .expect(200);
    }

    @Test
    void everyLocationMustBeInTheBucketAndApartFromOtherTables() {
        Table other = catalog.buildTable(id("other"), SCHEMA)
                .withLocation("s3://lake/deep/down/other")
                .create();
        Table table = create("orders");
        String before = metadata(table).metadataFileLocation();

        for (String bad : List.of(
                "file:/tmp/a/b",
                "s3://lake2/a/b",
                "s3://lake/sales",
                "s3://lake/a/../../b/c",
                "s3://lake/a/*",
                "s3://lake/.uploads/a",
                "s3://lake/deep/down",
                other.location(),
                other.location() + "/data")) {
            List<Runnable> requests = List.of(
                    () -> catalog.buildTable(id("new"), SCHEMA)
                            .withLocation(bad)
                            .create(),
                    () -> catalog.buildTable(id("new"), SCHEMA)
                            .withLocation(bad)
                            .createTransaction(),
                    () -> table.updateLocation().setLocation(bad).commit(),
                    () -> table.updateProperties().set("write.data.path", bad).commit(),
                    () -> table.updateProperties()
                            .set("write.metadata.path", bad)
                            .commit());
            for (Runnable request : requests)
                assertThatThrownBy(request::run).as(bad).isInstanceOf(BadRequestException.class);
        }
        assertThatThrownBy(
                        () -> catalog.registerTable(id("new"), metadata(other).metadataFileLocation()))
                .isInstanceOf(BadRequestException.class);
        assertError(
                rest.send(
                        "POST",
                        TABLES + "/orders",
                        appendRequest(other, "orders", upload(other, "a"))
                                .replace(metadata(other).uuid(), metadata(table).uuid())),
                400,
                "BadRequestException");
        assertThat(metadata(table).metadataFileLocation()).isEqualTo(before);
        assertThat(catalog.tableExists(id("new"))).isFalse();
    }

    @Test
    void namespaceHasALocationForClientsThatDeriveThoseOfTables() {
        String location = catalog.loadNamespaceMetadata(Namespace.of("sales")).get("location");

        assertThat(create("orders").location()).startsWith(location + "/orders-");
        catalog.setProperties(Namespace.of("sales"), new HashMap<>(Map.of("location", "s3://lake/elsewhere")));
        assertThat(catalog.loadNamespaceMetadata(Namespace.of("sales")))
                .containsEntry("location", "s3://lake/elsewhere");
    }

    @Test
    void compactionCannotBeEnabledWithoutItsPlugIn() {
        create("orders");
        String job = "tables/" + ARN + "/sales/orders/maintenance/icebergCompaction";

        assertThat(aws.send("PUT", job, "{'value': {'status': 'enabled'}}")
                        .expect(501)
                        .text())
                .contains("KELP_PLUGINS");
        aws.send("PUT", job, "{'value': {'status': 'disabled'}}").expect(204);
    }

    @Test
    void badRequestsGetTheErrorsOfTheSpecification() {
        create("orders");
        for (String body :
                List.of("", "null", "[]", "{", "{}", "{'name': 'a/b', 'schema': {'type': 'struct', 'fields': []}}"))
            assertError(rest.send("POST", TABLES, body), 400, "BadRequestException");
        for (String update : List.of(
                "{'action': 'unknown'}",
                "{'action': 'set-current-schema', 'schema-id': 7}",
                "{'action': 'set-current-view-version', 'view-version-id': 1}"))
            assertError(
                    rest.send("POST", TABLES + "/orders", "{'requirements': [], 'updates': [" + update + "]}"),
                    400,
                    "BadRequestException");
        assertError(rest.send("POST", "v1/lake/namespaces", "{'namespace': ['a.b']}"), 400, "BadRequestException");
        assertError(rest.send("POST", "v1/lake/namespaces", "{'namespace': []}"), 400, "BadRequestException");
        assertError(
                rest.send("POST", "v1/lake/namespaces/sales/properties", "{'removals': ['a'], 'updates': {'a': 'b'}}"),
                422,
                "UnprocessableEntityException");
        assertError(rest.send("DELETE", TABLES + "/orders?purgeRequested=maybe"), 400, "BadRequestException");
        assertError(rest.send("GET", TABLES + "/a%2Fb"), 404, "NoSuchTableException");
        assertError(rest.send("POST", TABLES + "/orders/plan", "{}"), 406, "UnsupportedOperationException");
    }

    @Test
    void listingsArePagedOnRequest() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            create(name);
            catalog.createNamespace(Namespace.of("sales", name, "inner"));
        }
        try (RESTCatalog paging =
                CatalogCluster.connect(cluster.local, "paging", "admin", Map.of("rest-page-size", "2"))) {
            assertThat(paging.listTables(Namespace.of("sales"))).containsExactly(id("a"), id("b"), id("c"));
            assertThat(paging.listNamespaces(Namespace.of("sales")))
                    .map(Namespace::toString)
                    .containsExactly("sales.a", "sales.b", "sales.c");
        }
        assertThat(rest.send("GET", TABLES + "?pageToken=&pageSize=2").json().get("identifiers"))
                .hasSize(2);
        assertThat(rest.send("GET", TABLES + "?pageSize=2").json().get("identifiers"))
                .hasSize(3);
        assertThat(rest.send("GET", "v1/lake/namespaces/sales%1Fa").expect(200).text())
                .contains("[\"sales\",\"a\"]");
        String token = aws.send("GET", "tables/" + ARN + "?maxTables=2")
                .json()
                .get("continuationToken")
                .asString();
        assertThat(aws.send("GET", "tables/" + ARN + "?continuationToken=" + token)
                        .json()
                        .findValuesAsString("name"))
                .containsExactly("c");
    }

    @Test
    void s3TablesApiManagesABucketFromCreationToDeletion() throws IOException {
        String arn = ARN + "2";
        String table = "tables/" + arn + "/ns/";
        aws.send("PUT", "buckets", "{'name': 'lake2', 'tags': {'a': '1'}}").expect(200);
        assertThat(aws.send("PUT", "buckets", "{'name': 'lake2'}").errorType()).isEqualTo("ConflictException");
        aws.send("POST", "tag/" + arn, "{'tags': {'b': '2'}}").expect(200);
        aws.send("DELETE", "tag/" + arn + "?tagKeys=a").expect(204);
        assertThat(aws.send("GET", "tag/" + arn).text()).isEqualTo("{\"tags\":{\"b\":\"2\"}}");
        aws.send("PUT", "namespaces/" + arn, "{'namespace': ['ns']}").expect(200);
        aws.send("PUT", "tables/" + arn + "/ns", "{'name': 'bare', 'format': 'ICEBERG'}")
                .expect(200);
        JsonNode bare = aws.send("GET", table + "bare/metadata-location").json();
        String location = bare.get("warehouseLocation").asString();
        String file = location + "/metadata/first.metadata.json";
        s3.send(
                        "PUT",
                        target(file),
                        TableMetadataParser.toJson(TableMetadata.newTableMetadata(
                                SCHEMA, PartitionSpec.unpartitioned(), location, Map.of())))
                .expect(200);

        aws.send(
                        "PUT",
                        table + "bare/metadata-location",
                        "{'versionToken': 'stale', 'metadataLocation': '" + file + "'}")
                .expect(409);
        aws.send(
                        "PUT",
                        table + "bare/metadata-location",
                        "{'versionToken': " + bare.get("versionToken") + ", 'metadataLocation': '" + file + "'}")
                .expect(200);
        aws.send("PUT", table + "bare/rename", "{'newName': 'moved'}").expect(204);

        assertThat(rest.send("GET", "v1/lake2/namespaces/ns/tables/moved")
                        .json()
                        .get("metadata-location")
                        .asString())
                .isEqualTo(file);
        assertThat(aws.send("GET", "get-table?tableArn=" + arn + "%2Ftable%2Fns%2Fbare")
                        .errorType())
                .isEqualTo("NotFoundException");
        aws.send("PUT", table + "moved/replication", "{}").expect(501);
        assertThat(cluster.exists("s3://tables")).isFalse();
        assertThat(new SignedClient(CatalogCluster.s3Url(cluster.local), "s3tables", "reader")
                        .send("GET", "buckets")
                        .json()
                        .findValuesAsString("name"))
                .containsExactly("lake");
        aws.send("DELETE", "namespaces/" + arn + "/ns").expect(409);
        aws.send("DELETE", table + "moved").expect(204);
        aws.send("DELETE", "buckets/" + arn).expect(409);
        aws.send("DELETE", "namespaces/" + arn + "/ns").expect(204);
        aws.send("DELETE", "buckets/" + arn).expect(204);
    }

    @Test
    void gatewayStartsWithoutTheCatalogOnlyIfItsPortIsOptional() throws IOException {
        int taken = S3Server.catalogPort(cluster.local.server()).orElseThrow();

        S3Server gateway = cluster.startGateway(
                config -> config.with(S3Config.CATALOG_PORT, Optional.of(new S3Config.CatalogPort(taken, false))),
                Duration.ZERO);

        assertThat(S3Server.catalogPort(gateway.server())).isEmpty();
        assertThatThrownBy(() -> cluster.startGateway(
                        config ->
                                config.with(S3Config.CATALOG_PORT, Optional.of(new S3Config.CatalogPort(taken, true))),
                        Duration.ZERO))
                .hasMessageContaining(Integer.toString(taken));
    }
}
