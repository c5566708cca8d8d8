package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.PublicEndpoint;
import dev.kelpfs.console.bucket.UserStorage;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Access key pages: last-used times, creation, deactivation and deletion. */
public final class KeyPages {

    private static final String USERS_PER_PAGE = "50";

    private final Iam iam;
    private final UserStorage storage;
    private final PublicEndpoint endpoint;

    /**
     * An access key in a list.
     *
     * @param isUseKnown whether the viewer may see when the key was last used
     */
    public record Key(String id, String user, boolean isActive, boolean isUseKnown, Optional<Instant> lastUse) {}

    KeyPages(Iam iam, UserStorage storage, PublicEndpoint endpoint) {
        this.iam = iam;
        this.storage = storage;
        this.endpoint = endpoint;
    }

    List<Page> all() {
        return List.of(
                Page.of("keys", this::list),
                Page.of("key-create", this::create),
                Page.of("bucket-key-create", this::createForBucket),
                Page.of("key-change", this::change));
    }

    private Response list(PageContext context) throws IOException {
        List<Key> keys = new ArrayList<>();
        String next = "";
        if (context.session().mayAnywhere("iam:ListUsers") && context.session().mayAnywhere("iam:ListAccessKeys")) {
            ResponseDocument page =
                    iam.call(context, "ListUsers", "MaxItems", USERS_PER_PAGE, "Marker", context.parameter("after"));
            for (String user : Iam.texts(page, "Users", "UserName")) keys.addAll(of(context, user));
            next = page.text("Marker");
        } else if (context.session().identity().principal().isUser()) {
            keys.addAll(of(context, UserPages.ownName(context.session())));
        }
        List<String> buckets = context.session().mayAnywhere("iam:CreateUser") && storage.hasGateway()
                ? storage.bucketNames(context.session())
                : List.of();
        return context.show(
                "Access keys",
                "",
                TEMPLATES.userKeys(context.session(), keys, next, buckets, endpoint.orPlaceholder(context)));
    }

    List<Key> of(PageContext context, String user) throws IOException {
        List<Key> keys = new ArrayList<>();
        for (ResponseDocument key :
                iam.call(context, "ListAccessKeys", "UserName", user).members("AccessKeyMetadata")) {
            String id = key.text("AccessKeyId");
            boolean isActive = key.text("Status").equals("Active");
            try {
                String time = iam.call(context, "GetAccessKeyLastUsed", "AccessKeyId", id)
                        .text("LastUsedDate");
                keys.add(new Key(
                        id,
                        user,
                        isActive,
                        true,
                        time.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(time))));
            } catch (HttpException e) {
                keys.add(new Key(id, user, isActive, false, Optional.empty()));
            }
        }
        return keys;
    }

    private Response create(PageContext context) throws IOException {
        String user = context.required("user");
        context.audit("access key created for user " + user);
        return createAndShow(context, user, Optional.empty());
    }

    /** Creates a user that can access one bucket, and a key for it. */
    private Response createForBucket(PageContext context) throws IOException {
        String user = context.required("name");
        String bucket = context.required("bucket");
        BucketAccess access = BucketAccess.parse(context.required("access"));
        String policy = access.policy(bucket);

        context.audit("user " + user + " created with an access key for bucket " + bucket + ": " + access.title());
        iam.call(context, "CreateUser", "UserName", user);
        try {
            iam.call(context, "PutUserPolicy", "UserName", user, "PolicyName", bucket, "PolicyDocument", policy);
            return createAndShow(context, user, Optional.of(new ClientSettings.Scope(bucket, access)));
        } catch (HttpException e) {
            throw new HttpException(e.status(), "user " + user + " was created, but has no access key: " + e.reason());
        }
    }

    /** Creates a key and shows its secret, which cannot be retrieved later. */
    private Response createAndShow(PageContext context, String user, Optional<ClientSettings.Scope> scope)
            throws IOException {
        String url = endpoint.orPlaceholder(context);
        ResponseDocument key = iam.call(context, "CreateAccessKey", "UserName", user);
        return context.show(
                "Access key created for " + user,
                "",
                TEMPLATES.userNewKey(
                        new ClientSettings(url, user, key.text("AccessKeyId"), key.text("SecretAccessKey"), scope)));
    }

    private Response change(PageContext context) throws IOException {
        String user = context.required("user");
        String key = context.required("key");
        String to = context.required("to");
        if (key.equals(context.session().key().id()))
            throw new HttpException(
                    400,
                    "you cannot modify the access key that you are logged in with;"
                            + " log in with a different key first");
        String outcome = switch (to) {
            case "Active" -> "activated";
            case "Inactive" -> "deactivated";
            case "Deleted" -> "deleted";
            default -> throw new HttpException(400, "status must be Active, Inactive or Deleted, got " + to);
        };
        context.audit("access key " + key + " " + outcome + " for user " + user);
        if (to.equals("Deleted")) iam.call(context, "DeleteAccessKey", "UserName", user, "AccessKeyId", key);
        else iam.call(context, "UpdateAccessKey", "UserName", user, "AccessKeyId", key, "Status", to);
        return context.done("Access key " + outcome + ".", UserPages.link(user));
    }
}
