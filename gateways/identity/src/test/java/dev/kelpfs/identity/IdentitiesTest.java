package dev.kelpfs.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.identity.policy.PolicySet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IdentitiesTest {
    private static final String USERS = """
            {"identities": [
              {"name": "dora", "credentials": [{"accessKey": "DORA", "secretKey": "secret"}], "policyNames": ["makes"]},
              {"name": "emil", "credentials": [{"accessKey": "EMIL", "secretKey": "secret"}]}],
             "serviceAccounts": [
              {"id": "reader", "parentUser": "emil", "credential": {"accessKey": "READER", "secretKey": "secret"}, "actions": ["Read"]}],
             "policies": [{"name": "makes", "content":
              "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:CreateBucket\\", \\"Resource\\": \\"*\\"}]}"}]}""";

    private static Identity holder(Identities all, String key) {
        return all.holderOf(key).orElseThrow().identity();
    }

    @Test
    void onlyUnrestrictedUserActsAsAccount() {
        Identities all = Identities.parse(USERS, name -> "");
        assertThat(all.isWholeAccount(holder(all, "DORA"))).isTrue();
        assertThat(all.isWholeAccount(holder(all, "EMIL"))).isTrue();
        assertThat(all.isWholeAccount(holder(all, "READER")))
                .as("a read-only service account")
                .isFalse();

        Identities reloaded = Identities.parse(USERS, name -> "");
        assertThat(reloaded.isWholeAccount(holder(all, "DORA")))
                .as("an identity from a request that started before the reload")
                .isTrue();
    }

    @Test
    void federatedNamesakeDoesNotActAsAccount() {
        Identities all = Identities.parse(
                "{\"identities\": [{\"name\": \"anna\", \"account\": {\"id\": \"000000000000\"}}]}", name -> "");
        Identity user = all.named("anna").orElseThrow();
        Principal federated = new Principal(
                "arn:aws:sts::000000000000:federated-user/anna",
                "000000000000:anna",
                List.of(Principal.DEFAULT_ACCOUNT),
                Map.of(),
                PolicySet.NONE);
        assertThat(all.isWholeAccount(user)).isTrue();
        assertThat(all.isWholeAccount(user.as(federated))).isFalse();
    }

    @Test
    void accountIdIsUserAliasUnlessNameIsTaken() {
        Identity anna = Identity.of("anna", new Identity.Account("7", "Anna"), List.of());
        assertThat(Identities.NONE.principals(anna, false))
                .contains(
                        "arn:aws:iam::000000000000:user/anna",
                        "arn:aws:iam::7:user/anna",
                        "arn:aws:iam::7:root",
                        "7",
                        "arn:aws:iam:::user/7");
        Identities hasSeven = Identities.parse("{\"identities\": [{\"name\": \"7\"}]}", name -> "");
        assertThat(hasSeven.principals(anna, false))
                .contains("arn:aws:iam::7:root")
                .doesNotContain("arn:aws:iam:::user/7");
        assertThat(Identities.NONE.principals(anna, true)).containsExactly("*");
    }
}
