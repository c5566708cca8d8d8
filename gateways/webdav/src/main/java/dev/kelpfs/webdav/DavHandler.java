package dev.kelpfs.webdav;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.FileAccess.Caller;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/**
 * Entry point for all requests: authenticates the caller, evaluates the {@code If} header, and dispatches to the
 * method's handler. Thread-safe.
 */
final class DavHandler implements BlockingHandler {
    private final DavTree tree;
    private final Logins logins;
    private final Map<String, Method> methods;

    /** Handler for one HTTP method. */
    @FunctionalInterface
    interface Method {
        Response handle(DavCall call) throws IOException, InterruptedException;
    }

    DavHandler(DavTree tree, Logins logins, Map<String, Method> methods) {
        this.tree = tree;
        this.logins = logins;
        this.methods = Map.copyOf(methods);
    }

    @Override
    public Response handle(Request request) throws Exception {
        String name = request.method().name();
        // OPTIONS needs no authentication: Windows queries the server's compliance class before it prompts for a
        // password.
        if (name.equals("OPTIONS")) return options();
        Method method = methods.get(name);
        if (method == null)
            return Response.error(405, "method " + name + " is not allowed; see the Allow header")
                    .header("Allow", allowed());
        try {
            return tree.files().current(() -> {
                Logins.Login login = logins.of(request);
                if (login.rejection().isPresent()) return login.rejection().get();
                return method.handle(call(request, login.caller().orElseThrow()));
            });
        } catch (FilerException e) {
            throw toHttpException(e);
        } catch (EncryptedContentException e) {
            throw new HttpException(403, String.valueOf(e.getMessage()));
        } catch (KelpException e) {
            throw storageError(e);
        } catch (UncheckedIOException e) {
            // The caller's permissions could not be read.
            if (e.getCause() instanceof FilerException filerFailure) throw toHttpException(filerFailure);
            throw e.getCause();
        }
    }

    /**
     * Maps a master or volume server failure to an HTTP error.
     *
     * @throws KelpException if it is an internal error
     */
    private static HttpException storageError(KelpException failed) throws KelpException {
        return switch (failed.reason()) {
            case UNAVAILABLE -> new HttpException(503, "the storage servers are unavailable; try again later");
            case NO_SPACE -> new HttpException(507, "not enough space in the cluster for this file");
            case OTHER -> throw failed;
        };
    }

    private Response options() {
        return Response.of(200)
                .header("DAV", "1, 2")
                .header("MS-Author-Via", "DAV")
                .header("Allow", allowed())
                .header("Accept-Ranges", "bytes");
    }

    private String allowed() {
        return "OPTIONS, "
                + String.join(", ", methods.keySet().stream().sorted().toList());
    }

    private DavCall call(Request request, Caller caller) throws IOException {
        EntryPath path = tree.urls().of(request);
        String header = request.header("if").orElse("");
        IfHeader conditions = IfHeader.parse(header);
        if (!header.isEmpty()
                && !conditions.holds(
                        new ResourceState(request, path, caller, tree.locks().read()))) {
            throw new HttpException(412, "no condition list in the If header is satisfied");
        }
        return new DavCall(request, path, caller, conditions);
    }

    /** Resource state for evaluating conditions. */
    private final class ResourceState implements IfHeader.State {
        private final Request request;
        private final EntryPath path;
        private final Caller caller;
        private final Locks locks;

        ResourceState(Request request, EntryPath path, Caller caller, Locks locks) {
            this.request = request;
            this.path = path;
            this.caller = caller;
            this.locks = locks;
        }

        private Optional<EntryPath> find(String resource) {
            return resource.isEmpty() ? Optional.of(path) : tree.urls().find(request, resource);
        }

        @Override
        public boolean hasTag(String resource, String tag) throws IOException {
            // Do not let callers probe the ETags of files that they cannot see.
            Optional<EntryPath> target =
                    find(resource).filter(found -> tree.access().isVisible(caller, found));
            Optional<Entry> entry =
                    target.isEmpty() ? Optional.empty() : tree.files().find(target.get());
            return entry.map(DavTree::tag).filter(tag::equals).isPresent();
        }

        @Override
        public boolean hasLock(String resource, String token) {
            return find(resource).flatMap(target -> locks.find(token, target)).isPresent();
        }
    }

    /**
     * Maps a filer error to an HTTP error.
     *
     * @throws FilerException if the filer failed or the outcome is unknown
     */
    private static HttpException toHttpException(FilerException failed) throws FilerException {
        // A failed or fenced metadata store may have applied the change, and a 4xx status would deny that.
        if (failed.reason() == FilerException.Reason.REJECTED && !failed.changedNothing()) throw failed;
        String reason = failed.explanation();
        return switch (failed.reason()) {
            case NOT_FOUND -> new HttpException(404, reason);
            case ALREADY_EXISTS, IS_DIRECTORY, IS_FILE, NOT_EMPTY -> new HttpException(409, reason);
            case PRECONDITION_FAILED -> new HttpException(412, reason);
            case READ_ONLY, WRITE_ONCE, NOT_PERMITTED, REJECTED -> new HttpException(403, reason);
            // RFC 4918, 9.9.4: the destination is in another part of the namespace.
            case CROSS_BUCKET -> new HttpException(502, reason);
            case NAME_TOO_LONG -> new HttpException(414, reason);
            case BUSY, UNREACHABLE -> new HttpException(503, reason);
            case NO_SPACE, QUOTA_EXCEEDED -> new HttpException(507, reason);
            case OUTCOME_UNKNOWN -> throw failed;
        };
    }
}
