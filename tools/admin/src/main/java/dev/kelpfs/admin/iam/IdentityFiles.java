package dev.kelpfs.admin.iam;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the IAM records under a filer's {@code /etc/iam}, stored as one JSON file per record. Gateways
 * reload the records when they change.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public sealed class IdentityFiles permits IdentityChanges {
    static final String ROOT = "/etc/iam";
    public static final String USERS = "identities";
    public static final String POLICIES = "policies";
    public static final String GROUPS = "groups";
    public static final String SERVICE_ACCOUNTS = "service_accounts";
    private static final String SUFFIX = ".json";

    private final FilerClient filer;

    public IdentityFiles(FilerClient filer) {
        this.filer = filer;
    }

    private static String directory(String kind) {
        return ROOT + "/" + kind;
    }

    /** Returns the sorted names of all records of one kind. */
    public List<String> names(String kind) throws IOException {
        List<String> names = new ArrayList<>();
        new EntryWalk(filer).children(directory(kind), "", (_, entry) -> {
            String name = entry.getName();
            if (name.endsWith(SUFFIX)) names.add(name.substring(0, name.length() - SUFFIX.length()));
        });
        return names;
    }

    public Optional<String> text(String kind, String name) throws CommandException, IOException {
        Optional<Entry> file = find(path(kind, name));
        if (file.isEmpty()) return Optional.empty();
        try (InputStream in = filer.data().open(file.get())) {
            return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /**
     * Reads a record into the builder.
     *
     * @return false if the record does not exist
     */
    public boolean read(String kind, String name, Message.Builder record) throws CommandException, IOException {
        Optional<String> text = text(kind, name);
        if (text.isEmpty()) return false;
        try {
            JsonFormat.parser().ignoringUnknownFields().merge(text.get(), record);
            return true;
        } catch (InvalidProtocolBufferException e) {
            throw new CommandException(directory(kind) + "/" + name + SUFFIX + " is invalid: " + e.getMessage());
        }
    }

    Optional<Entry> find(String path) throws IOException {
        return filer.find(path);
    }

    static String path(String kind, String name) throws CommandException {
        return directory(kind) + "/" + checked(name) + SUFFIX;
    }

    private static String checked(String name) throws CommandException {
        // Names in non-default accounts are prefixed with the account ID; validate only the unprefixed name.
        String localName = AccountName.of(name).name();
        if (localName.equals(AccountName.ROOT)
                || (localName.matches("[A-Za-z0-9_+=,.@-]{1,128}") && !localName.startsWith("."))) return name;
        throw new CommandException(
                "names must be 1 to 128 letters, digits or _+=,.@- characters and must not start with a dot, got \""
                        + name + "\"");
    }

    /**
     * Returns the ID of the account that owns a user's resources. For a user defined only in the gateways' static
     * configuration, this is the user name.
     */
    public String account(String name, Reporter reporter) throws CommandException, IOException {
        Identity.Builder user = Identity.newBuilder();
        if (!read(USERS, name, user))
            reporter.warning("user " + name
                    + " not found in the filer; assuming it is defined in the gateways' static configuration");
        return user.getAccount().getId().isEmpty() ? name : user.getAccount().getId();
    }
}
