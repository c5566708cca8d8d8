package dev.kelpfs.shell;

import dev.kelpfs.admin.Event;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.command.CommandRun.ShellSession;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the changes that an operator makes in the shell in the cluster's event log, which the console displays. Not
 * thread-safe.
 */
final class ChangeRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);
    /** Timeout for recording an event. Kept short so that a hung filer does not delay the next command for long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Name suffixes of read-only commands. */
    private static final Set<String> READ_ONLY_SUFFIXES = Set.of(
            "list", "show", "get", "export", "ps", "status", "check", "ls", "du", "cat", "pwd", "cd", "tree", "verify",
            "save", "notify", "scrub", "lock", "unlock", "sleep");

    private static final Pattern SECRET = Pattern.compile(
            "-+(?!access_key\\b)[\\w.]*(secret|password|token|credential|key)[\\w.]*", Pattern.CASE_INSENSITIVE);
    private static final String REDACTED = "…";

    private final ShellSession session;
    private final String user;
    private final String address;

    /**
     * Creates a recorder.
     *
     * @param user the operator's user name; if empty, nothing is recorded
     * @param address this host's address
     */
    ChangeRecorder(ShellSession session, String user, String address) {
        this.session = session;
        this.user = user;
        this.address = address;
    }

    /**
     * Records a finished command.
     *
     * @param words the command line, split into words
     * @param result {@link Event#DONE}, or the failure reason
     */
    void add(ShellCommand command, FlagValues flags, List<String> words, String result) {
        if (user.isEmpty() || !isMutating(command, flags)) return;
        Event event = new Event(session.admin().clock().instant(), user, address, text(words), result);
        CreateEntryRequest request = CreateEntryRequest.newBuilder()
                .setDirectory(Event.DIRECTORY.toString())
                .setEntry(event.file())
                .build();
        try {
            session.admin()
                    .servers()
                    .filer(
                            "recording the event",
                            session.admin().filer().address(),
                            TIMEOUT,
                            stub -> stub.createEntry(request));
        } catch (ServerCallException e) {
            // A cluster without a filer has no event log.
            LOG.debug("failed to store the event in a filer: {}", e.getMessage());
        }
    }

    static boolean isMutating(ShellCommand command, FlagValues flags) {
        Set<String> set = flags.changed().stream().map(Flag::name).collect(Collectors.toSet());
        if (command.mutatingFlags().isPresent())
            return command.mutatingFlags().get().stream().anyMatch(set::contains);
        if (set.contains("dryRun")
                || READ_ONLY_SUFFIXES.contains(
                        command.name().substring(command.name().lastIndexOf('.') + 1))) return false;
        Optional<Flag> apply = command.flags().flags().stream()
                .filter(flag -> flag.name().equals("apply"))
                .findFirst();
        // -force is the legacy name of -apply.
        return apply.isEmpty()
                || flags.isOn("apply")
                || (apply.get().defaultText().equals("false") && set.contains("force"));
    }

    /** Returns the command line with secrets redacted, since other users can read the event log. */
    static String text(List<String> words) {
        StringBuilder text = new StringBuilder();
        boolean isSecret = false;
        for (String word : words) {
            int equals = word.indexOf('=');
            boolean isSecretFlag = SECRET.matcher(equals < 0 ? word : word.substring(0, equals))
                    .matches();
            String shown = isSecret
                    ? REDACTED
                    : isSecretFlag && equals >= 0 ? word.substring(0, equals + 1) + REDACTED : hostOnly(word);
            text.append(text.isEmpty() ? "" : " ").append(shown.contains(" ") ? "'" + shown + "'" : shown);
            isSecret = isSecretFlag && equals < 0;
        }
        return text.toString();
    }

    /** Reduces URLs to their host, since the user info, path or query may hold a secret, as in webhook URLs. */
    private static String hostOnly(String word) {
        return word.replaceAll("://[^/@]*@", "://").replaceAll("(://[^/?]*)[/?].+", "$1/" + REDACTED);
    }
}
