package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ProcessContext;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DirectoryFlagsTest {
    @Test
    void refusesTheDirectoryOfMinio() throws Exception {
        ProcessContext context = new FakeWorld().context();
        context.disk().get().createDirectories(Path.of("/data/.minio.sys"));
        DirectoryFlags flags = new DirectoryFlags(context);
        assertThatThrownBy(() -> flags.prepareDefault("dir", "/data")).hasMessageContaining("holds MinIO's data");
        assertThatThrownBy(() -> flags.prepareAll("dir", "/empty,/data")).hasMessageContaining("holds MinIO's data");
    }

    @Test
    void warnsOnlyWhenItCreatesDirectory() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(DirectoryFlags.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(events);
        try {
            DirectoryFlags flags = new DirectoryFlags(new FakeWorld().context());
            flags.prepare("dir", "/mnt/disk/data");
            flags.prepare("dir", "/mnt/disk/data");
        } finally {
            logger.detachAppender(events);
            logger.setLevel(null);
        }
        assertThat(events.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .contains("created /mnt/disk/data for -dir", "mount its disk");
    }
}
