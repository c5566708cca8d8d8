package dev.kelpfs.shell.command;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The shell's current directory in the filer. Not thread-safe. */
public final class WorkingDirectory {
    private String directory = "/";

    /** Returns the current directory, without a trailing slash. */
    public String directory() {
        return directory;
    }

    public void changeDirectory(String path) {
        directory = path;
    }

    /** Resolves a path against the current directory. */
    public String resolve(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : (path.startsWith("/") ? path : directory + "/" + path).split("/")) {
            if (part.equals("..")) parts.pollLast();
            else if (!part.isEmpty() && !part.equals(".")) parts.addLast(part);
        }
        return "/" + String.join("/", List.copyOf(parts));
    }
}
