package dev.kelpfs.benchmarks.runner;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * The requests that make up a workload.
 *
 * @param address the server address
 * @param method the HTTP method, such as GET or POST
 * @param targets file with one request target per line ({@code /3,01637037d6}); must not be empty
 * @param order how lines are selected
 * @param headers header lines such as {@code Content-Type: image/bench}; Host and Content-Length are added
 *     automatically
 * @param body sent with every request; empty for none
 */
public record Workload(
        InetSocketAddress address, String method, Path targets, Order order, List<String> headers, byte[] body) {
    /** Order in which targets are selected. */
    public enum Order {
        /** Selects targets at random. */
        RANDOM,
        /** Selects targets in file order, wrapping around at the end. */
        SEQUENTIAL
    }

    public Workload {
        headers = List.copyOf(headers);
        body = body.clone();
    }

    /** Returns a workload that reads random targets. */
    public static Workload get(InetSocketAddress address, Path targets) {
        return new Workload(address, "GET", targets, Order.RANDOM, List.of(), new byte[0]);
    }

    /** Returns one GET request for each target. */
    public static Workload getInOrder(InetSocketAddress address, Path targets) {
        return new Workload(address, "GET", targets, Order.SEQUENTIAL, List.of(), new byte[0]);
    }

    /** Returns one upload of a body with the given media type for each target. */
    public static Workload write(InetSocketAddress address, String method, Path targets, String type, byte[] body) {
        return new Workload(address, method, targets, Order.SEQUENTIAL, List.of("Content-Type: " + type), body);
    }

    @Override
    public byte[] body() {
        return body.clone();
    }

    /** Returns everything between the request target and the body: the HTTP version, the headers and the blank line. */
    String tail() {
        StringBuilder tail = new StringBuilder(" HTTP/1.1\r\nHost: ")
                .append(address.getHostString())
                .append(':')
                .append(address.getPort())
                .append("\r\n");
        headers.forEach(header -> tail.append(header).append("\r\n"));
        if (body.length > 0) tail.append("Content-Length: ").append(body.length).append("\r\n");
        return tail.append("\r\n").toString();
    }
}
