package dev.kelpfs.console;

import dev.kelpfs.console.provider.ProviderLogin;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Console configuration.
 *
 * @param identities identities from files and the environment; the rest are stored in the filer
 * @param masters master addresses, at least one
 * @param gateway S3 gateway endpoint used by the console; empty while none is known
 * @param publicGateway public S3 endpoint used in links; empty to use the console's host name
 * @param directory directory for chart history; empty to not persist it
 */
public record ConsoleConfig(
        ServerSettings server,
        Identities identities,
        List<ServerAddress> masters,
        Supplier<Optional<URI>> gateway,
        Optional<URI> publicGateway,
        Optional<Path> directory,
        Options options) {
    public ConsoleConfig {
        masters = List.copyOf(masters);
    }

    /**
     * Advanced options.
     *
     * @param urlPrefix path prefix that a proxy forwards without stripping, e.g. {@code /kelp}; empty for none
     * @param isReadOnly whether all changes are rejected
     * @param login administrator login, accepted in addition to access keys
     * @param providers identity providers that users can also log in with
     */
    public record Options(String urlPrefix, boolean isReadOnly, Optional<Login> login, List<ProviderLogin> providers) {
        public static final Options DEFAULT = new Options("", false, Optional.empty(), List.of());

        public Options {
            providers = List.copyOf(providers);
        }
    }

    /** A username and password. */
    public record Login(String user, String password) {
        /** Omits the password, to keep it out of logs. */
        @Override
        public String toString() {
            return user;
        }
    }
}
