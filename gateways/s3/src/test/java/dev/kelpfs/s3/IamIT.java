package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.DeleteConflictException;
import software.amazon.awssdk.services.iam.model.EntityAlreadyExistsException;
import software.amazon.awssdk.services.iam.model.EvaluationResult;
import software.amazon.awssdk.services.iam.model.LimitExceededException;
import software.amazon.awssdk.services.iam.model.MalformedPolicyDocumentException;
import software.amazon.awssdk.services.iam.model.NoSuchEntityException;
import software.amazon.awssdk.services.iam.model.Policy;
import software.amazon.awssdk.services.iam.model.PolicyVersion;
import software.amazon.awssdk.services.iam.model.User;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import software.amazon.awssdk.services.sts.model.Tag;

/**
 * Tests users, roles, policies and sessions that are modified on one gateway and used on another, using the AWS SDK.
 */
@ExtendWith(TestDirectories.class)
class IamIT {
    private static final String READ_ONLY = "arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess";

    private static S3Cluster cluster;
    private static URI other;
    private static AwsCredentials first;
    private static IamClient iam;
    private static S3Client admin;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.NONE);
        other = URI.create("http://127.0.0.1:"
                + cluster.startGateway(config -> config).server().address().httpPort());
        AccessKey key = cluster.gateway().firstKey().orElseThrow();
        first = AwsBasicCredentials.create(key.id(), key.secret());
        iam = iam(cluster.url(), first);
        admin = s3(cluster.url(), first);
        admin.createBucket(request -> request.bucket("shared"));
        admin.putObject(request -> request.bucket("shared").key("a/1"), RequestBody.fromString("one"));
    }

    @AfterAll
    static void stop() throws Exception {
        iam.close();
        admin.close();
        cluster.close();
    }

    private static S3Client s3(URI url, AwsCredentials keys) {
        return S3Client.builder()
                .endpointOverride(url)
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static IamClient iam(URI url, AwsCredentials keys) {
        return IamClient.builder()
                .endpointOverride(url)
                .region(Region.AWS_GLOBAL)
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static StsClient sts(URI url, AwsCredentials keys) {
        return StsClient.builder()
                .endpointOverride(url)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static AwsCredentials session(Credentials credentials) {
        return AwsSessionCredentials.create(
                credentials.accessKeyId(), credentials.secretAccessKey(), credentials.sessionToken());
    }

    private static AwsCredentials newUser(String name) {
        iam.createUser(request -> request.userName(name));
        var key = iam.createAccessKey(request -> request.userName(name)).accessKey();
        return AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey());
    }

    private static String policy(String effect, String action, String resource) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"" + effect + "\", \"Action\": \"" + action
                + "\", \"Resource\": \"" + resource + "\"}]}";
    }

    private static String trust(String principal) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \""
                + principal + "\"}, \"Action\": \"sts:AssumeRole\"}]}";
    }

    /** Returns the error code if the action is rejected, or {@code OK} otherwise. */
    private static String outcome(Runnable action) {
        try {
            action.run();
            return "OK";
        } catch (AwsServiceException e) {
            return e.awsErrorDetails().errorCode();
        }
    }

    private static String read(S3Client client) {
        return outcome(() ->
                client.getObjectAsBytes(request -> request.bucket("shared").key("a/1")));
    }

    private static String write(S3Client client, String key) {
        return outcome(
                () -> client.putObject(request -> request.bucket("shared").key(key), RequestBody.fromString("x")));
    }

    @Test
    void newKeyWorksOnAllGatewaysSubjectToPolicies() throws InterruptedException {
        AwsCredentials anna = newUser("anna");
        try (S3Client client = s3(other, anna);
                StsClient sts = sts(other, anna);
                IamClient own = iam(other, anna)) {
            var caller = sts.getCallerIdentity();
            assertThat(caller.arn()).isEqualTo("arn:aws:iam::000000000000:user/anna");
            assertThat(caller.userId())
                    .isEqualTo(iam.getUser(request -> request.userName("anna"))
                            .user()
                            .userId())
                    .startsWith("AIDA");
            assertThat(read(client)).isEqualTo("AccessDenied");

            iam.attachUserPolicy(request -> request.userName("anna").policyArn(READ_ONLY));
            eventually(() -> read(client), "OK");
            assertThatThrownBy(() ->
                            client.putObject(request -> request.bucket("shared").key("b"), RequestBody.empty()))
                    .hasMessageContaining(
                            "user/anna is not authorized to perform: s3:PutObject on resource: \"arn:aws:s3:::shared/b\"");
            assertThat(own.getUser().user().userName()).isEqualTo("anna");
            assertThatThrownBy(() -> own.createUser(request -> request.userName("ben")))
                    .hasMessageContaining(
                            "not authorized to perform: iam:CreateUser on resource: arn:aws:iam::000000000000:user/ben");

            var used = iam.getAccessKeyLastUsed(request -> request.accessKeyId(anna.accessKeyId()));
            assertThat(used.userName()).isEqualTo("anna");
            assertThat(iam.getAccessKeyLastUsed(request -> request.accessKeyId(first.accessKeyId()))
                            .accessKeyLastUsed()
                            .lastUsedDate())
                    .isAfter(Instant.now().minusSeconds(600));

            assertThatThrownBy(() -> iam.deleteUser(request -> request.userName("anna")))
                    .isInstanceOf(DeleteConflictException.class)
                    .hasMessageContaining("access keys, attached policies");
            iam.deleteAccessKey(request -> request.userName("anna").accessKeyId(anna.accessKeyId()));
            eventually(() -> read(client), "InvalidAccessKeyId");
            assertThat(outcome(sts::getCallerIdentity)).isEqualTo("InvalidClientTokenId");
        }
    }

    /** Waits for the expected result, since changes take a moment to reach other gateways. */
    private static void eventually(Supplier<String> action, String expected) throws InterruptedException {
        Await.until(expected, Await.MAX_TIMEOUT, () -> action.get().equals(expected));
    }

    @Test
    void sessionHasRolePermissionsUntilRoleIsDeleted() throws InterruptedException {
        AwsCredentials carl = newUser("carl");
        iam.createRole(request ->
                request.roleName("writer").assumeRolePolicyDocument(trust("arn:aws:iam::000000000000:user/carl")));
        iam.putRolePolicy(request -> request.roleName("writer")
                .policyName("all")
                .policyDocument(policy("Allow", "s3:*", "arn:aws:s3:::shared*")));
        String arn = "arn:aws:iam::000000000000:role/writer";
        try (StsClient sts = sts(other, carl)) {
            var assumed = sts.assumeRole(request -> request.roleArn(arn).roleSessionName("sync"));
            assertThat(assumed.assumedRoleUser().arn()).isEqualTo("arn:aws:sts::000000000000:assumed-role/writer/sync");
            var narrow = sts.assumeRole(request ->
                    request.roleArn(arn).roleSessionName("narrow").policy(policy("Allow", "s3:GetObject", "*")));
            try (S3Client whole = s3(other, session(assumed.credentials()));
                    S3Client reader = s3(cluster.url(), session(narrow.credentials()))) {
                eventually(() -> read(whole), "OK");
                assertThat(write(whole, "w")).isEqualTo("OK");
                assertThat(List.of(read(reader), write(reader, "n"))).containsExactly("OK", "AccessDenied");

                iam.deleteRolePolicy(request -> request.roleName("writer").policyName("all"));
                iam.deleteRole(request -> request.roleName("writer"));
                eventually(() -> read(whole), "InvalidToken");
                eventually(() -> read(reader), "InvalidToken");
            }
            assertThat(outcome(
                            () -> sts.assumeRole(request -> request.roleArn(arn).roleSessionName("late"))))
                    .isEqualTo("AccessDenied");
        }
    }

    @Test
    void onlyTrustedPrincipalsCanAssumeRole() {
        AwsCredentials dora = newUser("dora");
        AwsCredentials emil = newUser("emil");
        iam.createRole(request ->
                request.roleName("doras").assumeRolePolicyDocument(trust("arn:aws:iam::000000000000:user/dora")));
        iam.createRole(request ->
                request.roleName("everybodys").assumeRolePolicyDocument(trust("arn:aws:iam::000000000000:root")));
        iam.putUserPolicy(request -> request.userName("emil")
                .policyName("assumes")
                .policyDocument(policy("Allow", "sts:AssumeRole", "arn:aws:iam::000000000000:role/*")));
        assertThat(List.of(assume(dora, "doras"), assume(emil, "doras"))).containsExactly("OK", "AccessDenied");
        assertThat(List.of(assume(dora, "everybodys"), assume(emil, "everybodys")))
                .as("a role that trusts the account defers to the user's policies")
                .containsExactly("AccessDenied", "OK");

        iam.deleteAccessKey(request -> request.userName("dora").accessKeyId(dora.accessKeyId()));
        iam.deleteUser(request -> request.userName("dora"));
        assertThat(assume(newUser("dora"), "doras"))
                .as("new user with the same name")
                .isEqualTo("AccessDenied");
    }

    private static String assume(AwsCredentials credentials, String role) {
        try (StsClient sts = sts(cluster.url(), credentials)) {
            String arn = "arn:aws:iam::000000000000:role/" + role;
            return outcome(() -> sts.assumeRole(request -> request.roleArn(arn).roleSessionName("x1")));
        }
    }

    @Test
    void appliesDefaultPolicyVersion() throws InterruptedException {
        AwsCredentials fred = newUser("fred");
        Policy policy = iam.createPolicy(request ->
                        request.policyName("freds").path("/team/").policyDocument(policy("Allow", "s3:GetObject", "*")))
                .policy();
        assertThat(policy.arn()).isEqualTo("arn:aws:iam::000000000000:policy/team/freds");
        iam.attachUserPolicy(request -> request.userName("fred").policyArn(policy.arn()));
        try (S3Client client = s3(cluster.url(), fred)) {
            eventually(() -> read(client), "OK");
            String denial = policy("Deny", "s3:GetObject", "*");
            iam.createPolicyVersion(request -> request.policyArn(policy.arn()).policyDocument(denial));
            assertThat(read(client)).isEqualTo("OK");
            iam.setDefaultPolicyVersion(
                    request -> request.policyArn(policy.arn()).versionId("v2"));
            eventually(() -> read(client), "AccessDenied");
        }
        assertThat(iam.listPolicyVersions(request -> request.policyArn(policy.arn()))
                        .versions())
                .extracting(PolicyVersion::versionId, PolicyVersion::isDefaultVersion)
                .containsExactly(Tuple.tuple("v2", true), Tuple.tuple("v1", false));
        assertThat(iam.listEntitiesForPolicy(request -> request.policyArn(policy.arn()))
                        .policyUsers()
                        .getFirst()
                        .userName())
                .isEqualTo("fred");
        assertThatThrownBy(() -> iam.deletePolicy(request -> request.policyArn(policy.arn())))
                .isInstanceOf(DeleteConflictException.class);
    }

    /** A policy is looked up by the last segment of its ARN, so a forged path must not bypass the caller's policy. */
    @Test
    void pathScopedGrantExcludesOtherPolicies() {
        AwsCredentials kate = newUser("kate");
        iam.putUserPolicy(request -> request.userName("kate")
                .policyName("own")
                .policyDocument(policy("Allow", "iam:*Policy*", "arn:aws:iam::000000000000:policy/dev/*")));
        String everything = policy("Allow", "*", "*");
        iam.createPolicy(request -> request.policyName("production").policyDocument(everything));
        iam.createPolicy(request -> request.policyName("trial").path("/dev/").policyDocument(everything));
        try (IamClient kates = iam(cluster.url(), kate)) {
            assertThat(List.of("trial", "production"))
                    .extracting(name -> outcome(() -> kates.createPolicyVersion(
                            request -> request.policyArn("arn:aws:iam::000000000000:policy/dev/" + name)
                                    .policyDocument(everything)
                                    .setAsDefault(true))))
                    .containsExactly("OK", "AccessDenied");
        }
    }

    @Test
    void denialHidesRolePolicyNamesFromSession() throws InterruptedException {
        AwsCredentials nils = newUser("nils");
        iam.createRole(request ->
                request.roleName("reader").assumeRolePolicyDocument(trust("arn:aws:iam::000000000000:user/nils")));
        iam.putRolePolicy(
                request -> request.roleName("reader").policyName("hidden").policyDocument(policy("Deny", "s3:*", "*")));
        eventually(() -> assume(nils, "reader"), "OK");
        try (StsClient sts = sts(cluster.url(), nils);
                S3Client client = s3(
                        cluster.url(),
                        session(sts.assumeRole(request -> request.roleArn("arn:aws:iam::000000000000:role/reader")
                                        .roleSessionName("nils"))
                                .credentials()))) {
            assertThatThrownBy(() -> client.deleteObject(
                            request -> request.bucket("shared").key("a/1")))
                    .hasMessageContaining("with an explicit deny in one of the session's policies")
                    .hasMessageNotContaining("hidden");
        }
    }

    @Test
    void selfServiceUserCannotInspectAccount() throws InterruptedException {
        AwsCredentials mona = newUser("mona");
        iam.putUserPolicy(request -> request.userName("mona")
                .policyName("own")
                .policyDocument(policy("Allow", "iam:*", "arn:aws:iam::000000000000:user/${aws:username}")));
        try (IamClient own = iam(cluster.url(), mona)) {
            eventually(() -> outcome(() -> own.createAccessKey()), "OK");
            assertThat(List.of(
                            outcome(() -> own.getAccountAuthorizationDetails()),
                            outcome(() -> own.getAccountSummary())))
                    .containsOnly("AccessDenied");
        }
    }

    @Test
    void transitiveSessionTagsCannotBeOverridden() throws InterruptedException {
        AwsCredentials lena = newUser("lena");
        iam.createRole(request -> request.roleName("chain")
                .assumeRolePolicyDocument(trust("arn:aws:iam::000000000000:root")
                        .replace("\"sts:AssumeRole\"", "[\"sts:AssumeRole\", \"sts:TagSession\"]")));
        iam.putRolePolicy(
                request -> request.roleName("chain").policyName("on").policyDocument(policy("Allow", "sts:*", "*")));
        iam.putUserPolicy(
                request -> request.userName("lena").policyName("on").policyDocument(policy("Allow", "sts:*", "*")));
        eventually(() -> tagged(lena, "team", "red"), "OK");
        try (StsClient sts = sts(cluster.url(), lena)) {
            AwsCredentials red = session(sts.assumeRole(request -> request.roleArn(
                                    "arn:aws:iam::000000000000:role/chain")
                            .roleSessionName("red")
                            .tags(List.of(Tag.builder().key("team").value("red").build()))
                            .transitiveTagKeys("team"))
                    .credentials());
            assertThat(List.of(tagged(red, "Team", "blue"), tagged(red, "shift", "late")))
                    .containsExactly("InvalidInput", "OK");
        }
    }

    private static String tagged(AwsCredentials credentials, String key, String value) {
        try (StsClient sts = sts(cluster.url(), credentials)) {
            return outcome(() -> sts.assumeRole(request -> request.roleArn("arn:aws:iam::000000000000:role/chain")
                    .roleSessionName("next")
                    .tags(List.of(Tag.builder().key(key).value(value).build()))));
        }
    }

    @Test
    void simulationReportsDecidingStatement() {
        AwsCredentials iris = newUser("iris");
        iam.putUserPolicy(request -> request.userName("iris").policyName("own").policyDocument("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::shared/*"},
                 {"Sid": "NoDeletes", "Effect": "Deny", "Action": "s3:DeleteObject", "Resource": "*"}]}"""));
        var results = iam.simulatePrincipalPolicy(
                        request -> request.policySourceArn("arn:aws:iam::000000000000:user/iris")
                                .actionNames("s3:GetObject", "s3:DeleteObject", "iam:GetUser")
                                .resourceArns("arn:aws:s3:::shared/a"))
                .evaluationResults();
        assertThat(results)
                .extracting(EvaluationResult::evalDecisionAsString)
                .containsExactly("allowed", "explicitDeny", "implicitDeny");
        assertThat(results.get(1).matchedStatements().getFirst().sourcePolicyId())
                .endsWith("own, statement 2 (NoDeletes)");
        try (S3Client client = s3(cluster.url(), iris)) {
            assertThatThrownBy(() -> client.deleteObject(
                            request -> request.bucket("shared").key("a/1")))
                    .hasMessageContaining("on resource: \"arn:aws:s3:::shared/a/1\" with an explicit deny: statement 2"
                            + " (NoDeletes) of policy");
            assertThatThrownBy(() -> client.listObjectsV2(request -> request.bucket("shared")))
                    .hasMessageContaining("because no identity-based policy or bucket policy allows it");
        }
        assertThat(iam.simulatePrincipalPolicy(
                                request -> request.policySourceArn("arn:aws:iam::000000000000:user/admin")
                                        .actionNames("s3:GetObject"))
                        .evaluationResults()
                        .getFirst()
                        .evalDecisionAsString())
                .isEqualTo("allowed");
    }

    @Test
    void assumesRoleWithTrustedWebIdentityToken() throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).keyID("k1").generate();
        try (Issuer issuer = Issuer.start(key)) {
            String provider = iam.createOpenIDConnectProvider(
                            request -> request.url(issuer.url()).clientIDList("kelp"))
                    .openIDConnectProviderArn();
            assertThat(provider).isEqualTo("arn:aws:iam::000000000000:oidc-provider/" + issuer.name());
            iam.createRole(request ->
                    request.roleName("pod").assumeRolePolicyDocument("""
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"Federated": "%s"},
                     "Action": "sts:AssumeRoleWithWebIdentity",
                     "Condition": {"StringLike": {"%s:sub": "system:serviceaccount:prod:*"}}}]}""".formatted(provider, issuer.name())));
            iam.attachRolePolicy(request -> request.roleName("pod").policyArn(READ_ONLY));
            Instant later = Instant.now().plusSeconds(300);
            Credentials credentials = assume(issuer.token(key, "system:serviceaccount:prod:web", "kelp", later));
            try (S3Client client = s3(other, session(credentials))) {
                eventually(() -> read(client), "OK");
                assertThat(write(client, "p")).isEqualTo("AccessDenied");
            }
            RSAKey untrusted = new RSAKeyGenerator(2048).keyID("k1").generate();
            assertThat(outcome(() -> assume(issuer.token(key, "system:serviceaccount:test:web", "kelp", later))))
                    .isEqualTo("AccessDenied");
            assertThat(outcome(() -> assume(issuer.token(untrusted, "system:serviceaccount:prod:web", "kelp", later))))
                    .isEqualTo("InvalidIdentityToken");
            assertThat(outcome(() -> assume(issuer.token(key, "system:serviceaccount:prod:web", "other", later))))
                    .isEqualTo("InvalidIdentityToken");
            assertThat(outcome(() -> assume(issuer.token(
                            key,
                            "system:serviceaccount:prod:web",
                            "kelp",
                            Instant.now().minusSeconds(90)))))
                    .isEqualTo("ExpiredTokenException");
            iam.detachRolePolicy(request -> request.roleName("pod").policyArn(READ_ONLY));
            iam.deleteRole(request -> request.roleName("pod"));
        }
    }

    /** Without client ids, any user of a large public provider can obtain a valid token. */
    @Test
    void providerWithoutClientIdsRequiresClaimCondition() throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).keyID("k1").generate();
        try (Issuer issuer = Issuer.start(key)) {
            String provider = iam.createOpenIDConnectProvider(request -> request.url(issuer.url()))
                    .openIDConnectProviderArn();
            String trust = """
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"Federated": "%s"},
                     "Action": "sts:AssumeRoleWithWebIdentity"%s}]}""";
            iam.createRole(request -> request.roleName("pod").assumeRolePolicyDocument(trust.formatted(provider, "")));
            String token = issuer.token(key, "web", "any", Instant.now().plusSeconds(300));
            eventually(() -> outcome(() -> assume(token)), "AccessDenied");
            iam.updateAssumeRolePolicy(request -> request.roleName("pod")
                    .policyDocument(trust.formatted(
                            provider,
                            ", \"Condition\": {\"StringEquals\": {\"" + issuer.name() + ":sub\": \"web\"}}")));
            eventually(() -> outcome(() -> assume(token)), "OK");
        } finally {
            iam.deleteRole(request -> request.roleName("pod"));
        }
    }

    private static Credentials assume(String token) {
        try (StsClient sts = StsClient.builder()
                .endpointOverride(cluster.url())
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .httpClient(UrlConnectionHttpClient.create())
                .build()) {
            return sts.assumeRoleWithWebIdentity(request -> request.roleArn("arn:aws:iam::000000000000:role/pod")
                            .roleSessionName("pod")
                            .webIdentityToken(token))
                    .credentials();
        }
    }

    /** A fake identity provider that serves its discovery document and key set, and signs tokens. */
    private record Issuer(HttpServer server) implements AutoCloseable {
        static Issuer start(RSAKey key) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            Issuer issuer = new Issuer(server);
            serve(server, "/.well-known/openid-configuration", "{\"jwks_uri\": \"" + issuer.url() + "/keys\"}");
            serve(server, "/keys", new JWKSet(key).toString());
            server.start();
            return issuer;
        }

        private static void serve(HttpServer server, String path, String document) {
            server.createContext(path, exchange -> {
                byte[] body = document.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
        }

        String name() {
            return "127.0.0.1:" + server.getAddress().getPort();
        }

        String url() {
            return "http://" + name();
        }

        String token(RSAKey key, String subject, String audience, Instant expires) {
            JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.RS256)
                    .keyID(key.getKeyID())
                    .build();
            SignedJWT token = new SignedJWT(
                    header,
                    new JWTClaimsSet.Builder()
                            .issuer(url())
                            .subject(subject)
                            .audience(audience)
                            .expirationTime(Date.from(expires))
                            .build());
            try {
                token.sign(new RSASSASigner(key));
            } catch (JOSEException e) {
                throw new IllegalStateException(e);
            }
            return token.serialize();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    @Test
    void membersInheritGroupPolicies() throws InterruptedException {
        AwsCredentials gina = newUser("gina");
        iam.createGroup(request -> request.groupName("readers"));
        iam.putGroupPolicy(request -> request.groupName("readers")
                .policyName("read")
                .policyDocument(policy("Allow", "s3:GetObject", "arn:aws:s3:::shared/*")));
        iam.addUserToGroup(request -> request.groupName("readers").userName("gina"));
        try (S3Client client = s3(other, gina)) {
            eventually(() -> read(client), "OK");
            iam.updateGroup(request -> request.groupName("readers").newGroupName("Readers"));
            assertThat(iam.getGroup(request -> request.groupName("Readers")).users())
                    .extracting(User::userName)
                    .containsExactly("gina");
            assertThat(iam.getGroupPolicy(
                                    request -> request.groupName("Readers").policyName("read"))
                            .policyDocument())
                    .contains("s3%3AGetObject");
            iam.removeUserFromGroup(request -> request.groupName("Readers").userName("gina"));
            eventually(() -> read(client), "AccessDenied");
        }
    }

    @Test
    void returnsStandardErrorCodes() {
        newUser("hugo");
        assertThatThrownBy(() -> newUser("HUGO")).isInstanceOf(EntityAlreadyExistsException.class);
        assertThatThrownBy(() -> iam.getUser(request -> request.userName("nobody")))
                .isInstanceOf(NoSuchEntityException.class);
        assertThatThrownBy(() ->
                        iam.getUserPolicy(request -> request.userName("hugo").policyName("none")))
                .isInstanceOf(NoSuchEntityException.class);
        assertThatThrownBy(() -> iam.putUserPolicy(
                        request -> request.userName("hugo").policyName("bad").policyDocument("{\"a\": 1}")))
                .isInstanceOf(MalformedPolicyDocumentException.class)
                .hasMessageContaining("unexpected policy element a");
        iam.createAccessKey(request -> request.userName("hugo"));
        assertThatThrownBy(() -> iam.createAccessKey(request -> request.userName("hugo")))
                .isInstanceOf(LimitExceededException.class);
        assertThat(outcome(() -> iam.listMFADevices())).isEqualTo("OK");
        assertThat(outcome(() -> iam.generateCredentialReport())).isEqualTo("NotImplemented");
    }

    @Test
    void rejectsTamperedOrMismatchedSessionToken() {
        try (StsClient sts = sts(cluster.url(), first)) {
            Credentials credentials = sts.getSessionToken().credentials();
            try (S3Client client = s3(other, session(credentials))) {
                assertThat(read(client)).isEqualTo("OK");
            }
            String token = credentials.sessionToken();
            String changed = token.substring(0, token.length() - 2) + (token.endsWith("AA") ? "BB" : "AA");
            try (S3Client client = s3(
                            other,
                            AwsSessionCredentials.create(
                                    credentials.accessKeyId(), credentials.secretAccessKey(), changed));
                    S3Client forged = s3(
                            other, AwsSessionCredentials.create(first.accessKeyId(), first.secretAccessKey(), token));
                    S3Client without = s3(
                            other,
                            AwsBasicCredentials.create(credentials.accessKeyId(), credentials.secretAccessKey()));
                    IamClient users = iam(other, session(credentials))) {
                assertThat(List.of(read(client), read(forged), read(without)))
                        .containsExactly("InvalidToken", "InvalidToken", "InvalidAccessKeyId");
                assertThat(outcome(() -> users.listUsers())).isEqualTo("AccessDenied");
            }
        }
    }
}
