package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Environment for testing real clients: a server, a directory of files to upload, and assertions on stored files. */
final class ClientSite {
    private static final int TIMEOUT_SECONDS = 90;
    /** A typical file name with spaces and other special characters. */
    static final String NAME = "holiday photo \u00e4 (1).jpg";

    private final TestDirectory directory;
    private final WeedServer server;
    private final HttpFiles http;
    private final Seed seed = Seed.announced("RealClients");
    private int counter;

    ClientSite(TestDirectory directory, WeedServer server, HttpFiles http) {
        this.directory = directory;
        this.server = server;
        this.http = http;
    }

    String master() {
        return "http://" + server.master();
    }

    /** Returns the URL for a new file. */
    String newFileUrl() throws InterruptedException {
        return newFileUrls(1);
    }

    /** Returns the URL of the first of several new files; the others have the suffixes {@code _1} and so on. */
    String newFileUrls(int count) throws InterruptedException {
        HttpFiles.Assignment newFileUrl = Await.value(
                "a file id is assigned",
                Duration.ofSeconds(60),
                () -> http.tryAssign(server.master(), "?count=" + count));
        return "http://" + newFileUrl.url() + "/" + newFileUrl.id();
    }

    /** Creates a file named {@link #NAME} with random content. */
    Path file(int bytes) throws IOException {
        return write(NAME, seed.derive(counter++).bytes(bytes));
    }

    Path write(String name, byte[] content) throws IOException {
        return Files.write(
                Files.createDirectories(directory.resolve("files" + counter++)).resolve(name), content);
    }

    /** Returns an unused path for a download. */
    Path target() throws IOException {
        return Files.createDirectories(directory.resolve("got" + counter++)).resolve("file");
    }

    FullResponse get(String url, String... headers) throws IOException, InterruptedException {
        var request = http.request(url.substring("http://".length())).GET();
        if (headers.length > 0) request.headers(headers);
        return http.send(request);
    }

    FullResponse put(String url, byte[] content) throws IOException, InterruptedException {
        return http.send(http.request(url.substring("http://".length())).PUT(BodyPublishers.ofByteArray(content)));
    }

    /** Stores a file with a multipart form. */
    void form(String url, String name, byte[] content, String type) throws IOException, InterruptedException {
        assertThat(http.postForm(url.substring("http://".length()), name, type, content)
                        .status())
                .isEqualTo(201);
    }

    /** Checks that the stored file equals the original. */
    FullResponse assertStored(String url, Path original) throws IOException, InterruptedException {
        return assertStored(url, Files.readAllBytes(original));
    }

    FullResponse assertStored(String url, byte[] original) throws IOException, InterruptedException {
        FullResponse response = get(url);
        assertThat(response.status()).as(url).isEqualTo(200);
        assertThat(response.body()).as(url).isEqualTo(original);
        return response;
    }

    /**
     * Runs a command to completion, and fails the test if it exits with a nonzero code.
     *
     * @return its standard output
     */
    String run(String... command) throws IOException, InterruptedException {
        return run(List.of(command), 0);
    }

    String run(List<String> command, int exitCode) throws IOException, InterruptedException {
        File errors = Files.createTempFile(directory.path(), "err", ".txt").toFile();
        Process process = new ProcessBuilder(command)
                .directory(directory.path().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectError(errors)
                .start();
        try {
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .as("%s exits", command)
                    .isTrue();
            assertThat(process.exitValue())
                    .as("%s printed %s and %s", command, out, Files.readString(errors.toPath()))
                    .isEqualTo(exitCode);
            return out;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Returns whether a command is installed and its output starts with the given prefix. */
    static boolean outputStartsWith(String prefix, String... command) {
        if (program(command[0]).isEmpty()) return false;
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).startsWith(prefix);
        } catch (IOException e) {
            return false;
        }
    }

    /** Finds an executable on the {@code PATH}. */
    static Optional<String> program(String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(part -> Path.of(part, name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }
}
