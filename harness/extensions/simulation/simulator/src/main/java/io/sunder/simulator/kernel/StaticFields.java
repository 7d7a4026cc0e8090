package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restores static variables and counters before each simulation, to the values that their class initializers gave
 * them. All simulations of a JVM share their classes, so that they also share the compiled code.
 */
public final class StaticFields {
    private static final List<Runnable> RESTORERS = new ArrayList<>();

    private static Predicate<String> restored = field -> false;

    private StaticFields() {}

    /**
     * Selects the fields by {@code CLASS.FIELD}, for classes that are initialized from now on. Not all may be restored:
     * a counter that numbers other static fields would hand out a number twice.
     */
    public static void restoreMatching(Predicate<String> fields) {
        restored = fields;
    }

    /** Called at the end of the initializer of a rewritten class, for each variable and each atomic constant. */
    public static void initialized(Class<?> type, String name) throws ReflectiveOperationException {
        if (!restored.test(type.getName() + "." + name)) {
            return;
        }
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        Object value = field.get(null);
        if (value instanceof AtomicInteger counter) {
            int initial = counter.get();
            RESTORERS.add(() -> counter.set(initial));
        } else if (value instanceof AtomicLong counter) {
            long initial = counter.get();
            RESTORERS.add(() -> counter.set(initial));
        } else if (value instanceof AtomicBoolean flag) {
            boolean initial = flag.get();
            RESTORERS.add(() -> flag.set(initial));
        }
        if (!Modifier.isFinal(field.getModifiers())) {
            RESTORERS.add(() -> set(field, value));
        }
    }

    private static void set(Field field, @Nullable Object value) {
        try {
            field.set(null, value);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field + " was made accessible", e);
        }
    }

    static void restore() {
        RESTORERS.forEach(Runnable::run);
    }

    /**
     * Returns the current process's own instance in place of a singleton. Hooks use it for singletons that have threads
     * or mutable state.
     *
     * @param shared the value of a static field; its class must have a constructor without parameters
     */
    public static Object perProcess(Object shared) {
        if (!(Fiber.running() instanceof SimulatedThread thread)
                || thread.isolation().isInitializing()) {
            return shared;
        }
        return thread.process().local(new Identity(shared), Object.class, () -> newInstance(shared.getClass()));
    }

    private static Object newInstance(Class<?> type) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("each process needs its own " + type.getName(), e);
        }
    }

    private record Identity(Object value) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Identity identity && identity.value == value;
        }

        @Override
        public int hashCode() {
            return value.getClass().hashCode();
        }
    }
}
