package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.FileAccess;
import dev.kelpfs.identity.FileAccess.Caller;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.s3.notification.TopicCalls;
import dev.kelpfs.s3.notification.Topics;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.iam.Account;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.kelp.IamDetails;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AttachedPolicy;
import software.amazon.awssdk.services.iam.model.EntityType;
import software.amazon.awssdk.services.iam.model.ManagedPolicyDetail;
import software.amazon.awssdk.services.iam.model.NoSuchEntityException;
import software.amazon.awssdk.services.iam.model.PolicyDetail;
import software.amazon.awssdk.services.iam.model.RoleDetail;
import software.amazon.awssdk.services.iam.model.User;
import software.amazon.awssdk.services.iam.model.UserDetail;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;

/** Tests two accounts, each with its own root user, alongside the default account. */
@ExtendWith(TestDirectories.class)
class AccountIT {
    private static final String FIRST = "111111111111";
    private static final String SECOND = "222222222222";
    private static final String ALLOW_ALL =
            "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"*\", \"Resource\": \"*\"}]}";

    private static S3Cluster cluster;
    private static AwsCredentials operator;
    private static AwsCredentials first;
    private static AwsCredentials second;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.NONE);
        AccessKey key = cluster.gateway().firstKey().orElseThrow();
        operator = AwsBasicCredentials.create(key.id(), key.secret());
        first = account(FIRST);
        second = account(SECOND);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    /** Creates an account the way the {@code s3.account.create} shell command does. */
    private static AwsCredentials account(String number) throws IOException {
        return storeUser(dev.kelpfs.wire.iam.Identity.newBuilder()
                .setName(number + "::root")
                .setAccount(Account.newBuilder().setId(number)));
    }

    /** Stores a user with an access key directly, as tools that bypass the IAM API do. */
    private static AwsCredentials storeUser(dev.kelpfs.wire.iam.Identity.Builder user) throws IOException {
        Credential key = Credential.newBuilder()
                .setAccessKey("AKIA" + user.getName().replace(":", ""))
                .setSecretKey("secret-" + user.getName())
                .setStatus("Active")
                .build();
        new IamFiles(cluster.files(), InstantSource.system()).change(transaction -> {
            transaction.put(
                    RecordKind.USERS,
                    new StoredRecord<>(
                            user.getName(), user.addCredentials(key).build(), IamDetails.getDefaultInstance()));
            return user;
        });
        return AwsBasicCredentials.create(key.getAccessKey(), key.getSecretKey());
    }

    private static S3Client s3(AwsCredentials keys) {
        return S3Client.builder()
                .endpointOverride(cluster.url())
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static IamClient iam(AwsCredentials keys) {
        return IamClient.builder()
                .endpointOverride(cluster.url())
                .region(Region.AWS_GLOBAL)
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static AwsCredentials newUser(IamClient iam, String name) {
        iam.createUser(request -> request.userName(name));
        iam.putUserPolicy(request -> request.userName(name).policyName("all").policyDocument(ALLOW_ALL));
        var key = iam.createAccessKey(request -> request.userName(name)).accessKey();
        return AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey());
    }

    private static String outcome(Runnable action) {
        try {
            action.run();
            return "OK";
        } catch (AwsServiceException e) {
            return e.awsErrorDetails().errorCode();
        }
    }

    private static void eventually(Supplier<String> action, String expected) throws InterruptedException {
        Await.until(expected, Await.MAX_TIMEOUT, () -> action.get().equals(expected));
    }

    @Test
    void accountsSeeOnlyTheirOwnUsers() throws Exception {
        try (IamClient own = iam(first);
                IamClient other = iam(second);
                IamClient common = iam(operator)) {
            assertThat(own.getUser().user().arn()).isEqualTo("arn:aws:iam::" + FIRST + ":root");
            // Other tests share the cluster and may have added users to this account.
            List<String> expected = new ArrayList<>(List.of("arn:aws:iam::" + SECOND + ":user/anna"));
            other.listUsers().users().forEach(user -> expected.add(user.arn()));
            assertThat(expected).allMatch(arn -> arn.contains(SECOND));
            newUser(own, "anna");
            newUser(other, "anna");
            assertThat(own.getUser(request -> request.userName("anna")).user().arn())
                    .isEqualTo("arn:aws:iam::" + FIRST + ":user/anna");
            assertThat(other.listUsers().users()).extracting(User::arn).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(common.listUsers().users())
                    .extracting(User::userName)
                    .contains("admin")
                    .doesNotContain("anna");

            String policy = own.createPolicy(request -> request.policyName("p").policyDocument(ALLOW_ALL))
                    .policy()
                    .arn();
            assertThat(outcome(() -> other.getPolicy(request -> request.policyArn(policy))))
                    .isEqualTo("ValidationError");
            assertThat(outcome(() -> common.getPolicy(
                            request -> request.policyArn("arn:aws:iam::000000000000:policy/" + FIRST + ":p"))))
                    .as("the policy's file name in the shared store")
                    .isEqualTo("ValidationError");
            assertThatThrownBy(() -> other.simulatePrincipalPolicy(
                            request -> request.policySourceArn("arn:aws:iam::" + FIRST + ":user/anna")
                                    .actionNames("s3:GetObject")))
                    .isInstanceOf(NoSuchEntityException.class);
            assertThatThrownBy(() -> other.getAccessKeyLastUsed(request -> request.accessKeyId(first.accessKeyId())))
                    .isInstanceOf(NoSuchEntityException.class);
        }
    }

    @Test
    void listsAccountAuthorizationDetails() throws Exception {
        try (IamClient own = iam(account("333333333333"))) {
            newUser(own, "dora");
            String arn = own.createPolicy(
                            request -> request.policyName("shared").policyDocument(ALLOW_ALL))
                    .policy()
                    .arn();
            own.createGroup(request -> request.groupName("team"));
            own.attachGroupPolicy(request -> request.groupName("team").policyArn(arn));
            own.addUserToGroup(request -> request.groupName("team").userName("dora"));
            own.createRole(request -> request.roleName("writer").assumeRolePolicyDocument("""
                    {"Statement": {"Effect": "Allow", "Principal": {"AWS": "333333333333"}, "Action": "sts:AssumeRole"}}"""));

            var all = own.getAccountAuthorizationDetails();
            UserDetail dora = all.userDetailList().getFirst();
            assertThat(dora.groupList()).containsExactly("team");
            assertThat(dora.userPolicyList())
                    .extracting(PolicyDetail::policyName)
                    .containsExactly("all");
            assertThat(URLDecoder.decode(dora.userPolicyList().getFirst().policyDocument(), StandardCharsets.UTF_8))
                    .contains("Allow");
            assertThat(all.groupDetailList().getFirst().attachedManagedPolicies())
                    .extracting(AttachedPolicy::policyArn)
                    .containsExactly(arn);
            assertThat(all.roleDetailList()).extracting(RoleDetail::roleName).containsExactly("writer");
            ManagedPolicyDetail shared = all.policies().getFirst();
            assertThat(shared.arn()).isEqualTo(arn);
            assertThat(shared.attachmentCount()).isEqualTo(1);
            assertThat(shared.policyVersionList().getFirst().document()).contains("Allow");

            var pages = own
                    .getAccountAuthorizationDetailsPaginator(request -> request.maxItems(1)
                            .filter(EntityType.USER, EntityType.ROLE, EntityType.LOCAL_MANAGED_POLICY))
                    .stream()
                    .toList();
            assertThat(pages)
                    .hasSize(3)
                    .last()
                    .satisfies(last -> assertThat(last.policies()).hasSize(1));
        }
    }

    @Test
    void crossAccountAccessRequiresBothPolicies() throws Exception {
        try (IamClient users = iam(second);
                S3Client root = s3(first);
                S3Client operators = s3(operator)) {
            AwsCredentials ben = newUser(users, "ben");
            root.createBucket(request -> request.bucket("firsts"));
            operators.createBucket(request -> request.bucket("common"));
            try (S3Client client = s3(ben);
                    S3Client others = s3(second)) {
                Supplier<String> list = () -> outcome(() -> client.listObjectsV2(request -> request.bucket("firsts")));
                assertThat(List.of(
                                list.get(), outcome(() -> others.listObjectsV2(request -> request.bucket("common")))))
                        .as("an allow-all policy applies only to the caller's account")
                        .containsOnly("AccessDenied");
                assertThat(others.listBuckets().buckets())
                        .extracting(Bucket::name)
                        .doesNotContain("firsts", "common");
                assertThat(root.listBuckets().buckets())
                        .extracting(Bucket::name)
                        .contains("firsts")
                        .doesNotContain("common");

                root.putBucketPolicy(request -> request.bucket("firsts").policy("""
                        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::%s:root"},
                         "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::firsts"}]}""".formatted(SECOND)));
                eventually(list, "OK");
                users.deleteUserPolicy(request -> request.userName("ben").policyName("all"));
                eventually(list, "AccessDenied");
                assertThat(outcome(() -> operators.listObjectsV2(request -> request.bucket("firsts"))))
                        .as("cluster operator")
                        .isEqualTo("OK");
            }
        }
    }

    /** A user without an account uses its name as the account id, which is what identifies owners. */
    @Test
    void userNamedAfterAccountIdIsNotAMember() throws Exception {
        try (IamClient common = iam(operator);
                S3Client root = s3(first)) {
            assertThat(outcome(() -> common.createUser(request -> request.userName(FIRST))))
                    .isEqualTo("EntityAlreadyExists");
            root.createBucket(request -> request.bucket("firsts-own"));
            AwsCredentials key = storeUser(dev.kelpfs.wire.iam.Identity.newBuilder()
                    .setName(FIRST)
                    .addPolicyNames("arn:aws:iam::aws:policy/AmazonS3FullAccess"));
            try (S3Client client = s3(key)) {
                assertThat(outcome(() -> client.listObjectsV2(request -> request.bucket("firsts-own"))))
                        .isEqualTo("InvalidAccessKeyId");
            }
        }
    }

    @Test
    void anonymousGrantsExcludeAccountBuckets() throws Exception {
        try (S3Client root = s3(first);
                S3Client operators = s3(operator);
                S3Client anonymous = S3Client.builder()
                        .endpointOverride(cluster.url())
                        .forcePathStyle(true)
                        .region(Region.US_EAST_1)
                        .credentialsProvider(AnonymousCredentialsProvider.create())
                        .httpClient(UrlConnectionHttpClient.create())
                        .build()) {
            root.createBucket(request -> request.bucket("firsts-closed"));
            operators.createBucket(request -> request.bucket("commons-open"));
            storeUser(dev.kelpfs.wire.iam.Identity.newBuilder()
                    .setName("anonymous")
                    .addActions("List"));
            eventually(() -> outcome(() -> anonymous.listObjectsV2(request -> request.bucket("commons-open"))), "OK");
            assertThat(outcome(() -> anonymous.listObjectsV2(request -> request.bucket("firsts-closed"))))
                    .isEqualTo("AccessDenied");
        }
    }

    @Test
    void createTopicIsIdempotentAndKeepsPolicy() throws Exception {
        TopicCalls topics = new TopicCalls(new Topics(cluster.files(), () -> Identities.NONE, InstantSource.system()));
        assertThat(createTopic(topics, "")).contains("arn:aws:sns:us-east-1:000000000000:photos");
        assertThat(createTopic(topics, "")).as("same topic").contains(":photos");
        assertThatThrownBy(
                        () -> createTopic(topics, ALLOW_ALL.replace("\"Action\"", "\"Principal\": \"*\", \"Action\"")))
                .hasMessageContaining("already exists with a different policy");
    }

    private static String createTopic(TopicCalls topics, String policy) throws IOException {
        CallParameters form = new CallParameters(
                Map.of("Name", "photos", "Attributes.entry.1.key", "Policy", "Attributes.entry.1.value", policy));
        return topics.respond(
                new TopicCalls.Call("CreateTopic", form, Identity.administrator("admin"), key -> List.of()), "1");
    }

    @Test
    void fileGatewaysRestrictAccountToOwnBuckets() throws Exception {
        try (S3Client root = s3(first);
                S3Client other = s3(second);
                IamClient common = iam(operator)) {
            root.createBucket(request -> request.bucket("files-first"));
            other.createBucket(request -> request.bucket("files-second"));
            AwsCredentials carl = newUser(common, "carl");
            StoredIdentities all =
                    StoredIdentities.open(cluster.files(), Identities.NONE, InstantSource.system(), new SecureRandom());
            FileAccess access = new FileAccess(cluster.files(), all, InstantSource.system());
            Caller ofFirst = caller(all, first);
            assertThat(access.allows(ofFirst, Use.READ, EntryPath.parse("/buckets/files-first/a")))
                    .isTrue();
            assertThat(access.allows(ofFirst, Use.READ, EntryPath.parse("/buckets/files-second/a")))
                    .isFalse();
            assertThat(access.allows(ofFirst, Use.READ, EntryPath.parse("/home/a")))
                    .as("outside the buckets directory")
                    .isFalse();
            assertThat(access.allows(caller(all, carl), Use.READ, EntryPath.parse("/buckets/files-first/a")))
                    .as("default-account user with an allow-all policy")
                    .isFalse();
        }
    }

    /** Every gateway caches the records of all accounts in memory, and all inline policies share one file. */
    @Test
    void enforcesPerAccountLimits() throws Exception {
        IamAccount account = IamAccount.separate("333333333333");
        account.requireWithinQuota("user", IamAccount.MAX_RECORDS - 1);
        assertThatThrownBy(() -> account.requireWithinQuota("user", IamAccount.MAX_RECORDS))
                .hasMessageContaining("at most 5000 user records");
        IamAccount.DEFAULT.requireWithinQuota("user", IamAccount.MAX_RECORDS);
        IamFiles files = new IamFiles(cluster.files(), InstantSource.system(), account);
        assertThatThrownBy(() -> files.change(transaction -> {
                    InlinePolicies.OF_USERS.put(
                            transaction, "anna", Map.of("long", "{\"a\": \"" + "x".repeat(1 << 20) + "\"}"));
                    return transaction;
                }))
                .hasMessageContaining("the account's inline policies exceed");
    }

    /** Deleting or copying the buckets directory as a whole would bypass per-bucket permissions. */
    @Test
    void onlyAdministratorsAccessBucketsDirectoryRecursively() throws Exception {
        AwsCredentials writer = storeUser(dev.kelpfs.wire.iam.Identity.newBuilder()
                .setName("wanda")
                .addActions("Read")
                .addActions("Write"));
        StoredIdentities all =
                StoredIdentities.open(cluster.files(), Identities.NONE, InstantSource.system(), new SecureRandom());
        FileAccess access = new FileAccess(cluster.files(), all, InstantSource.system());
        for (Use use : List.of(Use.READ, Use.DELETE)) {
            assertThat(access.allowsTree(caller(all, writer), use, EntryPath.parse("/buckets")))
                    .as("%s", use)
                    .isFalse();
            assertThat(access.allowsTree(caller(all, writer), use, EntryPath.parse("/home")))
                    .as("%s", use)
                    .isTrue();
            assertThat(access.allowsTree(caller(all, operator), use, EntryPath.parse("/buckets")))
                    .as("%s", use)
                    .isTrue();
        }
    }

    private static Caller caller(StoredIdentities all, AwsCredentials keys) {
        Identity identity = all.holderOf(keys.accessKeyId(), "").identity();
        return new Caller(identity, false, "127.0.0.1", true, name -> Optional.empty());
    }
}
