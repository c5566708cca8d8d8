package dev.kelpfs.console.why;

import java.util.Optional;

/**
 * One thing that decides whether something can be written.
 *
 * @param question such as {@code Is there room in the quota?}
 * @param reason what was found
 * @param nextStep what to do; empty if nothing is wrong
 * @param remedy the next step as a button, where it loses nothing
 */
public record Check(String question, Verdict verdict, String reason, String nextStep, Optional<Remedy> remedy) {
    /** A button. */
    public sealed interface Remedy {
        /** Opens a page of the console where it can be done. */
        record Open(String text, String page) implements Remedy {}

        /** Does it at once. @param action of Repairs @param field name of the value that it takes */
        record Run(String text, String action, String field, String value) implements Remedy {}
    }

    /** What was found. */
    public enum Verdict {
        GOOD("pass"), BAD("fail"), UNKNOWN("unknown");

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
