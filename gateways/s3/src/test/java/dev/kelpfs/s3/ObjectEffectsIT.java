package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.CoveringArray;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that upload headers take effect and that nothing carries over from the overwritten object. Covers all pairs of
 * headers for every upload method, each time overwriting an object with the same content and all headers set.
 * RawRequestsIT covers rejected headers.
 */
@ExtendWith(TestDirectories.class)
class ObjectEffectsIT {
    private static final String CONTENT = "the same bytes";
    private static final Pattern UPLOAD = Pattern.compile("<UploadId>([^<]+)</UploadId>");
    private static final String SOURCE = "/effects/source";

    private enum UploadMethod {
        PUT,
        PARTS,
        FORM,
        COPY
    }

    /**
     * An upload header and its observable effect.
     *
     * @param shown the URL suffix that exposes the effect; empty if GET returns a header with the same name and value
     * @param expected a fragment of that response, which is absent without the header
     */
    private record Effect(String name, String value, String shown, String expected) {
        static Effect header(String name, String value) {
            return new Effect(name, value, "", "");
        }
    }

    private static final List<Effect> TABLE = List.of(
            Effect.header("Content-Type", "text/x-kelp"),
            Effect.header("Cache-Control", "max-age=7"),
            Effect.header("Content-Disposition", "attachment; filename=\"a b\""),
            Effect.header("Content-Encoding", "br"),
            Effect.header("Content-Language", "de"),
            Effect.header("Expires", "Wed, 01 Jan 2031 00:00:00 GMT"),
            Effect.header("x-amz-meta-colour", "red"),
            Effect.header("x-amz-storage-class", "STANDARD_IA"),
            Effect.header("x-amz-website-redirect-location", "/other"),
            Effect.header("x-amz-server-side-encryption", "AES256"),
            Effect.header("x-amz-object-lock-legal-hold", "ON"),
            new Effect("x-amz-acl", "public-read", "?acl", "AllUsers"),
            new Effect("x-amz-tagging", "a=1", "?tagging", "<Key>a</Key>"));

