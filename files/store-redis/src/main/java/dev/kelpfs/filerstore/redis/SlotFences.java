package dev.kelpfs.filerstore.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Iterator;
import redis.clients.jedis.ClusterCommandArguments;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * Fences writes to Redis Cluster, where no transaction can span the keys of a change. Every hash slot has a key
 * {@code kelp.fence.{N}} with the highest fencing token that has written to the slot, and a script rejects commands with a
 * lower one. N is the lowest number that hashes to the slot. Thread-safe.
 */
final class SlotFences {
    private static final int SLOTS = 16_384;

    /**
     * KEYS holds the command's key and the fence, ARGV the token and the command. The command runs first, because a full
     * server rejects a script whose first write needs memory, and deletes must still work.
     */
    private static final byte[] SCRIPT = """
            local highest = tonumber(redis.call('GET', KEYS[2]) or 0)
            if highest > tonumber(ARGV[1]) then
              return redis.error_reply('ERR fenced: another filer is now writing to this database')
            end
            redis.call(ARGV[2], KEYS[1], unpack(ARGV, 3))
            redis.call('SET', KEYS[2], ARGV[1])
            return 1""".getBytes(US_ASCII);

    private final byte[][] fences = new byte[SLOTS][];

    SlotFences(RedisKeys keys) {
        for (int number = 0, missing = SLOTS; missing > 0; number++) {
            int slot = JedisClusterCRC16.getSlot(Integer.toString(number));
            if (fences[slot] != null) continue;
            String tag = "{" + number + "}";
            byte[] key = keys.of(("kelp.fence." + tag).getBytes(US_ASCII));
            // A brace in the key prefix would take precedence over the tag.
            fences[slot] = JedisClusterCRC16.getSlot(key) == slot
                    ? key
                    : ByteBuffer.allocate(tag.length() + key.length)
                            .put(tag.getBytes(US_ASCII))
                            .put(key)
                            .array();
            missing--;
        }
    }

    /**
     * Returns a script call that runs a command unless a higher token has written to its slot.
     *
     * @param command has one key, which is its first argument
     */
    CommandArguments fenced(CommandArguments command, long token) {
        Iterator<Rawable> words = command.iterator();
        byte[] name = words.next().getRaw();
        byte[] key = words.next().getRaw();
        CommandArguments script = new ClusterCommandArguments(Command.EVAL)
                .add(SCRIPT)
                .add(2)
                .key(key)
                .key(fences[JedisClusterCRC16.getSlot(key)])
                .add(token)
                .add(name);
        words.forEachRemaining(word -> script.add(word.getRaw()));
        return script;
    }
}
