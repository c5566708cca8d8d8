package dev.kelpfs.cli.server;

import dev.kelpfs.flags.FeatureStatus;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagType;
import java.util.List;

/**
 * Flags of {@code weed server} for unsupported services, accepted so that SeaweedFS command lines still parse. Each row
 * holds a name, type and default. Source: docs/protocol/command-line.md, weed server.
 */
final class UnsupportedServiceFlags {
    private static final String ROWS = """
            iam switch false
            iam.port int 8111
            iam.config text
            mq.broker switch false
            mq.broker.port int 17777
            mq.broker.logFlushInterval int 5
            mq.agent switch false
            mq.agent.brokers text localhost:17777
            mq.agent.port int 16777
            """;

    static final List<Flag> ALL = ROWS.lines().map(UnsupportedServiceFlags::row).toList();

    /** Flags for unsupported gateways, which {@code weed filer} also accepts. */
    static final List<Flag> FILER_FLAGS =
            ALL.stream().filter(flag -> !flag.name().startsWith("mq.")).toList();

    private UnsupportedServiceFlags() {}

    private static Flag row(String row) {
        String[] cells = row.split(" ");
        String value = cells.length > 2 ? cells[2] : "";
        String service = cells[0].split("\\.")[0];
        boolean isSwitch = cells[1].equals("switch") && cells[0].equals(service);
        String help = isSwitch ? "also start " + service : service + " option";
        FlagType type = switch (cells[1]) {
            case "switch" -> FlagType.SWITCH;
            case "int" -> FlagType.INTEGER;
            default -> FlagType.TEXT;
        };
        return new Flag(
                cells[0], type, value, help, new FeatureStatus.Ignored(service + "; the service is not started"));
    }
}