    private static S3Cluster cluster;
    private static HttpClient http;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.NONE);
        http = HttpClient.newHttpClient();
        send(
                "PUT",
                "/effects",
                "",
                Map.of("x-amz-object-ownership", "ObjectWriter", "x-amz-bucket-object-lock-enabled", "true"));
        send("PUT", SOURCE, CONTENT, Map.of());
    }

    @AfterAll
    static void stop() throws Exception {
        http.close();
        cluster.close();
    }

    private static HttpResponse<String> send(String method, String target, String body, Map<String, String> headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.url() + target))
                .method(method, BodyPublishers.ofString(body));
        headers.forEach(request::header);
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%s %s %s: %s", method, target, headers, response.body())
                .isBetween(200, 299);
        return response;
    }

    @Test
    void headersTakeEffectForEveryUploadMethod() throws Exception {
        int[] levels = new int[TABLE.size() + 1];
        Arrays.fill(levels, 2);
        levels[0] = UploadMethod.values().length;
        Map<String, String> all = new LinkedHashMap<>();
        TABLE.forEach(effect -> all.put(effect.name, effect.value));
        SoftAssertions softly = new SoftAssertions();
        int number = 0;
        for (int[] row :
                CoveringArray.rows(levels, Seed.announced("ObjectEffectsIT").random())) {
            String key = "k" + number++;
            send("PUT", "/effects/" + key, CONTENT, all);
            UploadMethod uploadMethod = UploadMethod.values()[row[0]];
            Map<String, String> chosen = new LinkedHashMap<>();
            for (int i = 0; i < TABLE.size(); i++)
                if (row[i + 1] == 1) chosen.put(TABLE.get(i).name, TABLE.get(i).value);
            upload(uploadMethod, key, chosen);
            check("/effects/" + key, uploadMethod + " " + chosen.keySet(), chosen, softly);
        }
        softly.assertAll();
    }

    private static void upload(UploadMethod uploadMethod, String key, Map<String, String> headers) throws Exception {
        String target = "/effects/" + key;
        switch (uploadMethod) {
            case PUT -> send("PUT", target, CONTENT, headers);
            case PARTS -> {
                Matcher id = UPLOAD.matcher(
                        send("POST", target + "?uploads", "", headers).body());
                assertThat(id.find()).isTrue();
                String upload = target + "?uploadId=" + id.group(1);
                String tag = send("PUT", upload + "&partNumber=1", CONTENT, Map.of())
                        .headers()
                        .firstValue("ETag")
                        .orElseThrow();
                send(
                        "POST",
                        upload,
                        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + tag
                                + "</ETag></Part></CompleteMultipartUpload>",
                        Map.of());
            }
            case FORM ->
                send("POST", "/effects", form(key, headers), Map.of("Content-Type", "multipart/form-data; boundary=m"));
            case COPY -> {
                Map<String, String> copy = new LinkedHashMap<>(headers);
                copy.put("x-amz-copy-source", SOURCE);
                copy.put("x-amz-metadata-directive", "REPLACE");
                copy.put("x-amz-tagging-directive", "REPLACE");
                send("PUT", target, "", copy);
            }
        }
    }

    /** Builds a POST form, in which the ACL and the tags use different field names. */
    private static String form(String key, Map<String, String> headers) {
        List<String> fields = new ArrayList<>(List.of(field("key", key)));
        headers.forEach((name, value) -> fields.add(
                switch (name) {
                    case "x-amz-acl" -> field("acl", value);
                    case "x-amz-tagging" ->
                        field("tagging", "<Tagging><TagSet><Tag><Key>a</Key><Value>1</Value></Tag></TagSet></Tagging>");
                    default -> field(name, value);
                }));
        return String.join("", fields) + "--m\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n"
                + CONTENT + "\r\n--m--\r\n";
    }

    private static String field(String name, String value) {
        return "--m\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
    }

    private static void check(String target, String what, Map<String, String> chosen, SoftAssertions softly)
            throws Exception {
        HttpResponse<String> found = send("GET", target, "", Map.of());
        softly.assertThat(found.body()).as(what).isEqualTo(CONTENT);
        for (Effect effect : TABLE) {
            boolean isChosen = chosen.containsKey(effect.name);
            if (effect.shown.isEmpty()) {
                String value = found.headers().firstValue(effect.name).orElse("");
                softly.assertThat(value.equals(effect.value))
                        .as("%s: %s is \"%s\"", what, effect.name, value)
                        .isEqualTo(isChosen);
            } else {
                String response =
                        send("GET", target + effect.shown, "", Map.of()).body();
                softly.assertThat(response.contains(effect.expected))
                        .as("%s: %s returned %s", what, effect.name, response)
                        .isEqualTo(isChosen);
            }
        }
    }

    /** A redirect is not copied with the object: the copy gets the redirect from its own request, if any. */
    @Test
    void copyDoesNotInheritRedirect() throws Exception {
        String redirect = "x-amz-website-redirect-location";
        send("PUT", "/effects/redirecting", CONTENT, Map.of(redirect, "/old", "Content-Language", "de"));
        send("PUT", "/effects/plain-copy", "", Map.of("x-amz-copy-source", "/effects/redirecting"));
        send(
                "PUT",
                "/effects/redirected-copy",
                "",
                Map.of("x-amz-copy-source", "/effects/redirecting", redirect, "/new"));
        HttpResponse<String> plain = send("GET", "/effects/plain-copy", "", Map.of());
        assertThat(plain.headers().firstValue(redirect)).isEmpty();
        assertThat(plain.headers().firstValue("Content-Language")).contains("de");
        assertThat(send("GET", "/effects/redirected-copy", "", Map.of())
                        .headers()
                        .firstValue(redirect))
                .contains("/new");
    }
}
