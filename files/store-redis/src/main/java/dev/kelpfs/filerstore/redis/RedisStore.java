package dev.kelpfs.filerstore.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.GroupedReads;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.RowName;
import dev.kelpfs.filerstore.UnlistedDirectories;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.ClusterCommandArguments;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/** Stores rows in Redis. {@link RedisKeys} and {@link NameSets} describe the layout. */
final class RedisStore implements FilerStore {
    /** Maximum number of keys per transaction. Redis blocks all other clients while a transaction runs. */
    private static final int MAX_KEYS_PER_TRANSACTION = 20_000;
    /** Maximum number of concurrent read batches. Redis is single-threaded, so two requests in flight keep it busy. */
    private static final int MAX_CONCURRENT_READS = 2;

    private static final int MAX_KEYS_PER_READ = 64;
    /**
     * Lua script that removes an expired entry's name from its directory set, unless the entry has since been
     * rewritten.
     */
    private static final byte[] REMOVE_NAME_SCRIPT = """
            if redis.call('EXISTS', KEYS[1]) == 0 then return redis.call(ARGV[1], KEYS[2], ARGV[2]) end""".getBytes(US_ASCII);

    private final RedisConnections connections;
    private final RedisKeys keys;
    private final NameSets names;
    private final UnlistedDirectories unlisted;
    private final Optional<RedisTransactions> transactions;
    private final Optional<SlotFences> fences;
    private final GroupedReads<byte[]> reads =
            new GroupedReads<>(MAX_CONCURRENT_READS, MAX_KEYS_PER_READ, this::getAll);

    RedisStore(RedisConnections connections, RedisKeys keys, NameSets names, UnlistedDirectories unlisted) {
        this.connections = connections;
        this.keys = keys;
        this.names = names;
        this.unlisted = unlisted;
        this.fences = connections.isCluster() ? Optional.of(new SlotFences(keys)) : Optional.empty();
        // In Redis Cluster, the keys of one change are on several servers, and a transaction cannot span them.
        this.transactions =
                connections.isCluster() ? Optional.empty() : Optional.of(new RedisTransactions(connections, keys));
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        return get(keys.row(directory, name));
    }

    @Override
    public List<Optional<byte[]>> findAll(List<RowName> rows) throws IOException {
        // MGET cannot span Redis Cluster nodes.
        if (connections.isCluster()) return FilerStore.super.findAll(rows);
        return reads.readAll(
                rows.stream().map(row -> keys.row(row.directory(), row.name())).toList());
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return get(keys.of(key));
    }

    private Optional<byte[]> get(byte[] key) throws IOException {
        // Reads are not batched in Redis Cluster, because MGET cannot span nodes.
        return connections.isCluster() ? getAll(List.of(key)).getFirst() : reads.read(key);
    }

    private List<Optional<byte[]>> getAll(List<byte[]> keys) throws IOException {
        if (keys.size() == 1)
            return connections.withRetries(
                    () -> List.of(Optional.ofNullable(connections.commands().get(keys.getFirst()))));
        return connections.withRetries(() -> connections.commands().mget(keys.toArray(byte[][]::new))).stream()
                .map(Optional::ofNullable)
                .toList();
    }

    @Override
    public void requireListableTree(String directory) throws IOException {
        unlisted.requireListableTree(directory);
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        unlisted.requireListable(directory);
        List<Row> rows = new ArrayList<>();
        byte[] set = keys.names(directory);
        byte[] next = from.getBytes(UTF_8);
        boolean included = inclusive;
        while (rows.size() < limit) {
            int remaining = limit - rows.size();
            byte[] start = next;
            boolean includesStart = included;
            List<byte[]> found = connections.withRetries(
                    () -> names.next(connections.commands(), set, start, includesStart, remaining));
            addRows(directory, found, rows);
            if (found.size() < remaining) break;
            next = found.getLast();
            included = false;
        }
        return rows;
    }

    private void addRows(String directory, List<byte[]> found, List<Row> rows) throws IOException {
        if (found.isEmpty()) return;
        List<String> texts = found.stream().map(name -> new String(name, UTF_8)).toList();
        List<byte[]> values = connections.isCluster()
                ? valuesInCluster(directory, texts)
                : connections.withRetries(() -> connections
                        .commands()
                        .mget(texts.stream()
                                .map(name -> keys.row(directory, name))
                                .toArray(byte[][]::new)));
        for (int i = 0; i < values.size(); i++) {
            byte[] value = values.get(i);
            if (value != null) rows.add(new Row(texts.get(i), value));
            else removeExpiredName(directory, texts.get(i), found.get(i));
        }
    }

    /** Reads values with one GET per key, because MGET cannot span Redis Cluster nodes. */
    private List<byte[]> valuesInCluster(String directory, List<String> names) throws IOException {
        List<CommandArguments> commands = new ArrayList<>();
        for (String name : names) commands.add(new ClusterCommandArguments(Command.GET).key(keys.row(directory, name)));
        return inCluster(commands).stream().map(value -> (byte[]) value).toList();
    }

