package dev.kelpfs.admin;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import dev.kelpfs.wire.kelp.KnownNames;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The filer that an administrator works with. It is resolved on first use, so that a cluster without one can be administered. Thread-safe.
 */
public final class CurrentFiler implements AutoCloseable {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);
    private static final String ALL_GROUPS = "*";

    private final Optional<ServerAddress> given;
    private final MasterRpc masters;
    private final String group;
    private final ClientTls tls;

    private @Nullable FilerClient client;
    private @Nullable ServerAddress address;

    /**
     * Creates an instance.
     *
     * @param given the filer to use; if empty, one is discovered through the masters
     * @param group the filer group to search during discovery
     */
    public CurrentFiler(Optional<ServerAddress> given, MasterRpc masters, String group, ClientTls tls) {
        this.given = given;
        this.masters = masters;
        this.group = group;
        this.tls = tls;
    }

    /**
     * Returns the filer client, which is closed with this object.
     *
     * @throws ServerCallException if no filer is known or it does not respond
     */
    public synchronized FilerClient client() throws ServerCallException {
        if (client == null) {
            requireResponsive(address());
            client = connect(address());
        }
        return client;
    }

    /** Connects to another filer. The caller must close the client. */
    public FilerClient connect(ServerAddress filer) {
        return FilerClient.connect(
                FilerClientOptions.of(filer).withRetryTimeout(RETRY_TIMEOUT).withTls(tls));
    }

    /**
     * Returns the connected filers that do not share this filer's metadata store: filers in other groups, and filers in
     * this group whose store may be behind or ahead.
     *
     * @param knownStores the result of {@link MasterRpc#filers}; if it is empty, the masters are queried for the
     *     connected filers
     */
    public List<ServerAddress> others(List<KnownNames> knownStores) throws ServerCallException {
        GetFilerConfigurationResponse configuration = configuration(address());
        if (!knownStores.isEmpty()) {
            // SeaweedFS filers do not report a store id. They replicate metadata among themselves within a group, but a
            // Kelp filer may not have their metadata.
            boolean isKelp =
                    knownStores.stream().anyMatch(names -> names.getFiler().getStore() == configuration.getSignature());
            return knownStores.stream()
                    .filter(KnownNames::getServed)
                    .map(KnownNames::getFiler)
                    .filter(filer -> filer.getStore() == 0
                            ? isKelp || !filer.getGroup().equals(configuration.getFilerGroup())
                            : filer.getStore() != configuration.getSignature())
                    .map(filer -> ServerAddress.parse(filer.getAddress()))
                    .toList();
        }
        List<ServerAddress> sameGroup = ofGroup(configuration.getFilerGroup());
        return ofGroup(ALL_GROUPS).stream()
                .filter(filer -> sameGroup.stream().noneMatch(filer::isSameServer))
                .toList();
    }

    private List<ServerAddress> ofGroup(String groupName) throws ServerCallException {
        return Members.addresses(masters, "filer", groupName);
    }

    private GetFilerConfigurationResponse configuration(ServerAddress filer) throws ServerCallException {
        return masters.servers()
                .filer(
                        "configuration request",
                        filer,
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
    }

    /**
     * Fails fast if the filer is unresponsive. The filer client would wait a full minute, because its timeout must
     * allow for slow requests.
     */
    private void requireResponsive(ServerAddress filer) throws ServerCallException {
        try {
            configuration(filer);
        } catch (ServerCallException e) {
            // A filer that is still starting refuses connections; the client retries for a while.
            if (e.code() != Status.Code.UNAVAILABLE) throw e;
        }
    }

    /** Returns the filer's address. */
    public synchronized ServerAddress address() throws ServerCallException {
        if (address == null) address = given.isPresent() ? given.get() : discover();
        return address;
    }

    private ServerAddress discover() throws ServerCallException {
        return ofGroup(group).stream()
                .findFirst()
                .orElseThrow(() -> new ServerCallException(
                        "no filer" + (group.isEmpty() ? "" : " in group " + group)
                                + " is registered with the masters; start one (weed filer), or specify it with weed"
                                + " shell -filer=host:port"
                                + (group.isEmpty() ? ", or its group with -filerGroup" : ""),
                        Status.Code.NOT_FOUND,
                        null));
    }

    @Override
    public synchronized void close() {
        if (client != null) client.close();
    }
}
