package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.protocol.S3Exception;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

class S3FileTreeTest {
    @Test
    void storeFailureIsNotReportedAsAClientError() {
        FilerException rejection = new FilerException(FilerException.Reason.REJECTED, "invalid entry");
        assertThatThrownBy(() -> changeFailingWith(rejection)).isInstanceOf(S3Exception.class);

        FilerException storeFailure = new FilerException(FilerException.Reason.REJECTED, "transaction failed");
        storeFailure.initCause(new IOException("fenced"));
        assertThatThrownBy(() -> changeFailingWith(storeFailure)).isSameAs(storeFailure);
    }

    private static void changeFailingWith(FilerException failure) throws IOException {
        FileTree failing = (FileTree)
                Proxy.newProxyInstance(FileTree.class.getClassLoader(), new Class<?>[] {FileTree.class}, (_, _, _) -> {
                    throw failure;
                });
        new S3FileTree(failing).change(List.of(), _ -> true);
    }
}
