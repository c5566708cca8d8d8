package dev.kelpfs.s3.notification;

import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.s3.notification.Topics.Name;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Handles the subset of SNS that bucket notification rules need. Thread-safe. Source: docs/protocol/iam.md, Topics. */
public record TopicCalls(Topics topics) {
    private static final int PAGE_SIZE = 100;
    private static final String POLICY = "Policy";
    private static final Set<String> OFF = Set.of("", "0", "false");

    /**
     * An SNS call.
     *
     * @param keys returns the values of a lowercase condition key
     */
    public record Call(String action, CallParameters form, Identity caller, Function<String, List<String>> keys) {}

    /**
     * Executes a call.
     *
     * @return the response document
     * @throws IamException if the call is rejected
     */
    public String respond(Call call, String requestId) throws IOException {
        return switch (call.action) {
            case "CreateTopic" -> {
                Name created = create(call);
                yield response(call, requestId, result -> result.text("TopicArn", created.arn()));
            }
            case "ListTopics" -> {
                String account = Topics.account(call.caller);
                require(call, new Name(account, "*"), "");
                List<Name> found = topics.list(account, call.form.text("NextToken"), PAGE_SIZE);
                yield response(call, requestId, result -> {
                    result.list("Topics", found, (member, topic) -> member.text("TopicArn", topic.arn()));
                    if (found.size() == PAGE_SIZE)
                        result.text("NextToken", found.getLast().name());
                });
            }
            case "GetTopicAttributes" -> {
                Name topic = topic(call);
                String policy = requireTopic(call, topic);
                yield response(
                        call,
                        requestId,
                        result -> result.open("Attributes", all -> {
                            entry(all, "TopicArn", topic.arn());
                            entry(all, "Owner", topic.account());
                            entry(all, POLICY, policy.isEmpty() ? defaultPolicy(topic) : policy);
                        }));
            }
            case "SetTopicAttributes" -> {
                Name topic = topic(call);
                requireTopic(call, topic);
                String attribute = call.form.required("AttributeName");
                if (attribute.equals(POLICY)) topics.put(topic, validatePolicy(call.form.text("AttributeValue")));
                else requireOff(attribute, call.form.text("AttributeValue"));
                yield response(call, requestId, result -> {});
            }
            case "ListTagsForResource" -> {
                requireTopic(call, topic(call, "ResourceArn"));
                yield response(call, requestId, result -> result.texts("Tags", List.of()));
            }
            case "DeleteTopic" -> {
                Name topic = topic(call);
                // As in AWS, deleting a missing topic is not an error.
                if (topics.policy(topic).isPresent()) {
                    requireTopic(call, topic);
                    topics.delete(topic);
                }
                yield response(call, requestId, result -> {});
            }
            default ->
                throw IamError.NOT_IMPLEMENTED.failure(
                        "sns action " + call.action
                                + " is not supported; an operator connects a topic to an endpoint with s3.events in weed shell");
        };
    }

    private static String response(Call call, String requestId, Consumer<ResponseDocument> result) {
        return ResponseDocument.of(Service.SNS, call.action, requestId, result);
    }

    private static void entry(ResponseDocument all, String key, String value) {
        all.open("entry", entry -> entry.text("key", key).text("value", value));
    }

    private static IamException invalid(String message) {
        return new IamException("InvalidParameter", 400, message);
    }

    /**
     * Accepts an unsupported attribute only if it is disabled, because tools such as Terraform set attributes to their
     * defaults.
     */
    private static void requireOff(String attribute, String value) {
        if (OFF.contains(value)) return;
        throw invalid("topic attribute " + attribute + " is not supported; only " + POLICY + " is");
    }

    /**
     * Returns the AWS default topic policy, which leaves access control to the identity policies of the topic's
     * account.
     */
    private static String defaultPolicy(Name topic) {
        return """
                {"Version": "2012-10-17", "Statement": [{"Sid": "__default_statement_ID", "Effect": "Allow", "Principal": {"AWS": "*"},
                 "Action": "sns:Publish", "Resource": "%s", "Condition": {"StringEquals": {"AWS:SourceOwner": "%s"}}}]}""".formatted(topic.arn(), topic.account());
    }

    private static Name topic(Call call) {
        return topic(call, "TopicArn");
    }

    private static Name topic(Call call, String parameter) {
        String arn = call.form.required(parameter);
        return Name.parse(arn)
                .orElseThrow(() -> invalid(parameter + " must be arn:aws:sns:<region>:<account>:<name>, got " + arn));
    }

    /** Returns the policy of a topic, after checking that it exists and that the caller may use it. */
    private String requireTopic(Call call, Name topic) throws IOException {
        Optional<String> policy = topics.policy(topic);
        require(call, topic, policy.orElse(""));
        return policy.orElseThrow(() -> new IamException("NotFound", 404, "topic " + topic.arn() + " does not exist"));
    }

    private void require(Call call, Name topic, String policy) {
        if (topics.allows(call.caller, "sns:" + call.action, topic, policy, call.keys)) return;
        throw new IamException(
                "AuthorizationError",
                403,
                "User: " + call.caller.principal().arn() + " is not authorized to perform: sns:" + call.action
                        + " on resource: " + topic.arn());
    }

    /** Creates a topic. Idempotent: a second call with the same name returns the same topic. */
    private Name create(Call call) throws IOException {
        String name = call.form.required("Name");
        Name topic = Name.parse(new Name(Topics.account(call.caller), name).arn())
                .orElseThrow(() -> invalid("Name must be at most 256 letters, digits, - and _, got " + name));
        if (!call.form.forms("Tags").isEmpty()) throw invalid("topic tags are not supported");
        String policy = "";
        for (int i = 1; call.form.has("Attributes.entry." + i + ".key"); i++) {
            String key = call.form.text("Attributes.entry." + i + ".key");
            String value = call.form.text("Attributes.entry." + i + ".value");
            if (key.equals(POLICY)) policy = validatePolicy(value);
            else requireOff(key, value);
        }
        require(call, topic, "");
        Optional<String> known = topics.policy(topic);
        if (known.isEmpty()) topics.put(topic, policy);
        else if (!policy.isEmpty() && !policy.equals(known.get())) {
            throw invalid(
                    "topic " + name + " already exists with a different policy; use SetTopicAttributes to change it");
        }
        return topic;
    }

    private static String validatePolicy(String policy) {
        if (policy.isEmpty()) return policy;
        try {
            Policy.parse(policy).requireValidConditions();
            return policy;
        } catch (IllegalArgumentException e) {
            throw invalid("invalid policy: " + e.getMessage());
        }
    }
}
