import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sorts the methods of the classes that jte generates with one method per template. Their order otherwise depends on
 * the order in which the file system lists the templates, so the build would not be reproducible. The build runs it as
 * {@code java SortTemplateMethods.java <directory of Templates.java>}.
 */
final class SortTemplateMethods {
    private static final String BEFORE_METHOD = "(?m)^(?= {4}@(Override|JteView))";

    private SortTemplateMethods() {}

    public static void main(String[] arguments) throws IOException {
        for (String name : List.of("Templates", "StaticTemplates", "DynamicTemplates")) {
            Path file = Path.of(arguments[0], name + ".java");
            String source = Files.readString(file);
            String[] parts = source.substring(0, source.lastIndexOf('}')).split(BEFORE_METHOD);
            if (parts.length == 1) throw new IOException("no methods found in " + file + "; has jte's output changed?");
            String methods = Arrays.stream(parts, 1, parts.length)
                    .map(method -> method.stripTrailing() + "\n\n")
                    .sorted()
                    .collect(Collectors.joining());
            Files.writeString(file, parts[0] + methods + "}\n");
        }
    }
}
