package dev.kelpfs.hadoop.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.FileNotFoundException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractContractAppendTest;
import org.apache.hadoop.fs.contract.AbstractContractBulkDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractConcatTest;
import org.apache.hadoop.fs.contract.AbstractContractContentSummaryTest;
import org.apache.hadoop.fs.contract.AbstractContractCopyFromLocalTest;
import org.apache.hadoop.fs.contract.AbstractContractCreateTest;
import org.apache.hadoop.fs.contract.AbstractContractDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractEtagTest;
import org.apache.hadoop.fs.contract.AbstractContractGetEnclosingRoot;
import org.apache.hadoop.fs.contract.AbstractContractGetFileStatusTest;
import org.apache.hadoop.fs.contract.AbstractContractLeaseRecoveryTest;
import org.apache.hadoop.fs.contract.AbstractContractMkdirTest;
import org.apache.hadoop.fs.contract.AbstractContractOpenTest;
import org.apache.hadoop.fs.contract.AbstractContractPathHandleTest;
import org.apache.hadoop.fs.contract.AbstractContractRenameTest;
import org.apache.hadoop.fs.contract.AbstractContractRootDirectoryTest;
import org.apache.hadoop.fs.contract.AbstractContractSeekTest;
import org.apache.hadoop.fs.contract.AbstractContractSetTimesTest;
import org.apache.hadoop.fs.contract.AbstractContractStreamIOStatisticsTest;
import org.apache.hadoop.fs.contract.AbstractContractUnbufferTest;
import org.apache.hadoop.fs.contract.AbstractContractVectoredReadTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.contract.ContractTestUtils;
import org.junit.jupiter.api.Test;

/** Hadoop's file system contract tests, with one nested class per contract. docs/hadoop.md explains how to run them. */
final class HadoopContractTest {
    private HadoopContractTest() {}

    static class AppendTest extends AbstractContractAppendTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }

        /**
         * Overridden because Hadoop expects the writer to continue in the renamed file. In Kelp, the next write fails
         * instead, as HBase requires.
         */
        @Test
        @Override
        public void testRenameFileBeingAppended() throws Exception {
            Path file = path("appended");
            Path renamed = path("renamed");
            ContractTestUtils.createFile(getFileSystem(), file, true, new byte[] {1});
            FSDataOutputStream out = getFileSystem().append(file);
            out.write(2);
            assertTrue(getFileSystem().rename(file, renamed));
            assertThrows(FileNotFoundException.class, out::close);
            assertArrayEquals(new byte[] {1}, ContractTestUtils.readDataset(getFileSystem(), renamed, 1));
            ContractTestUtils.assertPathDoesNotExist(getFileSystem(), "the old path", file);
        }
    }

    static class BulkDeleteTest extends AbstractContractBulkDeleteTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class ConcatTest extends AbstractContractConcatTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class ContentSummaryTest extends AbstractContractContentSummaryTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class CopyFromLocalTest extends AbstractContractCopyFromLocalTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class CreateTest extends AbstractContractCreateTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class DeleteTest extends AbstractContractDeleteTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class EtagTest extends AbstractContractEtagTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class GetFileStatusTest extends AbstractContractGetFileStatusTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class LeaseRecoveryTest extends AbstractContractLeaseRecoveryTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class MkdirTest extends AbstractContractMkdirTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class OpenTest extends AbstractContractOpenTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class PathHandleTest extends AbstractContractPathHandleTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class RenameTest extends AbstractContractRenameTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class RootDirectoryTest extends AbstractContractRootDirectoryTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class SeekTest extends AbstractContractSeekTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class SetTimesTest extends AbstractContractSetTimesTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class StreamStatisticsTest extends AbstractContractStreamIOStatisticsTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class UnbufferTest extends AbstractContractUnbufferTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class VectoredReadTest extends AbstractContractVectoredReadTest {
        VectoredReadTest(String buffers) {
            super(buffers);
        }

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }

    static class GetEnclosingRootTest extends AbstractContractGetEnclosingRoot {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return new KelpContract(configuration);
        }
    }
}
