package dev.kelpfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldif.LDIFReader;
import com.unboundid.util.ssl.PEMFileKeyManager;
import com.unboundid.util.ssl.SSLUtil;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.KnownKeys;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.ldap.LdapSection;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests LDAP logins against an in-memory server, or against the OpenLDAP that {@code gateways/s3/real-ldap} starts. */
@ExtendWith(TestDirectories.class)
class LdapIT {
    private static final String PASSWORD = "anna's password";
    private static final String GROUPS = "group_base_dn = 'ou=groups,dc=example,dc=com'\n";
    private static final LdapDirectory.User ANNA =
            new LdapDirectory.User("cn=anna (sales),ou=people,dc=example,dc=com", "anna", List.of("home"));

    private static Optional<InMemoryDirectoryServer> server = Optional.empty();
    private static String url = System.getProperty("kelp.ldap", "");
    private static String secureUrl = System.getProperty("kelp.ldaps", "");
    private static String authority;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        if (!url.isEmpty()) {
            authority = Files.readString(Path.of(System.getProperty("kelp.ldap.ca")));
            return;
        }
        TestAuthority issuer = TestAuthority.named("directory");
        authority = issuer.certificate();
        TestAuthority.Issued issued = issuer.issue("localhost", TestAuthority.pair("RSA", 2048));
        SSLUtil tls = new SSLUtil(
                new PEMFileKeyManager(
                        Files.writeString(directory.resolve("cert"), issued.certificate())
                                .toFile(),
                        Files.writeString(directory.resolve("key"), issued.key())
                                .toFile()),
                null);
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example,dc=com");
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", loopback, 0, tls.createSSLSocketFactory()),
                InMemoryListenerConfig.createLDAPSConfig(
                        "ldaps", loopback, 0, tls.createSSLServerSocketFactory(), null));
        InMemoryDirectoryServer started = new InMemoryDirectoryServer(config);
        started.importFromLDIF(true, new LDIFReader(LdapIT.class.getResourceAsStream("directory.ldif")));
        started.startListening();
        server = Optional.of(started);
        url = "ldap://127.0.0.1:" + started.getListenPort("ldap");
        secureUrl = "ldaps://127.0.0.1:" + started.getListenPort("ldaps");
    }

    @AfterAll
    static void stop() {
        server.ifPresent(started -> started.shutDown(true));
    }

    private static LdapDirectory directory(String urls, String settings) throws ConfigurationException {
        Map<String, String> texts = Map.of(
                "/c/ca", authority, "/c/password", "lookup\n", "/c/security.toml", """
                [ldap]
                url = '%s'
                bind_dn = 'cn=kelp,dc=example,dc=com'
                bind_password_file = '/c/password'
                user_base_dn = 'ou=people,dc=example,dc=com'
                %s
                [ldap.grant.staff]
                dn = 'CN=Staff, OU=Groups, DC=example, DC=com'
                policies = ['home']
                """.formatted(urls, settings));
        TextFileReader files = file -> Optional.ofNullable(texts.get(file.toString()));
        ConfigurationLoader loader = new ConfigurationLoader(
                ConfigurationDirectory.of("/c", Optional.empty()),
                files,
                Map.of(),
                new KnownKeys(List.of(LdapSection.KEYS)));
        return LdapSection.read(loader.load(List.of("security")), files).orElseThrow();
    }

    @Test
    void acceptsOnlyTheUsersPassword() throws Exception {
        LdapDirectory directory = directory(url, GROUPS + "start_tls = false");
        assertThat(directory.authenticate("ANNA", PASSWORD)).contains(ANNA);
        assertThat(directory.authenticate("anna", "ben's password")).isEmpty();
        assertThat(directory.authenticate("anna", "")).isEmpty();
        assertThat(directory.authenticate("unknown", PASSWORD)).isEmpty();
        assertThat(directory.authenticate("an*", PASSWORD))
                .as("a name is not a pattern")
                .isEmpty();
    }

    @Test
    void verifiesTheServersCertificate() throws Exception {
        for (String each : List.of(url, secureUrl)) {
            assertThat(directory(each, GROUPS + "ca = '/c/ca'").authenticate("anna", PASSWORD))
                    .contains(ANNA);
            assertThatThrownBy(() -> directory(each, GROUPS).authenticate("anna", PASSWORD))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(each);
        }
    }

    @Test
    void triesTheNextServer() throws Exception {
        assertThat(directory("ldap://127.0.0.1:1, " + url, GROUPS + "start_tls = false")
                        .authenticate("anna", PASSWORD))
                .contains(ANNA);
    }

    @Test
    void rejectsFiltersThatDoNotIdentifyOneUser() {
        assertThatThrownBy(() -> directory(url, "user_filter = '(uid=anna)'")).hasMessageContaining("ldap.user_filter");
        assertThatThrownBy(() -> directory(url, "start_tls = false\nuser_filter = '(sn=%s)'")
                        .authenticate("Example", PASSWORD))
                .hasMessageContaining("matches 2 entries");
    }

    @Test
    @DisabledIfSystemProperty(named = "kelp.ldap", matches = ".+", disabledReason = "OpenLDAP lacks these attributes")
    void readsActiveDirectoryEntries() throws Exception {
        server.orElseThrow()
                .add(
                        "dn: cn=Cleo,ou=people,dc=example,dc=com",
                        "objectClass: user",
                        "sAMAccountName: cleo",
                        "userPassword: secret",
                        "memberOf: CN=staff,OU=groups,DC=example,DC=com");
        String settings =
                "start_tls = false\nuser_filter = '(sAMAccountName=%s)'\nusername_attribute = 'sAMAccountName'";
        assertThat(directory(url, settings)
                        .authenticate("cleo", "secret")
                        .orElseThrow()
                        .policies())
                .containsExactly("home");
    }

    @Test
    void sessionHasThePoliciesOfTheUsersGroups(TestDirectory data) throws Exception {

        Optional<LdapDirectory> directory = Optional.of(directory(url, GROUPS + "start_tls = false"));
        try (S3Cluster cluster = S3Cluster.start(
                data,
                Identities.NONE,
                config -> config.with(S3Config.LDAP, directory).with(S3Config.BUCKETS, List.of("homes")))) {
            String policy = """
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:PutObject",
                     "Resource": "arn:aws:s3:::homes/${ldap:username}/*"}]}""";
            assertThat(post(
                            cluster,
                            "Action=CreatePolicy&PolicyName=home&PolicyDocument=" + URLEncoder.encode(policy, UTF_8)))
                    .contains("<PolicyName>home<");
            assertThat(login(cluster, "anna", "wrong")).contains("<Code>AccessDenied<");
            assertThat(login(cluster, "ben", "ben's password"))
                    .contains("<Code>AccessDenied<", "no [ldap.grant] section");
            String session = login(cluster, "ANNA", PASSWORD);
            assertThat(session).contains("<AssumeRoleWithLDAPIdentityResult>");
            try (S3Client s3 = client(cluster, credentials(session))) {
                s3.putObject(put -> put.bucket("homes").key("anna/a"), RequestBody.empty());
                assertThat(EncryptionIT.codeOf(
                                () -> s3.putObject(put -> put.bucket("homes").key("ben/a"), RequestBody.empty())))
                        .isEqualTo("AccessDenied");
            }
        }
    }

    @Test
    void userDoesNotSeeTheBucketsOfAnIamUserWithItsName(TestDirectory data) throws Exception {
        Optional<LdapDirectory> directory = Optional.of(directory(url, GROUPS + "start_tls = false"));
        Identities users = Identities.parse("""
                {"identities": [{"name": "anna", "credentials": [{"accessKey": "ANNA", "secretKey": "secret"}],
                                 "policyNames": ["home"]}],
                 "policies": [{"name": "home", "content":
                  "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:CreateBucket\\", \\"Resource\\": \\"*\\"}]}"}]}""", name -> "");
        try (S3Cluster cluster = S3Cluster.start(data, users, config -> config.with(S3Config.LDAP, directory));
                S3Client iam = client(cluster, AwsBasicCredentials.create("ANNA", "secret"))) {
            iam.createBucket(create -> create.bucket("of-iam"));
            try (S3Client ldap = client(cluster, credentials(login(cluster, "anna", PASSWORD)))) {
                assertThat(ldap.listBuckets().buckets()).isEmpty();
            }
        }
    }

    @Test
    @DisabledIfSystemProperty(named = "kelp.ldap", matches = ".+", disabledReason = "adds a user")
    void eachUserHasItsOwnArnAndAccount(TestDirectory data) throws Exception {
        server.orElseThrow()
                .add(
                        "dn: cn=Dora,ou=people,dc=example,dc=com",
                        "objectClass: person",
                        "uid: dora",
                        "userPassword: secret");
        Optional<LdapDirectory> directory = Optional.of(directory(url, GROUPS + """
                start_tls = false
                [ldap.grant.dora]
                dn = 'cn=Dora,ou=people,dc=example,dc=com'
                policies = ['home']"""));
        try (S3Cluster cluster =
                S3Cluster.start(data, Identities.NONE, config -> config.with(S3Config.LDAP, directory))) {
            String policy = """
                    {"Statement": [{"Effect": "Allow", "Action": ["s3:CreateBucket", "s3:PutBucketAcl"], "Resource": "*"}]}""";
            post(cluster, "Action=CreatePolicy&PolicyName=home&PolicyDocument=" + URLEncoder.encode(policy, UTF_8));
            try (S3Client anna = client(cluster, credentials(login(cluster, "anna", PASSWORD)));
                    S3Client dora = client(cluster, credentials(login(cluster, "dora", "secret")))) {
                anna.createBucket(create -> create.bucket("of-anna"));

                assertThat(anna.listBuckets().buckets()).hasSize(1);
                assertThat(dora.listBuckets().buckets()).isEmpty();
                assertThatThrownBy(() -> dora.listObjectsV2(list -> list.bucket("of-anna")))
                        .hasMessageContaining("arn:aws:sts::000000000000:federated-user/ldap/dora is not authorized");
                anna.putBucketAcl(acl -> acl.bucket("of-anna").grantRead("id=ldap/dora"));
                assertThat(dora.listObjectsV2(list -> list.bucket("of-anna")).contents())
                        .isEmpty();
                assertThat(post(cluster, "Action=GetFederationToken&Version=2011-06-15&Name=ldap%2Fdora"))
                        .contains("<Code>ValidationError<");
            }
        }
    }

    private static AwsCredentials credentials(String session) {
        return AwsSessionCredentials.create(
                element(session, "AccessKeyId"), element(session, "SecretAccessKey"), element(session, "SessionToken"));
    }

    private static S3Client client(S3Cluster cluster, AwsCredentials credentials) {
        return S3Client.builder()
                .endpointOverride(cluster.url())
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static String element(String xml, String name) {
        return xml.replaceFirst("(?s).*<" + name + ">([^<]*)<.*", "$1");
    }

    private static String login(S3Cluster cluster, String name, String password) throws Exception {
        return post(
                cluster,
                "Action=AssumeRoleWithLDAPIdentity&Version=2011-06-15&LDAPUsername=" + name + "&LDAPPassword="
                        + URLEncoder.encode(password, UTF_8));
    }

    private static String post(S3Cluster cluster, String form) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(cluster.url())
                                    .POST(BodyPublishers.ofString(form))
                                    .build(),
                            BodyHandlers.ofString())
                    .body();
        }
    }
}
