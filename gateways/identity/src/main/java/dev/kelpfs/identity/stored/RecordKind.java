package dev.kelpfs.identity.stored;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import dev.kelpfs.wire.iam.ServiceAccount;
import dev.kelpfs.wire.kelp.IamProvider;
import dev.kelpfs.wire.kelp.IamRole;
import java.io.IOException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A kind of record in {@code /etc/iam}, stored as a directory with one JSON file per record.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public final class RecordKind<M extends Message> {
    public static final RecordKind<Identity> USERS = of("user", "identities", Identity::newBuilder);
    public static final RecordKind<Group> GROUPS = of("group", "groups", Group::newBuilder);
    public static final RecordKind<ServiceAccount> SERVICE_ACCOUNTS =
            of("service account", "service_accounts", ServiceAccount::newBuilder);
    public static final RecordKind<IamRole> ROLES = of("role", "roles", IamRole::newBuilder);
    public static final RecordKind<IamProvider> PROVIDERS =
            of("oidc-provider", "oidc-providers", IamProvider::newBuilder);
    /** Policies, whose file content is the policy document itself. */
    public static final RecordKind<Policy> POLICIES = new RecordKind<>(
            "policy",
            "policies",
            (name, text) -> Policy.newBuilder().setName(name).setContent(text).build(),
            Policy::getContent);

    static final String SUFFIX = ".json";
    /** Escaped slash. Only identity provider names contain slashes. */
    private static final String SLASH = "%2F";

    private final String label;
    private final EntryPath directory;
    private final BiFunction<String, String, M> parser;
    private final Function<M, String> printer;

    private RecordKind(
            String label, String directory, BiFunction<String, String, M> parser, Function<M, String> printer) {
        this.label = label;
        this.directory = EntryPath.parse("/etc/iam/" + directory);
        this.parser = parser;
        this.printer = printer;
    }

    private static <M extends Message> RecordKind<M> of(
            String label, String directory, Supplier<Message.Builder> builder) {
        return new RecordKind<>(
                label,
                directory,
                (name, text) -> {
                    Message.Builder record = builder.get();
                    try {
                        JsonFormat.parser().ignoringUnknownFields().merge(text, record);
                    } catch (InvalidProtocolBufferException e) {
                        throw new IllegalArgumentException(e.getMessage(), e);
                    }
                    @SuppressWarnings("unchecked")
                    M built = (M) record.build();
                    return built;
                },
                RecordKind::json);
    }

    private static String json(Message record) {
        try {
            return JsonFormat.printer().preservingProtoFieldNames().print(record);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot serialize a record as JSON", e);
        }
    }

    /** Returns the human-readable name of this kind. */
    public String label() {
        return label;
    }

    public EntryPath directory() {
        return directory;
    }

    EntryPath path(String name) {
        return directory.child(name.replace("/", SLASH) + SUFFIX);
    }

    /** Returns the record name for a file name. */
    String name(String file) {
        return file.substring(0, file.length() - SUFFIX.length()).replace(SLASH, "/");
    }

    M parse(String name, String text) throws IOException {
        try {
            return parser.apply(name, text);
        } catch (IllegalArgumentException e) {
            throw new IOException(path(name) + " is invalid: " + e.getMessage(), e);
        }
    }

    String print(M record) {
        return printer.apply(record);
    }
}
