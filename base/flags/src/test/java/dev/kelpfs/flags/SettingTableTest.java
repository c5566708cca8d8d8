package dev.kelpfs.flags;

import static dev.kelpfs.flags.Setting.between;
import static dev.kelpfs.flags.Setting.mebibytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingTableTest {
    private static final TextFileReader FILES =
            file -> file.endsWith("banner") ? Optional.of("hello") : Optional.empty();

    private final SettingTable table = new SettingTable();
    private final Setting<Integer> threads = table.flag(Flag.integer("threads", 4, ""), between(1, 8));
    private final Setting<Long> cache = table.flag(Flag.integer("cacheMB", 4096, ""), mebibytes(0));
    private final Setting<Optional<String>> banner =
            table.flag(Flag.text("banner", "", ""), (source, flag) -> source.file(flag, text -> text));
    private final Setting<Boolean> page =
            table.of(source -> source.configuration().flag("access.ui", false));
    private final Setting<String> name = table.value("none");

    private Settings read(Settings settings, Map<String, String> environment, String... arguments)
            throws ConfigurationException {
        FlagTable flags = FlagTable.bare(table.flags().stream()
                .map(flag -> flag.named("volume." + flag.name()))
                .toList());
        ParseResult.Parsed parsed =
                (ParseResult.Parsed) new CommandLine(flags, Map.of(), FILES).read(List.of(arguments));
        return settings.read(
                new SettingSource(parsed.values(), "volume.", Configuration.of(environment), environment, FILES));
    }

    @Test
    void defaultsComeFromTheFlags() {
        assertThat(table.defaults().get(threads)).isEqualTo(4);
        assertThat(table.defaults().get(cache)).isEqualTo(4L << 30);
        assertThat(table.defaults().get(banner)).isEmpty();
        assertThat(table.defaults().get(page)).isFalse();
    }

    @Test
    void readsPrefixedFlagsAndKeysButKeepsValuesSetByCode() throws ConfigurationException {
        Settings before = table.defaults().with(name, "first").with(threads, 2);
        Settings after = read(before, Map.of("WEED_ACCESS_UI", "true"), "-volume.threads=8", "-volume.banner=/banner");
        assertThat(after.get(threads)).isEqualTo(8);
        assertThat(after.get(banner)).contains("hello");
        assertThat(after.get(page)).isTrue();
        assertThat(after.get(name)).isEqualTo("first");
        assertThat(before.get(threads)).isEqualTo(2);
    }

    @Test
    void errorsNameTheFlagWithItsPrefix() {
        assertThatThrownBy(() -> read(table.defaults(), Map.of(), "-volume.threads=9"))
                .hasMessage("-volume.threads must be between 1 and 8, got 9");
        assertThatThrownBy(() -> read(table.defaults(), Map.of(), "-volume.banner=/other"))
                .hasMessage("-volume.banner=/other: no such file");
    }

    @Test
    void acceptsOnlyItsOwnAndIncludedSettings() {
        assertThat(new SettingTable(table).defaults().get(threads)).isEqualTo(4);
        Settings other = new SettingTable().defaults();
        assertThatThrownBy(() -> other.get(threads)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> other.with(threads, 1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void requiredSettingHasNoDefault() {
        Setting<String> directory = table.required();
        assertThatThrownBy(() -> table.defaults().get(directory)).isInstanceOf(IllegalStateException.class);
        assertThat(table.defaults().with(directory, "/data").get(directory)).isEqualTo("/data");
    }
}
