package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.webdav.DavCall.Depth;
import dev.kelpfs.webdav.Locks.Submitted;
import dev.kelpfs.webdav.StoredLocks.Granted;
import dev.kelpfs.webdav.StoredLocks.LockRequest;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Handles LOCK and UNLOCK. */
record LockRequests(DavTree tree, RandomGenerator random) {
    private static final long MAX_TIMEOUT_SECONDS = 3600;
    private static final int CREATED = 201;
    private static final Pattern SECONDS = Pattern.compile("Second-([0-9]{1,9})");

    Response lock(DavCall call) throws IOException {
        EntryPath path = call.path();
        tree.requireAllowed(call, Use.WRITE, path);
        long seconds = seconds(call.request().header("timeout").orElse(""));
        byte[] document = call.document();
        if (document.length == 0)
            return describe(Response.of(200), tree.locks().refresh(path, call.submitted(), seconds));
        Depth depth = call.depth(Depth.INFINITY);
        if (depth == Depth.ONE) throw new HttpException(400, "LOCK requires Depth: 0 or infinity");
        tree.requireParent(path);
        Entry empty =
                NewEntries.of(PutRequests.FILE_MODE, tree.clock().instant()).build();
        Granted granted = tree.locks()
                .grant(
                        new LockRequest(path, depth == Depth.INFINITY, document, seconds, call.submitted(), empty),
                        "urn:uuid:" + new UUID(random.nextLong(), random.nextLong()));
        return describe(
                Response.of(granted.isNew() ? CREATED : 200)
                        .header("Lock-Token", "<" + granted.lock().token() + ">"),
                granted.lock());
    }

    /** Parses and caps the lock timeout. Clients refresh their locks, so the locks of dead clients expire soon. */
    private static long seconds(String header) {
        Matcher matcher = SECONDS.matcher(header);
        return matcher.find()
                ? Math.clamp(Long.parseLong(matcher.group(1)), 1, MAX_TIMEOUT_SECONDS)
                : MAX_TIMEOUT_SECONDS;
    }

    private Response describe(Response response, Lock lock) {
        Locks one = new Locks(List.of(lock), tree.clock().instant().getEpochSecond());
        return response.header("Content-Type", "application/xml; charset=utf-8")
                .body("<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<D:prop xmlns:D=\"DAV:\"><D:lockdiscovery>"
                        + one.describe(lock.path(), at -> tree.urls().url(at, false))
                        + "</D:lockdiscovery></D:prop>\n");
    }

    Response unlock(DavCall call) throws IOException {
        String token = call.request().header("lock-token").orElse("").strip();
        if (!token.startsWith("<") || !token.endsWith(">")) {
            throw new HttpException(
                    400, "Lock-Token header must contain a token in angle brackets, got \"" + token + "\"");
        }
        tree.locks()
                .release(
                        call.path(),
                        new Submitted(
                                Set.of(token.substring(1, token.length() - 1)),
                                call.caller().identity().name()));
        return Response.of(204);
    }
}
