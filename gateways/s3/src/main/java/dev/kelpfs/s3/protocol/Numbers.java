package dev.kelpfs.s3.protocol;

import java.util.Optional;

/** Parses numeric parameters. */
public final class Numbers {
    private Numbers() {}

    /**
     * Parses a parameter that limits the number of items in a response.
     *
     * @param defaultValue the default, which is also the maximum
     * @throws S3Exception InvalidArgument if it is negative, above 2147483647 or not a number
     */
    public static int limit(QueryParameters parameters, String name, int defaultValue) {
        Optional<String> text = parameters.first(name).filter(value -> !value.isEmpty());
        if (text.isEmpty()) return defaultValue;
        long number = atLeast(0, name, text.get());
        if (number <= Integer.MAX_VALUE) return (int) Math.min(defaultValue, number);
        throw S3Error.INVALID_ARGUMENT
                .failure("Argument " + name + " must be an integer between 0 and " + Integer.MAX_VALUE + ", got "
                        + number)
                .with("ArgumentName", name)
                .with("ArgumentValue", number);
    }

    /**
     * Parses a number with a lower bound.
     *
     * @throws S3Exception InvalidArgument if it is below the bound or not a number
     */
    public static long atLeast(long min, String name, String text) {
        try {
            long number = Long.parseLong(text);
            if (number >= min) return number;
        } catch (NumberFormatException e) {
            // Rejected below.
        }
        throw S3Error.INVALID_ARGUMENT
                .failure("Argument " + name + " must be an integer of at least " + min + ", got " + text)
                .with("ArgumentName", name)
                .with("ArgumentValue", text);
    }
}
