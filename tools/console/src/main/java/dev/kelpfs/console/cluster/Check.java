package dev.kelpfs.console.cluster;

import java.util.Optional;

/**
 * One precondition for a write, and its result.
 *
 * @param question the label, such as {@code Bucket is within quota}
 * @param reason the finding
 * @param nextStep recommended action; empty if the check passed
 * @param remedy a button for the recommended action, if it is non-destructive
 */
public record Check(String question, Verdict verdict, String reason, String nextStep, Optional<Remedy> remedy) {
    /** A button that helps fix a failed check. */
    public sealed interface Remedy {
        /** Opens the console page where the problem can be fixed. */
        record Open(String text, String page) implements Remedy {}

        /**
         * Runs the fix immediately.
         *
         * @param action an action of the Repairs page
         * @param field name of the action's parameter
         */
        record Run(String text, String action, String field, String value) implements Remedy {}
    }

    /** The result of a check. */
    public enum Verdict {
        GOOD("pass"),
        BAD("fail"),
        UNKNOWN("unknown");

        private final String text;

        Verdict(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    static Check good(String question, String reason) {
        return new Check(question, Verdict.GOOD, reason, "", Optional.empty());
    }

    static Check bad(String question, String reason, String nextStep) {
        return new Check(question, Verdict.BAD, reason, nextStep, Optional.empty());
    }

    Check with(Remedy offered) {
        return new Check(question, verdict, reason, nextStep, Optional.of(offered));
    }

    static Check unknown(String question, String reason) {
        return new Check(question, Verdict.UNKNOWN, reason, "", Optional.empty());
    }
}
