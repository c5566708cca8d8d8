package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import software.amazon.awssdk.services.s3.model.CORSRule;

/** The CORS rules section of the bucket settings page. */
final class CorsRules {
    private static final List<String> READ_METHODS = List.of("GET", "HEAD");
    private static final List<String> WRITE_METHODS = List.of("GET", "HEAD", "PUT", "POST", "DELETE");

    private final UserStorage storage;

    CorsRules(UserStorage storage) {
        this.storage = storage;
    }

    private List<CORSRule> rules(LoginSession session, String bucket) {
        try {
            return storage.call(s3 ->
                            s3.getBucketCors(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                    .corsRules();
        } catch (HttpException e) {
            if (e.status() == 404) return List.of();
            throw e;
        }
    }

    /**
     * Renders the section.
     *
     * @param mayChange whether to show the editing controls
     */
    Html of(PageContext context, String bucket, boolean mayChange) {
        List<Html> rows = new ArrayList<>();
        List<CORSRule> rules = rules(context.session(), bucket);
        for (int number = 0; number < rules.size(); number++) {
            rows.add(Html.of(
                    "<tr><th scope=\"row\">{}<td>{}<td>{}",
                    String.join(", ", rules.get(number).allowedOrigins()),
                    String.join(", ", rules.get(number).allowedMethods()),
                    Html.of("""
                            <form method="post" action="bucket-cors"><input type="hidden" name="bucket" value="{}">
                            <input type="hidden" name="rule" value="{}">
                            <button name="remove" value="{}" class="danger">Remove</button></form>""", bucket, rules.get(number).hashCode(), number).when(mayChange)));
        }
        return Html.of(
                "<section><h2>CORS rules</h2>{}{}</section>",
                Table.of(
                        "CORS rules",
                        List.of("Allowed origins", "Allowed methods", "-Remove"),
                        rows,
                        "No CORS rules. Browsers block cross-origin access to this bucket."),
                Html.of("""
                        <form method="post" action="bucket-cors" class="line"><input type="hidden" name="bucket" value="{}">
                        <label>Origins <input name="origins" required placeholder="https://app.example.com" spellcheck="false"></label>
                        <label>Access <select name="access"><option value="read">Read-only<option
                        value="write">Read and write</select></label>
                        <button>Add rule</button></form>""", bucket).when(mayChange));
    }

    /** Adds or removes one rule, leaving the others unchanged. */
    Response change(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        List<CORSRule> rules = new ArrayList<>(rules(context.session(), bucket));
        String removed = context.field("remove");
        if (removed.isEmpty()) {
            List<String> origins = Arrays.stream(context.required("origins").split("[\\s,]+"))
                    .filter(each -> !each.isEmpty())
                    .toList();
            boolean isWriting = context.field("access").equals("write");
            context.audit("CORS rule added to bucket " + bucket + ": " + (isWriting ? "write" : "read") + " access for "
                    + String.join(", ", origins));
            rules.add(CORSRule.builder()
                    .allowedOrigins(origins)
                    .allowedMethods(isWriting ? WRITE_METHODS : READ_METHODS)
                    .allowedHeaders("*")
                    .exposeHeaders("ETag")
                    .build());
        } else {
            // Another user may have removed an earlier rule, shifting the indexes.
            boolean exists = removed.matches("[0-9]{1,3}")
                    && Integer.parseInt(removed) < rules.size()
                    && context.field("rule")
                            .equals(rules.get(Integer.parseInt(removed)).hashCode() + "");
            if (!exists) {
                throw new HttpException(409, "this rule no longer exists");
            }
            context.audit("CORS rule for "
                    + String.join(", ", rules.remove(Integer.parseInt(removed)).allowedOrigins())
                    + " removed from bucket " + bucket);
        }
        if (rules.isEmpty()) {
            storage.call(s3 -> s3.deleteBucketCors(
                    of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))));
        } else {
            storage.call(s3 -> s3.putBucketCors(of -> of.bucket(bucket)
                    .overrideConfiguration(UserStorage.as(context.session()))
                    .corsConfiguration(all -> all.corsRules(rules))));
        }
        return context.done(
                removed.isEmpty() ? "CORS rule added." : "CORS rule removed.", PageLinks.to("bucket", "name", bucket));
    }
}
