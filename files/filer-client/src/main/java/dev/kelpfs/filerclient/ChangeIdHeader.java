package dev.kelpfs.filerclient;

import dev.kelpfs.wire.kelp.ChangeId;
import io.grpc.Metadata;
import io.grpc.protobuf.ProtoUtils;

/**
 * The gRPC header that carries a {@link ChangeId} for calls whose SeaweedFS message has no field for it. SeaweedFS filers
 * ignore it. Source: docs/protocol/filer.md, Change ids.
 */
public final class ChangeIdHeader {
    public static final Metadata.Key<ChangeId> KEY =
            Metadata.Key.of("kelp-change-id-bin", ProtoUtils.metadataMarshaller(ChangeId.getDefaultInstance()));

    private ChangeIdHeader() {}
}
