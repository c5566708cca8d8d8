package dev.kelpfs.filer.rpc;

import dev.kelpfs.rpc.UnaryStreams;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

/**
 * The {@code kelp_pb.EntriesStreams} gRPC service, which offers streaming variants of the mutations that mount clients
 * send most often. Must be closed before the gRPC server.
 *
 * <p>Source: docs/protocol/filer.md, Conditional changes.
 */
public final class EntryStreams implements BindableService, AutoCloseable {
    private final UnaryStreams streams = new UnaryStreams();
    private final EntriesService entries;

    public EntryStreams(EntriesService entries) {
        this.entries = entries;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder("kelp_pb.EntriesStreams")
                .addMethod(streams.serve(EntriesGrpc.getCreateMethod(), entries::create))
                .addMethod(streams.serve(EntriesGrpc.getModifyMethod(), entries::modify))
                .build();
    }

    @Override
    public void close() {
        streams.close();
    }
}
