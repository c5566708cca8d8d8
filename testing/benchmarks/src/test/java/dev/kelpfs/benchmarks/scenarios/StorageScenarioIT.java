package dev.kelpfs.benchmarks.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Runner;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Smoke test that runs the scenario with minimal data. The results are ignored. */
@ExtendWith(TestDirectories.class)
class StorageScenarioIT {
    @Test
    void measuresAVolumeAndDurableWrites(TestDirectory directory) throws Exception {
        Options options = new Options(
                "-warmups=0",
                "-needles=1000",
                "-rounds=1",
                "-seconds=1",
                "-writers=4",
                "-volumes=1",
                "-delay-ms=0",
                "-dir=" + directory.path());
        List<String> lines = new Runner(options, 1, 0)
                .run(new StorageScenario(options))
                .table()
                .lines()
                .toList();
        assertThat(lines).anySatisfy(line -> assertThat(line).contains("append", "/s"));
        assertThat(lines).anySatisfy(line -> assertThat(line).contains("open, 1000 needles", " s |"));
        assertThat(lines)
                .anySatisfy(line -> assertThat(line).contains("1 volume, 0 ms added per sync: 4 writers", "/s"));
        assertThat(directory.path()).isEmptyDirectory();
    }

    @Test
    void storesManyFiles(TestDirectory directory) throws Exception {
        ManyFiles files = new ManyFiles(directory.path(), 800);
        files.fill(Ticker.system());
        try (OpenedStore opened = OpenedStore.open(RealDisk.create(), directory.path(), Ticker.system())) {
            for (long number = 0; number < files.files(); number++) {
                FileId id = files.id(number);
                FindResult found =
                        opened.store().volume(id.volume()).orElseThrow().find(id.key());
                assertThat(found instanceof FindResult.Deleted).isEqualTo(files.isDeleted(number));
                if (!(found instanceof FindResult.Hit hit)) continue;
                try (hit) {
                    assertThat(hit.needle().readRecord().data()).isEqualTo(ByteBuffer.wrap(files.content(number)));
                }
            }
        }
    }
}
