package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** The version list of an object. */
final class Versions {
    private static final int MAX_VERSIONS = 100;

    private record Row(Instant changed, Html html) {}

    private final UserStorage storage;

    Versions(UserStorage storage) {
        this.storage = storage;
    }

    /** Renders the table, or nothing if there is only one version or the user may not list versions. */
    Html of(LoginSession session, String bucket, String key) {
        ListObjectVersionsResponse page;
        try {
            page = storage.call(s3 -> s3.listObjectVersions(builder -> builder.bucket(bucket)
                    .prefix(key)
                    .maxKeys(MAX_VERSIONS)
                    .overrideConfiguration(UserStorage.as(session))));
        } catch (HttpException e) {
            return Html.NONE;
        }
        List<Row> rows = new ArrayList<>();
        for (ObjectVersion each : page.versions()) {
            if (each.key().equals(key)) rows.add(new Row(each.lastModified(), row(bucket, each)));
        }
        for (DeleteMarkerEntry each : page.deleteMarkers()) {
            if (each.key().equals(key))
                rows.add(new Row(
                        each.lastModified(),
                        Html.of(
                                "<tr><th scope=\"row\">{}<td class=\"number\">Delete marker<td>",
                                Amounts.time(each.lastModified()))));
        }
        if (rows.size() < 2) return Html.NONE;
        rows.sort(Comparator.comparing(Row::changed).reversed());
        return Html.of(
                "<section><h2>Versions</h2>{}</section>",
                Table.of(
                        "Versions",
                        List.of("Last modified", "#Size", "-Restore"),
                        rows.stream().map(Row::html).toList(),
                        ""));
    }

    private static Html row(String bucket, ObjectVersion version) {
        String link = PageLinks.to("object", "bucket", bucket, "key", version.key(), "version", version.versionId());
        Html restore = Html.of("""
                <form method="post" action="object-restore"><input type="hidden" name="bucket" value="{}"><input type="hidden"
                name="key" value="{}">
                <input type="hidden" name="version" value="{}"><button>Restore</button></form>
                """, bucket, PageLinks.field(version.key()), version.versionId());
        return Html.of(
                "<tr><th scope=\"row\"><a href=\"{}\">{}</a><td class=\"number\">{}<td>{}",
                link,
                Amounts.time(version.lastModified()),
                Amounts.size(version.size()),
                Boolean.TRUE.equals(version.isLatest()) ? Html.of("Current version") : restore);
    }
}
