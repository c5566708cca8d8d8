package dev.kelpfs.identity.protocol;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parameters of a call, by name. Lists are encoded as {@code Name.member.1}, {@code Name.member.2} and so on.
 * Immutable.
 *
 * <p>Methods that require a value throw an {@link IamException} naming the parameter if it is missing or invalid.
 */
public record CallParameters(Map<String, String> parameters) {
    private static final int MAX_PARAMETERS = 1000;
    private static final Pattern NAME = Pattern.compile("[\\w+=,.@-]+");
    private static final Pattern PATH = Pattern.compile("/|/[\\x21-\\x7e]+/");
    private static final int MAX_PATH_LENGTH = 512;

    public CallParameters {
        if (parameters.size() > MAX_PARAMETERS) {
            throw IamError.VALIDATION_ERROR.failure(
                    "a call can have at most " + MAX_PARAMETERS + " parameters, got " + parameters.size());
        }
        parameters = Map.copyOf(parameters);
    }

    /** Returns a parameter, or an empty string if it is absent. */
    public String text(String name) {
        return parameters.getOrDefault(name, "");
    }

    public boolean has(String name) {
        return parameters.containsKey(name);
    }

    public String required(String name) {
        String value = text(name);
        if (value.isEmpty()) throw IamError.VALIDATION_ERROR.failure(name + " is missing");
        return value;
    }

    /** Returns a validated user, group, role, policy or session name. */
    public String name(String parameter, int maxLength) {
        return checkedName(parameter, required(parameter), maxLength);
    }

    /** Like {@link #name}, but returns empty if the parameter is absent. */
    public Optional<String> optionalName(String parameter, int maxLength) {
        return text(parameter).isEmpty() ? Optional.empty() : Optional.of(name(parameter, maxLength));
    }

    private static String checkedName(String parameter, String value, int maxLength) {
        // Disallow a leading dot, because these names become the file names of the records.
        boolean isValid = value.length() <= maxLength && NAME.matcher(value).matches() && !value.startsWith(".");
        if (isValid) return value;
        throw IamError.VALIDATION_ERROR.failure(parameter + " must consist of 1 to " + maxLength
                + " letters, digits or _+=,.@- characters and must not start with a dot, got \"" + value + "\"");
    }

    /** Returns a validated path, defaulting to {@code /}. */
    public String path(String parameter) {
        String path = has(parameter) ? text(parameter) : "/";
        if (PATH.matcher(path).matches() && path.length() <= MAX_PATH_LENGTH) return path;
        throw IamError.VALIDATION_ERROR.failure(parameter + " must begin and end with a slash and have at most "
                + MAX_PATH_LENGTH + " characters, got \"" + path + "\"");
    }

    /**
     * Returns an integer parameter within the given bounds.
     *
     * @param defaultValue returned if the parameter is absent; need not be within the bounds
     */
    public int number(String name, int min, int max, int defaultValue) {
        if (text(name).isEmpty()) return defaultValue;
        String value = text(name);
        if (value.matches("[0-9]{1,9}")) {
            int number = Integer.parseInt(value);
            if (number >= min && number <= max) return number;
        }
        throw IamError.VALIDATION_ERROR.failure(
                name + " must be a number from " + min + " to " + max + ", got \"" + value + "\"");
    }

    public boolean flag(String name) {
        return text(name).equalsIgnoreCase("true");
    }

    /** Returns the values of a string list. */
    public List<String> texts(String name) {
        return forms(name).stream().map(member -> member.required("")).toList();
    }

    /** Returns the members of a list, each as its own set of parameters. */
    public List<CallParameters> forms(String name) {
        String all = name + ".member.";
        boolean hasAny = false;
        for (String key : parameters.keySet()) hasAny |= key.startsWith(all);
        if (!hasAny) return List.of();
        List<CallParameters> members = new ArrayList<>();
        for (int i = 1; i <= MAX_PARAMETERS; i++) {
            String start = all + i;
            Map<String, String> own = new LinkedHashMap<>();
            parameters.forEach((key, value) -> {
                if (key.equals(start)) own.put("", value);
                else if (key.startsWith(start + ".")) own.put(key.substring(start.length() + 1), value);
            });
            if (own.isEmpty()) break;
            members.add(new CallParameters(own));
        }
        return members;
    }
}
