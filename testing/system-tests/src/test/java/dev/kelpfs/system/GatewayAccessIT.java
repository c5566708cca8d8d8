package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that {@code weed server} applies its users file and S3 identities to the SFTP and WebDAV servers. */
@ExtendWith(TestDirectories.class)
class GatewayAccessIT {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "rain at noon";
    private static final String IDENTITIES =
            """
            {"identities": [
              {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "%1$s"}], "actions": ["Read", "List"]},
              {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "%1$s"}], "actions": ["Read", "List", "Write"]},
              {"name": "team", "credentials": [{"accessKey": "team", "secretKey": "%1$s"}],
                "actions": ["Read:pictures/team/*", "List:pictures/team/*", "Write:pictures/team/*"]},
              {"name": "most", "credentials": [{"accessKey": "most", "secretKey": "%1$s"}], "policyNames": ["most"]}],
             "policies": [{"name": "most", "content": "{'Statement': [{'Effect': 'Allow', 'Action': 's3:*', 'Resource': '*'},
              {'Effect': 'Deny', 'Action': 's3:*', 'Resource': 'arn:aws:s3:::pictures/secret/*'}]}"}]}
            """.formatted(PASSWORD).replace("\n", " ").replace("'", "\\\"");
    private static final PortPair PORT = PortPair.reserve();
    private static final PortPair WEBDAV = PortPair.reserve();
    private static final HttpFiles HTTP = new HttpFiles();
    private static final SshClient CLIENT = SshClient.setUpDefaultClient();
    private static WeedServer server;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        Path users = Files.writeString(directory.resolve("users.json"), """
                [{"Username": "alice", "Password": "%s", "HomeDir": "/home/a", "Uid": 1001, "Gid": 1002}]
                """.formatted(PASSWORD));
        server = new WeedServer(
                        directory,
                        HTTP,
                        "-sftp",
                        "-sftp.port=" + PORT.http(),
                        "-sftp.userStoreFile=" + users,
                        "-webdav",
                        "-webdav.port=" + WEBDAV.http(),
                        "-s3.config=" + Files.writeString(directory.resolve("s3.json"), IDENTITIES))
                .withFiler()
                .start();
        server.process().awaitUntil("the SFTP server accepts connections", WeedServer.START_TIMEOUT, () -> {
            try (Socket connected = new Socket(HOST, PORT.http())) {
                return connected.isConnected();
            }
        });
        CLIENT.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
        CLIENT.start();
    }

    @AfterAll
    static void stop() {
        CLIENT.stop();
        server.close();
        HTTP.close();
        PORT.close();
        WEBDAV.close();
    }

    private static ClientSession login(String name) throws IOException {
        ClientSession session = CLIENT.connect(name, HOST, PORT.http())
                .verify(Await.MAX_TIMEOUT)
                .getSession();
        session.addPasswordIdentity(PASSWORD);
        session.auth().verify(Await.MAX_TIMEOUT);
        return session;
    }

    @Test
    void userFromUsersFileWritesToHomeDirectory() throws Exception {
        try (ClientSession session = login("alice");
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            files.put(new ByteArrayInputStream(new byte[] {7}), "/upload");
        }
        assertThat(HTTP.get(server.filer() + "/home/a/upload").body()).containsExactly(7);
    }

    /**
     * Covers three S3 users: one that is read-only, one restricted to a prefix, and one whose policy denies a prefix.
     */
    @Test
    void s3PermissionsApplyToSftpAndWebDav() throws Exception {
        List<String> names = List.of("team/a", "other/a", "secret/a");
        for (String name : names) {
            assertThat(HTTP.postForm(server.filer() + "/buckets/pictures/" + name, "a", "text/plain", new byte[1])
                            .status())
                    .isEqualTo(201);
        }
        Map<String, List<String>> permissions = Map.of(
                "reader", List.of("r", "r", "r"), "team", List.of("rw", "", ""), "most", List.of("rw", "rw", ""));
        for (Map.Entry<String, List<String>> user : permissions.entrySet()) {
            String login = Base64.getEncoder()
                    .encodeToString((user.getKey() + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            try (ClientSession session = login(user.getKey());
                    SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
                for (int i = 0; i < names.size(); i++) {
                    String path = "/buckets/pictures/" + names.get(i);
                    String sftp = (isAllowed(() -> files.read(path).readAllBytes()) ? "r" : "")
                            + (isAllowed(() -> files.put(new ByteArrayInputStream(new byte[] {2}), path)) ? "w" : "");
                    assertThat(sftp)
                            .as("%s and %s over SFTP", user.getKey(), path)
                            .isEqualTo(user.getValue().get(i));
                    String url = HOST + ":" + WEBDAV.http() + path;
                    int read = HTTP.send(HTTP.request(url).header("Authorization", "Basic " + login))
                            .status();
                    int written = HTTP.send(HTTP.request(url)
                                    .header("Authorization", "Basic " + login)
                                    .PUT(BodyPublishers.ofByteArray(new byte[] {3})))
                            .status();
                    assertThat((read == 200 ? "r" : read == 403 ? "" : read + " ")
                                    + (written == 204 ? "w" : written == 403 ? "" : written))
                            .as("%s and %s over WebDAV", user.getKey(), path)
                            .isEqualTo(user.getValue().get(i));
                    boolean isHidden = user.getKey().equals("team") && read != 200;
                    assertThat(HTTP.send(HTTP.request(url + "-missing").header("Authorization", "Basic " + login))
                                    .status())
                            .as("%s probing whether %s exists", user.getKey(), path)
                            .isEqualTo(isHidden ? 403 : 404);
                }
            }
        }
    }

    /** Creating a bucket requires more than write permission, even when it is done by a move or copy. */
    @Test
    void writePermissionCannotCreateBucket() throws Exception {
        assertThat(HTTP.postForm(server.filer() + "/buckets/drafts/one/a", "a", "text/plain", new byte[1])
                        .status())
                .isEqualTo(201);
        String login =
                "Basic " + Base64.getEncoder().encodeToString(("writer:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        String webDav = HOST + ":" + WEBDAV.http();
        try (ClientSession session = login("writer");
                SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
            assertThat(isAllowed(() -> files.mkdir("/buckets/made"))).isFalse();
            assertThat(isAllowed(() -> files.rename("/buckets/drafts/one", "/buckets/made")))
                    .isFalse();
            assertThat(isAllowed(() -> files.rename("/buckets/drafts/one", "/buckets/drafts/two")))
                    .isTrue();
            for (String method : List.of("MKCOL", "MOVE", "COPY")) {
                String path = method.equals("MKCOL") ? "/buckets/made" : "/buckets/drafts/two";
                assertThat(HTTP.send(HTTP.request(webDav + path)
                                        .header("Authorization", login)
                                        .header("Destination", "http://" + webDav + "/buckets/made")
                                        .method(method, BodyPublishers.noBody()))
                                .status())
                        .as(method)
                        .isEqualTo(403);
            }
            assertThat(HTTP.send(HTTP.request(webDav + "/buckets/drafts/two")
                                    .header("Authorization", login)
                                    .header("Destination", "http://" + webDav + "/buckets/drafts/three")
                                    .method("MOVE", BodyPublishers.noBody()))
                            .status())
                    .isEqualTo(201);
        }
    }

    /** A request that the server may deny. */
    @FunctionalInterface
    private interface Request {
        void send() throws IOException;
    }

    private static boolean isAllowed(Request request) throws IOException {
        try {
            request.send();
            return true;
        } catch (SftpException e) {
            assertThat(e.getStatus()).isEqualTo(SftpConstants.SSH_FX_PERMISSION_DENIED);
            return false;
        }
    }
}
