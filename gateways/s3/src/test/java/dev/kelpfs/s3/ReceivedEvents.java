package dev.kelpfs.s3;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.notification.EventTarget;
import dev.kelpfs.s3.notification.EventTargets;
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

/** Targets of one kind, which keep what they get. Those that are away take nothing. */
final class ReceivedEvents implements EventTargets {
    private static final Pattern NAME = Pattern.compile("\"eventName\":\"([^\"]*)\"");

    private final String kind;
    private final Map<String, List<String>> messages = new ConcurrentHashMap<>();
    private final Set<String> away = ConcurrentHashMap.newKeySet();

    ReceivedEvents(String kind) {
        this.kind = kind;
    }

    @Override
    public EventTarget open(TargetDefinition definition) throws IOException {
        if (!definition.kind().equals(kind)) throw new IOException("expected kind " + kind + ", got " + definition.kind());
        return new EventTarget() {
            @Override
            public void send(String key, String json) throws IOException {
                if (away.contains(definition.id())) throw new IOException(definition.id() + " is offline");
                List<String> received = messages.computeIfAbsent(definition.id(), first -> new ArrayList<>());
                synchronized (received) {
                    received.add(json);
                }
            }

            @Override
            public void close() {
                // Nothing is open.
            }
        };
    }

    /** Defines a target. @return its name for rules */
    String define(FileTree files, String id) throws IOException {
        EntryPath file = EntryPath.parse("/etc/s3/events/" + id + ".json");
        Entry.Builder entry = Entry.newBuilder().setContent(ByteString.copyFromUtf8("{\"kind\": \"" + kind + "\"}"));
        entry.getAttributesBuilder().setCrtime(System.currentTimeMillis() / 1000).setMtime(1).setFileMode(0600);
        files.change(List.of(file), changes -> {
            changes.put(file, entry.build());
            return file;
        });
        return "arn:minio:sqs::" + id + ":" + kind;
    }

    void setAway(String id, boolean isAway) {
        if (isAway) away.add(id);
        else away.remove(id);
    }

    /** All messages that a target got. */
    List<String> messages(String id) {
        List<String> received = messages.getOrDefault(id, List.of());
        synchronized (received) {
            return List.copyOf(received);
        }
    }

    /** The names of the events of one key, in their order. @param key with its bucket, as in {@code photos/a} */
    List<String> names(String id, String key) {
        return messages(id).stream().filter(json -> json.contains("\"Key\":\"" + key + "\"")).map(json -> {
            Matcher name = NAME.matcher(json);
            return name.find() ? name.group(1) : "none";
        }).toList();
    }

    void awaitNames(String id, String key, int count) throws InterruptedException {
        Await.until("target " + id + " has " + count + " events for " + key, Await.LONGEST, () -> names(id, key).size() >= count);
    }
}
