package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks the handwritten {@code equals} of records that servers compare during startup. The default implementation is
 * generated on first use, which takes about 5 ms per type even with a startup cache (90 ms for 17 types on two busy
 * cores, JDK 25). A component that is added later but left out of a handwritten method would be a silent bug.
 */
class WrittenEqualityTest {
    private static final int ONE = 1;
    private static final int OTHER = 2;

    @TestFactory
    List<DynamicTest> equalityMindsEveryPart() {
        List<? extends Class<?>> written = ProgramClasses.ALL.stream()
                .filter(JavaClass::isRecord)
                .filter(type -> !type.getMethod("equals", Object.class).getInstanceofChecks().isEmpty())
                .map(JavaClass::reflect)
                .toList();
        assertThat(written).isNotEmpty();
        return written.stream().map(type -> DynamicTest.dynamicTest(type.getName(), () -> check(type))).toList();
    }

    private static void check(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] parts = type.getRecordComponents();
        int[] all = new int[parts.length];
        Arrays.fill(all, ONE);
        Object one = make(type, all);
        assertThat(make(type, all)).isEqualTo(one).hasSameHashCodeAs(one);
        for (int i = 0; i < parts.length; i++) {
            int[] but = all.clone();
            but[i] = OTHER;
            assertThat(make(type, but)).as("with a different %s", parts[i].getName()).isNotEqualTo(one);
        }
    }

    /**
     * Creates a record instance.
     *
     * @param variants selects the value of each component
     */
    private static Object make(Class<?> record, int[] which) throws ReflectiveOperationException {
        RecordComponent[] parts = record.getRecordComponents();
        Class<?>[] types = new Class<?>[parts.length];
        Object[] values = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            types[i] = parts[i].getType();
            values[i] = value(types[i], which[i]);
        }
        Constructor<?> canonical = record.getDeclaredConstructor(types);
        canonical.setAccessible(true);
        return canonical.newInstance(values);
    }

    private static Object value(Class<?> type, int which) throws ReflectiveOperationException {
        if (type == int.class) return which;
        if (type == long.class) return (long) which;
        if (type == boolean.class) return which == OTHER;
        if (type == String.class) return "x".repeat(which);
        if (type == Optional.class) return Optional.of(which);
        if (type == List.class) return List.of(which);
        if (type == UUID.class) return new UUID(0, which);
        if (type.isEnum()) return type.getEnumConstants()[which];
        if (type.isRecord()) {
            int[] parts = new int[type.getRecordComponents().length];
            Arrays.fill(parts, which);
            return make(type, parts);
        }
        // For example, the id types of the consensus library.
        return type.getMethod("valueOf", String.class).invoke(null, "x".repeat(which));
    }
}
