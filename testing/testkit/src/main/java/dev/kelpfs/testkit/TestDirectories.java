package dev.kelpfs.testkit;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.opentest4j.TestAbortedException;

/**
 * Injects a {@link TestDirectory} into any method that declares one ({@code @ExtendWith(TestDirectories.class)}). Each
 * test method gets a separate directory, and a {@code @BeforeAll} method gets one for the whole class. The directory is
 * deleted if all its tests pass; otherwise it is kept and its path is printed.
 */
public final class TestDirectories implements ParameterResolver, AfterEachCallback {
    private static final String FAILED_IN = "a test failed in ";

    private static final Namespace NAMESPACE = Namespace.create(TestDirectories.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == TestDirectory.class;
    }

    @Override
    public TestDirectory resolveParameter(ParameterContext parameter, ExtensionContext test) {
        String name = test.getTestClass().map(Class::getSimpleName).orElse("test") + "-"
                + test.getTestMethod().map(method -> method.getName()).orElse("all");
        TestDirectory directory = TestDirectory.create(name);
        test.getStore(NAMESPACE).put(parameter.getIndex(), new DirectoryCleanup(directory, test));
        return directory;
    }

    @Override
    public void afterEach(ExtensionContext test) {
        if (!failed(test)) return;
        test.getParent().ifPresent(parent -> parent.getStore(NAMESPACE).put(FAILED_IN + parent.getUniqueId(), true));
    }

    /** Returns whether the test failed. A test aborted by an unmet assumption does not count. */
    private static boolean failed(ExtensionContext test) {
        return test.getExecutionException()
                .filter(thrown -> !(thrown instanceof TestAbortedException))
                .isPresent();
    }

    /**
     * Deletes or keeps a directory when JUnit closes its store at the end of the test, by which time the result is
     * known.
     */
    private record DirectoryCleanup(TestDirectory directory, ExtensionContext test) implements AutoCloseable {
        @Override
        public void close() {
            // Store lookups fall back to parent contexts, so the key includes the test's id to avoid matching a
            // parent's flag.
            boolean childFailed = test.getStore(NAMESPACE).get(FAILED_IN + test.getUniqueId()) != null;
            if (childFailed || failed(test)) directory.keep();
            directory.close();
        }
    }
}
