package dev.kelpfs.migrate;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.JsonNode;

/**
 * The ZIP archive that {@code mc admin cluster iam export} writes. Each file is a JSON object with one member per name.
 *
 * @param files the contents, by file name without the directory and {@code .json}
 */
record IamArchive(Map<String, JsonNode> files) {
    private static final Pattern FILE = Pattern.compile("iam-assets/(\\w+)\\.json");
    private static final int MAX_FILE_BYTES = 256 << 20;

    static IamArchive read(InputStream archive) throws IOException {
        Map<String, JsonNode> files = new HashMap<>();
        ZipInputStream zip = new ZipInputStream(archive);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            Matcher name = FILE.matcher(entry.getName());
            if (!name.matches()) continue;
            try {
                files.put(
                        name.group(1),
                        JsonTree.object(new String(zip.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8)));
            } catch (IllegalArgumentException e) {
                // The parser's message could quote a secret key.
                throw new IOException(entry.getName() + " in the IAM archive is not a JSON object of at most 256 MiB");
            }
        }
        if (!files.containsKey("users"))
            throw new IOException(
                    "expected the ZIP archive of mc admin cluster iam export, got a file without iam-assets/users.json");
        return new IamArchive(files);
    }

    /** Returns the members of a file, sorted by name; empty if it is absent. */
    Map<String, JsonNode> all(String file) {
        Map<String, JsonNode> members = new TreeMap<>();
        Optional.ofNullable(files.get(file)).ifPresent(json -> json.forEachEntry(members::put));
        return members;
    }

    /** Returns the names of the policies that a file of mappings attaches, by user or group. */
    Map<String, List<String>> mappings(String file) {
        Map<String, List<String>> policies = new TreeMap<>();
        all(file)
                .forEach((name, mapping) -> policies.put(
                        name, CommaList.split(mapping.path("policy").stringValue(""))));
        return policies;
    }
}
