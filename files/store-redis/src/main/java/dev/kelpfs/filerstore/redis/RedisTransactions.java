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
 * Makes changes in transactions, one at a time, and only while no other filer does. The key {@code kelp.filer} holds a random text of
 * the filer that began to write last. Every transaction watches and writes this key. So Redis discards a transaction that arrives after its
 * sender has given it up and sent others, and a filer notices with its next change that another one has taken its place.
 */
final class RedisTransactions {
    private static final int OWNER_BYTES = 16;
    /**
     * Makes commands as a whole, also if the server has no memory for them. The key is that of the owner. Arguments: who that has to be,
     * or nothing; for each command how many words it has, then these. Versions before 7 refuse it.
     */
    private static final byte[] BEYOND_MEMORY = """
            #!lua flags=allow-oom
            if ARGV[1] ~= '' and redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
            local at = 2
            while at <= #ARGV do
              local words = tonumber(ARGV[at])
              redis.call(unpack(ARGV, at + 1, at + words))
              at = at + words + 1
            end
            return 1""".getBytes(US_ASCII);
    private static final byte[] ANYBODY = {};
    /** For so long, a connection that answered counts as whole: no server starts anew in less time. */
    private static final Duration FRESH = Duration.ofMillis(10);

    private final RedisConnections connections;
    private final Ticker ticker = Ticker.system();
    private final byte[] ownerKey;
    private byte[] owner = newOwner();
    /** Who wrote before; found again if the server was restored from a copy that is older than this filer's first change. */
    private Optional<byte[]> previous = Optional.empty();
    private boolean hasBegun;
    /** Watches the key since the last transaction; null if that failed. */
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
        previous = connections.repeating(() -> Optional.ofNullable(connections.commands().get(ownerKey)));
        connections.repeating(() -> {
            try (Connection connection = connections.connection()) {
                takeOver(connection);
                return owner;
            }
        });
        hasBegun = true;
    }

    private void takeOver(Connection connection) {
        try {
            ask(connection, setOwner());
        } catch (JedisDataException refused) {
            if (!RedisConnections.isFull(refused)) throw refused;
            ask(connection, beyondMemory(ANYBODY, List.of(setOwner())));
        }
    }

    private static Object ask(Connection connection, CommandArguments command) {
        connection.sendCommand(command);
        return connection.getOne();
    }

    private CommandArguments setOwner() {
        return new CommandArguments(Command.SET).key(ownerKey).add(owner);
    }

    private CommandArguments beyondMemory(byte[] expectedOwner, List<CommandArguments> commands) {
        CommandArguments script = new CommandArguments(Command.EVAL).add(BEYOND_MEMORY).add(1).key(ownerKey).add(expectedOwner);
        for (CommandArguments command : commands) {
            script.add(command.size());
            for (Rawable word : command) script.add(word.getRaw());
        }
        return script;
    }

    /**
     * Makes changes as a whole.
     *
     * @param isNeeded whether they are made also if the server is full
     * @throws IOException if it failed; whether the changes were made is then unknown, but never only some of them
     */
    void run(List<CommandArguments> commands, boolean isNeeded) throws IOException {
        if (!hasBegun) begin();
        List<CommandArguments> all = new ArrayList<>(List.of(setOwner()));
        all.addAll(commands);
        try {
            run(all);
        } catch (JedisException failed) {
            if (!isNeeded || !RedisConnections.isFull(failed)) throw connections.failure(failed);
            try {
                runBeyondMemory(commands);
            } catch (JedisException refused) {
                failed.addSuppressed(refused);
                throw connections.failure(failed);
            }
        }
    }

    /** A full server refuses every command of a transaction, deletions too, but not a script. */
    private void runBeyondMemory(List<CommandArguments> commands) {
        try (Connection connection = connections.connection()) {
            if (ask(connection, beyondMemory(owner, commands)).equals(0L)) throw lost();
        } catch (JedisConnectionException unknown) {
            // If it arrives late, after others, it finds another owner.
            previous = Optional.of(owner);
            owner = newOwner();
            throw unknown;
        }
    }

    private void run(List<CommandArguments> commands) throws IOException {
        Connection connection = next();
        boolean isReady = false;
        try {
            connection.sendCommand(Command.MULTI);
            commands.forEach(connection::sendCommand);
            connection.sendCommand(Command.EXEC);
            // Saves the next transaction a round trip.
            watch(connection);
            List<Object> answers = connection.getMany(commands.size() + 4);
            List<Object> made = answers.subList(0, commands.size() + 2);
            for (Object answer : made) {
                if (answer instanceof JedisDataException refused) throw refused;
            }
            if (made.getLast() == null) throw lost();
            for (Object result : (List<?>) made.getLast()) {
                if (result instanceof JedisDataException refused) throw refused;
            }
            isReady = isOwner(answers.getLast());
        } finally {
            if (isReady) {
                ready = connection;
                readyNanos = ticker.nanos();
            } else {
                drop(connection);
            }
        }
    }

    /** A connection on which nobody has taken the place of this filer until its next transaction ends. */
    private Connection next() throws IOException {
        Connection last = ready;
        ready = null;
        if (last != null) {
            if (ticker.since(readyNanos).compareTo(FRESH) < 0) return last;
            try {
                if (isOwner(last)) return last;
            } catch (JedisException broken) {
                // The server may have been started anew.
            }
            drop(last);
        }
        // Nothing is sent before the key is watched, so until then another connection can be tried.
        return connections.repeating(this::watching);
    }

    /** Others must not get a connection that watches the key. */
    private static void drop(Connection connection) {
        connection.setBroken();
        connection.close();
    }

    private Connection watching() {
        Connection connection = connections.connection();
        try {
            if (isOwner(connection)) return connection;
        } catch (JedisException failed) {
            drop(connection);
            throw failed;
        }
        drop(connection);
        throw lost();
    }

    private boolean isOwner(Connection connection) {
        watch(connection);
        Object now = connection.getMany(2).getLast();
        if (now instanceof JedisDataException refused) throw refused;
        if (isOwner(now)) return true;
        boolean isRestored = now == null || (previous.isPresent() && now instanceof byte[] found && Arrays.equals(found, previous.get()));
        if (!isRestored) return false;
        takeOver(connection);
        ask(connection, new CommandArguments(Command.UNWATCH));
        return isOwner(connection);
    }

    private void watch(Connection connection) {
        connection.sendCommand(Command.WATCH, ownerKey);
        connection.sendCommand(Command.GET, ownerKey);
    }

    private boolean isOwner(Object found) {
        return found instanceof byte[] now && Arrays.equals(now, owner);
    }

    /** Ends the connection that it keeps. */
    void close() {
        if (ready != null) drop(ready);
        ready = null;
    }

    private static JedisDataException lost() {
        return new JedisDataException("fenced: another filer is now writing to this database; stop one of the two");
    }
}
