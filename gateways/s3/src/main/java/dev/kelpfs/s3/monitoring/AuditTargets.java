package dev.kelpfs.s3.monitoring;

import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Opens audit log targets: a JSON Lines file or a Fluentd server. */
public final class AuditTargets {
    private AuditTargets() {}

    /**
     * Starts an audit log for the configured target.
     *
     * @param hostId identifies this gateway in the records
     */
    public static AuditLog start(AuditSettings settings, Disk disk, InstantSource clock, String hostId) {
        AuditLog.Sink sink = settings.file().isEmpty()
                ? new FluentdSink(settings)
                : new FileSink(disk, LocalPath.of(settings.file()));
        return AuditLog.start(sink, clock, hostId);
    }

    /** Appends to a file, reopening it for each batch so that it can be rotated at any time. */
    private record FileSink(Disk disk, Path path) implements AuditLog.Sink {
        @Override
        public void write(List<Map<String, Object>> records) throws IOException {
            StringBuilder lines = new StringBuilder();
            records.forEach(record -> lines.append(json(record)).append('\n'));
            try (DiskFile file = disk.open(path, Disk.Open.CREATE)) {
                file.write(ByteBuffer.wrap(lines.toString().getBytes(StandardCharsets.UTF_8)), file.size());
            }
        }

        private static String json(Map<String, Object> record) {
            JsonObject json = new JsonObject();
            record.forEach((name, value) -> {
                if (value instanceof Long number) json.put(name, number);
                else json.put(name, value.toString());
            });
            return json.toString();
        }

        @Override
        public void close() {
            // The file is not kept open between batches.
        }
    }

    /**
     * Sends records in the forward protocol's message mode: {@code [tag, time, record]} in MessagePack. Source:
     * https://github.com/fluent/fluentd/wiki/Forward-Protocol-Specification-v1
     */
    private static final class FluentdSink implements AuditLog.Sink {
        private static final int TIMEOUT_MILLIS = 3_000;
        private static final int ARRAY_OF_3 = 0x93;
        private static final int MAP_16 = 0xde;
        private static final int TEXT_32 = 0xdb;
        private static final int UNSIGNED_64 = 0xcf;

        private final AuditSettings settings;
        private @Nullable Socket socket;

        FluentdSink(AuditSettings settings) {
            this.settings = settings;
        }

        @Override
        public void write(List<Map<String, Object>> records) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            for (Map<String, Object> record : records) {
                out.writeByte(ARRAY_OF_3);
                write(settings.tag(), out);
                write(record.get("time"), out);
                out.writeByte(MAP_16);
                out.writeShort(record.size());
                for (Map.Entry<String, Object> field : record.entrySet()) {
                    write(field.getKey(), out);
                    write(field.getValue(), out);
                }
            }
            try {
                OutputStream target = connected().getOutputStream();
                target.write(bytes.toByteArray());
                target.flush();
            } catch (IOException e) {
                close();
                throw e;
            }
        }

        private static void write(@Nullable Object value, DataOutputStream out) throws IOException {
            if (value instanceof Long number) {
                out.writeByte(UNSIGNED_64);
                out.writeLong(number);
            } else {
                byte[] text = String.valueOf(value).getBytes(StandardCharsets.UTF_8);
                out.writeByte(TEXT_32);
                out.writeInt(text.length);
                out.write(text);
            }
        }

        private Socket connected() throws IOException {
            if (socket != null) return socket;
            Socket opened = new Socket();
            try {
                opened.connect(new InetSocketAddress(settings.host(), settings.port()), TIMEOUT_MILLIS);
            } catch (IOException e) {
                opened.close();
                throw new IOException(settings.host() + ":" + settings.port() + ": " + e.getMessage(), e);
            }
            socket = opened;
            return opened;
        }

        @Override
        public void close() {
            try {
                if (socket != null) socket.close();
            } catch (IOException ignored) {
                // Nothing more to clean up.
            }
            socket = null;
        }
    }
}
