package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.CoveringArray;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Checks that every request option either takes effect or causes the request to be rejected. The tables are
 * {@link UploadEffects}, {@link ReadEffects}, {@link AssignEffects} and {@link FilerEffects}. Uploads cover all pairs
 * of options, overwrite a file with the same content, and are read from both replicas after their servers are killed.
 */
class EffectIT {
    private static final HttpFiles HTTP = new HttpFiles();
    private static final TestDirectory DIRECTORY = TestDirectory.create("effects");
    private static final VolumeCluster CLUSTER = new VolumeCluster(DIRECTORY, HTTP);
    private static final Pattern PARAMETER =
            Pattern.compile("\\b(?:parameter|first|apply|text|unsigned|number|flag)\\(\"([A-Za-z_0-9-]+)\"");

    private static final Pattern FILER_PARAMETER =
            Pattern.compile("(?:parameter\\(|\\((?:query|request), )\"([A-Za-z_0-9.-]+)\"");

    private static final Pattern TEST = Pattern.compile("\\w+Test\\b|[\\w-]+\\.json\\b");

    private static VolumeCluster.Server near;
    private static VolumeCluster.Server far;
    private static VolumeCluster.Server outside;
    private static VolumeCluster.Filer filer;

    /** Upload methods. */
    private enum UploadMethod {
        FORM_BY_POST,
        FORM_BY_PUT,
        BODY_BY_PUT,
        BODY_BY_POST,
        TO_A_SERVER_WITHOUT_THE_VOLUME,
        SUBMIT_FORM,
        SUBMIT_BODY
    }

    /**
     * An upload that was sent.
     *
     * @param options the option chosen for each effect, in table order
     */
    private record Sent(UploadMethod uploadMethod, List<UploadEffects.Option> options, UploadDraft draft, FileId id) {
        @Override
        public String toString() {
            List<String> given = new ArrayList<>();
            for (int i = 0; i < options.size(); i++) {
                UploadEffects effect = UploadEffects.TABLE.get(i);
                int option = effect.options().indexOf(options.get(i));
                if (option > 0) given.add(effect.name() + (option > 1 ? " " + option : ""));
            }
            return id + " " + uploadMethod + " " + given;
        }
    }

    @BeforeAll
    static void start() throws InterruptedException {
        CLUSTER.startMaster();
        near = CLUSTER.startServer("near", "r1");
        far = CLUSTER.startServer("far", "r1");
        outside = CLUSTER.startServer("outside", "r2");
        filer = CLUSTER.startFiler();
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
        HTTP.close();
        DIRECTORY.close();
    }

    @Test
    void uploadOptionsSurviveCrashOnBothReplicas() throws Exception {
        Seed seed = Seed.announced("EffectIT");
        int[] levels = Stream.concat(
                        Stream.of(UploadMethod.values().length),
                        UploadEffects.TABLE.stream().map(each -> each.options().size()))
                .mapToInt(Integer::intValue)
                .toArray();
        List<Sent> all = new ArrayList<>();
        for (int[] row : CoveringArray.rows(levels, seed.random())) all.add(send(row, seed.derive(all.size())));
        for (VolumeCluster.Server server : List.of(near, far)) server.process().kill();
        for (VolumeCluster.Server server : List.of(near, far)) server.start();

        SoftAssertions softly = new SoftAssertions();
        for (Sent sent : all) {
            for (VolumeCluster.Server server : List.of(near, far)) check(sent, server, softly);
        }
        softly.assertAll();
    }

