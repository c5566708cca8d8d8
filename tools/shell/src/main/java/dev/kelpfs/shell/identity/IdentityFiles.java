package dev.kelpfs.shell.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes the IAM records under a filer's {@code /etc/iam}, stored as one JSON file per record. Gateways
 * reload the records when they change.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
final class IdentityFiles {
    static final String USERS = "identities";
    static final String POLICIES = "policies";
    static final String GROUPS = "groups";
    static final String SERVICE_ACCOUNTS = "service_accounts";
    private static final String SUFFIX = ".json";
    private static final int FILE_MODE = 0600;
    private static final int PAGE_SIZE = 1000;

    private final FilerClient filer;
    private final InstantSource clock;

    IdentityFiles(FilerClient filer, InstantSource clock) {
        this.filer = filer;
        this.clock = clock;
    }

    private static String directory(String kind) {
        return "/etc/iam/" + kind;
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
        Optional<Entry> file = filer.find(directory(kind) + "/" + checked(name) + SUFFIX);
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

    void write(String kind, String name, Message record) throws CommandException, IOException {
        if (record instanceof Identity user) checkAccountIdAvailable(name, user);
        write(kind, name, JsonFormat.printer().preservingProtoFieldNames().print(record));
    }

    void write(String kind, String name, String text) throws CommandException, IOException {
        long now = clock.instant().getEpochSecond();
        ByteString content = ByteString.copyFromUtf8(text);
        // Preserve the attributes that only the IAM API sets, such as the id.
        Optional<Entry> old = filer.find(directory(kind) + "/" + checked(name) + SUFFIX);
        long created = old.map(entry -> entry.getAttributes().getCrtime()).orElse(now);
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(directory(kind))
                .setEntry(Entry.newBuilder()
                        .setName(checked(name) + SUFFIX)
                        .setContent(content)
                        .putAllExtended(old.map(Entry::getExtendedMap).orElse(Map.of()))
                        .setAttributes(FuseAttributes.newBuilder()
                                .setMtime(now)
                                .setCrtime(created)
                                .setFileMode(FILE_MODE)
                                .setMime("application/json")
                                .setFileSize(content.size())))
                .build());
    }

    /**
     * Rejects a user in the default account whose account ID is already used by a separate account. Gateways would
     * reject such a user as well.
     */
    private void checkAccountIdAvailable(String name, Identity user) throws CommandException, IOException {
        String account =
                user.getAccount().getId().isEmpty() ? name : user.getAccount().getId();
        if (!AccountName.isNumber(account) || !AccountName.of(name).account().isEmpty()) return;
        if (text(USERS, new AccountName(account, AccountName.ROOT).stored()).isEmpty()) return;
        throw new CommandException("account " + account
                + " has a root user, which manages its users; choose a different name or account ID");
    }

    /**
     * Deletes a record.
     *
     * @throws CommandException if the record does not exist
     */
    void delete(String kind, String name) throws CommandException, IOException {
        boolean existed = filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory(directory(kind))
                .setName(checked(name) + SUFFIX)
                .setIsDeleteData(true)
                .build());
        if (!existed) throw new CommandException(name + " not found in " + kind.replace('_', ' '));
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
