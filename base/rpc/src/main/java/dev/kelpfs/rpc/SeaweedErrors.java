package dev.kelpfs.rpc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Classifies the error messages of the SeaweedFS protocol, which has no error codes. This is the only class that parses
 * them.
 *
 * <p>A message is a chain of clauses separated by {@code ": "}, and each pattern must match a whole clause. File paths
 * are excluded from matching: the paths in the request are masked, and the message is cut off at any other path,
 * because there is no way to tell where that path ends.
 *
 * <p>Source: docs/protocol/filer.md, gRPC errors.
 */
public final class SeaweedErrors {
    private static final String MASK = "<path>";

    private static final Pattern NOT_LEADER = Pattern.compile("^[^/]*raft\\.Server: Not current leader");

    /** Message patterns and their error codes, in priority order: the first match wins. */
    private static final List<Map.Entry<Pattern, ErrorCode>> PATTERNS = List.of(
            // These two messages end in free text that could match a later pattern, so they are checked first.
            clause("already locked by .*", ErrorCode.LOCK_HELD),
            clause(
                    "(rpc error: code = \\w+ desc = )?(failed to find writable volumes .*|No writable volumes and no free volumes left.*)",
                    ErrorCode.NO_SPACE),
            clause("no entry is found in filer store|not found <path>|<path> not found", ErrorCode.ENTRY_NOT_FOUND),
            clause("(entry|<path>) already exists", ErrorCode.ENTRY_EXISTS),
            clause("fail to delete non-empty folder|([\\w ]*<path> )?is not empty", ErrorCode.NOT_EMPTY),
            clause("existing entry is a directory", ErrorCode.IS_DIRECTORY),
            clause("existing entry is a file|([\\w ]*<path> )?is not directory", ErrorCode.IS_FILE),
            clause("entry name too long", ErrorCode.NAME_TOO_LONG),
            clause("read only", ErrorCode.READ_ONLY),
            clause("operation not permitted", ErrorCode.WRITE_ONCE),
            clause(
                    "(?i)(delete )?(ec )?volume (id )?\\d+ (is )?not found( on disk)?|(receiver )?not found (ec )?volume (id )?\\d+"
                            + "|volume not found( \\d+)?|Unknown volume id .*",
                    ErrorCode.VOLUME_NOT_FOUND),
            clause("(?i)(ec )?volume \\d+ has no live entries.*", ErrorCode.VOLUME_EMPTY));

    private SeaweedErrors() {}

    private static Map.Entry<Pattern, ErrorCode> clause(String regex, ErrorCode code) {
        return Map.entry(Pattern.compile("(?:^|: )(?:" + regex + ")(?:$|: )"), code);
    }

    /**
     * Returns whether the error of one entry in a {@code LookupVolume} response means that the volume does not exist,
     * as opposed to being unavailable. The entries of one response fail independently, so a trailer cannot describe
     * them, and Kelp masters use SeaweedFS's wording too.
     */
    public static boolean isUnknownVolume(String lookupError) {
        return classify(lookupError, List.of()) == ErrorCode.VOLUME_NOT_FOUND;
    }

    /**
     * Returns whether a master rejected a call because it is not the leader. SeaweedFS clients match this text, so Kelp
     * sends it too.
     */
    static boolean isNotLeader(String message) {
        return NOT_LEADER.matcher(message).find();
    }

    static ErrorCode classify(String message, List<String> paths) {
        // SeaweedFS joins the root directory and a name as "//name".
        String text = message.replace("//", "/");
        for (String path : withAncestors(paths)) text = text.replace(path, MASK);
        int unknownPath = text.indexOf('/');
        if (unknownPath >= 0) text = text.substring(0, unknownPath);
        for (Map.Entry<Pattern, ErrorCode> pattern : PATTERNS) {
            if (pattern.getKey().matcher(text).find()) return pattern.getValue();
        }
        return ErrorCode.OTHER;
    }

    /** Returns the paths and their ancestors other than the root, longest first because one may prefix another. */
    private static List<String> withAncestors(List<String> paths) {
        List<String> all = new ArrayList<>();
        for (String path : paths) {
            for (int end = path.length(); end > 1; end = path.lastIndexOf('/', end - 1))
                all.add(path.substring(0, end));
        }
        all.sort(Comparator.comparingInt(String::length).reversed());
        return all;
    }
}