    private static Sent send(int[] row, Seed seed) throws IOException, InterruptedException {
        UploadMethod uploadMethod = UploadMethod.values()[row[0]];
        // Use text so that the server compresses it, with a distinct length and content for each upload.
        UploadDraft draft =
                new UploadDraft(("a line of text " + seed + "\n").repeat(40).getBytes(StandardCharsets.US_ASCII));
        List<UploadEffects.Option> options = new ArrayList<>();
        for (int i = 0; i < UploadEffects.TABLE.size(); i++)
            options.add(UploadEffects.TABLE.get(i).options().get(row[i + 1]));
        options.forEach(option -> option.send().accept(draft));
        if (uploadMethod == UploadMethod.SUBMIT_FORM || uploadMethod == UploadMethod.SUBMIT_BODY) {
            draft.query.put("replication", "001");
            if (uploadMethod == UploadMethod.SUBMIT_BODY)
                draft.fileHeaders.putIfAbsent("Content-Type", "application/octet-stream");
            HttpRequest.Builder request = HTTP.request(CLUSTER.master() + "/submit" + draft.query());
            FullResponse response = HTTP.send(
                    uploadMethod == UploadMethod.SUBMIT_FORM
                            ? draft.asForm(request, "POST")
                            : draft.asBody(request, "POST"));
            assertThat(response.status())
                    .as("%s %s: %s", uploadMethod, draft.query, response)
                    .isEqualTo(201);
            return new Sent(
                    uploadMethod,
                    options,
                    draft,
                    FileId.parse(response.json().path("fid").asString()));
        }
        HttpFiles.Assignment place =
                Await.value("a file id is assigned", VolumeCluster.TIMEOUT, () -> CLUSTER.tryAssign("001"));
        // The same content with different metadata must count as a different file.
        assertThat(HTTP.postForm(place.url() + "/" + place.id(), "first.txt", "text/plain", draft.sent)
                        .status())
                .isEqualTo(201);
        String server = uploadMethod == UploadMethod.TO_A_SERVER_WITHOUT_THE_VOLUME ? outside.address() : place.url();
        HttpRequest.Builder request = HTTP.request(server + "/" + place.id() + draft.query());
        FullResponse response = HTTP.send(
                switch (uploadMethod) {
                    case FORM_BY_POST -> draft.asForm(request, "POST");
                    case FORM_BY_PUT -> draft.asForm(request, "PUT");
                    case BODY_BY_POST -> draft.asBody(request, "POST");
                    default -> draft.asBody(request, "PUT");
                });
        Sent sent = new Sent(uploadMethod, options, draft, place.id());
        assertThat(response.status()).as("%s: %s", sent, response).isIn(201, 204);
        return sent;
    }

    private static void check(Sent sent, VolumeCluster.Server server, SoftAssertions softly)
            throws IOException, InterruptedException {
        FullResponse response = HTTP.get(server.address() + "/" + sent.id + "?proxied=true");
        softly.assertThat(response.status())
                .as("%s at %s", sent, server.address())
                .isEqualTo(200);
        softly.assertThat(response.body())
                .as("%s at %s", sent, server.address())
                .isEqualTo(sent.draft.content);
        int ttl = VolumeFileRecords.ttl(
                server.data(), sent.id.volume().toString(), sent.id.key().bits());
        UploadEffects.Stored stored = new UploadEffects.Stored(sent.draft, response, ttl);
        for (UploadEffects.Option option : sent.options) {
            softly.assertThat(option.effect().mismatch(stored))
                    .as("%s at %s", sent, server.address())
                    .isEmpty();
        }
    }

    @Test
    void filerUploadOptionsSurviveCrash() throws Exception {
        FilerUploads uploads = new FilerUploads(
                HTTP,
                CLUSTER,
                filer.address(),
                List.of(near, far, outside),
                FilerEffects.table(near.address(), outside.address()));
        uploads.sendAll(Seed.announced("EffectIT"));
        filer.kill();
        near.process().kill();
        near.start();
        filer.start();
        SoftAssertions softly = new SoftAssertions();
        uploads.checkAll(softly);
        uploads.checkParts(softly);
        softly.assertAll();
    }

