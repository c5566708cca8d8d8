package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Terminals;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * Uses libc to check whether a stream is a terminal. {@code System.console()} only covers stdin and stdout together,
 * and not stderr, where progress is shown.
 */
final class ProcessTerminals implements Terminals {
    @Override
    public boolean isTerminal(Standard stream) {
        MethodHandle isatty = Native.ISATTY;
        if (isatty == null) return false;
        try {
            return (int) isatty.invokeExact(stream.descriptor()) == 1;
        } catch (Throwable e) {
            throw new IllegalStateException("isatty failed", e);
        }
    }

    /** Lazy holder for the {@code isatty} handle, which most commands never need. */
    private static final class Native {
        static final @Nullable MethodHandle ISATTY = link();

        @SuppressWarnings("restricted")
        private static @Nullable MethodHandle link() {
            Linker linker = Linker.nativeLinker();
            FunctionDescriptor descriptor = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
            return linker.defaultLookup()
                    .find("isatty")
                    .map(at -> linker.downcallHandle(at, descriptor))
                    .orElse(null);
        }
    }
}
