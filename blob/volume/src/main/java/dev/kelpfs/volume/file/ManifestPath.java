package dev.kelpfs.volume.file;

import dev.kelpfs.core.FileId;
import dev.kelpfs.http.HttpException;
import java.util.ArrayList;
import java.util.List;

/**
 * The chain of nested manifests leading to a chunk, outermost first. Chunks may themselves be manifests, so the path is
 * used to detect cycles and limit the depth. It is passed between servers in a request header.
 */
public record ManifestPath(List<String> fileIds) {
    /** Request header carrying the path's file ids, separated by semicolons because the ids contain commas. */
    public static final String HEADER = "Kelp-Manifest-Path";

    /** The empty path. */
    public static final ManifestPath START = new ManifestPath(List.of());

    /** Maximum manifest nesting depth. */
    private static final int MAX_DEPTH = 8;

    public ManifestPath {
        fileIds = List.copyOf(fileIds);
    }

    /**
     * Parses a path.
     *
     * @param header the value of {@link #HEADER}, or empty if absent
     */
    public static ManifestPath of(String header) {
        return header.isEmpty() ? START : new ManifestPath(List.of(header.split(";", MAX_DEPTH + 1)));
    }

    /**
     * Returns this path extended by one manifest.
     *
     * @throws HttpException 500 if the manifest is already on the path or the nesting is too deep
     */
    public ManifestPath with(FileId manifest) {
        String id = manifest.toString();
        if (fileIds.contains(id)) {
            throw new HttpException(
                    500, "chunk manifest " + id + " contains itself: " + String.join(" > ", fileIds) + " > " + id);
        }
        if (fileIds.size() >= MAX_DEPTH) {
            throw new HttpException(
                    500,
                    "chunk manifests are nested more than " + MAX_DEPTH + " deep: " + String.join(" > ", fileIds)
                            + " > " + id);
        }
        List<String> longer = new ArrayList<>(fileIds);
        longer.add(id);
        return new ManifestPath(longer);
    }

    /** Returns the value for {@link #HEADER}. */
    public String header() {
        return String.join(";", fileIds);
    }
}