    @Test
    void readOptionsTakeEffect() throws Exception {
        HttpFiles.Assignment place =
                Await.value("a file id is assigned", VolumeCluster.TIMEOUT, () -> CLUSTER.tryAssign("000"));
        String url = place.url() + "/" + place.id();
        byte[] text = "0123456789".repeat(2000).getBytes(StandardCharsets.US_ASCII);
        assertThat(HTTP.postForm(url + "?ts=1700000000", "page.txt", "text/plain", text)
                        .status())
                .isEqualTo(201);
        String tag = HTTP.get(url).header("ETag");
        String gzipTag =
                HTTP.send(HTTP.request(url).header("Accept-Encoding", "gzip")).header("ETag");
        assertThat(gzipTag).isNotEqualTo(tag);
        SoftAssertions softly = new SoftAssertions();
        for (ReadEffects effect : ReadEffects.TABLE) {
            String carried = filled(effect.request(), tag, gzipTag);
            boolean isQuery = carried.startsWith("?");
            HttpRequest.Builder request = HTTP.request(url + (isQuery ? carried : ""));
            int colon = carried.indexOf(": ");
            if (!isQuery) request.header(carried.substring(0, colon), carried.substring(colon + 2));
            FullResponse response = HTTP.send(request);
            String[] expected = filled(effect.expected(), tag, gzipTag).split(": ", 2);
            softly.assertThat(response.status()).as("%s: %s", carried, response).isEqualTo(effect.status());
            softly.assertThat(response.header(expected[0]))
                    .as(carried)
                    .isEqualTo(expected.length > 1 ? expected[1] : "");
        }
        // A range request for the compressed representation must not resume with the uncompressed one.
        FullResponse rest =
                HTTP.send(HTTP.request(url).header("Range", "bytes=100-").header("If-Range", gzipTag));
        softly.assertThat(rest.status()).isEqualTo(200);
        softly.assertThat(HTTP.delete(url).status()).isEqualTo(202);
        softly.assertThat(HTTP.get(url).status()).isEqualTo(404);
        softly.assertThat(HTTP.get(url + "?readDeleted=true").body()).isEqualTo(text);
        softly.assertAll();
    }

    private static String filled(String text, String tag, String gzipTag) {
        return text.replace("GZIP", gzipTag).replace("TAG", tag);
    }

