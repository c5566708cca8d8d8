package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.w3c.dom.NodeList;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Accesses the files of one flat directory over one protocol. Not thread-safe. */
interface ProtocolClient extends AutoCloseable {
    void write(String name, byte[] content) throws Exception;

    byte[] read(String name) throws Exception;

    /** Returns the names of the files in the directory. */
    List<String> list() throws Exception;

    void delete(String name) throws Exception;

    @Override
    default void close() throws IOException {}

    private static FullResponse expect(int status, FullResponse response) {
        assertThat(response.status()).as("status of %s", response).isEqualTo(status);
        return response;
    }

    private static String baseName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Uses the filer's HTTP API. */
    record FilerHttp(HttpFiles http, String url) implements ProtocolClient {
        @Override
        public void write(String name, byte[] content) throws Exception {
            expect(201, http.postForm(url + "/" + name, name, "application/octet-stream", content));
        }

        @Override
        public byte[] read(String name) throws Exception {
            return expect(200, http.get(url + "/" + name)).body();
        }

        @Override
        public List<String> list() throws Exception {
            FullResponse listing = expect(200, http.send(http.request(url + "/").header("Accept", "application/json")));
            return listing.json()
                    .path("Entries")
                    .valueStream()
                    .map(entry -> baseName(entry.get("FullPath").asString()))
                    .toList();
        }

        @Override
        public void delete(String name) throws Exception {
            expect(204, http.delete(url + "/" + name));
        }
    }

