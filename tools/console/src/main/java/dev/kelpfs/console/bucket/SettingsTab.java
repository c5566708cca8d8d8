package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.PageLinks;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The settings of a bucket, under their S3 names. */
public enum SettingsTab {
    ACCESS("Access", "bucket policy, public, anonymous, permissions, ACL, owner"),
    VERSIONING("Versioning", "versions"),
    OBJECT_LOCK("Object Lock", "retention, WORM, immutable, governance, compliance"),
    ENCRYPTION("Encryption", "SSE-S3, SSE-KMS"),
    LIFECYCLE(
            "Lifecycle", "lifecycle rules, expiration, expiry, expire, ILM, noncurrent, incomplete multipart uploads"),
    CORS("CORS", "CORS rules, cross-origin"),
    NOTIFICATIONS("Notifications", "event notifications, webhook"),
    QUOTA("Quota", "limit"),
    TAGS("Tags", "tagging, labels");

    private static final int MIN_SEARCH_LENGTH = 3;

    private final String title;
    private final String synonyms;

    SettingsTab(String title, String synonyms) {
        this.title = title;
        this.synonyms = synonyms;
    }

    /** Returns the settings whose name, or another name for them, contains the text. */
    public static List<SettingsTab> matching(String text) {
        String wanted = text.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(tab -> wanted.length() >= MIN_SEARCH_LENGTH
                        && (tab.title + ", " + tab.synonyms)
                                .toLowerCase(Locale.ROOT)
                                .contains(wanted))
                .toList();
    }

    /** Returns the tab that a URL names, or else the first one. */
    static SettingsTab of(String id) {
        return Stream.of(values())
                .filter(tab -> tab.id().equals(id))
                .findFirst()
                .orElse(ACCESS);
    }

    public String title() {
        return title;
    }

    public String link(String bucket) {
        return PageLinks.to("bucket", "name", bucket, "tab", id());
    }

    private String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
