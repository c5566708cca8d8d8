package dev.kelpfs.filerstore.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import redis.clients.jedis.ClusterCommandArguments;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.UnifiedJedis;

/** The Redis data structure that holds a directory's names. */
enum NameSets {
    /** A sorted set whose members all have the same score, so that Redis orders them by byte value. */
    SORTED(Command.ZREM) {
        @Override
        CommandArguments add(byte[] set, byte[] name) {
            return new ClusterCommandArguments(Command.ZADD).key(set).add(0).add(name);
        }

        @Override
        List<byte[]> next(UnifiedJedis redis, byte[] set, byte[] from, boolean inclusive, int limit) {
            byte[] start = new byte[from.length + 1];
            start[0] = (byte) (inclusive ? '[' : '(');
            System.arraycopy(from, 0, start, 1, from.length);
            return redis.zrangeByLex(set, from.length == 0 ? FIRST : start, LAST, 0, limit);
        }
    },
    /** A plain set, as used by the older {@code [redis]} section. It is read in full for every page. */
    PLAIN(Command.SREM) {
        @Override
        CommandArguments add(byte[] set, byte[] name) {
            return new ClusterCommandArguments(Command.SADD).key(set).add(name);
        }

        @Override
        List<byte[]> next(UnifiedJedis redis, byte[] set, byte[] from, boolean inclusive, int limit) {
            int minComparison = inclusive ? 0 : 1;
            Stream<byte[]> names =
                    redis.smembers(set).stream().filter(name -> Arrays.compareUnsigned(name, from) >= minComparison);
            return names.sorted(Arrays::compareUnsigned).limit(limit).toList();
        }
    };

    private static final byte[] FIRST = "-".getBytes(US_ASCII);
    private static final byte[] LAST = "+".getBytes(US_ASCII);

    private final Command remove;

    NameSets(Command remove) {
        this.remove = remove;
    }

    Command remove() {
        return remove;
    }

    abstract CommandArguments add(byte[] set, byte[] name);

    /** Returns up to {@code limit} names starting at {@code from}, in byte order. */
    abstract List<byte[]> next(UnifiedJedis redis, byte[] set, byte[] from, boolean inclusive, int limit);
}
