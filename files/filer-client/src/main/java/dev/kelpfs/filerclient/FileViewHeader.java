package dev.kelpfs.filerclient;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

/**
 * The gRPC header with which a client asks for files as the rules of their buckets present them, instead of the stored entries. SeaweedFS filers ignore it.
 *
 * <p>Source: docs/protocol/filer.md, The file view.
 */
public final class FileViewHeader {
    public static final Metadata.Key<String> KEY = Metadata.Key.of("kelp-view", Metadata.ASCII_STRING_MARSHALLER);
    public static final String FILES = "files";

    private FileViewHeader() {}

    static Channel addTo(Channel channel) {
        Metadata header = new Metadata();
        header.put(KEY, FILES);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(header));
    }
}
