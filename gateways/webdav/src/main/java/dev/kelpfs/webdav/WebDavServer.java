package dev.kelpfs.webdav;

import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.RangeResponses.RangeRules;
import dev.kelpfs.core.tls.Tls;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Routes;
import dev.kelpfs.identity.stored.FileGateway;
import dev.kelpfs.serving.CertificateRefresh;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts WebDAV servers (RFC 4918, classes 1 and 2). */
public final class WebDavServer {
    private static final String KIND = "WebDAV server";

    private WebDavServer() {}

    /** Returns a server that is ready to start. */
    public static FileGateway of(WebDavConfig config) {
        return new FileGateway(
                KIND,
                config.server(),
                config.get(WebDavConfig.IDENTITIES),
                (server, backend) -> wire(server, config, backend));
    }

    private static void wire(ServerBuilder server, WebDavConfig config, FileGateway.Backend backend)
            throws IOException {
        FileTree files = backend.tree();
        ServerEnvironment environment = server.environment();
        DavTree tree = new DavTree(
                files,
                new UrlPaths(config.get(WebDavConfig.ROOT)),
                backend.access(),
                new StoredLocks(files, environment.clock()),
                environment.clock());
        ensureRoot(tree);
        Reads reads = new Reads(tree, new RangeResponses(RangeRules.STANDARD, environment.random()));
        PutRequests uploads = new PutRequests(tree, config.get(WebDavConfig.STORAGE));
        Directories directories = new Directories(tree);
        Transfers transfers = new Transfers(tree, uploads, environment.random());
        Properties properties = new Properties(tree);
        LockRequests locks = new LockRequests(tree, environment.random());
        DavHandler handler = new DavHandler(
                tree,
                new Logins(
                        backend.identities(),
                        server.access(),
                        config.get(WebDavConfig.HTTPS).isPresent(),
                        config.get(WebDavConfig.ACCEPTS_PLAIN_LOGINS),
                        config.get(WebDavConfig.PROXIES)),
                Map.ofEntries(
                        Map.entry("GET", reads::get),
                        Map.entry("HEAD", reads::get),
                        Map.entry("PUT", uploads::put),
                        Map.entry("MKCOL", directories::create),
                        Map.entry("DELETE", directories::delete),
                        Map.entry("COPY", transfers::copy),
                        Map.entry("MOVE", transfers::move),
                        Map.entry("PROPFIND", properties::find),
                        Map.entry("PROPPATCH", properties::change),
                        Map.entry("LOCK", locks::lock),
                        Map.entry("UNLOCK", locks::unlock)));
        Optional<Tls> tls = config.get(WebDavConfig.HTTPS).isEmpty()
                ? Optional.empty()
                : server.addComponent(CertificateRefresh.start(
                                config.get(WebDavConfig.HTTPS).get(),
                                "webdav",
                                server.environment().ticker()))
                        .server();
        server.withoutGrpc();
        server.http(
                Routes.builder().fallback(EventLoopHandler.blocking(handler)).build(),
                options -> options.withErrors(ErrorResponses.plainText()).withTls(tls));
        server.listen();
    }

    private static void ensureRoot(DavTree tree) throws IOException {
        EntryPath root = tree.urls().root();
        if (root.isRoot() || tree.files().find(root).isPresent()) return;
        tree.files().change(List.of(root), changes -> {
            if (changes.find(root).isEmpty())
                changes.put(
                        root,
                        NewEntries.of(Directories.MODE, tree.clock().instant()).build());
            return root;
        });
    }
}
