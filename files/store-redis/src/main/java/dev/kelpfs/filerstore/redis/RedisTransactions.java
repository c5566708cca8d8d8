package dev.kelpfs.filerstore.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Applies changes as serialized transactions, fenced against other filers. The key {@code kelp.filer} holds the random
 * id of the filer that most recently started writing, and every transaction watches and writes that key. Redis
 * therefore discards a delayed transaction that arrives after newer ones, and a filer detects a takeover on its next
 * write.
 */
final class RedisTransactions {
    private static final int OWNER_BYTES = 16;
    /**
     * Lua script that runs commands atomically even if the server is out of memory. KEYS[1] is the owner key. ARGV
     * holds the expected owner (or an empty string), then each command as an argument count followed by its arguments.
     * Requires Redis 7 or later.
     */
    private static final byte[] ALLOW_OOM_SCRIPT = """
            #!lua flags=allow-oom
            if ARGV[1] ~= '' and redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
            local at = 2
            while at <= #ARGV do
              local words = tonumber(ARGV[at])
              redis.call(unpack(ARGV, at + 1, at + words))
              at = at + words + 1
            end
            return 1""".getBytes(US_ASCII);

    private static final byte[] ANY_OWNER = {};
    /** How long a connection is assumed healthy after its last response. A server cannot restart within this time. */
    private static final Duration ASSUME_HEALTHY_FOR = Duration.ofMillis(10);

    private final RedisConnections connections;
    private final Ticker ticker = Ticker.system();
    private final byte[] ownerKey;
    private byte[] owner = newOwner();
    /**
     * The previous owner id, which reappears if the server is restored from a backup that predates this filer's first
     * change.
     */
    private Optional<byte[]> previous = Optional.empty();

    private boolean hasBegun;
    /** A connection that has been watching the owner key since the last transaction, or null if there is none. */
    private @Nullable Connection ready;

    private long readyNanos;

    RedisTransactions(RedisConnections connections, RedisKeys keys) {
        this.connections = connections;
        this.ownerKey = keys.of("kelp.filer".getBytes(US_ASCII));
    }

    private static byte[] newOwner() {
        byte[] random = new byte[OWNER_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random).getBytes(US_ASCII);
    }

    private void begin() throws IOException {
        previous = connections.withRetries(
                () -> Optional.ofNullable(connections.commands().get(ownerKey)));
        connections.withRetries(() -> {
            try (Connection connection = connections.connection()) {
                takeOver(connection);
                return owner;
            }
        });
        hasBegun = true;
    }

    private void takeOver(Connection connection) {
        try {
            execute(connection, setOwner());
        } catch (JedisDataException e) {
            if (!RedisConnections.isFull(e)) throw e;
            execute(connection, allowOomScript(ANY_OWNER, List.of(setOwner())));
        }
    }

    private static Object execute(Connection connection, CommandArguments command) {
        connection.sendCommand(command);
        return connection.getOne();
    }

    private CommandArguments setOwner() {
        return new CommandArguments(Command.SET).key(ownerKey).add(owner);
    }

    private CommandArguments allowOomScript(byte[] expectedOwner, List<CommandArguments> commands) {
        CommandArguments script = new CommandArguments(Command.EVAL)
                .add(ALLOW_OOM_SCRIPT)
                .add(1)
                .key(ownerKey)
                .add(expectedOwner);
        for (CommandArguments command : commands) {
            script.add(command.size());
            for (Rawable word : command) script.add(word.getRaw());
        }
        return script;
    }

    /**
     * Applies changes atomically.
     *
     * @param allowOom whether to apply them even if the server is full
     * @throws IOException on failure; the outcome is then unknown, but the changes are never partially applied
     */
    void run(List<CommandArguments> commands, boolean allowOom) throws IOException {
        if (!hasBegun) begin();
        List<CommandArguments> all = new ArrayList<>(List.of(setOwner()));
        all.addAll(commands);
        try {
            run(all);
        } catch (JedisException failed) {
            if (!allowOom || !RedisConnections.isFull(failed)) throw connections.failure(failed);
            try {
                runAllowingOom(commands);
            } catch (JedisException e) {
                failed.addSuppressed(e);
                throw connections.failure(failed);
            }
        }
    }

