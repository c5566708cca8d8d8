package dev.kelpfs.hadoop.contract;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileContextMainOperationsBaseTest;
import org.apache.hadoop.fs.FileSystemContractBaseTest;
import org.junit.jupiter.api.BeforeEach;

/** Hadoop's older test suites for the {@code FileSystem} and {@code FileContext} APIs. */
final class InterfaceTest {
    private InterfaceTest() {}

    static class FileSystemTest extends FileSystemContractBaseTest {
        @BeforeEach
        void connect() throws IOException {
            fs = new KelpContract(new Configuration()).getTestFileSystem();
        }
    }

    static class FileContextTest extends FileContextMainOperationsBaseTest {
        @BeforeEach
        @Override
        public void setUp() throws Exception {
            Configuration configuration = new Configuration();
            configuration.set("fs.AbstractFileSystem.seaweedfs.impl", "dev.kelpfs.hadoop.KelpAbstractFileSystem");
            fc = FileContext.getFileContext(KelpContract.ADDRESS, configuration);
            super.setUp();
        }

        @Override
        protected boolean listCorruptedBlocksSupported() {
            return false;
        }
    }
}
