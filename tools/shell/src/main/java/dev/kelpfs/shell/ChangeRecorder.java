package dev.kelpfs.shell;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.ClusterRepairsCommand;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.command.ShellSession;
import dev.kelpfs.shell.event.Event;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds what a person changes in a shell to the events of the cluster, which the console shows. Used by one thread. */
final class ChangeRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);
    /** The command itself is done, so a filer that hangs must not hold up the next one for long. */
    private static final Duration LONGEST = Duration.ofSeconds(3);
    /** Commands whose names end so change nothing. */
    private static final Set<String> READING = Set.of("list", "show", "get", "export", "ps", "status", "check", "ls", "du", "cat", "pwd",
            "cd", "tree", "verify", "save", "notify", "scrub", "lock", "unlock", "sleep");
    /** Commands that change something only with one of these flags. */
    static final Map<String, Set<String>> CHANGING = Map.ofEntries(
            Map.entry("cluster.filers", Set.of("forget")),
            Map.entry("cluster.repairs", ClusterRepairsCommand.CHANGES),
            Map.entry("ec.check.replication", Set.of()),
            Map.entry("remote.configure", Set.of("name")),
            Map.entry("remote.mount", Set.of("dir")),
            Map.entry("s3.bucket.access", Set.of("access")),
            Map.entry("s3.bucket.lock", Set.of("enable")),
            Map.entry("s3.bucket.owner", Set.of("owner", "delete")),
            Map.entry("s3.bucket.quota", Set.of("op")),
            Map.entry("s3.bucket.versioning", Set.of("enable", "suspend")),
            Map.entry("s3.events", Set.of("name")),
            Map.entry("s3.policy", Set.of("put", "delete")),
            Map.entry("s3.versions.audit", Set.of("heal")),
            Map.entry("volume.fsck", Set.of("reallyDeleteFromVolume", "reallyDeleteFilerEntries")),
            Map.entry("volume.scrub", Set.of("markBrokenReadonly")));
    private static final Pattern SECRET = Pattern.compile("-+(?!access_key\\b)[\\w.]*(secret|password|token|credential|key)[\\w.]*",
            Pattern.CASE_INSENSITIVE);
    private static final String HIDDEN = "…";

    private final ShellSession session;
    private final String user;
    private final String address;

    /** @param user empty to add nothing @param address of this machine */
    ChangeRecorder(ShellSession session, String user, String address) {
        this.session = session;
        this.user = user;
        this.address = address;
    }

    /** Adds a command that has ended. @param words of it @param result {@link Event#DONE}, or why it failed */
    void add(ShellCommand command, FlagValues flags, List<String> words, String result) {
        if (user.isEmpty() || !changes(command, flags)) return;
        Event event = new Event(session.clock().instant(), user, address, text(words), result);
        CreateEntryRequest request = CreateEntryRequest.newBuilder()
                .setDirectory(Event.DIRECTORY.toString()).setEntry(event.file()).build();
        try {
            session.filers().ask("recording the event", session.filer().address(), LONGEST, stub -> stub.createEntry(request));
        } catch (ServerCallException silent) {
            // Clusters without a filer have no list of events.
            LOG.debug("failed to store the event in a filer: {}", silent.getMessage());
        }
    }

    static boolean changes(ShellCommand command, FlagValues flags) {
        Set<String> set = flags.changed().stream().map(Flag::name).collect(Collectors.toSet());
        Set<String> deciding = CHANGING.get(command.name());
        if (deciding != null) return deciding.stream().anyMatch(set::contains);
        if (set.contains("dryRun") || READING.contains(command.name().substring(command.name().lastIndexOf('.') + 1))) return false;
        Optional<Flag> apply = command.flags().flags().stream().filter(flag -> flag.name().equals("apply")).findFirst();
        // The older name of -apply is -force.
        return apply.isEmpty() || flags.isOn("apply") || (apply.get().defaultText().equals("false") && set.contains("force"));
    }

    /** The command without secrets, which others could read in the list. */
    static String text(List<String> words) {
        StringBuilder text = new StringBuilder();
        boolean isSecret = false;
        for (String word : words) {
            int equals = word.indexOf('=');
            boolean isSecretFlag = SECRET.matcher(equals < 0 ? word : word.substring(0, equals)).matches();
            String shown = isSecret ? HIDDEN : isSecretFlag && equals >= 0 ? word.substring(0, equals + 1) + HIDDEN : hostOnly(word);
            text.append(text.isEmpty() ? "" : " ").append(shown.contains(" ") ? "'" + shown + "'" : shown);
            isSecret = isSecretFlag && equals < 0;
        }
        return text.toString();
    }

    /** Of addresses, what is before the host or after it can be a secret, as in those of webhooks. */
    private static String hostOnly(String word) {
        return word.replaceAll("://[^/@]*@", "://").replaceAll("(://[^/?]*)[/?].+", "$1/" + HIDDEN);
    }
}
