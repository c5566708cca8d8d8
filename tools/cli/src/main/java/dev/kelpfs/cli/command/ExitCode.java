package dev.kelpfs.cli.command;

/** Process exit codes. Source: docs/protocol/command-line.md, Invocation. */
public enum ExitCode {
    /** Completed, or stopped on request. */
    OK(0),
    /** A tool did not complete its work, or a running server stopped because of an error. */
    FAILED(1),
    /** Invalid command line; usage text has been or will be printed. */
    USAGE(2),
    /** The compared files differ. */
    DIFFERENT(2),
    /** A server failed to start. */
    FATAL(255);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
