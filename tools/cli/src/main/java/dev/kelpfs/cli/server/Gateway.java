package dev.kelpfs.cli.server;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.identity.stored.FileGateway;
import java.util.List;
import java.util.function.Function;

/**
 * A gateway whose settings are validated, but whose filer is not chosen yet.
 *
 * @param kind the gateway's name in messages
 * @param local starts it on the filer in this process
 * @param remote starts it on the filers at the given addresses
 */
record Gateway(String kind, String role, ServerFactory local, Function<List<ServerAddress>, ServerFactory> remote) {
    /** The filers of a standalone gateway. */
    static final Flag FILER = Flag.text(
            "filer",
            "localhost:8888",
            "filers that share a namespace, such as a:8888,b:8888; the first to respond is used");

    Gateway(String role, FileGateway gateway) {
        this(
                gateway.kind(),
                role,
                context -> gateway.start(context.files(), context.environment()),
                filers -> context -> gateway.start(filers, context.environment()));
    }

    /** Returns the gateway for the in-process filer, which must be started first. */
    Component beside(StandbyFiler filer) {
        return filer.gateway(new Component(kind, role, local), this::connectedTo);
    }

    Component connectedTo(List<ServerAddress> filers) {
        return new Component(kind, role, remote.apply(filers));
    }

    /** Returns the gateway as the only server of a process, connected to the filers in {@link #FILER}. */
    List<Component> standalone(ServerSetup setup) {
        return List.of(connectedTo(setup.requiredAddresses(FILER.name(), "filer")));
    }
}
