package dev.kelpfs.filer.http;

import static dev.kelpfs.filer.http.PageText.address;
import static dev.kelpfs.filer.http.PageText.escaped;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Renders a directory listing as HTML. The page works with plain links and forms; the script adds upload progress, drag
 * and drop, sorting and confirmations.
 */
final class DirectoryPage implements Listings.Output {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);
    private static final long MAX_EPOCH_SECOND = 253_402_300_799L;

    private final TextSink out;
    private final EntryPath directory;
    private final ListingQuery query;
    private final String pattern;
    private final boolean deletesDirectories;
    private long directories;
    private long files;
    private long bytes;

    /**
     * Creates a page.
     *
     * @param pattern the name filter, or empty for none
     * @param deletesDirectories whether to show a delete button for directories
     */
    DirectoryPage(TextSink out, EntryPath directory, ListingQuery query, String pattern, boolean deletesDirectories) {
        this.out = out;
        this.directory = directory;
        this.query = query;
        this.pattern = pattern;
        this.deletesDirectories = deletesDirectories;
    }

    /** Writes the part of the page that precedes the entries. */
    DirectoryPage begin() throws IOException {
        out.write(PageText.head(directory.isRoot() ? "Home" : directory.name()))
                .write("""
                <header>
                <nav aria-label="Path"><ol>%s</ol></nav>
                <form class="filter" method="get">
                <input type="search" name="namePattern" value="%s" placeholder="Filter, e.g. *.jpg" aria-label="Filter by name"></form>
                </header>
                <main>
                <div class="tools">
                <form class="upload" method="post" enctype="multipart/form-data" action="%3$s">
                <input type="file" name="file" multiple required aria-label="Files to upload"><button>Upload</button></form>
                <form class="folder" method="post" action="%3$s">
                <input name="name" required maxlength="255" placeholder="New folder" aria-label="New folder name">
                <button name="do" value="folder">Create</button></form>
                </div>
                <ul class="progress" aria-live="polite"></ul>
                <table>
                <thead><tr><th scope="col">Name<th scope="col">Size<th scope="col">Modified<th></thead>
                <tbody>
                """.formatted(breadcrumbs(), escaped(pattern), PageForms.action(directory)));
        return this;
    }

    @Override
    public void entry(EntryPath path, Entry entry) throws IOException {
        boolean isDirectory = EntryMode.isDirectory(entry);
        long size = isDirectory ? 0 : EntryContent.size(entry);
        if (isDirectory) directories++;
        else files++;
        bytes += size;
        String link = isDirectory ? address(path) : escaped(PercentCoding.encodePath(path.toString()));
        Instant modified =
                Instant.ofEpochSecond(Math.clamp(entry.getAttributes().getMtime(), 0, MAX_EPOCH_SECOND));
        out.write("""
                <tr class="%s"><td><a href="%s">%3$s</a><td data-sort="%4$d">%5$s<td><time datetime="%6$s">%7$s</time>
                <td><details><summary aria-label="Actions for %3$s"></summary><form method="post" action="%8$s">
                <input type="hidden" name="name" value="%3$s"><input name="to" value="%3$s" required aria-label="New name">
                <button name="do" value="rename">Rename</button>%9$s</form></details>
                """.formatted(
                isDirectory ? "folder" : "file",
                link,
                escaped(path.name()),
                size,
                isDirectory ? "" : PageText.size(size),
                modified,
                TIME.format(modified),
                PageForms.action(directory),
                isDirectory && !deletesDirectories ? "" : "<button name=\"do\" value=\"delete\">Delete</button>"));
    }

    @Override
    public void end(String last, boolean hasMore) throws IOException {
        out.write("</tbody>\n</table>\n");
        if (directories + files == 0) {
            out.write("<p class=\"empty\">"
                    + (pattern.isEmpty()
                            ? "This folder is empty. Upload a file or drop files onto this page."
                            : "No matching names. <a href=\"" + address(directory) + "\">Show all</a>")
                    + "</p>\n");
        }
        if (hasMore) {
            String filter = pattern.isEmpty() ? "" : "&amp;namePattern=" + URLEncoder.encode(pattern, UTF_8);
            out.write("<p class=\"more\"><a rel=\"next\" href=\"?limit=" + query.limit() + "&amp;lastFileName="
                    + URLEncoder.encode(last, UTF_8) + filter + "\">Next " + query.limit() + "</a></p>\n");
        }
        out.write("</main>\n<footer><span>" + count(directories, "folder") + count(files, "file") + PageText.size(bytes)
                        + "</span><span>Kelp " + KelpVersion.RELEASE + "</span></footer>\n</body>\n</html>\n")
                .flush();
    }

    private String breadcrumbs() {
        Deque<EntryPath> parents = new ArrayDeque<>();
        for (EntryPath path = directory; !path.isRoot(); path = path.parent()) parents.push(path);
        StringBuilder links = new StringBuilder("<li><a href=\"/\">Home</a>");
        for (EntryPath path : parents)
            links.append("<li><a href=\"%s\">%s</a>".formatted(address(path), escaped(path.name())));
        return links.toString();
    }

    private static String count(long number, String noun) {
        return number == 0 ? "" : number + " " + noun + (number == 1 ? ", " : "s, ");
    }
}
