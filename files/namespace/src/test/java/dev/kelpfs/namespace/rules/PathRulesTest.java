package dev.kelpfs.namespace.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import org.junit.jupiter.api.Test;

class PathRulesTest {
    /** Otherwise the rules could never be reverted, or would expire. */
    @Test
    void rulesFileIsExemptFromRules() throws Exception {
        PathRules rules = PathRules.parse(
                "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/\", \"readOnly\": true, \"worm\": true, \"ttl\": \"1m\"}]}");
        PathConf rulesFileConf = rules.at(PathRules.FILE);
        assertThat(rulesFileConf.getReadOnly()
                        || rulesFileConf.getWorm()
                        || !rulesFileConf.getTtl().isEmpty())
                .isFalse();
        assertThat(rules.at(EntryPath.parse("/a")).getTtl()).isEqualTo("1m");
    }

    @Test
    void unreadableRulesMakeAllOtherPathsReadOnly() {
        assertThat(PathRules.readOnly().at(EntryPath.parse("/a/b")).getReadOnly())
                .isTrue();
        assertThat(PathRules.readOnly().at(PathRules.FILE).getReadOnly()).isFalse();
    }
}
