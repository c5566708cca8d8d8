package dev.kelpfs.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow.Client;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.sync.follow.DesiredState;
import dev.kelpfs.sync.follow.ReportFiles;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.iam.Account;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console over HTTP, as used by a browser without JavaScript. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleIT {
    private Path directory;
    private ConsoleCluster cluster;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        cluster = new ConsoleCluster(temporary);
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
    }

    private Browser browser() {
        return new Browser("http://" + cluster.console.server().address().http() + "/");
    }

    private Browser loggedIn(AccessKey key) throws Exception {
        Browser browser = browser();
        assertThat(browser.send("login", "key", key.id(), "secret", key.secret())
                        .body())
                .contains("Log out");
        return browser;
    }

    /**
     * Creates a user with an access key.
     *
     * @param role the role as named in the form
     */
    private static AccessKey user(Browser administrator, String name, String role) throws Exception {
        assertThat(administrator.send("user-create", "name", name, "role", role).body())
                .contains("User " + name + " created");
        String page = administrator.send("key-create", "user", name).body();
        Matcher key = Pattern.compile("ACCESS_KEY_ID=(\\S+)\\s+export AWS_SECRET_ACCESS_KEY=(\\S+)")
                .matcher(page);
        assertThat(key.find()).as(page).isTrue();
        return new AccessKey(key.group(1), key.group(2));
    }

    @Test
    void loginLinkWorksOnce() throws Exception {
        String link = cluster.startConsole(UnaryOperator.identity()).loginLink().orElseThrow();
        String token = link.substring(link.indexOf('=') + 1);
        try (Browser first = new Browser(link);
                Browser second = new Browser(link)) {
            assertThat(first.open(link).body())
                    .as("opening the link does not consume it")
                    .contains(token);
            assertThat(first.open(link).body()).contains(token);
            assertThat(first.send("login", "link", token).body()).contains("<h2>Healthy</h2>");
            assertThat(second.send("login", "link", token).body()).contains("This login link has already been used");
            assertThat(second.open("buckets").body()).contains("Access key");
        }
    }

    @Test
    void restoresDeletedObjectsAndSnapshots() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey);
                Browser reader = loggedIn(user(browser, "no-restore", "reader"));
                RpcRuntime rpc = RpcRuntime.start(1, Runnable::run);
                RpcChannels channels = new RpcChannels(rpc)) {
            browser.send("bucket-create", "name", "undo");
            RecoveryGrpc.newBlockingStub(channels.to(cluster.filer.address()))
                    .configure(ConfigureRetentionRequest.newBuilder()
                            .setPath("/buckets/undo")
                            .setWindowSeconds(3600)
                            .build());
            browser.put(cluster.filer.address().http() + "/buckets/undo/a%20b.txt", "content");
            assertThat(browser.send("snapshot-create", "path", "/buckets/undo", "name", "one")
                            .body())
                    .contains("/buckets/undo/.snapshot/one");
            Matcher undo = Pattern.compile("href=\"([^\"]+)\">Undo the deletion")
                    .matcher(browser.send("objects-delete", "bucket", "undo", "key", "a b.txt", "confirmed", "on")
                            .body());
            assertThat(undo.find()).isTrue();
            assertThat(browser.open(undo.group(1).replace("&amp;", "&")).body())
                    .contains("/buckets/undo/a b.txt", "Restore all");
            assertThat(browser.open("objects?bucket=undo&prefix=.snapshot/one/").body())
                    .contains("a b.txt");
            assertThat(browser.open("restore?path=/buckets/undo&snapshot=one").body())
                    .contains("/buckets/undo/a b.txt");

            assertThat(browser.open("deleted?bucket=undo").body()).contains("a b.txt");
            assertThat(reader.open("deleted?bucket=undo").body()).doesNotContain("a b.txt");
            assertThat(reader.open("objects?bucket=undo&prefix=.snapshot/one/").statusCode())
                    .isEqualTo(403);
            assertThat(reader.send("restore", "path", "/buckets/undo").statusCode())
                    .isEqualTo(404);
            assertThat(browser.send("restore", "path", "/buckets/undo").body()).contains("done: 1 restored");
            assertThat(browser.open("download?bucket=undo&key=a%20b.txt").body())
                    .isEqualTo("content");

            String at = Instant.now().toString();
            browser.put(cluster.filer.address().http() + "/buckets/undo/a%20b.txt", "ransom");
            assertThat(browser.open("restore?path=/buckets/undo&overwrite=on&at=" + at)
                            .body())
                    .contains("/buckets/undo/a b.txt");
            assertThat(browser.open("download?bucket=undo&key=a%20b.txt").body())
                    .as("a preview changes nothing")
                    .isEqualTo("ransom");
            browser.send("restore", "path", "/buckets/undo", "overwrite", "on", "at", at);
            Await.until(
                    "the overwrite is reverted",
                    Await.MAX_TIMEOUT,
                    () -> browser.open("download?bucket=undo&key=a%20b.txt")
                            .body()
                            .equals("content"));
            assertThat(browser.send("snapshot-delete", "path", "/buckets/undo", "name", "one")
                            .body())
                    .contains("No snapshots");
        }
    }

    @Test
    void rejectsCrossSiteRequests() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            HttpResponse<String> foreign = browser.sendFrom("http://evil.example", "bucket-create", "name", "foreign");
            assertThat(foreign.statusCode()).isEqualTo(403);
            assertThat(browser.sendFrom("", "bucket-create", "name", "foreign").statusCode())
                    .isEqualTo(403);
            assertThat(browser.open("buckets").body()).doesNotContain("foreign");
            for (String method : List.of("GET", "OPTIONS")) {
                assertThat(browser.sendWithMethod(method, "http://evil.example", "bucket-create", "name", "foreign")
                                .statusCode())
                        .as(method)
                        .isEqualTo(405);
            }
            assertThat(browser.open("buckets").body()).doesNotContain("foreign");
            assertThat(browser.send("bucket-create", "name", "own-page").body()).contains("Bucket own-page created");
            assertThat(browser.open("events").body())
                    .contains("bucket own-page created")
                    .doesNotContain("foreign");
            assertThat(browser.open("events.jsonl").body())
                    .contains("\"user\":\"admin\"", "\"action\":\"bucket own-page created\"");
        }
    }

    @Test
    void pagesRespectPermissions() throws Exception {
        try (Browser administrator = loggedIn(cluster.firstKey);
                Browser viewer = loggedIn(user(administrator, "vera", "viewer"));
                Browser outsider = loggedIn(user(administrator, "otto", "none"))) {
            assertThat(viewer.open("servers").body()).contains("Online").doesNotContain("Evacuate volumes");
            assertThat(viewer.send("run", "action", "repair").statusCode()).isEqualTo(404);
            assertThat(viewer.send("repairs-change", "change", "pause").statusCode())
                    .isEqualTo(404);
            assertThat(viewer.open("repairs").body())
                    .contains("Automatic repairs")
                    .doesNotContain("Pause repairs");
            assertThat(viewer.send("bucket-create", "name", "of-vera").statusCode())
                    .isEqualTo(403);
            assertThat(outsider.open("servers").statusCode()).isEqualTo(404);
            administrator.send("bucket-create", "name", "given");
            String[] owner = {"bucket", "given", "owner", "otto"};
            assertThat(viewer.send("bucket-owner", owner).statusCode()).isEqualTo(404);
            assertThat(administrator.send("bucket-owner", owner).body())
                    .contains("Bucket owner set to otto", "value=\"otto\"");
            assertThat(outsider.open("").body())
                    .as("lands on the bucket list")
                    .contains("<h1>Buckets")
                    .doesNotContain("Events");
            assertThat(outsider.open("users").body())
                    .as("sees only their own user")
                    .contains("<h1>otto")
                    .doesNotContain("vera");
            assertThat(outsider.send("key-create", "user", "admin").statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void accountUsersCannotSeeOtherAccountsBuckets() throws Exception {
        String root = "222222222222::root";
        Identity.Builder record = Identity.newBuilder()
                .setName(root)
                .setAccount(Account.newBuilder().setId("222222222222"))
                .addCredentials(Credential.newBuilder()
                        .setAccessKey("AKIAROOT")
                        .setSecretKey("secret")
                        .setStatus("Active"));
        new IamFiles(new LocalFileTree(cluster.files), InstantSource.system()).change(transaction -> {
            transaction.put(
                    RecordKind.USERS, new StoredRecord<>(root, record.build(), IamDetails.getDefaultInstance()));
            return root;
        });
        try (Browser administrator = loggedIn(cluster.firstKey);
                Browser owner = loggedIn(new AccessKey("AKIAROOT", "secret"));
                Browser ben = loggedIn(user(owner, "ben", "writer"))) {
            administrator.send("bucket-create", "name", "commons");
            assertThat(ben.open("user").body())
                    .contains("<h1>ben", "AmazonS3FullAccess")
                    .doesNotContain("Delete user");
            assertThat(ben.open("objects?bucket=commons").statusCode()).isEqualTo(403);
            assertThat(administrator
                            .open("diagnostics?target=commons&user=222222222222:ben")
                            .body())
                    .contains("Write blocked: the bucket belongs to another account, and its policy does not allow"
                            + " 222222222222:ben to write");
        }
    }

    @Test
    void removesOnlyDisplayedCorsRule() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.send("bucket-create", "name", "pages");
            for (String site : List.of("https://a.example", "https://b.example")) {
                browser.send("bucket-cors", "bucket", "pages", "origins", site, "access", "read");
            }
            Matcher first = Pattern.compile("name=\"rule\" value=\"(-?[0-9]+)\"")
                    .matcher(browser.open("bucket?name=pages&tab=cors").body());
            assertThat(first.find()).isTrue();
            String[] form = {"bucket", "pages", "rule", first.group(1), "remove", "0"};
            assertThat(browser.send("bucket-cors", form).body())
                    .contains("https://b.example")
                    .doesNotContain("https://a.example");
            assertThat(browser.send("bucket-cors", form).statusCode()).isEqualTo(409);
            assertThat(browser.open("bucket?name=pages&tab=cors").body()).contains("https://b.example");
        }
    }

    @Test
    void keepsRulesThatAreAddedConcurrently() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.send("bucket-create", "name", "raced");
            List<String> sites = IntStream.range(0, 6)
                    .mapToObj(i -> "https://site" + i + ".example")
                    .toList();
            try (ExecutorService threads = Executors.newCachedThreadPool()) {
                for (String site : sites) {
                    threads.submit(
                            () -> browser.send("bucket-cors", "bucket", "raced", "origins", site, "access", "read"));
                }
            }
            assertThat(browser.open("bucket?name=raced&tab=cors").body()).contains(sites);
        }
    }

    @Test
    void copyAndMoveNeverOverwrite() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.send("bucket-create", "name", "moves");
            for (String key : List.of("a", "b")) browser.send("upload?step=put&bucket=moves&key=" + key, "x", key);
            String[] form = {"bucket", "moves", "key", "a", "do", "move", "to", "moves/b"};
            HttpResponse<String> rejected = browser.send("object-copy", form);
            assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(409);
            assertThat(rejected.body()).contains("object moves/b already exists");
            assertThat(browser.open("download?bucket=moves&key=b").body()).isEqualTo("x=b");
            form[7] = "moves/c";
            assertThat(browser.send("object-copy", form).body()).contains("Object moved");
            assertThat(browser.open("objects?bucket=moves").body())
                    .contains("Select c")
                    .doesNotContain("Select a\"");
        }
    }

    @Test
    void groupsAndPoliciesGrantPermissions() throws Exception {
        String document = """
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"s3:*","Resource":"arn:aws:s3:::shared%s"}]}""";
        try (Browser administrator = loggedIn(cluster.firstKey);
                Browser gina = loggedIn(user(administrator, "gina", "none"))) {
            administrator.send("bucket-create", "name", "shared");
            assertThat(gina.open("objects?bucket=shared").statusCode()).isEqualTo(403);
            String policy = administrator
                    .send("policy-create", "policy", "shared-all", "document", document.formatted(""))
                    .body();
            assertThat(policy).contains("Policy created", "\"arn:aws:s3:::shared\"", "<dd>None");
            String arn = "arn:aws:iam::000000000000:policy/shared-all";
            assertThat(policy).contains(arn);
            administrator.send("group-create", "name", "sharers");
            assertThat(administrator
                            .send("policy-attach", "kind", "Group", "principal", "sharers", "policy", arn)
                            .body())
                    .contains("shared-all");
            assertThat(administrator
                            .send("group-add-user", "group", "sharers", "user", "gina")
                            .body())
                    .contains("User gina added to group sharers");
            Await.until(
                    "the group's policy takes effect",
                    Await.MAX_TIMEOUT,
                    () -> gina.open("objects?bucket=shared").statusCode() == 200);
            for (int version = 0; version < 6; version++) {
                assertThat(administrator
                                .send("policy-save", "arn", arn, "document", document.formatted(version))
                                .body())
                        .contains("Policy updated", "shared" + version + "\"", "group sharers");
            }
            assertThat(administrator
                            .send("policy-save", "arn", arn, "document", "{")
                            .statusCode())
                    .isEqualTo(400);
            assertThat(new IamFiles(new LocalFileTree(cluster.files), InstantSource.system())
                            .require(RecordKind.POLICIES, "shared-all")
                            .details()
                            .getVersionsCount())
                    .as("old versions; a rejected document must not evict one")
                    .isEqualTo(4);
            assertThat(administrator.send("policy-delete", "arn", arn).statusCode())
                    .as("still attached")
                    .isEqualTo(409);
            assertThat(administrator
                            .send(
                                    "inline-policy-save",
                                    "kind",
                                    "User",
                                    "principal",
                                    "gina",
                                    "policy",
                                    "own",
                                    "document",
                                    document.formatted("-not"))
                            .body())
                    .contains("<td>Inline</td>");
            assertThat(administrator
                            .open("inline-policy?kind=User&principal=gina&policy=own")
                            .body())
                    .contains("shared-not");
            assertThat(administrator.send("group-delete", "name", "sharers").body())
                    .contains("Group sharers deleted");
            assertThat(administrator.send("policy-delete", "arn", arn).body()).contains("Policy deleted");
            assertThat(administrator.open("users?after=gina").body())
                    .contains("<h1>Users")
                    .doesNotContain(">gina<");
            assertThat(gina.send(
                                    "policy-attach",
                                    "kind",
                                    "User",
                                    "principal",
                                    "gina",
                                    "policy",
                                    "arn:aws:iam::aws:policy/AdministratorAccess")
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void deniedBucketDeletionKeepsObjects() throws Exception {
        try (Browser administrator = loggedIn(cluster.firstKey);
                Browser olga = loggedIn(user(administrator, "olga", "writer"))) {
            administrator.send("bucket-create", "name", "kept");
            administrator.send("upload?step=put&bucket=kept&key=a.txt", "x", "y");
            administrator.send("bucket-policy", "bucket", "kept", "policy", """
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": {"AWS": "*"}, "Action": "s3:DeleteBucket",
                    "Resource": "arn:aws:s3:::kept"}]}""");
            assertThat(olga.send("bucket-delete", "name", "kept", "confirmation", "kept")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(olga.open("objects?bucket=kept").body()).contains("a.txt");
            administrator.send("bucket-policy", "bucket", "kept", "policy", "");
            assertThat(olga.send("bucket-delete", "name", "kept", "confirmation", "kept")
                            .body())
                    .contains("Bucket kept deleted");
        }
    }

    @Test
    void sessionEndsWhenKeyIsDeactivated() throws Exception {
        try (Browser administrator = loggedIn(cluster.firstKey)) {
            AccessKey key = user(administrator, "nora", "writer");
            try (Browser nora = loggedIn(key)) {
                assertThat(nora.open("buckets").body()).contains("<h1>Buckets");
                assertThat(administrator
                                .send("key-change", "user", "nora", "key", key.id(), "to", "Inactive")
                                .body())
                        .contains("Access key deactivated.");
                Await.until(
                        "the session ends",
                        Await.MAX_TIMEOUT,
                        () -> nora.open("buckets").body().contains("<h1>Log in"));
            }
        }
    }

    @Test
    void sessionIsSharedAcrossConsolesUntilRevoked() throws Exception {
        ConsoleServer other = cluster.startConsole(UnaryOperator.identity());
        String otherConsoleUrl = "http://" + other.server().address().http() + "/buckets";
        try (Browser administrator = loggedIn(cluster.firstKey)) {
            AccessKey key = user(administrator, "sara", "writer");
            try (Browser desk = loggedIn(key);
                    Browser phone = loggedIn(key)) {
                assertThat(phone.open(otherConsoleUrl).body()).contains("<h1>Buckets");
                String own = desk.open("sessions").body();
                assertThat(own)
                        .contains("Current session", key.id(), "127.0.0.1")
                        .doesNotContain(cluster.firstKey.id());
                List<String> ids = sessions(own);
                assertThat(ids).as("the other session").hasSize(1);
                assertThat(sessions(administrator.open("sessions").body())).containsAll(ids);
                assertThat(desk.openAs(ids.getFirst(), "buckets").body())
                        .as("the id stored in the filer is not a valid cookie")
                        .contains("<h1>Log in");
                assertThat(desk.send("session-revoke", "id", ids.getFirst()).body())
                        .contains("Session revoked");
                assertThat(phone.open(otherConsoleUrl).body()).contains("<h1>Log in");
                assertThat(phone.open("buckets").body()).contains("<h1>Log in");
                try (Browser second = loggedIn(cluster.firstKey)) {
                    String saraPrefix = ids.getFirst().substring(0, 17);
                    for (String id : sessions(second.open("sessions").body())) {
                        if (id.startsWith(saraPrefix)) continue;
                        assertThat(desk.send("session-revoke", "id", id).statusCode())
                                .as("another user's session")
                                .isEqualTo(404);
                    }
                    assertThat(second.open("buckets").body()).contains("<h1>Buckets");
                }
                for (int login = 0; login < 21; login++) loggedIn(key).close();
                for (int login = 0; login < 3; login++) phone.send("login", "key", key.id(), "secret", key.secret());
                assertThat(sessions(phone.open("sessions").body()))
                        .as("sessions besides the current one, whose login ended its predecessors")
                        .hasSize(19);
                assertThat(cluster.shell("sven", "console.session.end -user=sara"))
                        .isTrue();
                assertThat(phone.open(otherConsoleUrl).body()).contains("<h1>Log in");
            }
        } finally {
            other.server().close();
        }
    }

    @Test
    void logsInThroughIdentityProvider() throws Exception {
        try (TestProvider provider = new TestProvider()) {
            cluster.trust(provider.url(), TestProvider.CLIENT, "staff", "anna");
            ConsoleServer other = cluster.startConsole(config -> config.with(
                    ConsoleConfig.PROVIDERS,
                    List.of(new ProviderLogin(
                            "staff",
                            "Staff ID",
                            new Client(provider.url(), TestProvider.CLIENT, () -> TestProvider.SECRET, "openid"),
                            "arn:aws:iam::000000000000:role/staff",
                            Optional.empty()))));
            try (Browser anna = new Browser("http://" + other.server().address().http() + "/")) {
                assertThat(anna.open("login").body()).contains("Log in with Staff ID");
                for (TestProvider.Fault fault : TestProvider.Fault.values()) {
                    provider.fault = fault;
                    HttpResponse<String> response = anna.open("login-sso?provider=staff");
                    if (fault == TestProvider.Fault.NONE)
                        assertThat(response.body()).contains("anna.smith (Staff ID)");
                    else
                        assertThat(response.body())
                                .as(fault.name())
                                .contains("Access key")
                                .containsPattern("Staff ID: (invalid token|the token expired)");
                }
                provider.fault = TestProvider.Fault.NONE;
                String here = "http://" + other.server().address().http() + "/";
                for (String path : List.of("", "kelp/")) {
                    anna.openFrom(here + path + "login?logout=x", "login-sso?provider=staff");
                    assertThat(provider.redirectUri)
                            .as("redirect URI as seen by the browser")
                            .isEqualTo(here + path + "login-callback");
                }
                anna.openFrom("http://evil.example/login", "login-sso?provider=staff");
                assertThat(provider.redirectUri).isEqualTo(here + "login-callback");
                assertThat(anna.open("login-callback?code=code-1&state=x").body())
                        .as("another browser's login")
                        .contains("was started in a different browser");

                provider.seconds = -1;
                assertThat(anna.open("login-sso?provider=staff").body())
                        .as("the role has read access")
                        .contains("<h1>Buckets");
                assertThat(anna.send("bucket-create", "name", "of-anna").statusCode())
                        .isEqualTo(403);
                assertThat(anna.open("users").body())
                        .as("not an IAM user")
                        .contains("<h1>Active sessions", "Staff ID", "Current session");
                assertThat(anna.send("logout").body()).contains("may still be logged in to Staff ID");
                anna.open("login-sso?provider=staff");
                provider.subject = "mallory";
                assertThat(anna.open("buckets").body())
                        .as("the provider rejects the renewal")
                        .contains("<h1>Log in");
                assertThat(anna.open("login-sso?provider=staff").body()).contains("not authorized to use this console");
                provider.subject = "anna";
                anna.open("login-sso?provider=staff");
                provider.stop();
                assertThat(anna.open("buckets").statusCode()).isEqualTo(503);
                HttpResponse<String> silent = anna.open("login-sso?provider=staff");
                assertThat(silent.statusCode()).isEqualTo(502);
                assertThat(silent.body()).contains("is unreachable. You can log in with an access key", "Secret key");
                assertThat(anna.send("login", "key", cluster.firstKey.id(), "secret", cluster.firstKey.secret())
                                .body())
                        .contains("Log out");
            } finally {
                other.server().close();
            }
        }
    }

    private static List<String> sessions(String page) {
        return Pattern.compile("name=\"id\" value=\"([0-9a-f-]+)\"")
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void escapesObjectNames() throws Exception {
        String name = "<img src=x onerror=alert(1)>.txt";
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.send("bucket-create", "name", "names");
            String key = URLEncoder.encode("a/" + name, UTF_8);
            assertThat(browser.send("upload?step=put&bucket=names&key=" + key, "x", "y")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(browser.open("objects?bucket=names&prefix=a/").body())
                    .contains("&lt;img src=x")
                    .doesNotContain("<img src=x");
            HttpResponse<String> content = browser.open("download?bucket=names&key=" + key);
            assertThat(content.body()).isEqualTo("x=y");
            assertThat(content.headers().firstValue("Content-Security-Policy"))
                    .hasValueSatisfying(policy -> assertThat(policy).startsWith("sandbox"));
        }
    }

    @Test
    void preservesSpecialCharactersInKeys() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.send("bucket-create", "name", "special", "versioning", "on");
            for (String key : List.of("d/a ?#%41+&;\nb ", "d/plain", "dd")) {
                String address = "bucket=special&key=" + URLEncoder.encode(key, UTF_8);
                for (String value : List.of("first", "second")) {
                    assertThat(browser.send("upload?step=put&" + address, "x", value)
                                    .statusCode())
                            .as(key)
                            .isEqualTo(200);
                }
                String page = browser.open("object?" + address).body();
                Matcher form = Pattern.compile(
                                "action=\"object-restore\".*?name=\"key\" value=\"([^\"]+)\".*?name=\"version\" value=\"([^\"]+)\"",
                                Pattern.DOTALL)
                        .matcher(page);
                assertThat(form.find()).as(page).isTrue();
                assertThat(form.group(1))
                        .as("browsers normalize line breaks in form fields")
                        .doesNotContain("\n");
                assertThat(browser.send(
                                        "object-restore",
                                        "bucket",
                                        "special",
                                        "key",
                                        form.group(1),
                                        "version",
                                        form.group(2))
                                .body())
                        .contains("Version restored. It is now the current version");
                assertThat(browser.open("download?" + address).body()).as(key).isEqualTo("x=first");
                assertThat(page.contains("fs.meta.cat"))
                        .as("the shell command is shown only if it addresses this object")
                        .isEqualTo(!key.contains(";"));
            }
            assertThat(browser.send("objects-delete", "bucket", "special", "folder", "d")
                            .statusCode())
                    .isEqualTo(400);
            assertThat(browser.send("objects-delete", "bucket", "special", "folder", "")
                            .statusCode())
                    .isEqualTo(400);
            assertThat(browser.send("objects-delete", "bucket", "special", "folder", "d/", "confirmed", "on")
                            .body())
                    .contains("2 objects (14 bytes) deleted");
            assertThat(browser.open("objects?bucket=special").body())
                    .contains("Select dd")
                    .doesNotContain("Select d/");
        }
    }

    @Test
    void explainsInvalidUrls() throws Exception {
        try (Browser outsider = browser();
                Browser browser = loggedIn(cluster.firstKey)) {
            assertThat(outsider.open("a/b/c").body()).contains("<h1>Log in");
            assertThat(browser.open("a/b/c").body()).contains("Page not found").contains("href=\"./../../\"");
            browser.send("bucket-create", "name", "addresses");
            browser.send("upload?step=put&bucket=addresses&key=a", "x", "y");
            for (String page : List.of(
                    "bucket?name=a/b",
                    "bucket",
                    "objects",
                    "object",
                    "object?bucket=addresses",
                    "diagnostics?target=/a/../b",
                    "object?bucket=addresses&key=a&hours=1&host=http://a_b%7C",
                    "bucket?name=addresses&tab=lifecycle&preview=on&days=36501",
                    "bucket?name=addresses&tab=lifecycle&preview=on&days=x")) {
                HttpResponse<String> response = browser.open(page);
                assertThat(response.statusCode())
                        .as(page + ": " + response.body())
                        .isBetween(400, 499);
                assertThat(response.body()).as(page).contains("Cannot load this page");
            }
        }
    }

    @Test
    void pageWithNewSecretDoesNotAutoRefresh() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.send("user-create", "name", "ines", "role", "none");
            assertThat(browser.open("users").body())
                    .as("the page auto-refreshes")
                    .contains("id=\"as-of\"");
            assertThat(browser.send("key-create", "user", "ines").body())
                    .contains("ACCESS_KEY_ID")
                    .doesNotContain("id=\"as-of\"");
        }
    }

    @Test
    void showsServerFlagsWithTheirSource() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            List<String> links = Pattern.compile("href=\"(flags[^\"]+)\"")
                    .matcher(browser.open("servers").body())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertThat(links).as("master, volume server, filer").hasSizeGreaterThanOrEqualTo(3);
            for (String link : links) {
                assertThat(browser.open(link).body())
                        .contains(
                                "<code>weed server</code>, version 30GB 4.44 kelp-9",
                                "<code>-dir</code></th><td class=\"wrap\">/da ta</td><td>environment</td>",
                                "Flags at default values (1)");
            }
            assertThat(browser.open("flags?server=127.0.0.1%3A1").statusCode())
                    .as("only cluster members are queried")
                    .isEqualTo(404);
        }
    }

    @Test
    void downServerStaysListedUntilRemoved() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            var server = cluster.startVolumeServer(Files.createDirectory(directory.resolve("more")));
            String name = server.address().http();
            Await.until(
                    "the new server is listed",
                    Await.MAX_TIMEOUT,
                    () -> browser.open("servers").body().contains(name));
            String master = "http://" + cluster.master.address().http();
            assertThat(browser.open(master + "/dir/assign?collection=pair&replication=001")
                            .body())
                    .contains("fid");
            assertThat(Browser.text(browser.open("")))
                    .containsPattern("Kelp uses .+ of disk space for .+ of data")
                    .containsPattern("Some data is on a single disk|No volume holds data yet");
            server.close();
            Await.until(
                    "the server is down",
                    Await.MAX_TIMEOUT,
                    () -> browser.open("servers").body().contains("<tr class=\"down\"><th scope=\"row\">" + name));
            assertThat(browser.open("").body())
                    .contains("data-check=\"volume_servers\">Volume server " + name, "has been down since");
            assertThat(cluster.shell("", "cluster.check")).isFalse();
            Await.until("the overview and the metrics name the same checks", Await.MAX_TIMEOUT, () -> {
                Set<String> shown = Pattern.compile("data-check=\"(\\w+)")
                        .matcher(browser.open("").body())
                        .results()
                        .map(found -> found.group(1))
                        .collect(Collectors.toSet());
                return shown.equals(failedChecks()) && shown.equals(Set.of("volume_servers", "replication"));
            });
            assertThat(browser.open("events").body()).contains("volume server " + name + " is down");
            Await.until(
                    "no server can take the second replica",
                    Await.MAX_TIMEOUT,
                    () -> Browser.text(browser.open("repairs")).contains("Action required volume "));
            Matcher stuck =
                    Pattern.compile("Action required volume (\\d+) ").matcher(Browser.text(browser.open("repairs")));
            assertThat(stuck.find()).isTrue();
            assertThat(browser.send("repairs-change", "change", "first", "volume", stuck.group(1))
                            .body())
                    .contains("has no pending repair");
            assertThat(browser.send("repairs-change", "change", "pause").body())
                    .contains(
                            "Repairs paused until",
                            "Replica repair: all repairs paused by ",
                            "(cluster.repairs -pause)",
                            ">Resume repairs<");
            assertThat(browser.open("").body())
                    .contains("Repairs have been paused since", "by admin; missing replicas are not being recreated")
                    .doesNotContain("recreated automatically");
            assertThat(browser.send("repairs-change", "change", "MBps", "speed", "20")
                            .body())
                    .contains("limited to 20 MiB/s", "value=\"20\"");
            assertThat(browser.send("repairs-change", "change", "resume").body())
                    .contains("Repairs resumed", ">Pause repairs<");
            assertThat(browser.open("").body()).doesNotContain("been paused");
            assertThat(Browser.text(browser.open("events"))).contains("cluster.repairs -pause admin");
            assertThat(browser.send("run", "action", "forget", "server", name).body())
                    .contains("Job started: cluster.forget -node=" + name);
            Await.until(
                    "the server is removed",
                    Await.MAX_TIMEOUT,
                    () -> !browser.open("servers").body().contains(name));
            assertThat(browser.open(master + "/col/delete?collection=pair").statusCode())
                    .isLessThan(300);
            Await.until(
                    "the cluster is healthy again",
                    Await.MAX_TIMEOUT,
                    () -> browser.open("").body().contains("<h2>Healthy</h2>"));
        }
    }

    @Test
    void diagnosesBlockedWrites() throws Exception {
        try (Browser browser = loggedIn(cluster.firstKey)) {
            assertThat(browser.open("diagnostics?target=nowhere").body())
                    .contains("Write blocked: bucket nowhere does not exist");
            browser.send("bucket-create", "name", "forbidden");
            browser.send("user-create", "name", "rita", "role", "reader");
            assertThat(browser.open("diagnostics?target=forbidden&user=rita").body())
                    .contains("no policy allows rita to write here");
            assertThat(Browser.text(browser.open("user?name=rita&bucket=forbidden")))
                    .contains("Read objects Allowed", "Write objects Denied");
            assertThat(browser.open("diagnostics?target=forbidden&user=admin").body())
                    .contains("All checks passed");
            assertThat(cluster.shell("sven", "fs.configure -locationPrefix=/buckets/forbidden/ -readOnly -apply"))
                    .isTrue();
            assertThat(Browser.text(browser.open("events"))).contains("-readOnly -apply sven 10.0.0.9");
            assertThat(browser.open("diagnostics?target=forbidden").body())
                    .contains("a path rule makes /buckets/forbidden/ read-only", ">Make path writable<");
            browser.send("run", "action", "writable-path", "path", "/buckets/forbidden/");
            Await.until(
                    "the path is writable",
                    Await.MAX_TIMEOUT,
                    () -> browser.open("diagnostics?target=forbidden").body().contains("All checks passed"));
            HttpResponse<String> rejected =
                    browser.put(cluster.gateway.server().address().http() + "/forbidden/a.txt", "x");
            assertThat(rejected.statusCode()).isEqualTo(403);
            String id = rejected.headers().firstValue("x-amz-request-id").orElseThrow();
            Await.until(
                    "the rejection is recorded",
                    Await.MAX_TIMEOUT,
                    () -> browser.open("diagnostics?target=" + id)
                            .body()
                            .contains("PUT_OBJECT on /buckets/forbidden/a.txt was rejected: AccessDenied"));
            assertThat(browser.open("diagnostics?target=" + id).body())
                    .contains("Write blocked: the request was not signed with a valid access key");
        }
    }

    @Test
    void pausesAndRemovesReplicationJobs() throws Exception {
        LocalFileTree files = new LocalFileTree(cluster.files);
        EntryPath report = ReportFiles.DIRECTORY.child("there_8888_photos.json");
        Entry entry = Entry.newBuilder()
                .setContent(ByteString.copyFromUtf8("""
                {"source": "here:8888", "target": "there:8888", "directory": "/photos", "failedPaths": 2,
                "failures": [{"path": "/photos/a"}]}"""))
                .setAttributes(FuseAttributes.newBuilder().setMtime(1))
                .build();
        files.change(List.of(report), changes -> {
            changes.put(report, entry);
            return report;
        });
        try (Browser browser = loggedIn(cluster.firstKey)) {
            assertThat(browser.open("replication").body())
                    .contains("there:8888", "No report for", ">Pause<", ">Retry<", ">Remove<");
            String[] form = {"job", report.name(), "to", "pause"};
            assertThat(browser.send("replication-change", form).body()).contains("will apply it within a few seconds");
            EntryPath desiredStatePath = DesiredState.path(report.name());
            assertThat(DesiredState.parse(
                                    files.find(desiredStatePath).orElseThrow().getContent())
                            .isPaused())
                    .isTrue();
            form[3] = "retry";
            browser.send("replication-change", form);
            DesiredState both = DesiredState.parse(
                    files.find(desiredStatePath).orElseThrow().getContent());
            assertThat(both.isPaused()).isTrue();
            assertThat(both.retried()).isAfter(Instant.EPOCH);
            assertThat(browser.send("replication-change", "job", report.name(), "to", "skip", "path", "%2Fphotos%2Fa")
                            .body())
                    .contains(">Skip until next change<");
            DesiredState skipping = DesiredState.parse(
                    files.find(desiredStatePath).orElseThrow().getContent());
            assertThat(skipping.skippedSince(both)).containsExactly("/photos/a");
            form[3] = "remove";
            assertThat(browser.send("replication-change", form).body()).doesNotContain("there:8888");
            assertThat(files.find(desiredStatePath)).isEmpty();
            assertThat(browser.send("replication-change", form).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void dashboardAndAlertMetricsExist() throws Exception {
        // Some metrics have no series until the first request.
        try (Browser browser = loggedIn(cluster.firstKey)) {
            browser.open("buckets");
        }
        Set<String> known = new TreeSet<>(Set.of("process_resident_memory_bytes", "process_cpu_seconds_total"));
        Await.until(
                "the first health check is done",
                Await.MAX_TIMEOUT,
                () -> cluster.health.scrape().size() > 0);
        for (PrometheusRegistry registry : cluster.metrics) {
            for (MetricSnapshot metric : registry.scrape()) {
                String name = metric.getMetadata().getName();
                known.addAll(List.of(name, name + "_total", name + "_bucket"));
            }
        }
        Path container = Path.of("").toAbsolutePath().getParent().getParent().resolve("container");
        for (String file : List.of("grafana-dashboard.json", "prometheus-alerts.yml")) {
            Set<String> named = new TreeSet<>();
            Pattern.compile("\\b(SeaweedFS|kelp|process)_[A-Za-z0-9_]+")
                    .matcher(Files.readString(container.resolve(file)))
                    .results()
                    .forEach(found -> named.add(found.group()));
            assertThat(named).as(file).isNotEmpty();
            assertThat(known).as(file).containsAll(named);
        }
    }

    @Test
    void everyAlertLinksToRunbook() throws Exception {
        Path root = Path.of("").toAbsolutePath().getParent().getParent();
        String alerts = Files.readString(root.resolve("container/prometheus-alerts.yml"));
        long count = Pattern.compile("- alert: ").matcher(alerts).results().count();
        List<MatchResult> pages = Pattern.compile("page: (docs/[a-z]+\\.md)#([a-z-]+)")
                .matcher(alerts)
                .results()
                .toList();
        assertThat(pages).hasSize((int) count).isNotEmpty();
        for (MatchResult page : pages) {
            assertThat(Files.readAllLines(root.resolve(page.group(1))).stream()
                            .filter(line -> line.startsWith("#"))
                            .map(line -> line.replaceFirst("#+ ", "")
                                    .toLowerCase(Locale.ROOT)
                                    .replaceAll("[^a-z0-9 -]", "")
                                    .replace(' ', '-')))
                    .as(page.group())
                    .contains(page.group(2));
        }
    }

    @Test
    void supportsBasePathAndReadOnlyMode() throws Exception {
        ConsoleServer other = cluster.startConsole(config -> config.with(ConsoleConfig.URL_PREFIX, "/kelp")
                .with(ConsoleConfig.READ_ONLY, true)
                .with(ConsoleConfig.LOGIN, Optional.of(new ConsoleConfig.Login("root", "pass"))));
        URI start = URI.create("http://" + other.server().address().http() + "/kelp/");
        try (Browser browser = new Browser(start.toString())) {
            assertThat(browser.send("login", "key", "root", "secret", "wrong").statusCode())
                    .isEqualTo(403);
            assertThat(browser.send("login", "key", "root", "secret", "pass").body())
                    .contains("<h2>Healthy</h2>");
            assertThat(browser.open("console.css").statusCode()).isEqualTo(200);
            assertThat(browser.send("bucket-create", "name", "never").body()).contains("the console is read-only");
        }
        other.server().close();
        assertThat(directory.resolve("admin/console-history"))
                .as("chart history survives a restart")
                .isNotEmptyFile();
    }

    private Set<String> failedChecks() {
        return cluster.health.scrape().stream()
                .filter(metric -> metric.getMetadata().getName().equals("kelp_health_problems"))
                .flatMap(metric -> ((GaugeSnapshot) metric).getDataPoints().stream())
                .filter(point -> point.getValue() > 0)
                .map(point -> point.getLabels().get("check"))
                .collect(Collectors.toSet());
    }
}
