package dev.kelpfs.cli.client;

import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.function.UnaryOperator;

/**
 * The URL of a path on a filer, such as {@code http://localhost:8888/pictures/}. A gRPC port other than the HTTP port
 * plus 10000 is appended after a dot: {@code localhost:8888.19000}.
 *
 * @param path the absolute, decoded path, with any trailing slash preserved
 */
record FilerUrl(ServerAddress filer, String path) {
    private static final int DEFAULT_PORT = 8888;

    /**
     * Parses a filer URL.
     *
     * @throws InvalidArgumentsException if the URL is invalid
     */
    static FilerUrl parse(String text) throws InvalidArgumentsException {
        try {
            URI uri = new URI(text);
            boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            String authority = uri.getRawAuthority();
            if (!isHttp || authority == null || uri.getRawQuery() != null) throw invalid(text);
            boolean hasPort = authority.indexOf(':', authority.indexOf(']') + 1) >= 0;
            ServerAddress filer = ServerAddress.parse(hasPort ? authority : authority + ":" + DEFAULT_PORT);
            return new FilerUrl(filer, uri.getPath().isEmpty() ? "/" : uri.getPath());
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw invalid(text);
        }
    }

    private static InvalidArgumentsException invalid(String text) {
        return new InvalidArgumentsException(
                "expected a filer URL such as http://localhost:8888/pictures/, got \"" + text + "\"");
    }

    /**
     * Connects to the filer.
     *
     * @param options customizes the client options
     */
    FilerClient connect(ToolRun tool, UnaryOperator<FilerClientOptions> options) throws IOException {
        return FilerAccess.connect(tool, options.apply(FilerClientOptions.of(filer)));
    }
}
