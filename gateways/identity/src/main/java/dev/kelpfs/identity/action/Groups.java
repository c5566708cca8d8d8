package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.kelp.IamDetails;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** IAM actions on groups and group membership. */
final class Groups {
    static final int MAX_NAME_LENGTH = 128;
    static final String NAME = "GroupName";
    static final int MAX_GROUPS_PER_USER = 10;

    private final IamFiles files;
    private final Users users;
    private final CredentialGenerator newKeys;
    private final InstantSource clock;

    Groups(IamFiles files, Users users, CredentialGenerator newKeys, InstantSource clock) {
        this.files = files;
        this.users = users;
        this.newKeys = newKeys;
        this.clock = clock;
    }

    private static String name(Call call) {
        return call.form().name(NAME, MAX_NAME_LENGTH);
    }

    void create(Call call, ResponseDocument response) throws IOException {
        String name = name(call);
        StoredRecord<Group> group = new StoredRecord<>(
                name,
                Group.newBuilder().setName(name).build(),
                IamDetails.newBuilder()
                        .setId(newKeys.id("AGPA"))
                        .setPath(call.form().path("Path"))
                        .setCreated(clock.instant().getEpochSecond())
                        .build());
        files.create(RecordKind.GROUPS, group);
        response.open("Group", element -> write(element, group));
    }

    void write(ResponseDocument response, StoredRecord<Group> group) {
        String id = group.details().getId().isEmpty()
                ? group.name()
                : group.details().getId();
        response.text("Path", group.details().getPath())
                .text("GroupName", group.name())
                .text("GroupId", id)
                .text("Arn", new Arns(files.account()).of(RecordKind.GROUPS, group))
                .time("CreateDate", Instant.ofEpochSecond(group.details().getCreated()));
    }

    void get(Call call, ResponseDocument response) throws IOException {
        StoredRecord<Group> group = files.require(RecordKind.GROUPS, name(call));
        response.open("Group", found -> write(found, group));
        ResultPage<String> page = ResultPage.of(group.record().getMembersList(), member -> member, call.form());
        ResultPage<StoredRecord<Identity>> members =
                new ResultPage<>(files.findAll(RecordKind.USERS, page.items()), page.next());
        members.end(response.list("Users", members.items(), (member, user) -> users.write(member, user, false)));
    }

    void list(Call call, ResponseDocument response) throws IOException {
        ResultPage<StoredRecord<Group>> page = ResultPage.of(files, RecordKind.GROUPS, call.form(), all -> true);
        page.end(response.list("Groups", page.items(), this::write));
    }

    void listForUser(Call call, ResponseDocument response) throws IOException {
        String user = Users.name(call);
        files.require(RecordKind.USERS, user);
        ResultPage<StoredRecord<Group>> page = ResultPage.of(users.groups(user), StoredRecord::name, call.form());
        page.end(response.list("Groups", page.items(), this::write));
    }

    void update(Call call, ResponseDocument response) throws IOException {
        String name = name(call);
        String newName =
                call.form().optionalName("NewGroupName", MAX_NAME_LENGTH).orElse(name);
        files.apply(transaction -> {
            StoredRecord<Group> group = transaction.require(RecordKind.GROUPS, name);
            if (call.form().has("NewPath"))
                group = group.withDetails(details -> details.setPath(call.form().path("NewPath")));
            if (!newName.equals(name)) {
                if (!newName.equalsIgnoreCase(name)) transaction.requireNew(RecordKind.GROUPS, newName);
                InlinePolicies.OF_GROUPS.rename(transaction, name, newName);
                transaction.delete(RecordKind.GROUPS, name);
                group = group.named(newName)
                        .with(group.record().toBuilder().setName(newName).build());
            }
            transaction.put(RecordKind.GROUPS, group);
        });
    }

    void delete(Call call, ResponseDocument response) throws IOException {
        String name = name(call);
        files.apply(transaction -> {
            Group group = transaction.require(RecordKind.GROUPS, name).record();
            boolean hasPolicies = group.getPolicyNamesCount() > 0
                    || !InlinePolicies.OF_GROUPS.of(transaction, name).isEmpty();
            if (group.getMembersCount() > 0 || hasPolicies) {
                throw IamError.DELETE_CONFLICT.failure("group " + name + " still has "
                        + (hasPolicies ? "policies" : "members") + "; remove them first");
            }
            transaction.delete(RecordKind.GROUPS, name);
        });
    }

    void add(Call call, ResponseDocument response) throws IOException {
        String user = call.form().name(Users.NAME, Users.MAX_NAME_LENGTH);
        users.requireStored(user);
        String name = name(call);
        int others = (int) users.groups(user).stream()
                .filter(group -> !group.name().equals(name))
                .count();
        if (others >= MAX_GROUPS_PER_USER)
            throw IamError.LIMIT_EXCEEDED.failure("a user can belong to at most " + MAX_GROUPS_PER_USER + " groups");
        files.apply(transaction -> {
            transaction.require(RecordKind.USERS, user);
            StoredRecord<Group> group = transaction.require(RecordKind.GROUPS, name);
            if (!group.record().getMembersList().contains(user)) {
                transaction.put(
                        RecordKind.GROUPS,
                        group.with(group.record().toBuilder().addMembers(user).build()));
            }
        });
    }

    void remove(Call call, ResponseDocument response) throws IOException {
        String user = call.form().name(Users.NAME, Users.MAX_NAME_LENGTH);
        String name = name(call);
        files.apply(transaction -> {
            StoredRecord<Group> group = transaction.require(RecordKind.GROUPS, name);
            List<String> remaining = group.record().getMembersList().stream()
                    .filter(member -> !member.equals(user))
                    .toList();
            if (remaining.size() == group.record().getMembersCount()) {
                throw IamError.NO_SUCH_ENTITY.failure("user " + user + " is not a member of group " + name);
            }
            transaction.put(
                    RecordKind.GROUPS,
                    group.with(group.record().toBuilder()
                            .clearMembers()
                            .addAllMembers(remaining)
                            .build()));
        });
    }
}
