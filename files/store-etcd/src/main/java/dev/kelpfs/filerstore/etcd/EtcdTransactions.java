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
 * Makes changes in transactions, one at a time, and only while no other filer does. The key {@code kelp.writer} holds a random text of the
 * filer that writes, and the number of its latest transaction. Each transaction compares and replaces it. So a transaction can be sent
 * again if its response was lost, and has no effect if it arrives after later ones.
 */
final class EtcdTransactions {
    private static final int OWNER_BYTES = 16;

    private final EtcdConnections connections;
    private final ByteString key;
    private final ByteString owner;
    /** What the key holds if nobody else has written since; empty if it is missing. Never what another filer wrote after the beginning. */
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

    /** Takes the place of whoever wrote before. */
    static EtcdTransactions begin(EtcdConnections connections, EtcdKeys keys) throws IOException {
        ByteString key = keys.value("kelp.writer".getBytes(US_ASCII));
        return new EtcdTransactions(connections, key, connections.find(key));
    }

    /** @throws IOException if it failed; whether the changes were made is then unknown, but never only some of them */
    void run(List<RequestOp> changes) throws IOException {
        // The filer before may have written its last changes after this one connected.
        if (number == 0) last = connections.find(key);
        ByteString next = owner.concat(ByteString.copyFromUtf8(Long.toString(++number)));
        while (true) {
            TxnRequest request = TxnRequest.newBuilder().addCompare(isUnchanged())
                    .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key).setValue(next)))
                    .addAllSuccess(changes).build();
            if (connections.call(etcd -> etcd.txn(request)).getSucceeded()) {
                last = Optional.of(next);
                return;
            }
            Optional<ByteString> found = connections.find(key);
            // Not kept: the next transaction would match it, and overwrite what the other filer did.
            if (found.isEmpty() || !found.get().startsWith(owner)) {
                throw new IOException("fenced: another filer is now writing to the metadata store " + connections + "; stop one of the two");
            }
            last = found;
            // It was made, and its first answer was lost. Otherwise an earlier one was made that seemed to have failed.
            if (found.get().equals(next)) return;
        }
    }

    private Compare isUnchanged() {
        Compare.Builder compare = Compare.newBuilder().setResult(Compare.CompareResult.EQUAL).setKey(key);
        return last.isEmpty() ? compare.setTarget(Compare.CompareTarget.VERSION).setVersion(0).build()
                : compare.setTarget(Compare.CompareTarget.VALUE).setValue(last.get()).build();
    }
}
