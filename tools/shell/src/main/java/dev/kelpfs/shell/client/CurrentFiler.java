package dev.kelpfs.shell.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The filer that the shell uses, and its current directory. It is looked up at the first use, so that the shell works
 * without a filer. Not thread-safe.
 */
public final class CurrentFiler implements AutoCloseable {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);
    private static final String EVERY_GROUP = "*";

    private final Optional<ServerAddress> given;
    private final MasterRpc masters;
    private final String group;
    private final ClientTls tls;
    private final dev.kelpfs.shell.client.FilerRpc filers;
    private String directory = "/";
    private @Nullable FilerClient client;
    private @Nullable ServerAddress address;

    /**
     * @param given the filer to use; if empty, the masters are asked for one
     * @param group of filers, when the masters are asked
     * @param filers sends the first request, which shows whether the filer answers at all
     */
    public CurrentFiler(
            Optional<ServerAddress> given, MasterRpc masters, String group, ClientTls tls, dev.kelpfs.shell.client.FilerRpc filers) {
        this.given = given;
        this.masters = masters;
        this.group = group;
        this.tls = tls;
        this.filers = filers;
    }

    /** The client of the filer. Closed with the shell. @throws ServerCallException if no filer is known, or it does not answer */
    public FilerClient client() throws ServerCallException {
        if (client == null) {
            requireNotSilent(address());
            client = connect(address());
        }
        return client;
    }

    /** A client of another filer, for the caller to close. */
    public FilerClient connect(ServerAddress filer) {
        return FilerClient.connect(FilerClientOptions.of(filer).withRetryTimeout(RETRY_TIMEOUT).withTls(tls));
    }

    /**
     * The connected filers of the same cluster that have names of their own: of other groups, and those of this group that may lack its
     * latest changes or have newer ones.
     *
     * @param remembered what {@link MasterRpc#filers} returned; masters that remember none are asked who is connected
     */
    public List<ServerAddress> others(List<KnownNames> remembered) throws ServerCallException {
        GetFilerConfigurationResponse own = filers.ask("configuration request", address(), MasterRpc.SHORT,
                stub -> stub.getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
        if (!remembered.isEmpty()) {
            // Those of SeaweedFS do not tell their stores. They follow each other in a group, and no filer of Kelp need have their names.
            boolean isKelp = remembered.stream().anyMatch(names -> names.getFiler().getStore() == own.getSignature());
            return remembered.stream().filter(KnownNames::getServed).map(KnownNames::getFiler)
                    .filter(filer -> filer.getStore() == 0
                            ? isKelp || !filer.getGroup().equals(own.getFilerGroup()) : filer.getStore() != own.getSignature())
                    .map(filer -> ServerAddress.parse(filer.getAddress())).toList();
        }
        List<ServerAddress> same = ofGroup(own.getFilerGroup());
        return ofGroup(EVERY_GROUP).stream().filter(filer -> same.stream().noneMatch(filer::isSameServer)).toList();
    }

    private List<ServerAddress> ofGroup(String wanted) throws ServerCallException {
        ListClusterNodesRequest request = ListClusterNodesRequest.newBuilder().setClientType("filer").setFilerGroup(wanted).build();
        return masters.ask("listing filers", MasterRpc.SHORT, stub -> stub.listClusterNodes(request)).getClusterNodesList().stream()
                .map(node -> ServerAddress.parse(node.getAddress())).toList();
    }

    /** The client would wait for a minute, as some requests take long. */
    private void requireNotSilent(ServerAddress filer) throws ServerCallException {
        try {
            filers.ask("configuration request", filer, MasterRpc.SHORT,
                    stub -> stub.getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
        } catch (ServerCallException failed) {
            // One that is starting refuses connections. The client tries again for a while.
            if (failed.code() != Status.Code.UNAVAILABLE) throw failed;
        }
    }

    /** The address of the filer. */
    public ServerAddress address() throws ServerCallException {
        if (address == null) address = given.isPresent() ? given.get() : known();
        return address;
    }

    private ServerAddress known() throws ServerCallException {
        return ofGroup(group).stream().findFirst()
                .orElseThrow(() -> new ServerCallException(
                        "no filer" + (group.isEmpty() ? "" : " in group " + group) + " is registered with the masters; start one (weed filer), or specify it with weed" + " shell -filer=host:port" + (group.isEmpty() ? ", or its group with -filerGroup" : ""),
                        Status.Code.NOT_FOUND, null));
    }

    /** The current directory, without a slash at the end. */
    public String directory() {
        return directory;
    }

    public void changeDirectory(String path) {
        directory = path;
    }

    /** The absolute form of a path that may be relative to the current directory. */
    public String resolve(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : (path.startsWith("/") ? path : directory + "/" + path).split("/")) {
            if (part.equals("..")) parts.pollLast();
            else if (!part.isEmpty() && !part.equals(".")) parts.addLast(part);
        }
        return "/" + String.join("/", List.copyOf(parts));
    }

    @Override
    public void close() {
        if (client != null) client.close();
    }
}
