package dev.kelpfs.filerstore.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.etcd.Compare;
import dev.kelpfs.wire.etcd.PutRequest;
import dev.kelpfs.wire.etcd.RequestOp;
import dev.kelpfs.wire.etcd.TxnRequest;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Applies changes as serialized transactions, fenced against other filers. The key {@code kelp.writer} holds the
 * writing filer's random id and the number of its latest transaction, and every transaction compares and swaps it. A
 * transaction can therefore be retried if its response is lost, and has no effect if it arrives after later ones.
 */
final class EtcdTransactions {
    private static final int OWNER_BYTES = 16;

    private final EtcdConnections connections;
    private final ByteString key;
    private final ByteString owner;
    /**
     * The expected value of the fencing key, or empty if the key is absent. Never set to a value that another filer
     * wrote after this filer's first transaction.
     */
    private Optional<ByteString> last;

    private long number;

    private EtcdTransactions(EtcdConnections connections, ByteString key, Optional<ByteString> last) {
        byte[] random = new byte[OWNER_BYTES];
        new SecureRandom().nextBytes(random);
        this.connections = connections;
        this.key = key;
        this.owner = ByteString.copyFromUtf8(HexFormat.of().formatHex(random) + " ");
        this.last = last;
    }

    /** Takes over from the previous writer. */
    static EtcdTransactions begin(EtcdConnections connections, EtcdKeys keys) throws IOException {
        ByteString key = keys.value("kelp.writer".getBytes(US_ASCII));
        return new EtcdTransactions(connections, key, connections.find(key));
    }

    /**
     * Runs a transaction.
     *
     * @throws IOException on failure; the outcome is then unknown, but the changes are never partially applied
     */
    void run(List<RequestOp> changes) throws IOException {
        // Reread the fencing key, because the previous filer may have written more changes since we connected.
        if (number == 0) last = connections.find(key);
        ByteString next = owner.concat(ByteString.copyFromUtf8(Long.toString(++number)));
        while (true) {
            TxnRequest request = TxnRequest.newBuilder()
                    .addCompare(isUnchanged())
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(next)))
                    .addAllSuccess(changes)
                    .build();
            if (connections.call(etcd -> etcd.txn(request)).getSucceeded()) {
                last = Optional.of(next);
                return;
            }
            Optional<ByteString> found = connections.find(key);
            // Do not remember this value, or the next transaction would match it and overwrite the other filer's
            // changes.
            if (found.isEmpty() || !found.get().startsWith(owner)) {
                throw new IOException("fenced: another filer is now writing to the metadata store " + connections
                        + "; stop one of the two filers");
            }
            last = found;
            // If the key holds this transaction's number, it succeeded and the response was lost. Otherwise an earlier
            // transaction that appeared to fail was applied, so retry.
            if (found.get().equals(next)) return;
        }
    }

    private Compare isUnchanged() {
        Compare.Builder compare =
                Compare.newBuilder().setResult(Compare.CompareResult.EQUAL).setKey(key);
        return last.isEmpty()
                ? compare.setTarget(Compare.CompareTarget.VERSION).setVersion(0).build()
                : compare.setTarget(Compare.CompareTarget.VALUE)
                        .setValue(last.get())
                        .build();
    }
}
