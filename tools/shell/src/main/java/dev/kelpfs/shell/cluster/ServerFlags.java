package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.rpc.RpcChannels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;

/**
 * The flags that a server was started with.
 *
 * @param process the same for all servers of one process
 * @param command as in {@code server}; empty if another program has started it
 * @param flags without secrets, sorted by name
 * @param error why they are not known; empty if they are
 */
public record ServerFlags(
        String server, String process, String command, String version, List<ProcessFlags.Value> flags, String error) {
    private static final Duration LONGEST = Duration.ofSeconds(3);

    /** Waits for the answer, some seconds at most. */
    public static ServerFlags ask(RpcChannels channels, ServerAddress server) {
        try {
            ProcessFlags told = ProcessFlags.ask(channels.to(server), LONGEST);
            return new ServerFlags(server.http(), told.process(), told.command(), told.version(), told.values(), "");
        } catch (StatusRuntimeException failed) {
            return unknown(server, failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? "the server does not report its flags; it runs SeaweedFS or an older release" : GrpcStatusText.of(failed.getStatus()));
        } catch (IllegalArgumentException unreadable) {
            return unknown(server, String.valueOf(unreadable.getMessage()));
        }
    }

    private static ServerFlags unknown(ServerAddress server, String reason) {
        return new ServerFlags(server.http(), "", "", "", List.of(), reason);
    }
}
