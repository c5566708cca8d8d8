package dev.kelpfs.cli.rules;

import java.util.Map;
import java.util.TreeMap;

/**
 * One cell of the test matrix: an operation performed through one protocol under one rule. Each cell has its own
 * directory.
 */
record Cell(Rule rule, ProtocolAdapter protocol, Operation operation) {
    static final String RULE_PREFIX = "a/in/";

    private static final String[] FILES = {"a/in/old", "a/in/dir/old", "out/old", "out/dir/in/old"};

    String directory() {
        return rule.bucket() + "/" + rule + "/" + protocol.name() + "/" + operation + "/";
    }

    /** Returns the file contents before the operation. */
    static Map<String, String> filesBefore() {
        Map<String, String> files = new TreeMap<>();
        for (String file : FILES) files.put(file, "the content of " + file);
        return files;
    }

    boolean isAllowed() {
        return !rule.rejects(operation);
    }

    /**
     * Returns whether both outcomes are valid: some protocols overwrite a file in place or change its attributes on a
     * move, while others create a new file.
     */
    boolean mayBeRejected() {
        return rule == Rule.OTHER_NAME && (operation == Operation.REPLACE || operation == Operation.MOVE_OUT);
    }

    @Override
    public String toString() {
        return rule + " " + operation + " " + protocol.name();
    }
}
