package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code weed apply} against a cluster, and checks the results with the shell. */
@ExtendWith(TestDirectories.class)
class ApplyIT {
    private static InProcessCluster cluster;
    private static Path file;

    private FakeWorld world = new FakeWorld();

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = new InProcessCluster(directory);
        cluster.startServer("data", "r1");
        cluster.startFiler();
        file = directory.resolve("kelp.yaml");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private ExitCode apply(String yaml, String... flags) throws IOException {
        world = new FakeWorld();
        world.environment.put("SECRET", "secret-of-anna\n");
        List<String> arguments = new ArrayList<>(
                List.of("apply", "-master=" + cluster.masterAddress().withBothPorts()));
        arguments.addAll(List.of(flags));
        arguments.add(Files.writeString(file, yaml).toString());
        return world.run(arguments.toArray(String[]::new));
    }

    private List<String> changes(String yaml, String... flags) throws IOException {
        assertThat(apply(yaml, flags)).as(world::err).isEqualTo(ExitCode.OK);
        return world.out().lines().toList();
    }

    @Test
    void createsThenChangesOnlyWhatDiffers() throws Exception {
        String yaml = """
                buckets:
                  - {name: pictures, owner: anna, versioning: true, quota: 2GiB, anonymousRead: true}
                policies:
                  - name: home
                    document:
                      Version: "2012-10-17"
                      Statement: [{Effect: Allow, Action: "s3:*", Resource: "arn:aws:s3:::pictures/${aws:username}/*"}]
                users:
                  - {name: anna, policies: [home], keys: [{accessKey: ANNA, secretKey: "${SECRET}"}]}
                """;
        List<String> created =
                List.of("create policy home", "create user anna", "create user anonymous", "create bucket pictures");
        assertThat(changes(yaml, "-dryRun")).containsAll(created).endsWith("4 changes planned (dry run)");
        assertThat(changes(yaml)).containsAll(created).endsWith("4 changes applied");
        assertThat(changes(yaml)).containsExactly("0 changes applied");
        assertThat(cluster.shell("s3.bucket.list").out()).contains("quota:2147483648", "owner:\"anna\"");
        assertThat(cluster.shell("s3.bucket.versioning -name=pictures").out()).contains("Enabled");
        assertThat(cluster.shell("s3.user.list").out())
                .contains("anna\tkeys:[ANNA]\tactions:[]\tpolicies:[home]", "Read:pictures");
        assertThat(cluster.shell("s3.policy -get -name=home").out()).contains("${aws:username}");

        assertThat(changes(
                        "{buckets: [{name: pictures, anonymousRead: false}], users: [{name: anna, actions: [List]}]}"))
                .containsExactly("update user anna", "update user anonymous", "2 changes applied");
        assertThat(cluster.shell("s3.user.list").out())
                .contains("anna\tkeys:[ANNA]\tactions:[List]\tpolicies:[home]")
                .doesNotContain("Read:pictures");
    }

    @Test
    void keepsDeactivatedKeyInactiveUntilItsSecretChanges() throws Exception {
        String yaml = "users: [{name: ben, keys: [{accessKey: BEN, secretKey: %s}]}]";
        changes(yaml.formatted("leaked"));
        Admin.Options options = new Admin.Options(
                List.of(cluster.masterAddress()),
                Optional.of(cluster.filer()),
                "",
                Duration.ofMinutes(1),
                ClientTls.NONE);
        try (Admin admin = Admin.connect(
                options, "test", cluster.channels(), InstantSource.system(), Ticker.system(), cluster.random())) {
            IdentityChanges.apply(admin, files -> {
                Identity.Builder ben = files.require(RecordKind.USERS, "ben").toBuilder();
                ben.getCredentialsBuilder(0).setStatus("Inactive");
                files.write(RecordKind.USERS, "ben", ben.build());
            });
            assertThat(changes(yaml.formatted("leaked"))).containsExactly("0 changes applied");
            changes(yaml.formatted("fresh"));
            assertThat(IdentityFiles.of(admin)
                            .require(RecordKind.USERS, "ben")
                            .getCredentials(0)
                            .getStatus())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "users: [{name: u, actions: ['Admin:']}] | names no bucket",
                "users: [{name: u, actions: }] | actions must be a list",
                "users: [{name: u, keys: [{accessKey: U, secretKey: '${A-B}'}]}] | secretKey must be either",
                "users: [{name: &n u, keys: [{accessKey: U, secretKey: *n}]}] | YAML alias in line 1",
                "{buckets: [{name: abc, anonymousRead: false}], users: [{name: anonymous, actions: [Read]}]} | has Read;",
                "{buckets: [{name: abc, anonymousRead: false}], users: [{name: anonymous, actions: ['Read:a*/x']}]} | has Read:a"
            })
    void rejectsFileThatWouldAllowMoreThanItSays(String yaml, String message) throws Exception {
        assertThat(apply(yaml)).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains(message);
    }

    @Test
    void shellAcceptsCommandsOfSeaweedFsChart() throws Exception {
        changes("buckets: [{name: legacy}]");
        assertThat(cluster.shell("s3.bucket.versioning -name legacy -status Enabled")
                        .out())
                .contains("versioning: Enabled");
        assertThat(cluster.shell("s3.configure --user legacy --actions Read --apply true")
                        .err())
                .isEmpty();
        assertThat(cluster.shell("s3.user.list").out()).contains("legacy");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "buckets: [{name: a}] | buckets[0]: bucket names must be",
                "buckets: [{name: abc, versoning: true}] | unknown key versoning",
                "buckets: [{name: abc, quota: 10GB}] | quota must be a size",
                "buckets: [{name: abc}, {name: abc}] | bucket abc is declared twice",
                "buckets: [{name: abc, owner: nobody}] | user nobody not found",
                "buckets: [{name: abc, objectLock: true, versioning: false}] | Object Lock requires versioning",
                "policies: [{name: p, document: {Statement: 1}}] | invalid policy document",
                "buckets: [hunter2: } | the error is near line"
            })
    void rejectsFileBeforeChangingAnything(String yaml, String message) throws Exception {
        assertThat(apply("users: [{name: early}]\n" + yaml)).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains(message).doesNotContain("hunter2");
        assertThat(cluster.shell("s3.user.list").out()).doesNotContain("early");
    }

    @Test
    void rejectsMissingSecretsAndPolicies() throws Exception {
        assertThat(apply("users: [{name: u, keys: [{accessKey: U, secretKey: '${UNSET}'}]}]"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("users[0].keys[0]: the environment variable UNSET is not set");
        assertThat(apply("users: [{name: u, policies: [missing]}]")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("policy missing not found");
    }
}
