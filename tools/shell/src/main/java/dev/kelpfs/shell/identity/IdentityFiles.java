package dev.kelpfs.shell.identity;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.wire.filer.Entry;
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
sealed class IdentityFiles permits IdentityChanges {
    static final String ROOT = "/etc/iam";
    static final String USERS = "identities";
    static final String POLICIES = "policies";
    static final String GROUPS = "groups";
    static final String SERVICE_ACCOUNTS = "service_accounts";
    private static final String SUFFIX = ".json";

    private static final int PAGE_SIZE = 1000;

    private final FilerClient filer;

    IdentityFiles(FilerClient filer) {
        this.filer = filer;
    }

    private static String directory(String kind) {
        return ROOT + "/" + kind;
    }

    /** Returns the sorted names of all records of one kind. */
    List<String> names(String kind) throws IOException {
        List<String> names = new ArrayList<>();
        String last = "";
        List<Entry> page;
        do {
            page = filer.list(directory(kind), last, "", PAGE_SIZE);
            for (Entry entry : page) {
                last = entry.getName();
                if (last.endsWith(SUFFIX)) names.add(last.substring(0, last.length() - SUFFIX.length()));
            }
        } while (page.size() == PAGE_SIZE);
        return names;
    }

    Optional<String> text(String kind, String name) throws CommandException, IOException {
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
    boolean read(String kind, String name, Message.Builder record) throws CommandException, IOException {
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
}