    /** Uses the S3 gateway through the AWS SDK. */
    record S3(S3Client client, String bucket) implements ProtocolClient {
        static S3 connect(String address, String accessKey, String secretKey, String bucket) {
            S3Client client = S3Client.builder()
                    .endpointOverride(URI.create("http://" + address))
                    .region(Region.US_EAST_1)
                    .credentialsProvider(
                            StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secretKey)))
                    .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Await.MAX_TIMEOUT))
                    .build();
            return new S3(client, bucket);
        }

        void createBucket() {
            client.createBucket(request -> request.bucket(bucket));
        }

        @Override
        public void write(String name, byte[] content) {
            client.putObject(request -> request.bucket(bucket).key(name), RequestBody.fromBytes(content));
        }

        @Override
        public byte[] read(String name) {
            return client.getObjectAsBytes(request -> request.bucket(bucket).key(name))
                    .asByteArray();
        }

        @Override
        public List<String> list() {
            return client.listObjectsV2(request -> request.bucket(bucket)).contents().stream()
                    .map(S3Object::key)
                    .toList();
        }

        @Override
        public void delete(String name) {
            client.deleteObject(request -> request.bucket(bucket).key(name));
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Uses the WebDAV gateway with basic authentication. */
    record WebDav(HttpFiles http, String url, String user, String password) implements ProtocolClient {
        @Override
        public void write(String name, byte[] content) throws Exception {
            expect(201, http.send(request(name).PUT(BodyPublishers.ofByteArray(content))));
        }

        @Override
        public byte[] read(String name) throws Exception {
            return expect(200, http.send(request(name))).body();
        }

        @Override
        public List<String> list() throws Exception {
            FullResponse listing = expect(
                    207, http.send(request("").header("Depth", "1").method("PROPFIND", BodyPublishers.noBody())));
            NodeList hrefs = DocumentBuilderFactory.newDefaultNSInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(listing.body()))
                    .getElementsByTagNameNS("DAV:", "href");
            return IntStream.range(0, hrefs.getLength())
                    .mapToObj(i -> hrefs.item(i).getTextContent())
                    .filter(href -> !href.endsWith("/"))
                    .map(ProtocolClient::baseName)
                    .toList();
        }

        @Override
        public void delete(String name) throws Exception {
            expect(204, http.send(request(name).DELETE()));
        }

        private HttpRequest.Builder request(String name) {
            String credentials =
                    Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
            return http.request(url + "/" + name).header("Authorization", "Basic " + credentials);
        }
    }

    /** Uses the SFTP gateway through Apache MINA SSHD. */
    record Sftp(SshClient ssh, SftpClient sftp, String directory) implements ProtocolClient {
        static Sftp connect(String host, int port, String user, String password, String directory) throws IOException {
            SshClient ssh = SshClient.setUpDefaultClient();
            ssh.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
            // Ignore the configuration and keys in ~/.ssh.
            ssh.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
            ssh.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
            ssh.start();
            try {
                ClientSession session =
                        ssh.connect(user, host, port).verify(Await.MAX_TIMEOUT).getSession();
                session.addPasswordIdentity(password);
                session.auth().verify(Await.MAX_TIMEOUT);
                return new Sftp(ssh, SftpClientFactory.instance().createSftpClient(session), directory);
            } catch (IOException | RuntimeException e) {
                ssh.stop();
                throw e;
            }
        }

        @Override
        public void write(String name, byte[] content) throws IOException {
            sftp.put(new ByteArrayInputStream(content), directory + "/" + name);
        }

        @Override
        public byte[] read(String name) throws IOException {
            try (InputStream in = sftp.read(directory + "/" + name)) {
                return in.readAllBytes();
            }
        }

        @Override
        public List<String> list() throws IOException {
            List<String> names = new ArrayList<>();
            for (SftpClient.DirEntry entry : sftp.readDir(directory)) {
                if (!entry.getAttributes().isDirectory()) {
                    names.add(entry.getFilename());
                }
            }
            return names;
        }

        @Override
        public void delete(String name) throws IOException {
            sftp.remove(directory + "/" + name);
        }

        @Override
        public void close() throws IOException {
            try (ssh) {
                sftp.close();
            }
        }
    }

    /** Uses the Hadoop file system that is registered for the {@code seaweedfs} scheme. */
    record Hadoop(FileSystem fileSystem, String directory) implements ProtocolClient {
        static Hadoop connect(String filer, String directory) throws IOException {
            return new Hadoop(
                    FileSystem.newInstance(URI.create("seaweedfs://" + filer), new Configuration()), directory);
        }

        @Override
        public void write(String name, byte[] content) throws IOException {
            try (OutputStream out = fileSystem.create(path(name))) {
                out.write(content);
            }
        }

        @Override
        public byte[] read(String name) throws IOException {
            try (InputStream in = fileSystem.open(path(name))) {
                return in.readAllBytes();
            }
        }

        @Override
        public List<String> list() throws IOException {
            return Stream.of(fileSystem.listStatus(path("")))
                    .map(status -> status.getPath().getName())
                    .toList();
        }

        @Override
        public void delete(String name) throws IOException {
            assertThat(fileSystem.delete(path(name), false))
                    .as("%s was deleted", name)
                    .isTrue();
        }

        @Override
        public void close() throws IOException {
            fileSystem.close();
        }

        private org.apache.hadoop.fs.Path path(String name) {
            return new org.apache.hadoop.fs.Path(directory + "/" + name);
        }
    }

    /** Uses {@link Files} on a directory of the {@code kelp} file system provider or of a FUSE mount. */
    record Nio(Path directory) implements ProtocolClient {
        @Override
        public void write(String name, byte[] content) throws IOException {
            Files.write(directory.resolve(name), content);
        }

        @Override
        public byte[] read(String name) throws IOException {
            return Files.readAllBytes(directory.resolve(name));
        }

        @Override
        public List<String> list() throws IOException {
            try (Stream<Path> files = Files.list(directory)) {
                return files.map(file -> file.getFileName().toString()).toList();
            }
        }

        @Override
        public void delete(String name) throws IOException {
            Files.delete(directory.resolve(name));
        }

        @Override
        public void close() throws IOException {
            if (!directory.getFileSystem().equals(FileSystems.getDefault())) {
                directory.getFileSystem().close();
            }
        }
    }
}
