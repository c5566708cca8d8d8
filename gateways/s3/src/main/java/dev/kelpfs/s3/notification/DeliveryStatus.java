package dev.kelpfs.s3.notification;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The delivery status of one event target, for display.
 *
 * @param target the name by which rules refer to it
 * @param kind the target type, such as {@code webhook}; empty if the definition is unreadable
 * @param place the host or brokers, without a webhook's path, which can be secret
 * @param behind the delivery lag; empty if nothing has ever been sent
 * @param problem why delivery is stalled; empty if it is not
 */
public record DeliveryStatus(String target, String kind, String place, Optional<Duration> behind, String problem) {
    private static final String NUMBER = "[0-9]{1,18}|[1-8][0-9]{18}";

    /**
     * Returns the status of all configured targets, in name order.
     *
     * @param limit the maximum number of results
     */
    public static List<DeliveryStatus> all(FileTree files, int limit) throws IOException {
        if (files.find(TargetDefinitions.DIRECTORY).isEmpty()) return List.of();
        List<Entry> found = new ArrayList<>();
        files.list(TargetDefinitions.DIRECTORY, NameRange.ALL, file -> {
            if (file.getName().endsWith(TargetDefinitions.SUFFIX)) found.add(file);
            return found.size() < limit;
        });
        if (found.isEmpty()) return List.of();
        long latest = files.latestChange();
        List<DeliveryStatus> all = new ArrayList<>();
        for (Entry file : found) all.add(of(files, file, latest));
        return all;
    }

    private static DeliveryStatus of(FileTree files, Entry file, long latestNanos) throws IOException {
        String target = file.getName().substring(0, file.getName().length() - TargetDefinitions.SUFFIX.length());
        Optional<Entry> delivery = files.find(DeliveryRecord.DIRECTORY.child(target));
        String position =
                delivery.map(record -> text(record, DeliveryRecord.POSITION)).orElse("");
        Optional<Duration> behind = position.matches(NUMBER)
                ? Optional.of(Duration.ofNanos(Math.max(0, latestNanos - Long.parseLong(position))))
                : Optional.empty();
        String problem = delivery.map(record -> text(record, DeliveryRecord.PROBLEM))
                .orElse("no gateway has started delivery yet");
        try {
            TargetDefinition definition = new TargetDefinitions(files).read(file);
            return new DeliveryStatus(target, definition.kind(), place(definition), behind, problem);
        } catch (IOException e) {
            return new DeliveryStatus(target, "", "", behind, String.valueOf(e.getMessage()));
        }
    }

    private static String text(Entry record, String name) {
        return record.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8();
    }

    private static String place(TargetDefinition definition) {
        if (!definition.setting("hosts").isEmpty()) {
            return Stream.of("hosts", "topic", "subject", "exchange")
                    .map(definition::setting)
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.joining(", "));
        }
        try {
            URI endpoint = URI.create(definition.setting("endpoint"));
            return endpoint.getHost() == null
                    ? ""
                    : endpoint.getHost() + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort());
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
