package dev.kelpfs.shell.s3;

import dev.kelpfs.admin.CommandException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses standard message broker URLs, such as {@code amqps://user:password@host:port/virtual-host}.
 *
 * <p>Source: https://www.rabbitmq.com/docs/uri-spec, https://docs.nats.io/using-nats/developer/connecting.
 */
final class BrokerUrl {
    /** The plaintext and TLS schemes of each broker type. */
    private static final Map<String, List<String>> SCHEMES =
            Map.of("nats", List.of("nats", "tls"), "amqp", List.of("amqp", "amqps"));

    private BrokerUrl() {}

    /**
     * Returns the settings encoded in a URL, keyed by name.
     *
     * @param kind the target type
     * @param text one or more comma-separated URLs, which may differ only in the host
     * @throws CommandException if a URL is invalid; the message omits the URL, which may contain a password
     */
    static Map<String, String> settings(String kind, String text) throws CommandException {
        List<String> schemes = SCHEMES.get(kind);
        if (schemes == null) throw new CommandException("-url does not apply to -kind=" + kind);
        List<String> hosts = new ArrayList<>();
        Map<String, String> common = Map.of();
        for (String item : text.split(",")) {
            URI url = parse(schemes, item.strip());
            Map<String, String> settings = login(kind, url.getRawUserInfo());
            if (url.getScheme().equals(schemes.getLast())) settings.put("tls_enabled", "true");
            String path = url.getRawPath().replaceFirst("^/", "");
            if (!path.isEmpty()) settings.put("virtual_host", decoded(path));
            if (!hosts.isEmpty() && !settings.equals(common)) {
                throw new CommandException("the URLs in -url may differ only in the host");
            }
            common = settings;
            hosts.add(url.getPort() < 0 ? url.getHost() : url.getHost() + ":" + url.getPort());
        }
        Map<String, String> all = new HashMap<>(common);
        all.put("hosts", String.join(",", hosts));
        return all;
    }

    private static URI parse(List<String> schemes, String text) throws CommandException {
        boolean hasPath = schemes.contains("amqp");
        try {
            URI url = new URI(text);
            boolean isPlain = url.getRawQuery() == null
                    && url.getRawFragment() == null
                    && (hasPath || url.getRawPath().length() < 2);
            if (url.getHost() != null && schemes.contains(url.getScheme()) && isPlain) return url;
        } catch (URISyntaxException e) {
            // Swallow the exception, because its message contains the full URL with any password; a generic error is
            // thrown below.
        }
        throw new CommandException("-url must have the form " + schemes.getFirst() + "://user:password@host:port"
                + (hasPath ? "/virtual-host" : "") + "; use " + schemes.getLast() + ":// for TLS");
    }

    /**
     * Parses the user info part of a URL.
     *
     * @param user either a username and password or a NATS token; null if the URL has no user info
     */
    private static Map<String, String> login(String kind, @Nullable String user) {
        Map<String, String> settings = new HashMap<>();
        if (user == null) return settings;
        int colon = user.indexOf(':');
        if (colon < 0) {
            settings.put(kind.equals("nats") ? "token" : "username", decoded(user));
        } else {
            settings.put("username", decoded(user.substring(0, colon)));
            settings.put("password", decoded(user.substring(colon + 1)));
        }
        return settings;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
