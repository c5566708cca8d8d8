package dev.kelpfs.cli.command;

import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.ClientTls;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;

/** Runs a tool: turns exceptions into a message on stderr and an exit code. */
public final class ToolRun {
    private final Invocation invocation;

    public ToolRun(Invocation invocation) {
        this.invocation = invocation;
    }

    /** The body of a tool. Returns false if the tool failed and has already printed the error. */
    @FunctionalInterface
    public interface Work {
        boolean run() throws IOException, InvalidArgumentsException, ConfigurationException, InterruptedException;
    }

    /** Like {@link Work}, for a tool that needs no preparation. */
    @FunctionalInterface
    public interface Body {
        boolean run(Invocation invocation, ToolRun tool)
                throws IOException, InvalidArgumentsException, ConfigurationException, InterruptedException;
    }

    /** Returns the action of a command that is a tool. */
    public static Command.Action of(Body body) {
        return invocation -> {
            ToolRun tool = new ToolRun(invocation);
            return tool.run(() -> body.run(invocation, tool));
        };
    }

    public ExitCode run(Work work) throws StartException {
        return run(work, ExitCode.FAILED);
    }

    private ExitCode run(Work work, ExitCode ifFalse) throws StartException {
        for (String notice : FlagWarnings.of(invocation.flags())) printMessage(notice);
        try {
            return work.run() ? ExitCode.OK : ifFalse;
        } catch (InvalidArgumentsException e) {
            printMessage(String.valueOf(e.getMessage()));
            return ExitCode.USAGE;
        } catch (ConfigurationException e) {
            printMessage(String.valueOf(e.getMessage()));
            return ExitCode.FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } catch (IOException | UncheckedIOException e) {
            printMessage(IoErrorText.of(e));
            if (invocation.global().integer("v") > 0) e.printStackTrace(err());
            return ExitCode.FAILED;
        }
    }

    /** Like {@link #run}, for a comparison: a result of false means that the two sides differ. */
    public ExitCode compare(Work work) throws StartException {
        return run(work, ExitCode.DIFFERENT);
    }

    /** Prints a diagnostic message to stderr. */
    public void printMessage(String line) {
        err().println("weed " + invocation.command().name() + ": " + line);
    }

    private PrintStream err() {
        return invocation.context().err();
    }

    /** Returns the client TLS settings of security.toml, and prints the file's warnings. */
    public ClientTls tls() throws IOException {
        try {
            return ClusterAccess.tls(invocation, this::printMessage);
        } catch (ConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
