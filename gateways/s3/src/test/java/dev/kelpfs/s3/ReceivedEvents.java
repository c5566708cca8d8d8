package dev.kelpfs.s3;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.notification.EventTarget;
import dev.kelpfs.s3.notification.TargetDefinition;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fake event targets of one kind that record the messages they receive. Offline targets reject messages. */
final class ReceivedEvents implements EventTarget.Factory {
    private static final Pattern NAME = Pattern.compile("\"eventName\":\"([^\"]*)\"");

    private final String kind;
    private final Map<String, List<String>> messages = new ConcurrentHashMap<>();
    private final Set<String> offline = ConcurrentHashMap.newKeySet();

    ReceivedEvents(String kind) {
        this.kind = kind;
    }

    @Override
    public EventTarget open(TargetDefinition definition) throws IOException {
        if (!definition.kind().equals(kind))
            throw new IOException("expected kind " + kind + ", got " + definition.kind());
        return new EventTarget() {
            @Override
            public void send(String key, String json) throws IOException {
                if (offline.contains(definition.id())) throw new IOException(definition.id() + " is offline");
                List<String> received = messages.computeIfAbsent(definition.id(), first -> new ArrayList<>());
                synchronized (received) {
                    received.add(json);
                }
            }

            @Override
            public void close() {
                // Nothing to close.
            }
        };
    }

    /**
     * Defines a target.
     *
     * @return the ARN to use in notification rules
     */
    String define(FileTree files, String id) throws IOException {
        EntryPath file = EntryPath.parse("/etc/s3/events/" + id + ".json");
        Entry.Builder entry = Entry.newBuilder().setContent(ByteString.copyFromUtf8("{\"kind\": \"" + kind + "\"}"));
        entry.getAttributesBuilder()
                .setCrtime(System.currentTimeMillis() / 1000)
                .setMtime(1)
                .setFileMode(0600);
        files.change(List.of(file), changes -> {
            changes.put(file, entry.build());
            return file;
        });
        return "arn:minio:sqs::" + id + ":" + kind;
    }

    void setOffline(String id, boolean isOffline) {
        if (isOffline) offline.add(id);
        else offline.remove(id);
    }

    /** Returns all messages that a target has received. */
    List<String> messages(String id) {
        List<String> received = messages.getOrDefault(id, List.of());
        synchronized (received) {
            return List.copyOf(received);
        }
    }

    /**
     * Returns the event names for one key, in order.
     *
     * @param key the bucket and key, such as {@code photos/a}
     */
    List<String> names(String id, String key) {
        return messages(id).stream()
                .filter(json -> json.contains("\"Key\":\"" + key + "\""))
                .map(json -> {
                    Matcher name = NAME.matcher(json);
                    return name.find() ? name.group(1) : "none";
                })
                .toList();
    }

    void awaitNames(String id, String key, int count) throws InterruptedException {
        Await.until(
                "target " + id + " has " + count + " events for " + key,
                Await.MAX_TIMEOUT,
                () -> names(id, key).size() >= count);
    }
}
