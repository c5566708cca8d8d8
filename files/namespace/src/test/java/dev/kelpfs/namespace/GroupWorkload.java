package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.lock.NamedLocks.LockRejectedException;
import dev.kelpfs.testkit.Linearizability;
import dev.kelpfs.testkit.Linearizability.Call;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs random operations on a few paths of a {@link SimulatedGroup}, and records them with their sequential model. */
final class GroupWorkload {
    private static final Object DONE = "done";
    private static final Object REJECTED = "rejected";
    /** The model keeps the named lock as a node whose only chunk is the number of its owner. */
    private static final EntryPath LOCK = EntryPath.parse("/lock");

    @FunctionalInterface
    private interface Request {
        Object send() throws NamespaceException, LockRejectedException, IOException;
    }

    private final SimulatedGroup group;
    private final SplittableRandom random;
    private final boolean hasLinksInTrees;
    private final List<Supplier<Call<Map<EntryPath, TreeModel.Node>>>> history = new ArrayList<>();
    private int remaining;
    private long time;
    private long lastNumber;

    /**
     * Creates a workload.
     *
     * @param hasLinksInTrees whether recursive deletes meet hard links; they commit after each one, which the
     *     sequential model does not describe
     */
    GroupWorkload(SimulatedGroup group, boolean hasLinksInTrees) {
        this.group = group;
        this.random = group.random;
        this.hasLinksInTrees = hasLinksInTrees;
    }

    /** Runs operations under faults, then lets the group settle. */
    void run(int operations) throws IOException {
        remaining = operations;
        group.workload = this::step;
        group.isChaotic = true;
        while (remaining > 0) group.interleave();
        group.settle();
    }

    /** Checks the results of all operations, and the final tree, against the model. */
    Optional<String> violation() throws IOException {
        Map<EntryPath, TreeModel.Node> tree = new TreeMap<>();
        group.invariants.tree().forEach((path, entry) -> tree.put(path, StoreInvariants.node(entry)));
        group.members
                .getFirst()
                .locks
                .owner(LOCK.name())
                .ifPresent(owner -> tree.put(LOCK, holding(Long.parseLong(owner))));
        List<Call<Map<EntryPath, TreeModel.Node>>> calls = new ArrayList<>();
        history.forEach(call -> calls.add(call.get()));
        calls.add(new Call<>(
                "final tree " + tree,
                ++time,
                ++time,
                true,
                state -> Optional.of(state).filter(tree::equals)));
        return Linearizability.violation(Map.of(), calls);
    }

    private void step(SimulatedMember member) throws IOException {
        if (remaining == 0) return;
        remaining--;
        boolean isLinked = random.nextInt(3) == 0;
        EntryPath file = randomFile(isLinked);
        try {
            switch (random.nextInt(16)) {
                case 0, 1 -> create(member, file, true);
                case 2 -> create(member, file, false);
                case 3, 4, 5 -> append(member, file);
                case 6 -> rename(member, file, randomFile(isLinked));
                case 7, 8 -> rename(member, randomDirectory(), randomDirectory());
                case 9 -> delete(member, random.nextBoolean() ? file : randomDirectory(), random.nextInt(4) > 0);
                case 10, 11 -> link(member, randomFile(true), randomFile(true));
                case 12 -> lock(member);
                case 13 -> member.log.discardAbandonedUploads();
                default -> find(member, file);
            }
        } catch (MetadataUnavailableException | ConflictException e) {
            // Only registering and discarding uploads end here, and neither changes the tree.
        }
    }

    private EntryPath randomDirectory() {
        EntryPath top = EntryPath.parse("/d" + random.nextInt(2));
        return random.nextInt(3) == 0 ? top.child("d0") : top;
    }

    private EntryPath randomFile(boolean isLinked) {
        return isLinked && !hasLinksInTrees
                ? EntryPath.parse("/links/f" + random.nextInt(3))
                : randomDirectory().child("f" + random.nextInt(2));
    }

    private long upload(SimulatedMember member) throws IOException {
        long key = ++lastNumber;
        member.log.beginUploads(List.of(ChunkIds.of(chunk(key)).orElseThrow()));
        return key;
    }

    private void create(SimulatedMember member, EntryPath path, boolean isConditional) throws IOException {
        long key = upload(member);
        WriteOptions options = WriteOptions.DEFAULT.onlyIf(isConditional ? Precondition.ABSENT : Precondition.NONE);
        call(
                member,
                (isConditional ? "create " : "overwrite ") + key,
                List.of(path),
                () -> done(member.namespace.create(path, file(key), options)),
                model ->
                        outcome(!(isConditional && model.nodes.containsKey(path)) && model.create(path, holding(key))));
    }

    /** A read-modify-write operation whose result counts the file's chunks. */
    private void append(SimulatedMember member, EntryPath path) throws IOException {
        long key = upload(member);
        call(
                member,
                "append " + key,
                List.of(path),
                () -> member.namespace
                        .append(path, List.of(chunk(key)), WriteOptions.DEFAULT)
                        .entry()
                        .getChunksCount(),
                model -> {
                    TreeModel.Node old = model.nodes.get(path);
                    model.append(path, key);
                    TreeModel.Node longer = model.nodes.get(path);
                    // Chunks are unique, so equal files are hard links.
                    model.nodes.replaceAll((_, node) -> node.equals(old) ? longer : node);
                    return longer.data().size();
                });
    }

