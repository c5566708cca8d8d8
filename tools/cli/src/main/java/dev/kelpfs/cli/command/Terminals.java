package dev.kelpfs.cli.command;

/** Reports which standard streams are terminals. */
@FunctionalInterface
public interface Terminals {
    /** The standard streams and their file descriptors. */
    enum Standard {
        IN(0),
        OUT(1),
        ERR(2);

        private final int descriptor;

        Standard(int descriptor) {
            this.descriptor = descriptor;
        }

        public int descriptor() {
            return descriptor;
        }
    }

    /** Returns whether a stream is a terminal, as opposed to a pipe, a file or a closed descriptor. */
    boolean isTerminal(Standard stream);
}
