package dev.kelpfs.cli.client;

import dev.kelpfs.core.json.JsonObject;

/**
 * The result for one file, as printed by {@code weed upload}.
 *
 * @param url {@code host:port/id}; empty if the upload failed, as are the id and size
 * @param error empty if the upload succeeded
 */
record UploadResult(String fileName, String url, String fid, long size, String error) {
    static UploadResult stored(String fileName, String url, String fid, long size) {
        return new UploadResult(fileName, url, fid, size, "");
    }

    static UploadResult failed(String fileName, String error) {
        return new UploadResult(fileName, "", "", 0, error);
    }

    boolean isStored() {
        return error.isEmpty();
    }

    String json() {
        return JsonObject.of(json -> {
            json.put("fileName", fileName);
            json.put("url", url);
            json.put("fid", fid);
            json.put("size", size);
            if (!error.isEmpty()) json.put("error", error);
        });
    }
}
