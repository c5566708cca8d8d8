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
class HandwrittenEqualsTest {
    private static final int ONE = 1;
    private static final int OTHER = 2;

    @TestFactory
    List<DynamicTest> equalsComparesEveryComponent() {
        List<? extends Class<?>> written = ProductionClasses.ALL.stream()
                .filter(JavaClass::isRecord)
                .filter(type -> !type.getMethod("equals", Object.class)
                        .getInstanceofChecks()
                        .isEmpty())
                .map(JavaClass::reflect)
                .toList();
        assertThat(written).isNotEmpty();
        return written.stream()
                .map(type -> DynamicTest.dynamicTest(type.getName(), () -> check(type)))
                .toList();
    }

    private static void check(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        int[] all = new int[components.length];
        Arrays.fill(all, ONE);
        Object one = create(type, all);
        assertThat(create(type, all)).isEqualTo(one).hasSameHashCodeAs(one);
        for (int i = 0; i < components.length; i++) {
            int[] changed = all.clone();
            changed[i] = OTHER;
            assertThat(create(type, changed))
                    .as("with a different %s", components[i].getName())
                    .isNotEqualTo(one);
        }
    }

    /**
     * Creates a record instance.
     *
     * @param variants selects the value of each component
     */
    private static Object create(Class<?> record, int[] variants) throws ReflectiveOperationException {
        RecordComponent[] components = record.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = value(types[i], variants[i]);
        }
        Constructor<?> canonical = record.getDeclaredConstructor(types);
        canonical.setAccessible(true);
        return canonical.newInstance(values);
    }

    private static Object value(Class<?> type, int variants) throws ReflectiveOperationException {
        if (type == int.class) return variants;
        if (type == long.class) return (long) variants;
        if (type == boolean.class) return variants == OTHER;
        if (type == String.class) return "x".repeat(variants);
        if (type == Optional.class) return Optional.of(variants);
        if (type == List.class) return List.of(variants);
        if (type == UUID.class) return new UUID(0, variants);
        if (type.isEnum()) return type.getEnumConstants()[variants];
        if (type.isRecord()) {
            int[] components = new int[type.getRecordComponents().length];
            Arrays.fill(components, variants);
            return create(type, components);
        }
        // For example, the id types of the consensus library.
        return type.getMethod("valueOf", String.class).invoke(null, "x".repeat(variants));
    }
}
