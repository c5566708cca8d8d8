package dev.kelpfs.cli;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognizes the arguments of {@code minio server}, and names Kelp's equivalent. Stateless. */
final class MinioArguments {
    private static final Pattern FLAG = Pattern.compile(
            "--?(address|console-address|certs-dir|S|config|config-dir|C|ftp|sftp(?==[a-z-]+=)|quiet|anonymous|json)(?:=(.*))?");
    private static final Set<String> SWITCHES = Set.of("quiet", "anonymous", "json");
    private static final Pattern RANGE = Pattern.compile("(.*)\\{([0-9]{1,3})\\.\\.\\.([0-9]{1,3})}(.*)");

    private MinioArguments() {}

    /** Returns the advice for rejected arguments of {@code weed server} or {@code weed mini}, if they are MinIO's. */
    static Optional<String> advice(List<String> arguments) {
        List<String> global = new ArrayList<>(List.of("weed"));
        Set<String> flags = new LinkedHashSet<>();
        List<String> directories = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        boolean hasMinioFlag = false;
        boolean isOnlyMinio = true;
        for (Deque<String> rest = new ArrayDeque<>(arguments); !rest.isEmpty(); ) {
            String argument = rest.remove();
            Matcher flag = FLAG.matcher(argument);
            if (flag.matches()) {
                String name = flag.group(1);
                boolean isNext = flag.group(2) == null && !SWITCHES.contains(name) && !rest.isEmpty();
                String value = isNext ? rest.remove() : Objects.requireNonNullElse(flag.group(2), "");
                switch (name) {
                    case "address" -> flags.addAll(listener("s3", value));
                    case "console-address" -> flags.addAll(listener("admin", value));
                    case "certs-dir", "S" ->
                        flags.add("-s3.cert.file=" + value + "/public.crt -s3.key.file=" + value + "/private.key");
                    case "sftp" -> flags.add("-sftp");
                    case "json" -> global.add("-log_json");
                    case "ftp" -> notes.add("Kelp has no FTP server; -sftp starts an SFTP server.");
                    case "config", "config-dir", "C" ->
                        notes.add("Instead of --" + name + ", -options=FILE reads flags from a file.");
                    default -> notes.add("--" + name + " is not needed.");
                }
            } else if (argument.matches("https?://.*")) {
                notes.add("For several machines, see docs/failover.md.");
            } else if (!argument.startsWith("-")) {
                directories.addAll(expand(argument));
            } else {
                // Keep what may be a flag of Kelp. Alone, it is no sign of MinIO.
                flags.add(argument);
                isOnlyMinio = false;
            }
            hasMinioFlag |= flag.matches();
        }
        if (!hasMinioFlag && !isOnlyMinio) return Optional.empty();
        // MinIO's default address is not Kelp's.
        if (isOnlyMinio && flags.stream().noneMatch(flag -> flag.startsWith("-s3.port=")))
            flags.addAll(listener("s3", ":9000"));
        global.add("mini");
        if (!directories.isEmpty()) global.add("-dir=" + String.join(",", directories));
        global.addAll(flags);
        notes.add("Kelp cannot read MinIO's disks; use empty ones and weed migrate (docs/moving-from-minio.md).");
        return Optional.of("These are MinIO's arguments. The equivalent is:\n  " + String.join(" ", global) + "\n"
                + notes.stream().distinct().collect(Collectors.joining("\n")));
    }

    /** MinIO listens on all addresses if the host is omitted. */
    private static List<String> listener(String server, String address) {
        int colon = address.lastIndexOf(':');
        String host = colon <= 0 ? "0.0.0.0" : address.substring(0, colon);
        return List.of("-" + server + ".ip.bind=" + host, "-" + server + ".port=" + address.substring(colon + 1));
    }

    /** Expands a range such as {@code /disk{1...4}}. */
    private static List<String> expand(String directory) {
        Matcher range = RANGE.matcher(directory);
        if (!range.matches()) return List.of(directory);
        return IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
                .mapToObj(number -> range.group(1) + number + range.group(4))
                .toList();
    }
}