    /**
     * Runs idempotent commands, each on the server that owns its key.
     *
     * @return their replies
     */
    private List<Object> inCluster(List<CommandArguments> commands) throws IOException {
        return connections.withRetries(() -> {
            try {
                return pipelined(commands);
            } catch (RuntimeException e) {
                // Fall back to individual commands: the pipeline does not follow redirects for migrating keys, and can
                // throw any exception when a connection is lost.
                return commands.stream()
                        .map(command -> connections.commands().executeCommand(command))
                        .toList();
            }
        });
    }

    private List<Object> pipelined(List<CommandArguments> commands) {
        List<Response<Object>> replies = new ArrayList<>();
        try (AbstractPipeline pipeline = connections.commands().pipelined()) {
            for (CommandArguments command : commands) replies.add(pipeline.sendCommand(command));
            pipeline.sync();
        }
        return replies.stream().map(Response::get).toList();
    }

    /**
     * Removes an expired row's name from its directory set. Skipped in Redis Cluster, where the two keys are on
     * different nodes; the name then remains until it is rewritten or deleted.
     */
    private void removeExpiredName(String directory, String name, byte[] member) throws IOException {
        if (connections.isCluster()) return;
        List<byte[]> scriptKeys = List.of(keys.row(directory, name), keys.names(directory));
        List<byte[]> arguments = List.of(names.remove().getRaw(), member);
        connections.withRetries(
                () -> Optional.ofNullable(connections.commands().eval(REMOVE_NAME_SCRIPT, scriptKeys, arguments)));
    }

    @Override
    public boolean fencesDelayedWrites() {
        return true;
    }

    @Override
    public int maxAtomicChanges() {
        return transactions.isPresent() ? MAX_KEYS_PER_TRANSACTION : 1;
    }

    @Override
    public boolean isInMemory() {
        return true;
    }

    /** Needs the token only in Redis Cluster; {@link RedisTransactions} has a separate fence. */
    @Override
    public void write(List<RowChange> changes, long token) throws IOException {
        if (fences.isEmpty()) {
            write(changes);
            return;
        }
        List<CommandArguments> commands = new ArrayList<>();
        for (RowChange change : changes) add(change, commands);
        inCluster(commands.stream()
                .map(command -> fences.get().fenced(command, token))
                .toList());
    }

    @Override
    public void write(List<RowChange> changes) throws IOException {
        List<CommandArguments> commands = new ArrayList<>();
        for (RowChange change : changes) add(change, commands);
        if (transactions.isPresent()) {
            // Let changes that write no entries bypass maxmemory. Every delete also writes internal records, so a full
            // server would otherwise reject the deletes that free space.
            boolean allowOom = changes.stream()
                    .noneMatch(change -> change instanceof RowChange.Put put
                            && put.directory().startsWith("/"));
            for (int from = 0; from < commands.size(); from += MAX_KEYS_PER_TRANSACTION * 2) {
                transactions
                        .get()
                        .run(
                                commands.subList(from, Math.min(commands.size(), from + MAX_KEYS_PER_TRANSACTION * 2)),
                                allowOom);
            }
            return;
        }
        inCluster(commands);
    }

    /**
     * Adds the commands for a change. They carry their key slots, which Redis Cluster needs and other deployments
     * ignore.
     */
    private void add(RowChange change, List<CommandArguments> commands) throws IOException {
        switch (change) {
            case RowChange.Put put -> {
                CommandArguments set = new ClusterCommandArguments(Command.SET)
                        .key(keys.row(put.directory(), put.name()))
                        .add(put.value());
                commands.add(put.secondsToLive() == 0 ? set : set.add("EX").add(put.secondsToLive()));
                if (!unlisted.contains(put.directory())) {
                    commands.add(
                            names.add(keys.names(put.directory()), put.name().getBytes(UTF_8)));
                }
            }
            case RowChange.Delete delete -> {
                commands.add(new ClusterCommandArguments(Command.DEL).key(keys.row(delete.directory(), delete.name())));
                commands.add(new ClusterCommandArguments(names.remove())
                        .key(keys.names(delete.directory()))
                        .add(delete.name().getBytes(UTF_8)));
            }
            case RowChange.Clear clear -> {
                byte[] set = keys.names(clear.directory());
                List<byte[]> members = connections.withRetries(
                        () -> names.next(connections.commands(), set, new byte[0], false, Integer.MAX_VALUE));
                for (byte[] name : members) {
                    commands.add(new ClusterCommandArguments(Command.DEL)
                            .key(keys.row(clear.directory(), new String(name, UTF_8))));
                }
                commands.add(new ClusterCommandArguments(Command.UNLINK).key(set));
            }
            case RowChange.PutValue put -> {
                byte[] key = keys.of(put.key());
                commands.add(
                        put.value().length == 0
                                ? new ClusterCommandArguments(Command.DEL).key(key)
                                : new ClusterCommandArguments(Command.SET)
                                        .key(key)
                                        .add(put.value()));
            }
        }
    }

    @Override
    public Optional<String> durabilityProblem() {
        return connections.durabilityProblem();
    }

    /**
     * Does nothing. Redis syncs to disk according to its own {@code appendfsync} setting, which clients cannot
     * override.
     */
    @Override
    public void sync() {}

    @Override
    public void close() throws IOException {
        try {
            transactions.ifPresent(RedisTransactions::close);
            connections.close();
        } catch (JedisException e) {
            throw connections.failure(e);
        }
    }

    @Override
    public String toString() {
        return connections.toString();
    }
}
