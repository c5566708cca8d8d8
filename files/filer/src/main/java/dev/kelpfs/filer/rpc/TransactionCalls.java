package dev.kelpfs.filer.rpc;

import static dev.kelpfs.filer.rpc.CallCompletion.require;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerError;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.ObjectMutation;
import dev.kelpfs.wire.filer.ObjectTransactionBatchRequest;
import dev.kelpfs.wire.filer.ObjectTransactionBatchResponse;
import dev.kelpfs.wire.filer.ObjectTransactionRequest;
import dev.kelpfs.wire.filer.ObjectTransactionResponse;
import dev.kelpfs.wire.filer.Recompute;
import io.grpc.StatusException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs several gateway mutations as one transaction. If a mutation is rejected, the preceding mutations are still
 * committed. Source: docs/protocol/filer.md, Object transactions.
 */
final class TransactionCalls {
    private final Namespace namespace;
    private final WriteConditions conditions;
    private final InstantSource clock;

    TransactionCalls(Namespace namespace, InstantSource clock) {
        this.namespace = namespace;
        this.conditions = new WriteConditions(clock);
        this.clock = clock;
    }

    ObjectTransactionBatchResponse runAll(ObjectTransactionBatchRequest request) throws IOException {
        ObjectTransactionBatchResponse.Builder response = ObjectTransactionBatchResponse.newBuilder();
        for (ObjectTransactionRequest each : request.getTransactionsList()) {
            try {
                response.addResponses(run(each));
            } catch (StatusException | EntryPathException | NamespaceException e) {
                response.addResponses(ObjectTransactionResponse.newBuilder().setError(String.valueOf(e.getMessage())));
            }
        }
        return response.build();
    }

    ObjectTransactionResponse run(ObjectTransactionRequest request)
            throws StatusException, NamespaceException, IOException {
        require(!request.getLockKey().isEmpty(), "lock_key");
        Precondition condition = conditions.of(request.getCondition());
        Origin origin = new Origin(request.getSignaturesList(), request.getIsFromOtherCluster());
        try {
            return namespace.changeObjects(List.of(), changes -> {
                if (request.getCondition().getClausesCount() > 0) {
                    String key = request.getConditionKey().isEmpty() ? request.getLockKey() : request.getConditionKey();
                    condition.check(changes.find(EntryPath.parse(key)));
                }
                for (int i = 0; i < request.getMutationsCount(); i++) {
                    try {
                        run(request.getMutations(i), changes, origin);
                    } catch (NamespaceException | EntryPathException e) {
                        return ObjectTransactionResponse.newBuilder()
                                .setError("mutation " + i + ": " + e.getMessage())
                                .build();
                    }
                }
                return ObjectTransactionResponse.getDefaultInstance();
            });
        } catch (NamespaceException e) {
            if (e.reason() != Reason.PRECONDITION_FAILED) throw e;
            return ObjectTransactionResponse.newBuilder()
                    .setError(e.getMessage())
                    .setErrorCode(FilerError.PRECONDITION_FAILED)
                    .build();
        }
    }

    private void run(ObjectMutation mutation, Changes changes, Origin origin) throws NamespaceException, IOException {
        String name = mutation.getEntry().getName().isEmpty()
                ? mutation.getName()
                : mutation.getEntry().getName();
        EntryPath path = EntryPath.parse(mutation.getDirectory()).child(name);
        WriteOptions options = WriteOptions.DEFAULT.from(origin);
        switch (mutation.getType()) {
            case PUT -> changes.create(path, mutation.getEntry(), options);
            case DELETE -> delete(path, mutation, changes, origin);
            case PATCH_EXTENDED -> {
                Optional<Entry> current = changes.find(path);
                if (current.isPresent()) changes.create(path, patched(current.get(), mutation), options);
            }
            case RECOMPUTE_LATEST -> {
                Optional<Entry> current = changes.find(path);
                if (current.isPresent()) recompute(path, current.get(), mutation.getRecompute(), changes, options);
            }
            case UNRECOGNIZED -> throw new NamespaceException(Reason.INVALID, "unknown mutation type");
        }
    }

    private static void delete(EntryPath path, ObjectMutation mutation, Changes changes, Origin origin)
            throws NamespaceException, IOException {
        changes.delete(
                path,
                new DeleteOptions(Precondition.NONE, mutation.getIsRecursive(), mutation.getIsDeleteData(), origin));
        if (!mutation.getRemoveEmptyParent()) return;
        try {
            changes.delete(path.parent(), DeleteOptions.DEFAULT.from(origin));
        } catch (NamespaceException e) {
            if (e.reason() != Reason.NOT_EMPTY) throw e;
        }
    }

    private Entry patched(Entry current, ObjectMutation patch) {
        Entry.Builder entry = current.toBuilder().putAllExtended(patch.getSetExtendedMap());
        patch.getDeleteExtendedList().forEach(entry::removeExtended);
        FuseAttributes.Builder attributes = entry.getAttributesBuilder();
        if (patch.getSetContent()) {
            entry.setContent(patch.getContent());
            if (!EntryMode.isDirectory(current))
                attributes.setFileSize(patch.getContent().size());
        }
        if (patch.getTouchMtime())
            attributes.setMtime(clock.instant().getEpochSecond()).setMtimeNs(0);
        return entry.build();
    }

    /**
     * Recomputes a pointer entry so that it refers to the first (or last) entry in a directory, such as the latest
     * version of an object.
     */
    private static void recompute(EntryPath path, Entry pointer, Recompute rule, Changes changes, WriteOptions options)
            throws NamespaceException, IOException {
        EntryPath directory = EntryPath.parse(rule.getScanDir());
        Entry[] found = new Entry[1];
        changes.list(directory, NameRange.ALL, entry -> {
            if (entry.getName().equals(rule.getExcludeName())) return true;
            found[0] = entry;
            return rule.getDescending();
        });
        Optional<Entry> latest = Optional.ofNullable(found[0]);
        Entry.Builder changed = pointer.toBuilder();
        for (Map.Entry<String, String> copy : rule.getCopyExtendedMap().entrySet()) {
            set(
                    changed,
                    copy.getKey(),
                    latest.map(entry -> entry.getExtendedMap().get(copy.getValue())));
        }
        set(changed, rule.getNameToKey(), latest.map(entry -> ByteString.copyFromUtf8(entry.getName())));
        set(changed, rule.getSizeToKey(), latest.map(entry -> decimal(EntryContent.size(entry))));
        set(
                changed,
                rule.getMtimeToKey(),
                latest.map(entry -> decimal(entry.getAttributes().getMtime())));
        changes.create(path, changed.build(), options);

        String before = pointer.getExtendedOrDefault(rule.getNameToKey(), ByteString.EMPTY)
                .toStringUtf8();
        boolean hasChanged =
                !before.isEmpty() && !before.equals(latest.map(Entry::getName).orElse(""));
        if (rule.getDemoteKey().isEmpty() || !hasChanged) return;
        EntryPath former = directory.child(before);
        Optional<Entry> demoted = changes.find(former);
        if (demoted.isPresent()) {
            changes.create(
                    former,
                    demoted.get().toBuilder()
                            .putExtended(rule.getDemoteKey(), rule.getDemoteValue())
                            .build(),
                    options);
        }
    }

    private static void set(Entry.Builder entry, String key, Optional<ByteString> value) {
        if (key.isEmpty()) return;
        if (value.isPresent()) entry.putExtended(key, value.get());
        else entry.removeExtended(key);
    }

    private static ByteString decimal(long number) {
        return ByteString.copyFromUtf8(Long.toString(number));
    }
}
