package dev.kelpfs.cli.rules;

import java.util.Map;

/** Writes through resumable uploads, which is all that TUS offers. */
record TusClient(HttpAdapter http) implements FileClient {
    @Override
    public String name() {
        return "TUS";
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        http.resumable(path, content);
    }

    @Override
    public byte[] read(String path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Long> list(String directory) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void delete(String path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void rename(String from, String to) {
        throw new UnsupportedOperationException();
    }
}
