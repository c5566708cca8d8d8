package dev.kelpfs.console;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.SettingsTab;
import dev.kelpfs.console.bucket.UserStorage;
import dev.kelpfs.console.cluster.ClusterWatch;
import dev.kelpfs.console.cluster.RejectedRequest;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Menu;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.user.UserPages;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.repair.cluster.StorageServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Searches pages, buckets, their settings, objects, users, servers, volumes and rejected requests. */
public final class SearchPage {
    private static final int MAX_RESULTS = 50;

    private final UserStorage storage;
    private final UserPages users;
    private final ClusterWatch cluster;

    /**
     * A search result.
     *
     * @param type display label of the result type
     * @param address URL of the result's page
     */
    public record Hit(String type, String name, String address) {}

    SearchPage(UserStorage storage, UserPages users, ClusterWatch cluster) {
        this.storage = storage;
        this.users = users;
        this.cluster = cluster;
    }

    Page page() {
        return Page.of("search", this::show);
    }

    private Response show(PageContext context) throws IOException {
        String text = context.parameter("q").strip();
        List<Hit> hits = text.isEmpty() ? List.of() : find(context, text);
        if (hits.size() == 1) return PageContext.redirect(hits.getFirst().address);
        return context.show(text.isEmpty() ? "Search" : "Search results for " + text, "", TEMPLATES.search(hits));
    }

    private List<Hit> find(PageContext context, String text) throws IOException {
        List<Hit> hits = new ArrayList<>();
        for (Menu item : context.menu())
            if (item.title().toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)))
                hits.add(new Hit("page", item.title(), item.link()));
        if (context.session().may(Permission.READ)) {
            if (RejectedRequest.isId(text))
                hits.add(new Hit("rejected request", text, PageLinks.to("diagnostics", "target", text)));
            cluster.view().topology().servers().stream()
                    .map(StorageServer::id)
                    .filter(id -> id.contains(text))
                    .limit(MAX_RESULTS)
                    .forEach(id -> hits.add(new Hit("volume server", id, PageLinks.to("volumes", "server", id))));
            if (text.matches("[1-9][0-9]{0,8}")
                    && cluster.view().topology().plain().containsKey(VolumeId.parse(text))) {
                hits.add(new Hit("volume", text, PageLinks.to("volumes", "after", Long.parseLong(text) - 1 + "")));
            }
        }
        users.find(context, text).ifPresent(link -> hits.add(new Hit("user", text, link)));
        try {
            hits.addAll(searchStorage(context, text));
            hits.addAll(searchSettings(context, text));
        } catch (HttpException e) {
            // The bucket does not exist, or the user has no access to it.
        }
        return hits;
    }

    private List<Hit> searchSettings(PageContext context, String text) {
        List<SettingsTab> tabs = SettingsTab.matching(text);
        if (tabs.isEmpty()) return List.of();
        return storage.bucketNames(context.session()).stream()
                .flatMap(bucket ->
                        tabs.stream().map(tab -> new Hit("setting", tab.title() + " of " + bucket, tab.link(bucket))))
                .limit(MAX_RESULTS)
                .toList();
    }

    private List<Hit> searchStorage(PageContext context, String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return storage
                    .call(s3 -> s3.listBuckets(all -> all.prefix(text)
                            .maxBuckets(MAX_RESULTS)
                            .overrideConfiguration(UserStorage.as(context.session()))))
                    .buckets()
                    .stream()
                    .map(Bucket::name)
                    .map(name -> new Hit("bucket", name, PageLinks.to("objects", "bucket", name)))
                    .toList();
        }
        String bucket = text.substring(0, slash);
        return storage
                .call(s3 -> s3.listObjectsV2(all -> all.bucket(bucket)
                        .prefix(text.substring(slash + 1))
                        .maxKeys(MAX_RESULTS)
                        .overrideConfiguration(UserStorage.as(context.session()))))
                .contents()
                .stream()
                .map(S3Object::key)
                .map(key -> new Hit("object in " + bucket, key, PageLinks.to("object", "bucket", bucket, "key", key)))
                .toList();
    }
}
