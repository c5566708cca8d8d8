package dev.kelpfs.sftp;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.sftp.user.UsersFile;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ClientPrograms;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs real clients against an in-process SFTP server. Tests are skipped if their client is not installed. */
@ExtendWith(TestDirectories.class)
class SftpServerIT {
    private static final String PASSWORD = "rain at noon";
    private static final SshClient CLIENT = SshClient.setUpDefaultClient();
    private static ClientPrograms programs;
    private static ClusterRuntime runtime;
    private static Cluster cluster;
    private static int port;
    private static Path key;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        programs = new ClientPrograms(directory);
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair pair = generator.generateKeyPair();
        key = Files.createFile(
                directory.resolve("key"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        String encoded = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(pair.getPrivate().getEncoded());
        Files.writeString(key, "-----BEGIN PRIVATE KEY-----\n" + encoded + "\n-----END PRIVATE KEY-----\n");
        String users = """
                [{"Username": "alice", "Password": "%s", "PublicKeys": ["%s"], "HomeDir": "/home/a", "Uid": 1001, "Gid": 1002},
                 {"Username": "uploader", "Password": "%s", "HomeDir": "/inbox", "Permissions": {"/inbox": ["write", "list"]}}]
                """.formatted(PASSWORD, PublicKeyEntry.toString(pair.getPublic()), PASSWORD);
        SftpConfig config =
                new SftpConfig(LOOPBACK, Identities.NONE).with(SftpConfig.USERS, () -> UsersFile.parse(users));
        runtime = new ClusterRuntime(RealDisk.create());
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .add(ClusterBuilder.filer(directory.resolve("filer"), identity()))
                .add(context -> SftpServer.of(config).start(context.files(), context.environment()))
                .start();
        port = cluster.members().getLast().address().httpPort();
        CLIENT.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
        CLIENT.start();
    }

    @AfterAll
    static void stop() {
        CLIENT.stop();
        cluster.close();
        runtime.close();
    }

    private static ClientSession login() throws IOException {
        return login(PASSWORD);
    }

    private static ClientSession login(String password) throws IOException {
        ClientSession session =
                CLIENT.connect("alice", HOST, port).verify(Await.MAX_TIMEOUT).getSession();
        session.addPasswordIdentity(password);
        session.auth().verify(Await.MAX_TIMEOUT);
        return session;
    }

    private static void setReadOnly(String prefix) throws IOException {
        String rules = "{\"locations\": [{\"locationPrefix\": \"" + prefix + "\", \"readOnly\": true}]}";
        Entry file = Entry.newBuilder()
                .setName("filer.conf")
                .setContent(ByteString.copyFromUtf8(rules))
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setFileSize(rules.length()))
                .build();
        try (FilerClient filer =
                FilerClient.connect(FilerClientOptions.of(cluster.filer().address()))) {
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/etc/seaweedfs")
                    .setEntry(file)
                    .build());
        }
    }

    private static void copy(String protocol, String from, String to) throws IOException, InterruptedException {
        programs.succeeds(
                "scp",
                protocol,
                "-q",
                "-p",
                "-i",
                key.toString(),
                "-P",
                Integer.toString(port),
                "-o",
                "StrictHostKeyChecking=no",
                "-o",
                "UserKnownHostsFile=/dev/null",
                from,
                to);
    }

    @Test
    void scpSucceedsInBothProtocols() throws Exception {
        Path file = Files.write(programs.directory().resolve("photo.jpg"), new Seed(5).bytes(5_000_000));
        for (String protocol : List.of("-s", "-O")) {
            copy(protocol, file.toString(), "alice@" + HOST + ":/copy" + protocol);
            copy(protocol, "alice@" + HOST + ":/copy" + protocol, "back" + protocol);
            assertThat(programs.directory().resolve("back" + protocol))
                    .as(protocol)
                    .hasSameBinaryContentAs(file);
        }
        try (InputStream stored = URI.create(
                        "http://" + cluster.filer().address().http() + "/home/a/copy-s")
                .toURL()
                .openStream()) {
            assertThat(stored.readAllBytes()).isEqualTo(Files.readAllBytes(file));
        }
    }

    @Test
    void shellCommandsWorkOverSshfs() throws Exception {
        assumeThat(Path.of("/dev/fuse")).as("FUSE is not available").exists();
        Path mounted = Files.createDirectory(programs.directory().resolve("mounted"));
        programs.succeeds(
                "sshfs",
                "-p",
                Integer.toString(port),
                "-o",
                "IdentityFile=" + key,
                "-o",
                "StrictHostKeyChecking=no",
                "-o",
                "UserKnownHostsFile=/dev/null",
                "alice@" + HOST + ":/",
                mounted.toString());
        try {
            programs.succeeds("sh", "-ec", """
                    cd mounted; mkdir d; echo one > d/a; echo two >> d/a; printf T | dd of=d/a bs=1 seek=4 conv=notrunc 2> /dev/null
                    mv d/a d/b; ln -s d/b link; test "$(cat link)" = "one
                    Two"; truncate -s 3 d/b; test "$(cat d/b)" = one; rm -r d link; test -z "$(ls)" || ls""");
        } finally {
            programs.succeeds("fusermount3", "-uz", mounted.toString());
        }
    }

    /** Since OpenSSH 9, scp overwrites a file in place and truncates it last. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void interruptedUploadIsSavedNextToOldFile(boolean truncatesFirst) throws Exception {
        String name = "precious-" + truncatesFirst;
        byte[] old = new Seed(7).bytes(200_000);
        byte[] part = new Seed(6).bytes(100_000);
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.put(new ByteArrayInputStream(old), name);
            Set<OpenMode> modes = EnumSet.of(OpenMode.Write, OpenMode.Create);
            if (truncatesFirst) modes.add(OpenMode.Truncate);
            SftpClient.CloseableHandle upload = files.open(name, modes);
            files.write(upload, 0, part);
            session.close(true);
        }
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            byte[] kept = Await.value(
                    "the partial upload is saved",
                    Await.MAX_TIMEOUT,
                    () -> Optional.of(files.read(name + ".part").readAllBytes()));
            assertThat(kept).isEqualTo(part);
            assertThat(files.read(name).readAllBytes()).isEqualTo(old);
        }
    }

    /**
     * Regression test: the open file was discarded before the filer rejected the deletion of its directory, yet close
     * reported success.
     */
    @Test
    void openFileSurvivesRejectedRmdir() throws Exception {
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.mkdir("work");
            try (SftpClient.CloseableHandle file =
                    files.open("work/draft", EnumSet.of(OpenMode.Write, OpenMode.Create))) {
                files.write(file, 0, new byte[] {1});
                assertThatThrownBy(() -> files.rmdir("work")).isInstanceOf(SftpException.class);
                files.write(file, 1, new byte[] {2});
            }
            assertThat(files.read("work/draft").readAllBytes()).containsExactly(1, 2);
        }
    }

    @Test
    void errorGivesReasonWithoutLeakingHomePath() throws Exception {
        setReadOnly("/home/a/shut/");
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.mkdir("shut");
            assertThatThrownBy(() -> files.put(new ByteArrayInputStream(new byte[1]), "shut/new"))
                    .hasMessageContaining("read-only")
                    .message()
                    .doesNotContain("home", HOST);
        }
    }

    @Test
    void limitsOpenFilesPerSession() throws Exception {
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.put(new ByteArrayInputStream(new byte[] {7}), "many");
            for (int i = 0; i < 1000; i++) files.open("many", OpenMode.Read);
            assertThatThrownBy(() -> files.open("many", OpenMode.Read)).isInstanceOf(SftpException.class);
            try (SftpClient next = SftpClientFactory.instance().createSftpClient(session)) {
                assertThat(next.read("many").readAllBytes())
                        .as("another SFTP session on the same connection")
                        .containsExactly(7);
            }
        }
    }

    @Test
    void filesAndDirectoriesAreCreatedRenamedAndRemoved() throws Exception {
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.mkdir("tree");
            files.put(new ByteArrayInputStream(new byte[] {1, 2}), "tree/a");
            files.rename("tree/a", "tree/b");
            files.symLink("tree/link", "b");
            files.setStat("tree/b", new SftpClient.Attributes().perms(0640));
            assertThat(files.readDir("tree"))
                    .extracting(SftpClient.DirEntry::getFilename)
                    .contains("b", "link")
                    .doesNotContain("a");
            assertThat(files.stat("tree/b").getPermissions() & 0777).isEqualTo(0640);
            assertThat(files.readLink("tree/link")).isEqualTo("b");
            assertThat(files.read("tree/link").readAllBytes()).containsExactly(1, 2);
            files.remove("tree/link");
            files.remove("tree/b");
            files.rmdir("tree");
            assertStatus(SftpConstants.SSH_FX_NO_SUCH_FILE, () -> files.stat("tree"));
        }
    }

    @Test
    void invalidRequestsFailAndChangeNothing() throws Exception {
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.mkdir("errors");
            files.put(new ByteArrayInputStream(new byte[] {1}), "errors/a");
            assertStatus(SftpConstants.SSH_FX_NO_SUCH_FILE, () -> files.open("errors/missing", OpenMode.Read));
            assertStatus(SftpConstants.SSH_FX_NO_SUCH_FILE, () -> files.remove("errors/missing"));
            assertStatus(SftpConstants.SSH_FX_NO_SUCH_FILE, () -> files.rename("errors/missing", "errors/b"));
            assertThatThrownBy(() -> files.open("errors/a", OpenMode.Write, OpenMode.Create, OpenMode.Exclusive))
                    .isInstanceOf(SftpException.class);
            assertThatThrownBy(() -> files.mkdir("errors")).isInstanceOf(SftpException.class);
            assertThatThrownBy(() -> files.rmdir("errors")).isInstanceOf(SftpException.class);
            assertThatThrownBy(() -> files.remove("errors")).isInstanceOf(SftpException.class);
            assertThat(files.read("errors/a").readAllBytes()).containsExactly(1);
        }
    }

    @Test
    void pathsCannotEscapeTheHomeDirectory() throws Exception {
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session);
                FilerClient filer = FilerClient.connect(
                        FilerClientOptions.of(cluster.filer().address()))) {
            files.put(new ByteArrayInputStream(new byte[1]), "/../../escaped");
            assertThat(filer.find("/escaped")).isEmpty();
            assertThat(filer.find("/home/a/escaped")).isPresent();
        }
    }

    @Test
    void alsoListensOnLoopback() throws Exception {
        Optional<InetAddress> external = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst();
        assumeThat(external).as("this machine has no network").isPresent();
        SftpConfig config = new SftpConfig(
                new ServerSettings(
                        external.orElseThrow().getHostAddress(),
                        Listeners.ephemeral(external.orElseThrow().getHostAddress())),
                Identities.NONE);
        Server server = cluster.add(
                        context -> SftpServer.of(config).start(context.files(), context.environment()),
                        runtime::environment)
                .server();

        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().httpPort())) {
            assertThat(socket.getInputStream().readNBytes(8))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("SSH-2.0-");
        }
    }

    @Test
    void rejectsWrongPassword() {
        assertThatThrownBy(() -> login("wrong")).hasMessageContaining("No more authentication methods");
    }

    @Test
    void writeOnlyUserCannotReadThroughAReadWriteHandle() throws Exception {
        try (ClientSession session =
                CLIENT.connect("uploader", HOST, port).verify(Await.MAX_TIMEOUT).getSession()) {
            session.addPasswordIdentity(PASSWORD);
            session.auth().verify(Await.MAX_TIMEOUT);
            try (SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
                try (SftpClient.CloseableHandle upload =
                        files.open("secret", OpenMode.Read, OpenMode.Write, OpenMode.Create)) {
                    files.write(upload, 0, new byte[] {1, 2, 3});
                }
                assertStatus(SftpConstants.SSH_FX_PERMISSION_DENIED, () -> files.open("secret", OpenMode.Read));
                try (SftpClient.CloseableHandle file = files.open("secret", OpenMode.Read, OpenMode.Write)) {
                    assertThatThrownBy(() -> files.read(file, 0, new byte[3])).isInstanceOf(SftpException.class);
                }
            }
        }
    }

    private static void assertStatus(int status, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        SftpException.class,
                        failure -> assertThat(failure.getStatus()).isEqualTo(status));
    }

    /** Writes, truncates and reads a file at random offsets, and compares it with an in-memory array. */
    @Test
    void supportsRandomAccessWrites() throws Exception {
        SplittableRandom random = Seed.announced("SftpServerIT").random();
        byte[] expected = new byte[0];
        try (ClientSession session = login();
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            for (int round = 0; round < 4; round++) {
                try (SftpClient.CloseableHandle file =
                        files.open("random", EnumSet.of(OpenMode.Read, OpenMode.Write, OpenMode.Create))) {
                    for (int step = 0; step < 15; step++) {
                        if (random.nextInt(4) == 0) {
                            expected = Arrays.copyOf(expected, random.nextInt(expected.length + 1000));
                            files.setStat(file, new SftpClient.Attributes().size(expected.length));
                        } else {
                            byte[] data = new byte[1 + random.nextInt(1 << random.nextInt(21))];
                            random.nextBytes(data);
                            int offset = random.nextInt(expected.length + 1000);
                            expected = Arrays.copyOf(expected, Math.max(expected.length, offset + data.length));
                            System.arraycopy(data, 0, expected, offset, data.length);
                            files.write(file, offset, data);
                        }
                        assertThat(files.stat(file).getSize()).isEqualTo(expected.length);
                    }
                }
                assertThat(files.read("random").readAllBytes())
                        .as("round %d", round)
                        .isEqualTo(expected);
            }
        }
    }
}