    @Test
    void assignOptionsTakeEffect() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        for (AssignEffects effect : AssignEffects.TABLE) {
            String value = effect.value().equals("outside") ? outside.address() : effect.value();
            HttpFiles.Assignment place = Await.value(
                    "a file id is assigned for " + effect.name(),
                    VolumeCluster.TIMEOUT,
                    () -> HTTP.tryAssign(CLUSTER.master(), "?" + effect.name() + "=" + value));
            if (effect.member().isEmpty()) {
                softly.assertThat(place.url()).as(effect.name()).isEqualTo(outside.address());
            } else {
                softly.assertThat(volume(place).at(effect.member()).asString())
                        .as(effect.name())
                        .isEqualTo(effect.expected());
            }
            FullResponse rejected = HTTP.get(CLUSTER.master() + "/dir/assign?" + effect.name() + "=" + effect.wrong());
            softly.assertThat(rejected.status())
                    .as("%s=%s: %s", effect.name(), effect.wrong(), rejected)
                    .isBetween(400, 499);
        }
        for (String number : AssignEffects.NUMBERS) {
            FullResponse rejected = HTTP.get(CLUSTER.master() + "/dir/assign?" + number + "=many");
            softly.assertThat(rejected.status()).as("%s: %s", number, rejected).isEqualTo(406);
        }
        HttpFiles.Assignment several = Await.value(
                "three ids are assigned", VolumeCluster.TIMEOUT, () -> HTTP.tryAssign(CLUSTER.master(), "?count=3"));
        softly.assertThat(HTTP.post(several.url() + "/" + several.id() + "_2", "a/b", new byte[] {1})
                        .status())
                .isEqualTo(201);
        softly.assertThat(HTTP.post(several.url() + "/" + several.id() + "_10000", "a/b", new byte[] {1})
                        .status())
                .isEqualTo(400);
        Await.value(
                "many",
                VolumeCluster.TIMEOUT,
                () -> HTTP.tryAssign(CLUSTER.master(), "?collection=many&writableVolumeCount=5"));
        softly.assertAll();
        Await.until("five volumes exist", VolumeCluster.TIMEOUT, () -> {
            int volumes = 0;
            for (VolumeCluster.Server server : List.of(near, far, outside)) {
                for (JsonNode volume :
                        HTTP.get(server.address() + "/status").json().path("Volumes")) {
                    if (volume.path("Collection").asString().equals("many")) volumes++;
                }
            }
            return volumes == 5;
        });
    }

    private static JsonNode volume(HttpFiles.Assignment place) throws InterruptedException {
        return Await.value("the server lists the volume", VolumeCluster.TIMEOUT, () -> {
            for (JsonNode volume : HTTP.get(place.url() + "/status").json().path("Volumes")) {
                if (volume.path("Id").asString().equals(place.id().volume().toString())) return Optional.of(volume);
            }
            return Optional.<JsonNode>empty();
        });
    }

    /** The tables refer to other tests that cover some of the parameters. */
    @Test
    void referencedTestsExist() throws IOException {
        Set<String> named = new HashSet<>();
        Stream.of(UploadEffects.IGNORED, ReadEffects.ELSEWHERE, AssignEffects.ELSEWHERE, FilerEffects.ELSEWHERE)
                .flatMap(table -> table.values().stream())
                .forEach(reason -> {
                    for (Matcher found = TEST.matcher(reason); found.find(); ) named.add(found.group());
                });
        assertThat(named).isNotEmpty();
        for (String module : List.of(
                "blob/consensus",
                "blob/master",
                "blob/storage",
                "blob/volume",
                "files/filer",
                "testing/system-tests")) {
            try (Stream<Path> files =
                    Files.walk(Path.of("../..").resolve(module).resolve("src/test"))) {
                files.forEach(file -> named.remove(file.getFileName().toString().replace(".java", "")));
            }
        }
        assertThat(named).isEmpty();
    }

    @Test
    void tablesCoverEveryParameter() throws IOException {
        Set<String> known = new HashSet<>(UploadEffects.IGNORED.keySet());
        UploadEffects.TABLE.forEach(effect -> known.add(effect.name()));
        ReadEffects.TABLE.forEach(effect -> known.add(effect.name()));
        AssignEffects.TABLE.forEach(effect -> known.add(effect.name()));
        known.addAll(ReadEffects.ELSEWHERE.keySet());
        known.addAll(AssignEffects.ELSEWHERE.keySet());
        // Media type parameters.
        known.addAll(List.of("filename", "name"));
        Set<String> missing = new HashSet<>();
        for (String source : List.of(
                "blob/volume/src/main/java/dev/kelpfs/volume/file",
                "blob/volume/src/main/java/dev/kelpfs/volume/status",
                "base/content/src/main/java",
                "base/image/src/main/java",
                "blob/master/src/main/java/dev/kelpfs/master/http")) {
            try (Stream<Path> files = Files.walk(Path.of("../..").resolve(source))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    for (Matcher found = PARAMETER.matcher(Files.readString(file)); found.find(); ) {
                        if (!known.contains(found.group(1))) missing.add(found.group(1) + " in " + file.getFileName());
                    }
                }
            }
        }
        assertThat(missing).as("parameters missing from the tables").isEmpty();
        try (Stream<Path> files = Files.walk(Path.of("../../files/filer/src/main/java/dev/kelpfs/filer/http"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                for (Matcher found = FILER_PARAMETER.matcher(Files.readString(file)); found.find(); )
                    missing.add(found.group(1));
            }
        }
        missing.removeAll(FilerUploads.names());
        assertThat(missing).as("filer parameters missing from the tables").isEmpty();
    }
}
