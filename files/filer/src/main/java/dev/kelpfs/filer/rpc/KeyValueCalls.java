package dev.kelpfs.filer.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.namespace.ChangeReceipts;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.KvGetRequest;
import dev.kelpfs.wire.filer.KvGetResponse;
import dev.kelpfs.wire.filer.KvPutRequest;
import dev.kelpfs.wire.filer.KvPutResponse;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.EntryOutcome;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.Optional;

/** A key-value store for clients. Source: docs/protocol/filer.md, Key-value pairs. */
final class KeyValueCalls {

    private final EntryStore store;
    private final ChangeLog log;
    private final ChangeReceipts receipts;

    KeyValueCalls(EntryStore store, ChangeLog log, ChangeReceipts receipts) {
        this.receipts = receipts;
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
    KvPutResponse put(KvPutRequest request) throws StatusException, IOException {
        CallCompletion.require(!request.getKey().isEmpty(), "key");
        if (ChangeLog.isReservedKey(request.getKey())) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("filer.store.id and keys starting with \"kelp.\" are reserved for the filer")
                    .asException();
        }
        ChangeId id = CallDetails.changeId();
        try {
            if (isLink(request.getKey())) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("this key is a file's hard_link_id and can only be modified through its paths;"
                                + " nothing was changed")
                        .asException();
            }
            commit(request, id);
            return KvPutResponse.getDefaultInstance();
        } catch (IOException e) {
            if (e instanceof MetadataUnavailableException && ChangeReceipts.isValid(id)) throw e;
            return KvPutResponse.newBuilder().setError(CallCompletion.inBand(e)).build();
        }
    }

    private void commit(KvPutRequest request, ChangeId id) throws IOException {
        log.awaitCurrent();
        StoreTransaction change = log.begin();
        change.putValue(request.getKey(), request.getValue());
        try {
            if (ChangeReceipts.isValid(id)) receipts.commit(change, id, Optional.of(EntryOutcome.getDefaultInstance()));
            else log.commit(change);
        } catch (ConflictException e) {
            throw new MetadataUnavailableException("the change was aborted");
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
