package dev.kelpfs.cli.client;

import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.GlobFlag;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@code weed filer.meta.tail} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerMetaTailCommand {
    private static final Duration RECONNECT_BACKOFF = Duration.ofSeconds(1);

    public static final Command COMMAND = Command.named("filer.meta.tail", "follow a filer's metadata changes")
            .example("-filer=localhost:8888 -pathPrefix=/pictures/ -timeAgo=1h")
            .description("""
                Prints each change as JSON, with the old entry, the new entry and the timestamp. If the connection is
                lost, resumes after the last change printed.""")
            .flags(
                    Flag.text("filer", "localhost:8888", "filer address"),
                    Flag.text("pathPrefix", "/", "show only changes to paths with this prefix"),
                    Flag.duration("timeAgo", "0", "start this long ago; 0 starts now"),
                    Flag.duration(
                            "untilTimeAgo", "0", "stop at changes from this long ago; 0 follows until interrupted"),
                    Flag.text(
                            "pattern",
                            "",
                            "show only names that match this pattern, such as *.jpg;"
                                    + " a pattern with a slash matches full paths"),
                    Flag.text(
                                    "es",
                                    "",
                                    "comma-separated Elasticsearch URLs; index the entries there instead of printing changes")
                            .secret(),
                    Flag.text("es.index", "seaweedfs", "Elasticsearch index name"))
            .quiet()
            .runs(ToolRun.of(FilerMetaTailCommand::print));

    private FilerMetaTailCommand() {}

    private static boolean print(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        FlagValues flags = invocation.flags();
        Predicate<SubscribeMetadataResponse> filter = filter(flags.text("pattern"));
        Instant now = invocation.context().clock().instant();
        Duration until = flags.duration("untilTimeAgo");
        SubscribeMetadataRequest.Builder request = SubscribeMetadataRequest.newBuilder()
                .setClientName("tail")
                .setClientId(invocation.context().random().get().nextInt())
                .setPathPrefix(flags.text("pathPrefix"))
                .setSinceNs(EpochNanos.of(now.minus(flags.duration("timeAgo"))));
        if (!until.isZero()) request.setUntilNs(EpochNanos.of(now.minus(until)));
        List<String> servers = flags.list("es");
        try (SearchIndex index = servers.isEmpty() ? null : SearchIndex.of(servers, flags.text("es.index"));
                FilerClient filer = FilerAccess.connect(invocation, tool, "filer")) {
            PrintStream out = invocation.context().out();
            JsonFormat.Printer json = JsonFormat.printer().alwaysPrintFieldsWithNoPresence();
            Output output = index == null ? change -> out.println(json.print(change)) : index::apply;
            while (true) {
                try (ChangeStream changes = filer.follow(request.build())) {
                    forward(changes, request, filter, output, out);
                    return true;
                } catch (FilerException failure) {
                    if (failure.reason() == FilerException.Reason.REJECTED) throw failure;
                    tool.printMessage(String.valueOf(failure.getMessage()));
                } catch (SearchIndex.UnavailableException failure) {
                    tool.printMessage(String.valueOf(failure.getMessage()));
                }
                if (out.checkError()) return false;
                invocation.context().ticker().sleep(RECONNECT_BACKOFF);
            }
        }
    }

    private interface Output {
        void accept(SubscribeMetadataResponse change) throws IOException;
    }

    /**
     * Passes changes to the output until the stream ends.
     *
     * @param request updated with the timestamp of each processed change, so that a reconnect resumes from there
     */
    private static void forward(
            ChangeStream changes,
            SubscribeMetadataRequest.Builder request,
            Predicate<SubscribeMetadataResponse> filter,
            Output output,
            PrintStream out)
            throws IOException {
        for (Optional<SubscribeMetadataResponse> next = changes.next(); next.isPresent(); next = changes.next()) {
            SubscribeMetadataResponse change = next.get();
            if (change.hasEventNotification() && filter.test(change)) output.accept(change);
            request.setSinceNs(Math.max(request.getSinceNs(), change.getTsNs()));
            if (out.checkError()) return;
        }
    }

    /** Returns a filter that accepts a change if the entry's old or new name matches the pattern. */
    private static Predicate<SubscribeMetadataResponse> filter(String pattern) throws InvalidArgumentsException {
        if (pattern.isEmpty()) return change -> true;
        PathMatcher matcher = GlobFlag.of("pattern", pattern);
        boolean isPath = pattern.contains("/");
        return change -> {
            String from = change.getEventNotification().getOldEntry().getName();
            String to = change.getEventNotification().getNewEntry().getName();
            String parent = change.getEventNotification().getNewParentPath();
            return matches(matcher, isPath, change.getDirectory(), from)
                    || matches(matcher, isPath, parent.isEmpty() ? change.getDirectory() : parent, to);
        };
    }

    private static boolean matches(PathMatcher matcher, boolean isPath, String directory, String name) {
        return !name.isEmpty() && matcher.matches(isPath ? Path.of(directory, name) : Path.of(name));
    }
}
