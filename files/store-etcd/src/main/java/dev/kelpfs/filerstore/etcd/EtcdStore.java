package dev.kelpfs.filerstore.etcd;

import com.google.protobuf.ByteString;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.wire.etcd.DeleteRangeRequest;
import dev.kelpfs.wire.etcd.KeyValue;
import dev.kelpfs.wire.etcd.PutRequest;
import dev.kelpfs.wire.etcd.RangeRequest;
import dev.kelpfs.wire.etcd.RequestOp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Stores rows in etcd, applying changes as transactions. The filer removes expired entries itself. */
final class EtcdStore implements FilerStore {
    /** Maximum operations per transaction. etcd allows 128 by default, and fencing uses one. */
    private static final int MAX_TXN_OPS = 120;
    /**
     * Maximum payload per transaction, leaving headroom for protocol overhead under etcd's default request limit of 1.5
     * MiB.
     */
    private static final int MAX_TXN_BYTES = 1 << 20;

    private static final int MAX_REQUEST_BYTES = 5 << 18;

    private final EtcdConnections connections;
    private final EtcdKeys keys;
    private final EtcdTransactions transactions;

    private EtcdStore(EtcdConnections connections, EtcdKeys keys, EtcdTransactions transactions) {
        this.connections = connections;
        this.keys = keys;
        this.transactions = transactions;
    }

    /**
     * Opens the store.
     *
     * @throws IOException if etcd does not respond
     */
    static EtcdStore open(EtcdConnections connections, EtcdKeys keys) throws IOException {
        return new EtcdStore(connections, keys, EtcdTransactions.begin(connections, keys));
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        return connections.find(keys.row(directory, name)).map(ByteString::toByteArray);
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return connections.find(keys.value(key)).map(ByteString::toByteArray);
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(inclusive ? keys.row(directory, from) : keys.after(directory, from))
                .setRangeEnd(keys.end(directory))
                .setLimit(limit)
                .build();
        List<Row> rows = new ArrayList<>();
        for (KeyValue found : connections.call(etcd -> etcd.range(range)).getKvsList()) {
            rows.add(new Row(
                    keys.name(directory, found.getKey()), found.getValue().toByteArray()));
        }
        return rows;
    }

    @Override
    public boolean fencesDelayedWrites() {
        return true;
    }

    @Override
    public int maxAtomicChanges() {
        return MAX_TXN_OPS;
    }

    @Override
    public long maxAtomicBytes() {
        return MAX_TXN_BYTES;
    }

    @Override
    public boolean isInMemory() {
        return true;
    }

    @Override
    public void write(List<RowChange> changes) throws IOException {
        List<RequestOp> batch = new ArrayList<>();
        int bytes = 0;
        for (RowChange change : changes) {
            RequestOp step = step(change);
            boolean isFull = batch.size() == MAX_TXN_OPS || bytes + step.getSerializedSize() > MAX_REQUEST_BYTES;
            if (isFull && !batch.isEmpty()) {
                transactions.run(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(step);
            bytes += step.getSerializedSize();
        }
        if (!batch.isEmpty()) transactions.run(batch);
    }

    private RequestOp step(RowChange change) {
        return switch (change) {
            case RowChange.Put put -> put(keys.row(put.directory(), put.name()), put.value());
            case RowChange.Delete delete -> delete(keys.row(delete.directory(), delete.name()), ByteString.EMPTY);
            case RowChange.Clear clear -> delete(keys.row(clear.directory(), ""), keys.end(clear.directory()));
            case RowChange.PutValue put ->
                put.value().length == 0
                        ? delete(keys.value(put.key()), ByteString.EMPTY)
                        : put(keys.value(put.key()), put.value());
        };
    }

    private static RequestOp put(ByteString key, byte[] value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value)))
                .build();
    }

    private static RequestOp delete(ByteString key, ByteString end) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end))
                .build();
    }

    /** Does nothing, because etcd persists a change on a quorum before acknowledging it. */
    @Override
    public void sync() {}

    @Override
    public void close() {
        connections.close();
    }

    @Override
    public String toString() {
        return connections.toString();
    }
}
