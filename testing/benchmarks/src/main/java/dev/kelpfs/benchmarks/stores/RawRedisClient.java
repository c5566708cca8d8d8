package dev.kelpfs.benchmarks.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;

/** Raw Redis client that stores one value per path and one sorted set of names per directory. */
final class RawRedisClient implements RawDatabaseClient {
    private static final byte[] LAST = {'+'};

    private final Jedis redis;

    RawRedisClient(String address) {
        this.redis = new Jedis(HostAndPort.from(address));
    }

    @Override
    public void insert(EntryRow... rows) {
        // Pipeline MULTI/EXEC by hand to use a single round trip; the driver's transaction API waits for a response
        // before committing.
        try (Pipeline all = redis.pipelined()) {
            if (rows.length > 1) all.sendCommand(new CommandArguments(Command.MULTI));
            for (EntryRow row : rows) {
                all.set(path(row.directory(), row.name()), row.value());
                all.zadd(directoryKey(row.directory()), 0, row.name().getBytes(UTF_8));
            }
            if (rows.length > 1) all.sendCommand(new CommandArguments(Command.EXEC));
            all.sync();
        }
    }

    @Override
    public int find(String directory, String name) {
        return redis.get(path(directory, name)).length;
    }

    @Override
    public int list(String directory, String from, int limit) {
        List<byte[]> found = redis.zrangeByLex(directoryKey(directory), ("(" + from).getBytes(UTF_8), LAST, 0, limit);
        List<byte[]> paths = new ArrayList<>();
        for (byte[] name : found) paths.add(path(directory, new String(name, UTF_8)));
        return redis.mget(paths.toArray(byte[][]::new)).size();
    }

    private static byte[] path(String directory, String name) {
        return (directory + "/" + name).getBytes(UTF_8);
    }

    private static byte[] directoryKey(String directory) {
        return (directory + '\0').getBytes(UTF_8);
    }

    @Override
    public void close() {
        redis.close();
    }
}
