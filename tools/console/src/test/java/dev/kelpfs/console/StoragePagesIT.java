package dev.kelpfs.console;

import static dev.kelpfs.console.Browser.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import dev.kelpfs.console.bucket.SettingsTab;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.KnownKeys;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.ldap.LdapSection;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.RecoveryCallers;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableName;
import dev.kelpfs.tables.TablePointers;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests what an S3 user does in the console: objects, bucket settings, access keys and directory logins. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoragePagesIT {
    private ConsoleCluster cluster;
    private Browser browser;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = new ConsoleCluster(directory);
        browser = logIn(cluster.console, cluster.firstKey.id(), cluster.firstKey.secret());
    }

    @AfterAll
    void stop() throws Exception {
        browser.close();
        cluster.close();
    }

    private static Browser logIn(ConsoleServer console, String key, String secret) throws Exception {
        Browser opened = new Browser("http://" + console.server().address().http() + "/");
        assertThat(opened.send("login", "key", key, "secret", secret).body()).contains("Log out");
        return opened;
    }

    /** Stores {@code x=} followed by the value. */
    private static int upload(Browser as, String bucket, String key, String value) throws Exception {
        return as.send("upload?step=put&bucket=" + bucket + "&key=" + key, "x", value)
                .statusCode();
    }

    private static String find(String regex, String page) {
        Matcher found = Pattern.compile(regex, Pattern.DOTALL).matcher(page);
        assertThat(found.find()).as(regex + " in " + page).isTrue();
        return found.group(1);
    }

    @Test
    void deletionShowsCountAndSizeBeforeAndAfter() throws Exception {
        browser.send("bucket-create", "name", "counted");
        assertThat(text(browser.send("folder-create", "bucket", "counted", "name", "old")))
                .contains("Folder old created");
        for (int i = 0; i < 12; i++) upload(browser, "counted", "old/" + i % 2 + "/" + i, "abc");
        upload(browser, "counted", "older", "abc");
        assertThat(text(browser.open("buckets"))).contains("counted 13 65 bytes");
        assertThat(text(browser.open("objects?bucket=counted"))).contains("old/ 12 objects 60 bytes");

        assertThat(text(browser.send("objects-delete", "bucket", "counted", "folder", "old/", "key", "missing")))
                .contains("Delete 12 objects (60 bytes)?");
        assertThat(text(browser.send(
                        "objects-delete", "bucket", "counted", "folder", "old/", "key", "missing", "confirmed", "on")))
                .contains("12 objects (60 bytes) deleted.", "1 object (5 bytes)")
                .doesNotContain("old/");
        assertThat(text(browser.open("events"))).contains("12 objects (60 bytes) deleted from bucket counted");
    }

    @Test
    void showsTablesWithSchemaSnapshotsAndConnectionSettings() throws Exception {
        FileTree files = new LocalFileTree(cluster.files);
        TableCatalog catalog = new TableCatalog(files, files.buckets(), InstantSource.system(), new Random(1));
        TableName name = NamespaceName.parse("lake", "shop").table("orders");
        catalog.createBucket("lake", "admin", Map.of());
        catalog.createNamespace(name.namespace(), "admin", Map.of());
        ByteString metadata = ByteString.copyFromUtf8("""
                {"location": "s3://lake/shop/o", "current-schema-id": 1, "current-snapshot-id": 4711,
                 "schemas": [{"schema-id": 0, "fields": [{"name": "dropped", "type": "int"}]},
                             {"schema-id": 1, "fields": [{"name": "price", "type": "long", "required": true}]}],
                 "snapshots": [{"snapshot-id": 4711, "timestamp-ms": 0, "summary": {"operation": "append", "total-records": "12"}}]}""");
        EntryPath file = EntryPath.parse(files.buckets() + "/lake/shop/o/1.metadata.json");
        files.change(List.of(file), changes -> {
            changes.put(file, NewEntries.inline(metadata, 0644, Instant.now()).build());
            return file;
        });
        catalog.pointers()
                .commit(List.of(new TablePointers.Update(
                        name,
                        TableKind.TABLE,
                        Optional.empty(),
                        "s3://lake/shop/o/1.metadata.json",
                        List.of("shop/o"),
                        List.of(),
                        List.of(),
                        new TablePointers.Attribution("id", "admin", true, Map.of()))));

        assertThat(text(browser.open("tables")))
                .contains(
                        "orders Table 1",
                        "iceberg.rest-catalog.uri=http://127.0.0.1:"
                                + S3Server.catalogPort(cluster.gateway.server()).orElseThrow());
        assertThat(text(browser.open("table?bucket=lake&namespace=shop&name=orders")))
                .contains("price long yes", "4711 (current)", "append 12")
                .doesNotContain("dropped");
        assertThat(browser.open("table?bucket=lake&namespace=shop&name=missing").statusCode())
                .isEqualTo(404);
    }

    @Test
    void sortsAndDownloadsFolder() throws Exception {
        browser.send("bucket-create", "name", "sorted");
        Map<String, String> files = Map.of("a.txt", "22", "b.txt", "333", "c.txt", "1", "sub/d.txt", "4");
        for (var file : files.entrySet()) upload(browser, "sorted", "docs/" + file.getKey(), file.getValue());
        assertThat(text(browser.open("objects?bucket=sorted&prefix=docs/&sort=-size")))
                .containsSubsequence("sub/", "b.txt", "a.txt", "c.txt");
        Map<String, String> unpacked = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(
                new ByteArrayInputStream(browser.download("download-folder?bucket=sorted&prefix=docs/")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry())
                unpacked.put(entry.getName(), new String(zip.readAllBytes(), UTF_8).substring(2));
        }
        assertThat(unpacked).isEqualTo(files);
    }

    @Test
    void tagsDeletesAndUndeletesVersionedObject() throws Exception {
        browser.send("bucket-create", "name", "history", "versioning", "on");
        for (String value : List.of("first", "second")) upload(browser, "history", "a", value);
        assertThat(text(browser.send("object-tags", "bucket", "history", "key", "a", "tag", "team", "value", "blue")))
                .contains("team blue", "Content-Type application/x-www-form-urlencoded", "Previous version");
        assertThat(text(browser.send("object-tags", "bucket", "history", "key", "a", "remove", "team")))
                .contains("No tags");
        browser.send("objects-delete", "bucket", "history", "key", "a", "confirmed", "on");
        HttpResponse<String> versions = browser.open("versions?bucket=history");
        assertThat(text(versions)).containsSubsequence("a Deleted", "Undelete", "Previous version", "Previous version");
        assertThat(text(browser.send(
                        "version-delete",
                        "bucket",
                        "history",
                        "key",
                        "a",
                        "version",
                        find("name=\"version\" value=\"([^\"]+)", versions.body()))))
                .contains("Delete marker removed");
        assertThat(browser.open("download?bucket=history&key=a").body()).isEqualTo("x=second");
    }

    @Test
    void editsAndFindsBucketSettings() throws Exception {
        browser.send("bucket-create", "name", "tuned");
        for (SettingsTab tab : SettingsTab.values()) {
            assertThat(browser.open(tab.link("tuned")).body())
                    .contains("<h2>" + tab.title() + "</h2>")
                    .doesNotContain("do not have permission");
            assertThat(SettingsTab.matching(tab.title())).contains(tab);
        }
        assertThat(text(browser.open("search?q=retention"))).contains("Object Lock", "tuned");
        browser.send("bucket-versioning", "bucket", "tuned", "to", "Enabled");
        assertThat(text(browser.send(
                        "bucket-lock", "bucket", "tuned", "mode", "GOVERNANCE", "period", "2", "unit", "year")))
                .contains("retained for 2 years in governance mode");
        assertThat(text(browser.send("bucket-encryption", "bucket", "tuned", "algorithm", "AES256")))
                .contains("encrypted with SSE-S3");
        String checked = "name=\"bucketKey\" checked";
        assertThat(browser.open(SettingsTab.ENCRYPTION.link("tuned")).body()).doesNotContain(checked);
        assertThat(browser.send("bucket-encryption", "bucket", "tuned", "algorithm", "aws:kms", "bucketKey", "on")
                        .body())
                .contains(checked);
        assertThat(text(browser.send("bucket-encryption", "bucket", "tuned"))).contains("Not enabled");
        assertThat(text(browser.send("bucket-tags", "bucket", "tuned", "tag", "cost", "value", "sales")))
                .contains("cost sales");
        assertThat(text(browser.open("bucket?name=tuned&tab=lifecycle&preview=on&days=1&noncurrent=2&uploads=3")))
                .contains("expire 0 objects", "delete 0 noncurrent versions", "abort 0 incomplete uploads");
        assertThat(text(browser.send(
                        "bucket-lifecycle", "bucket", "tuned", "prefix", "logs/", "noncurrent", "2", "uploads", "3")))
                .contains(
                        "Objects with prefix logs/ Delete noncurrent versions after 2 days Abort incomplete uploads after 3 days");
        assertThat(browser.send("bucket-lifecycle", "bucket", "tuned").statusCode())
                .isEqualTo(400);
        String example = find(
                "<textarea[^>]*>(.*)</textarea>",
                browser.open("bucket?name=tuned&example=public").body());
        assertThat(text(browser.send("bucket-policy", "bucket", "tuned", "policy", example)))
                .contains("Public The bucket policy allows access");
    }

    @Test
    void keyForOneBucketReachesNothingElse() throws Exception {
        for (String bucket : List.of("mine", "not-mine")) browser.send("bucket-create", "name", bucket);
        String page = browser.send("bucket-key-create", "name", "backup", "bucket", "mine", "access", "READ_WRITE")
                .body();
        String endpoint = "http://" + cluster.gateway.server().address().http();
        assertThat(page)
                .contains(
                        "AWS_ENDPOINT_URL=" + endpoint,
                        "endpoint_url = " + endpoint,
                        "\nendpoint = " + endpoint,
                        "mc alias set kelp-");
        try (Browser backup =
                logIn(cluster.console, find("ACCESS_KEY_ID=(\\S+)", page), find("SECRET_ACCESS_KEY=(\\S+)", page))) {
            assertThat(upload(backup, "mine", "a", "1")).isEqualTo(200);
            assertThat(upload(backup, "not-mine", "a", "1")).isEqualTo(403);
            assertThat(backup.send("bucket-versioning", "bucket", "mine", "to", "Enabled")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(text(backup.open("buckets"))).contains("mine 1").doesNotContain("not-mine");
            assertThat(text(backup.open("bucket?name=not-mine&tab=quota"))).contains("do not have permission");
            assertThat(backup.open("keys").statusCode()).isEqualTo(200);
        }
        assertThat(text(browser.open("keys"))).contains("backup Active");
        assertThat(browser.send("bucket-key-create", "name", "all", "bucket", "*", "access", "READ")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void defaultsGrantNothing() throws Exception {
        assertThat(find("<option value=\"([^\"]*)\"", browser.open("users").body()))
                .isEqualTo("none");
        assertThat(find("<option value=\"([^\"]*)\"", browser.open("user").body()))
                .isEmpty();
        String example =
                find("<textarea[^>]*>(.*)</textarea>", browser.open("policies").body());
        for (String form : List.of("policy-create", "policy-save", "inline-policy-save")) {
            assertThat(text(browser.send(
                            form,
                            "policy",
                            "p",
                            "document",
                            example,
                            "arn",
                            "a",
                            "kind",
                            "User",
                            "principal",
                            "admin")))
                    .as(form)
                    .contains("still has the placeholder BUCKET");
        }
    }

    @Test
    void warnsWhileOtherPortsAreOpen() throws Exception {
        browser.send("bucket-create", "name", "exposed");
        for (String page : List.of("", "buckets", "bucket?name=exposed"))
            assertThat(text(browser.open(page)))
                    .as(page)
                    .contains("Buckets can be accessed without a key")
                    .doesNotContain("Not public");
        TokenSettings keys = TokenSettings.of("write", "read");
        cluster.console
                .server()
                .updateSecurity(
                        new SecuritySettings(keys, keys, List.of(), false, List.of(), RecoveryCallers.ALL, true));
        try {
            assertThat(text(browser.open("bucket?name=exposed")))
                    .contains("Not public")
                    .doesNotContain("without a key");
        } finally {
            cluster.console.server().updateSecurity(SecuritySettings.OPEN);
        }
    }

    @Test
    void logsInWithLdapPassword() throws Exception {
        InMemoryDirectoryServerConfig listener = new InMemoryDirectoryServerConfig("dc=example");
        listener.setSchema(null);
        listener.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getByName("127.0.0.1"), 0, null));
        try (InMemoryDirectoryServer server = new InMemoryDirectoryServer(listener)) {
            server.add("dn: dc=example", "objectClass: domain");
            server.add("dn: uid=anna,dc=example", "objectClass: person", "uid: anna", "userPassword: secret");
            server.startListening();
            browser.send("policy-create", "policy", "listing", "document", """
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"s3:List*","Resource":"*"}]}""");
            TextFileReader files = _ -> Optional.of("""
                [ldap]
                url = 'ldap://127.0.0.1:%d'
                start_tls = false
                bind_dn = 'uid=anna,dc=example'
                bind_password = 'secret'
                user_base_dn = 'dc=example'
                [ldap.grant.anna]
                dn = 'uid=anna,dc=example'
                policies = ['listing']
                """.formatted(server.getListenPort()));
            Optional<LdapDirectory> directory = LdapSection.read(
                    new ConfigurationLoader(
                                    ConfigurationDirectory.of("", Optional.empty()),
                                    files,
                                    Map.of(),
                                    new KnownKeys(List.of(LdapSection.KEYS)))
                            .load(List.of("security")),
                    files);
            ConsoleServer console = cluster.startConsole(config -> config.with(ConsoleConfig.LDAP, directory));
            try (Browser anna = logIn(console, "anna", "secret")) {
                assertThat(text(anna.open("buckets"))).contains("anna (LDAP)", "S3 endpoint");
                assertThat(anna.send("bucket-create", "name", "of-anna").statusCode())
                        .isEqualTo(403);
                assertThat(anna.send("login", "key", "anna", "secret", "wrong").statusCode())
                        .isEqualTo(403);
                server.shutDown(true);
                assertThat(text(anna.send("login", "key", "anna", "secret", "secret")))
                        .contains("The LDAP directory is unavailable");
            }
        }
    }

    @Test
    void bucketIsPublicIfAnonymousUserMayReadIt() throws Exception {
        for (String bucket : List.of("shown", "hidden")) browser.send("bucket-create", "name", bucket);
        browser.send("bucket-key-create", "name", "anonymous", "bucket", "shown", "access", "READ");
        assertThat(text(browser.open("bucket?name=shown"))).contains("Public The user named anonymous allows access");
        assertThat(text(browser.open("bucket?name=hidden"))).doesNotContain("anonymous");
    }
}