    /**
     * Runs the commands as a script. A full server rejects every command in a transaction, even deletes, but accepts
     * the script.
     */
    private void runAllowingOom(List<CommandArguments> commands) {
        try (Connection connection = connections.connection()) {
            if (execute(connection, allowOomScript(owner, commands)).equals(0L)) throw fenced();
        } catch (JedisConnectionException e) {
            // Change the owner id, so that the script fails if it arrives late, after other transactions.
            previous = Optional.of(owner);
            owner = newOwner();
            throw e;
        }
    }

    private void run(List<CommandArguments> commands) throws IOException {
        Connection connection = next();
        boolean isReady = false;
        try {
            connection.sendCommand(Command.MULTI);
            commands.forEach(connection::sendCommand);
            connection.sendCommand(Command.EXEC);
            // Pipeline the WATCH for the next transaction to save a round trip.
            watch(connection);
            List<Object> replies = connection.getMany(commands.size() + 4);
            List<Object> transactionReplies = replies.subList(0, commands.size() + 2);
            for (Object reply : transactionReplies) {
                if (reply instanceof JedisDataException rejected) throw rejected;
            }
            if (transactionReplies.getLast() == null) throw fenced();
            for (Object result : (List<?>) transactionReplies.getLast()) {
                if (result instanceof JedisDataException rejected) throw rejected;
            }
            isReady = isOwner(replies.getLast());
        } finally {
            if (isReady) {
                ready = connection;
                readyNanos = ticker.nanos();
            } else {
                drop(connection);
            }
        }
    }

    /**
     * Returns a connection that is watching the owner key, so its next transaction fails if another filer takes over.
     */
    private Connection next() throws IOException {
        Connection last = ready;
        ready = null;
        if (last != null) {
            if (ticker.since(readyNanos).compareTo(ASSUME_HEALTHY_FOR) < 0) return last;
            try {
                if (isOwner(last)) return last;
            } catch (JedisException e) {
                // The server may have restarted.
            }
            drop(last);
        }
        // No writes are sent until the owner key is watched, so this step is safe to retry on another connection.
        return connections.withRetries(this::watching);
    }

    /** Closes a connection instead of returning it to the pool, since it may still be watching the owner key. */
    private static void drop(Connection connection) {
        connection.setBroken();
        connection.close();
    }

    private Connection watching() {
        Connection connection = connections.connection();
        try {
            if (isOwner(connection)) return connection;
        } catch (JedisException e) {
            drop(connection);
            throw e;
        }
        drop(connection);
        throw fenced();
    }

    private boolean isOwner(Connection connection) {
        watch(connection);
        Object now = connection.getMany(2).getLast();
        if (now instanceof JedisDataException rejected) throw rejected;
        if (isOwner(now)) return true;
        boolean isRestored = now == null
                || (previous.isPresent() && now instanceof byte[] found && Arrays.equals(found, previous.get()));
        if (!isRestored) return false;
        takeOver(connection);
        execute(connection, new CommandArguments(Command.UNWATCH));
        return isOwner(connection);
    }

    private void watch(Connection connection) {
        connection.sendCommand(Command.WATCH, ownerKey);
        connection.sendCommand(Command.GET, ownerKey);
    }

    private boolean isOwner(Object found) {
        return found instanceof byte[] now && Arrays.equals(now, owner);
    }

    /** Closes the connection that was kept for the next transaction. */
    void close() {
        if (ready != null) drop(ready);
        ready = null;
    }

    private static JedisDataException fenced() {
        return new JedisDataException(
                "fenced: another filer is now writing to this database; stop one of the two filers");
    }
}
