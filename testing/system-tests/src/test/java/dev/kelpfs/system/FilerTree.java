package dev.kelpfs.system;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Accesses a filer's files over HTTP.
 *
 * @param filer the filer's host and port
 */
record FilerTree(HttpFiles http, String filer) {
    private static final int DIRECTORY = 1 << 31;

    /** Stores a file in 1 MiB chunks. */
    void put(String path, String content) throws IOException, InterruptedException {
        expect(201, http.send(http.request(filer + path + "?maxMB=1").PUT(BodyPublishers.ofString(content))));
    }

    /** Appends text to a file, creating it if necessary. */
    void append(String path, String more) throws IOException, InterruptedException {
        expect(201, http.send(http.request(filer + path + "?op=append").PUT(BodyPublishers.ofString(more))));
    }

    /**
     * Deletes a path recursively.
     *
     * @return whether the file or directory existed
     */
    boolean delete(String path) throws IOException, InterruptedException {
        return http.delete(filer + path + "?recursive=true").status() == 204;
    }

    /**
     * Moves a path.
     *
     * @return false if the source does not exist or the destination conflicts
     */
    boolean move(String from, String to) throws IOException, InterruptedException {
        String query = "?mv.from=" + URLEncoder.encode(from, StandardCharsets.UTF_8);
        return http.post(filer + to + query, "text/plain", new byte[0]).status() == 204;
    }

    /** Returns a file's content, or an empty string if it does not exist. */
    String content(String path) throws IOException, InterruptedException {
        FullResponse response = http.get(filer + path);
        if (response.status() == 404) return "";
        expect(200, response);
        return response.text();
    }

    /** Returns the metadata of a directory's entries as JSON. */
    String details(String directory) throws IOException, InterruptedException {
        return http.send(http.request(filer + directory + "/")
                        .header("Accept", "application/json")
                        .GET())
                .text();
    }

    /** Returns the contents of all files under a directory, keyed by path; directories map to an empty string. */
    Map<String, String> all(String directory) throws IOException, InterruptedException {
        Map<String, String> all = new TreeMap<>();
        FullResponse listing = http.send(http.request(filer + directory + "/?limit=10000")
                .header("Accept", "application/json")
                .GET());
        if (listing.status() == 404) return all;
        expect(200, listing);
        for (JsonNode entry : listing.json().path("Entries")) {
            String path = entry.path("FullPath").asString();
            boolean isDirectory = (entry.path("Mode").asLong() & DIRECTORY) != 0;
            all.put(path, isDirectory ? "" : content(path));
            if (isDirectory) all.putAll(all(path));
        }
        return all;
    }

    private static void expect(int status, FullResponse response) throws IOException {
        if (response.status() != status) throw new IOException("expected " + status + ", got " + response);
    }
}
