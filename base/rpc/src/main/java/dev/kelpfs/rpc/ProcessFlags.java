package dev.kelpfs.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags that a server process was started with, excluding secrets. Each server in the process reports them to
 * administrators.
 *
 * @param process a unique process identifier
 * @param command the command, such as {@code server}; empty if the servers are embedded in another application
 */
public record ProcessFlags(String process, String version, String command, List<Value> values) {
    public static final ProcessFlags NONE = new ProcessFlags("", "", "", List.of());

    private static final TextMethod METHOD = new TextMethod("kelp_pb.Process", "Flags");
    private static final int FIELDS = 4;

    public ProcessFlags {
        values = List.copyOf(values);
    }

    /**
     * The value of one flag.
     *
     * @param usual the flag's default
     * @param origin a human-readable description of where the value came from
     */
    public record Value(String name, String value, String usual, String origin) {
        public boolean isChanged() {
            return !value.equals(usual);
        }
    }

    /** Returns the gRPC service that reports the flags. */
    public ServerServiceDefinition service() {
        return METHOD.bind(this::text);
    }

    /**
     * Fetches the flags from a server.
     *
     * @throws io.grpc.StatusRuntimeException if the call times out, or the peer is a SeaweedFS server
     * @throws IllegalArgumentException if the response cannot be parsed
     */
    public static ProcessFlags fetch(ManagedChannel server, Duration timeout) {
        return parse(METHOD.call(server, timeout));
    }

    private String text() {
        return Stream.concat(
                        Stream.of(line(process, version, command, "")),
                        values.stream().map(value -> line(value.name, value.value, value.usual, value.origin)))
                .collect(Collectors.joining("\n"));
    }

    private static String line(String... fields) {
        return Stream.of(fields).map(field -> URLEncoder.encode(field, UTF_8)).collect(Collectors.joining(" "));
    }

    private static ProcessFlags parse(String text) {
        List<List<String>> lines = new ArrayList<>();
        for (String line : text.split("\n")) {
            List<String> fields = Stream.of(line.split(" ", -1))
                    .map(field -> URLDecoder.decode(field, UTF_8))
                    .collect(Collectors.toList());
            if (fields.size() != FIELDS) throw new IllegalArgumentException("malformed process flags");
            lines.add(fields);
        }
        List<String> first = lines.get(0);
        return new ProcessFlags(
                first.get(0),
                first.get(1),
                first.get(2),
                lines.stream()
                        .skip(1)
                        .map(line -> new Value(line.get(0), line.get(1), line.get(2), line.get(3)))
                        .collect(Collectors.toList()));
    }
}
