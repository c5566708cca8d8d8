package dev.kelpfs.volume.replication;

import dev.kelpfs.content.HeaderText;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.client.PeerRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Builds the HTTP requests that replicate writes and deletes in SeaweedFS's format: a single-part multipart form for a
 * write, and just the path for a delete. The data is not copied.
 */
final class ReplicaRequests {
    /**
     * Timeout for replica writes and deletes. A live server responds within milliseconds, but a disk may stall for
     * several seconds.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** Timeout for writes with fsync, which also have to wait for earlier writes to the same disk. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);
    /** Timeout for forwarded requests. The target server has to wait for its peers, and possibly for their fsyncs. */
    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(35);

    private final RandomGenerator random;

    ReplicaRequests(RandomGenerator random) {
        this.random = random;
    }

    /** Builds one replication request per peer for a write. */
    List<PeerRequest> write(ReplicaWrite write, List<String> peers, String requestId) {
        String target = write.rawPath() + "?type=replicate&ttl=" + write.ttl() + "&ts=" + write.modifiedEpochSeconds()
                + (write.fsync() ? "&fsync=true" : "") + (write.manifest() ? "&cm=true" : "");
        return form(write, peers, target, requestId, List.of(), timeout(write));
    }

    /** Returns how long a replica may take for a write. */
    static Duration timeout(ReplicaWrite write) {
        return write.fsync() ? SYNC_TIMEOUT : TIMEOUT;
    }

    /**
     * Builds the request that forwards a client upload to a server, which then replicates it.
     *
     * @param query the client's URL-encoded query string
     */
    PeerRequest forwardedWrite(ReplicaWrite write, String peer, String query, String md5, String requestId) {
        List<String> extraHeaders = md5.isEmpty() ? List.of() : List.of("Content-MD5", md5);
        return form(write, List.of(peer), forwarded(write.rawPath(), query), requestId, extraHeaders, FORWARD_TIMEOUT)
                .getFirst();
    }

    private List<PeerRequest> form(
            ReplicaWrite write,
            List<String> peers,
            String target,
            String requestId,
            List<String> extraHeaders,
            Duration timeout) {
        String boundary = Long.toHexString(random.nextLong()) + Long.toHexString(random.nextLong());
        List<ByteBuf> body = new ArrayList<>(write.data().size() + 2);
        body.add(text("--" + boundary + "\r\n" + partHead(write) + "\r\n"));
        for (ByteBuffer piece : write.data()) body.add(Unpooled.wrappedBuffer(piece));
        body.add(text("\r\n--" + boundary + "--\r\n"));
        List<String> headers = new ArrayList<>(extraHeaders);
        headers.add("Content-Type");
        headers.add("multipart/form-data; boundary=" + boundary);
        addCommon(headers, write.token(), requestId);
        for (Map.Entry<String, String> pair : write.pairs().entrySet()) {
            if (!Response.isHeaderName(pair.getKey())) continue;
            headers.add(UserMetadata.PREFIX + pair.getKey());
            headers.add(HeaderText.toWire(pair.getValue()));
        }
        return peers.stream()
                .map(peer -> new PeerRequest(HttpMethod.POST, peer, target, headers, body, timeout))
                .toList();
    }

    List<PeerRequest> delete(String rawPath, String token, List<String> peers, String requestId) {
        List<String> headers = new ArrayList<>();
        addCommon(headers, token, requestId);
        return peers.stream()
                .map(peer -> new PeerRequest(
                        HttpMethod.DELETE, peer, rawPath + "?type=replicate", headers, List.of(), TIMEOUT))
                .toList();
    }

    /**
     * Builds the request that forwards a client delete to a server, which then replicates it.
     *
     * @param extraHeaders alternating header names and values
     */
    PeerRequest forwardedDelete(
            String rawPath, String peer, String query, String token, List<String> extraHeaders, String requestId) {
        List<String> headers = new ArrayList<>(extraHeaders);
        addCommon(headers, token, requestId);
        return new PeerRequest(HttpMethod.DELETE, peer, forwarded(rawPath, query), headers, List.of(), FORWARD_TIMEOUT);
    }

    private static String forwarded(String rawPath, String query) {
        return rawPath + "?" + (query.isEmpty() ? "" : query + "&") + ForwardedRequest.PARAMETER;
    }

    private static void addCommon(List<String> headers, String token, String requestId) {
        if (!token.isEmpty()) {
            headers.add("Authorization");
            headers.add("Bearer " + token);
        }
        headers.add("x-amz-request-id");
        headers.add(requestId);
    }

    private static String partHead(ReplicaWrite write) {
        StringBuilder head = new StringBuilder("Content-Disposition: form-data; name=\"file\"; ");
        appendFileName(head, write.name());
        head.append("\r\n");
        if (!write.mime().isEmpty())
            head.append("Content-Type: ").append(write.mime()).append("\r\n");
        if (write.compressed()) head.append("Content-Encoding: gzip\r\n");
        return head.toString();
    }

    /**
     * Appends the file name as a quoted string, or percent-encoded if it contains control characters, which must not
     * appear in a header.
     */
    private static void appendFileName(StringBuilder head, String name) {
        boolean plain = name.chars().noneMatch(c -> c < ' ' || c == 0x7f);
        if (plain) {
            head.append("filename=\"")
                    .append(name.replace("\\", "\\\\").replace("\"", "\\\""))
                    .append('"');
            return;
        }
        head.append("filename*=utf-8''");
        for (byte b : name.getBytes(StandardCharsets.UTF_8)) {
            boolean letter = (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || (b >= '0' && b <= '9');
            if (letter) head.append((char) b);
            else head.append(String.format("%%%02X", b & 0xff));
        }
    }

    private static ByteBuf text(String utf8) {
        return Unpooled.wrappedBuffer(utf8.getBytes(StandardCharsets.UTF_8));
    }
}
