package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import software.amazon.awssdk.services.s3.model.CORSRule;
import software.amazon.awssdk.services.s3.model.GetBucketCorsResponse;

/** The CORS rules section of the bucket settings page. */
final class CorsRules {
    private static final List<String> READ_METHODS = List.of("GET", "HEAD");
    private static final List<String> WRITE_METHODS = List.of("GET", "HEAD", "PUT", "POST", "DELETE");

    private final UserStorage storage;

    CorsRules(UserStorage storage) {
        this.storage = storage;
    }

    private List<CORSRule> rules(LoginSession session, String bucket) {
        return storage.setting(
                        s3 -> s3.getBucketCors(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .map(GetBucketCorsResponse::corsRules)
                .orElse(List.of());
    }

    Content of(PageContext context, String bucket, boolean mayChange) {
        return TEMPLATES.settingsCors(bucket, rules(context.session(), bucket), mayChange);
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
                removed.isEmpty() ? "CORS rule added." : "CORS rule removed.", SettingsTab.CORS.link(bucket));
    }
}
