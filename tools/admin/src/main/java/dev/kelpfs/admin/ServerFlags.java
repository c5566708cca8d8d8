package dev.kelpfs.admin;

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
 * @param process process id, shared by all servers in one process
 * @param command the subcommand, e.g. {@code server}; empty if the server is embedded in another application
 * @param flags sorted by name, with secrets redacted
 * @param error why the flags could not be fetched; empty on success
 */
public record ServerFlags(
        String server, String process, String command, String version, List<ProcessFlags.Value> flags, String error) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Fetches a server's flags, waiting at most a few seconds. */
    public static ServerFlags fetch(RpcChannels channels, ServerAddress server) {
        try {
            ProcessFlags reported = ProcessFlags.fetch(channels.to(server), TIMEOUT);
            return new ServerFlags(
                    server.http(), reported.process(), reported.command(), reported.version(), reported.values(), "");
        } catch (StatusRuntimeException e) {
            return unknown(
                    server,
                    e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                            ? "the server does not report its flags; it runs SeaweedFS or an older release"
                            : GrpcStatusText.of(e.getStatus()));
        } catch (IllegalArgumentException e) {
            return unknown(server, String.valueOf(e.getMessage()));
        }
    }

    private static ServerFlags unknown(ServerAddress server, String reason) {
        return new ServerFlags(server.http(), "", "", "", List.of(), reason);
    }
}
