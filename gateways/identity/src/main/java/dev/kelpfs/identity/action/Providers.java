package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.provider.IdentityProvider;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamProvider;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** IAM actions on OpenID Connect identity providers, whose tokens can be exchanged for sessions. */
final class Providers {
    /**
     * Tag that holds the provider's JWKS URL, for providers whose discovery document is unreachable or does not list
     * one.
     */
    static final String KEYS_TAG = "kelp:jwks-uri";
    /** Tag naming the claim that lists the policies for sessions without a role. */
    static final String POLICY_TAG = "kelp:policy-claim";

    private static final String ARN = "OpenIDConnectProviderArn";
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_CLIENT_IDS = 100;

    private final IamFiles files;
    private final InstantSource clock;

    Providers(IamFiles files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    String arn(String name) {
        return new Arns(files.account()).of(RecordKind.PROVIDERS, "/", name);
    }

    private String name(Call call) {
        return new Arns(files.account()).name(RecordKind.PROVIDERS, call.form().required(ARN));
    }

    /** Returns the provider for an issuer URL, or empty if none is registered. */
    Optional<StoredRecord<IamProvider>> find(String issuer) throws IOException {
        String name = IdentityProvider.nameOf(issuer);
        boolean isValid = !name.isEmpty() && name.length() <= MAX_NAME_LENGTH && !name.startsWith(".");
        if (!isValid) return Optional.empty();
        return files.find(RecordKind.PROVIDERS, name)
                .filter(found -> found.record().getUrl().equals(issuer));
    }

    static Optional<String> tag(StoredRecord<IamProvider> provider, String key) {
        return provider.details().getTagsList().stream()
                .filter(tag -> tag.getKey().equals(key))
                .map(UserTag::getValue)
                .findFirst();
    }

    void create(Call call, ResponseDocument response) throws IOException {
        String url = call.form().required("Url");
        String name = IdentityProvider.nameOf(url);
        if (!url.matches("https?://[A-Za-z0-9][\\x21-\\x7e&&[^?%]]*") || name.length() > MAX_NAME_LENGTH) {
            throw IamError.INVALID_INPUT.failure(
                    "Url must be the issuer URL, such as https://id.example.com/path, with no query string and at"
                            + " most " + MAX_NAME_LENGTH + " characters, got " + url);
        }
        IamProvider provider = IamProvider.newBuilder()
                .setUrl(url)
                .addAllClientIds(clients(call.form().texts("ClientIDList")))
                .addAllThumbprints(call.form().texts("ThumbprintList"))
                .build();
        List<UserTag> tags = checked(IamTags.of(call.form()));
        files.create(
                RecordKind.PROVIDERS,
                new StoredRecord<>(
                        name,
                        provider,
                        IamDetails.newBuilder()
                                .setPath("/")
                                .setCreated(clock.instant().getEpochSecond())
                                .addAllTags(tags)
                                .build()));
        response.text(ARN, arn(name));
        if (!tags.isEmpty()) IamTags.write(response, tags);
    }

    private static List<String> clients(List<String> ids) {
        if (ids.size() <= MAX_CLIENT_IDS) return ids;
        throw IamError.LIMIT_EXCEEDED.failure(
                "a provider can have at most " + MAX_CLIENT_IDS + " client IDs, got " + ids.size());
    }

    private static List<UserTag> checked(List<UserTag> tags) {
        for (UserTag tag : tags) {
            // Reject query strings, which could trigger actions on internal servers (SSRF).
            if (tag.getKey().equals(KEYS_TAG) && !tag.getValue().matches("https?://[\\x21-\\x7e&&[^?]]+")) {
                throw IamError.INVALID_INPUT.failure("tag " + KEYS_TAG
                        + " must be the provider's JWKS URL with no query string, got " + tag.getValue());
            }
        }
        return tags;
    }

    void get(Call call, ResponseDocument response) throws IOException {
        StoredRecord<IamProvider> provider = files.require(RecordKind.PROVIDERS, name(call));
        // AWS supports only https providers and returns the URL without the scheme.
        response.text("Url", provider.record().getUrl().replaceFirst("^https://", ""))
                .texts("ClientIDList", provider.record().getClientIdsList())
                .texts("ThumbprintList", provider.record().getThumbprintsList())
                .time("CreateDate", Instant.ofEpochSecond(provider.details().getCreated()));
        IamTags.write(response, provider.details().getTagsList());
    }

    void list(Call call, ResponseDocument response) throws IOException {
        List<String> names = new ArrayList<>();
        files.list(RecordKind.PROVIDERS, "", provider -> names.add(provider.name()));
        response.list("OpenIDConnectProviderList", names, (member, name) -> member.text("Arn", arn(name)));
    }

    void delete(Call call, ResponseDocument response) throws IOException {
        files.apply(transaction -> {
            transaction.require(RecordKind.PROVIDERS, name(call));
            transaction.delete(RecordKind.PROVIDERS, name(call));
        });
    }

    private void change(Call call, UnaryOperator<StoredRecord<IamProvider>> change) throws IOException {
        files.update(RecordKind.PROVIDERS, name(call), change);
    }

    private void changeClients(Call call, UnaryOperator<List<String>> change) throws IOException {
        change(
                call,
                provider -> provider.with(provider.record().toBuilder()
                        .clearClientIds()
                        .addAllClientIds(clients(change.apply(provider.record().getClientIdsList())))
                        .build()));
    }

    void addClient(Call call, ResponseDocument response) throws IOException {
        String id = call.form().required("ClientID");
        changeClients(call, old -> {
            List<String> all = new ArrayList<>(old);
            if (!all.contains(id)) all.add(id);
            return all;
        });
    }

    void removeClient(Call call, ResponseDocument response) throws IOException {
        String id = call.form().required("ClientID");
        changeClients(call, old -> {
            List<String> remaining =
                    old.stream().filter(each -> !each.equals(id)).toList();
            if (!remaining.isEmpty() || old.isEmpty()) return remaining;
            throw IamError.INVALID_INPUT.failure("cannot remove the last client ID " + id
                    + "; without one, tokens issued to any application would be accepted");
        });
    }

    void updateThumbprints(Call call, ResponseDocument response) throws IOException {
        List<String> thumbprints = call.form().texts("ThumbprintList");
        change(
                call,
                provider -> provider.with(provider.record().toBuilder()
                        .clearThumbprints()
                        .addAllThumbprints(thumbprints)
                        .build()));
    }

    void tag(Call call, ResponseDocument response) throws IOException {
        List<UserTag> tags = checked(IamTags.of(call.form()));
        change(call, provider -> provider.withTags(old -> IamTags.with(old, tags)));
    }

    void untag(Call call, ResponseDocument response) throws IOException {
        List<String> keys = call.form().texts("TagKeys");
        change(call, provider -> provider.withTags(old -> IamTags.without(old, keys)));
    }

    void tags(Call call, ResponseDocument response) throws IOException {
        IamTags.write(
                response,
                files.require(RecordKind.PROVIDERS, name(call)).details().getTagsList());
        response.text("IsTruncated", false);
    }

    /** Returns the provider settings needed to verify its tokens. */
    static IdentityProvider trusted(StoredRecord<IamProvider> provider) {
        return new IdentityProvider(
                provider.record().getUrl(),
                provider.record().getClientIdsList(),
                tag(provider, KEYS_TAG).map(URI::create));
    }
}
