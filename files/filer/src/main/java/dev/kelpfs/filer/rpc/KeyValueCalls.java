package dev.kelpfs.filer.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.KvGetRequest;
import dev.kelpfs.wire.filer.KvGetResponse;
import dev.kelpfs.wire.filer.KvPutRequest;
import dev.kelpfs.wire.filer.KvPutResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.Optional;

/** A key-value store for clients. Source: docs/protocol/filer.md, Key-value pairs. */
final class KeyValueCalls {

    private final EntryStore store;
    private final ChangeLog log;

    KeyValueCalls(EntryStore store, ChangeLog log) {
        this.store = store;
        this.log = log;
    }

    KvGetResponse get(KvGetRequest request) throws StatusException {
        CallCompletion.require(!request.getKey().isEmpty(), "key");
        KvGetResponse.Builder response = KvGetResponse.newBuilder();
        try {
            log.awaitCurrent();
            store.value(request.getKey()).ifPresent(response::setValue);
        } catch (IOException e) {
            response.setError(CallCompletion.inBand(e));
        }
        return response.build();
    }

    /** Stores a value. An empty value removes the key. */
    KvPutResponse put(KvPutRequest request) throws StatusException {
        CallCompletion.require(!request.getKey().isEmpty(), "key");
        if (ChangeLog.isReservedKey(request.getKey())) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("filer.store.id and keys starting with \"kelp.\" are reserved for the filer")
                    .asException();
        }
        StoreTransaction change = log.begin();
        change.putValue(request.getKey(), request.getValue());
        try {
            if (isLink(request.getKey())) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("this key is a file's hard_link_id and can only be modified through its paths;"
                                + " nothing was changed")
                        .asException();
            }
            log.commit(change);
            return KvPutResponse.getDefaultInstance();
        } catch (IOException e) {
            return KvPutResponse.newBuilder().setError(CallCompletion.inBand(e)).build();
        }
    }

    /**
     * Returns whether the key holds the shared state of a hard link. Writing such a key through KvPut would bypass the
     * path rules.
     */
    private boolean isLink(ByteString key) throws IOException {
        Optional<ByteString> value = store.value(key);
        try {
            return value.isPresent()
                    && Entry.parseFrom(value.get()).getHardLinkId().equals(key);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