    private void rename(SimulatedMember member, EntryPath from, EntryPath to) throws IOException {
        call(
                member,
                "rename",
                List.of(from, to),
                () -> done(member.namespace.rename(from, to, Origin.LOCAL)),
                model -> outcome(model.rename(from, to)));
    }

    private void delete(SimulatedMember member, EntryPath path, boolean isRecursive) throws IOException {
        DeleteOptions options = isRecursive ? DeleteOptions.DEFAULT.recursively() : DeleteOptions.DEFAULT;
        call(
                member,
                isRecursive ? "delete recursively" : "delete",
                List.of(path),
                () -> member.namespace.delete(path, options).isPresent(),
                model -> {
                    boolean exists = model.nodes.containsKey(path);
                    return model.delete(path, isRecursive) ? exists : REJECTED;
                });
    }

    private void link(SimulatedMember member, EntryPath from, EntryPath to) throws IOException {
        ByteString newId = ByteString.copyFromUtf8("link" + ++lastNumber);
        Request request = () -> member.namespace.change(List.of(from, to), changes -> {
            Entry source = changes.find(from).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, from));
            Entry linked = source.toBuilder()
                    .setHardLinkId(source.getHardLinkId().isEmpty() ? newId : source.getHardLinkId())
                    .setHardLinkCounter(Math.max(1, source.getHardLinkCounter()) + 1)
                    .build();
            changes.create(from, linked, WriteOptions.DEFAULT);
            return done(changes.create(
                    to,
                    linked.toBuilder().setName(to.name()).build(),
                    WriteOptions.DEFAULT.onlyIf(Precondition.ABSENT)));
        });
        call(
                member,
                "link",
                List.of(from, to),
                request,
                model -> outcome(model.nodes.containsKey(from)
                        && !model.nodes.containsKey(to)
                        && model.create(to, model.nodes.get(from))));
    }

    /** Tries to acquire the lock, and releases it after the other members have had a turn. */
    private void lock(SimulatedMember member) throws IOException {
        long owner = ++lastNumber;
        String[] token = {""};
        call(
                member,
                "lock for " + owner,
                List.of(),
                () -> done(
                        token[0] = member.locks
                                .lock(LOCK.name(), Duration.ofHours(1), "" + owner, "")
                                .getRenewToken()),
                model -> outcome(model.nodes.putIfAbsent(LOCK, holding(owner)) == null));
        if (token[0].isEmpty()) return;
        group.interleave();
        Request unlock = () -> {
            member.locks.unlock(LOCK.name(), token[0]);
            return DONE;
        };
        call(
                member,
                "unlock for " + owner,
                List.of(),
                unlock,
                model -> outcome(model.nodes.remove(LOCK, holding(owner))));
    }

    private void find(SimulatedMember member, EntryPath path) throws IOException {
        call(
                member,
                "find " + path,
                List.of(),
                () -> member.namespace.find(path).map(StoreInvariants::node),
                model -> Optional.ofNullable(model.nodes.get(path)));
    }

    private void call(
            SimulatedMember member,
            String name,
            List<EntryPath> paths,
            Request request,
            Function<TreeModel, Object> model)
            throws IOException {
        long invoked = ++time;
        long[] returned = new long[1];
        member.changing = paths;
        member.onLateCommit = () -> returned[0] = ++time;
        Optional<Object> result = send(request);
        returned[0] = ++time;
        member.changing = List.of();
        member.onLateCommit = () -> {};
        String description = member.name + ": " + name + " " + paths + " -> " + result.orElse("unknown");
        history.add(() -> new Call<>(description, invoked, returned[0], result.isPresent(), state -> {
            TreeModel tree = new TreeModel();
            tree.nodes.putAll(state);
            Object expected = model.apply(tree);
            return result.orElse(expected).equals(expected) ? Optional.of(tree.nodes) : Optional.empty();
        }));
    }

    private static Optional<Object> send(Request request) throws IOException {
        try {
            return Optional.of(request.send());
        } catch (NamespaceException | LockRejectedException e) {
            return Optional.of(REJECTED);
        } catch (MetadataUnavailableException e) {
            return Optional.empty();
        }
    }

    private static Object done(Object unusedResponse) {
        return DONE;
    }

    private static Object outcome(boolean isAllowed) {
        return isAllowed ? DONE : REJECTED;
    }

    private static TreeModel.Node holding(long key) {
        return new TreeModel.Node(false, List.of(key));
    }

    static Entry file(long key) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644))
                .addChunks(chunk(key))
                .build();
    }

    static FileChunk chunk(long key) {
        return FileChunk.newBuilder()
                .setFid(FileId.newBuilder().setVolumeId(1).setFileKey(key))
                .setSize(1)
                .build();
    }
}
