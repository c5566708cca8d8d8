package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.CoveringArray;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;

/** Uploads files to a filer with all pairs of the options in {@link FilerEffects}, and checks what was stored. */
final class FilerUploads {
    private final HttpFiles http;
    private final VolumeCluster cluster;
    private final String filer;
    private final List<String> servers;
    private final List<FilerEffects> table;
    private final List<Sent> all = new ArrayList<>();

    /** Upload methods. */
    private enum UploadMethod {
        BODY,
        BODY_OVER_ANOTHER_FILE,
        FORM,
        FORM_INTO_A_DIRECTORY,
        APPEND_TO_NOTHING
    }

    private static final List<String> PLACEMENT_PARAMETERS =
            List.of("collection", "replication", "disk", "dataCenter", "rack", "dataNode");

    /**
     * An upload that was sent.
     *
     * @param options the option chosen for each effect, in table order
     */
    private record Sent(UploadMethod uploadMethod, List<FilerEffects.Option> options, UploadDraft draft, String path) {}

    FilerUploads(
            HttpFiles http,
            VolumeCluster cluster,
            String filer,
            List<VolumeCluster.Server> servers,
            List<FilerEffects> table) {
        this.http = http;
        this.cluster = cluster;
        this.filer = filer;
        this.servers = servers.stream().map(VolumeCluster.Server::address).toList();
        this.table = table;
    }

    void sendAll(Seed seed) throws IOException, InterruptedException {
        IntStream options = table.stream().mapToInt(each -> each.options().size());
        int[] levels = IntStream.concat(IntStream.of(UploadMethod.values().length), options)
                .toArray();
        for (int[] row : CoveringArray.rows(levels, seed.random()))
            all.add(send(row, all.size(), seed.derive(all.size())));
    }

    private Sent send(int[] row, int number, Seed seed) throws IOException, InterruptedException {
        UploadMethod uploadMethod = UploadMethod.values()[row[0]];
        UploadDraft draft =
                new UploadDraft(("a line of text " + seed + "\n").repeat(40).getBytes(StandardCharsets.US_ASCII));
        List<FilerEffects.Option> options = new ArrayList<>();
        for (int i = 0; i < table.size(); i++)
            options.add(table.get(i).options().get(row[i + 1]));
        options.forEach(option -> option.send().accept(draft));
        String path = "/effects/" + number + "/file";
        Sent sent = new Sent(uploadMethod, options, draft, path);
        if (uploadMethod == UploadMethod.BODY_OVER_ANOTHER_FILE) {
            HttpRequest.Builder old = http.request(filer + path + "?mode=600")
                    .header("Seaweed-Old", "1")
                    .header("Content-Language", "fr");
            assertThat(http.send(old.PUT(HttpRequest.BodyPublishers.ofString("old".repeat(1000))))
                            .status())
                    .isEqualTo(201);
        }
        if (uploadMethod == UploadMethod.APPEND_TO_NOTHING) {
            // Appended data is never stored inline.
            draft.query.remove("saveInside");
            draft.query.put("op", "append");
        }
        // Inline content has no placement, so combining the two is rejected; see the filer's FilesOverHttpIT.
        if (draft.query.containsKey("saveInside")) draft.query.keySet().removeAll(PLACEMENT_PARAMETERS);
        boolean isForm = uploadMethod == UploadMethod.FORM || uploadMethod == UploadMethod.FORM_INTO_A_DIRECTORY;
        if (isForm) draft.fileName = "file";
        String target = uploadMethod == UploadMethod.FORM_INTO_A_DIRECTORY
                ? path.substring(0, path.lastIndexOf('/') + 1)
                : path;
        HttpRequest.Builder request = http.request(filer + target + draft.query());
        FullResponse response = http.send(isForm ? draft.asForm(request, "POST") : draft.asBody(request, "PUT"));
        assertThat(response.status()).as("%s: %s", describe(sent), response).isEqualTo(201);
        return sent;
    }

    void checkAll(SoftAssertions softly) throws IOException, InterruptedException {
        for (Sent sent : all) {
            FullResponse response = http.get(filer + sent.path);
            softly.assertThat(response.body()).as(describe(sent)).isEqualTo(sent.draft.sent);
            softly.assertThat(response.header("Seaweed-Old"))
                    .as("header from the overwritten file")
                    .isEmpty();
            JsonNode entry = http.get(filer + sent.path + "?metadata=true").json();
            List<JsonNode> found = new ArrayList<>();
            List<String> holders = new ArrayList<>();
            JsonNode chunks = entry.path("chunks");
            if (!chunks.isEmpty())
                findVolume(FileId.parse(chunks.get(0).path("file_id").asString()), found, holders);
            FilerEffects.Stored stored =
                    new FilerEffects.Stored(response, entry, found.stream().findFirst(), holders);
            for (int i = 0; i < table.size(); i++) {
                if (table.get(i).name().equals("saveInside") && sent.uploadMethod == UploadMethod.APPEND_TO_NOTHING)
                    continue;
                softly.assertThat(sent.options.get(i).effect().mismatch(stored))
                        .as(describe(sent))
                        .isEmpty();
            }
        }
    }

    private void findVolume(FileId chunk, List<JsonNode> found, List<String> holders)
            throws IOException, InterruptedException {
        for (String server : servers) {
            for (JsonNode volume : http.get(server + "/status").json().path("Volumes")) {
                if (!volume.path("Id").asString().equals(chunk.volume().toString())) continue;
                found.add(volume);
                holders.add(server);
            }
        }
        assertThat(holders)
                .as("the master reports %s for %s", cluster.locations(chunk.volume()), chunk)
                .isNotEmpty();
    }

    private String describe(Sent sent) {
        Stream<String> given = IntStream.range(0, table.size())
                .filter(i -> sent.options.get(i) != FilerEffects.Option.NONE)
                .mapToObj(i -> table.get(i).name());
        return sent.path + " " + sent.uploadMethod + " " + given.toList();
    }

    /** Checks appends and partial overwrites of a file with 1 MiB chunks. */
    void checkParts(SoftAssertions softly) throws IOException, InterruptedException {
        byte[] content = new byte[(2 << 20) + 5];
        String path = filer + "/effects/parts";
        softly.assertThat(put(path + "?maxMB=1", content)).isEqualTo(201);
        softly.assertThat(
                        http.get(path + "?metadata=true").json().path("chunks").size())
                .as("chunks with maxMB=1")
                .isEqualTo(3);
        softly.assertThat(put(path + "?op=append", new byte[] {7})).isEqualTo(201);
        softly.assertThat(put(path + "?offset=3", new byte[] {8})).isEqualTo(201);
        byte[] expected = Arrays.copyOf(content, content.length + 1);
        expected[content.length] = 7;
        expected[3] = 8;
        softly.assertThat(http.get(path).body())
                .as("with op=append and offset=3")
                .isEqualTo(expected);
    }

    private int put(String url, byte[] content) throws IOException, InterruptedException {
        return http.send(http.request(url).PUT(HttpRequest.BodyPublishers.ofByteArray(content)))
                .status();
    }

    /** Returns the names of all options, for the completeness test. */
    static List<String> names() {
        Stream<String> inTable = FilerEffects.table("", "").stream().map(FilerEffects::name);
        return Stream.concat(inTable, FilerEffects.ELSEWHERE.keySet().stream()).toList();
    }
}
