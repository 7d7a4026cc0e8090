package io.sunder.simulator.rewrite;

import io.sunder.simulator.hooks.DirectoryHooks;
import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.FileHooks;
import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.hooks.JdkInternals;
import io.sunder.simulator.hooks.MountedFiles;
import io.sunder.simulator.hooks.ThreadHooks;
import io.sunder.simulator.hooks.ValueHooks;
import io.sunder.simulator.rewrite.HookTable.Binding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Makes the classes for {@code --patch-module java.base}: copies of the JDK's classes that call the package {@code
 * hooks}, and that package itself. Outside a simulation, they behave like the originals.
 */
public final class JdkPatch {
    private static final List<Class<?>> HOOKS =
            List.of(ThreadHooks.class, ValueHooks.class, FileHooks.class, DirectoryHooks.class);
    private static final List<Class<?>> OTHER_COPIES =
            List.of(Fiber.class, Hook.class, JdkInternals.class, MountedFiles.class);

    /** The classes in which uses are redirected. Archives are left out, because they are read only on first use. */
    private static final Pattern USERS = Pattern.compile("java/util/(?!zip/|jar/).*|java/time/.*|java/lang/Thread");

    /** The classes that call other code while they hold a monitor. That code may wait, and another thread may run. */
    private static final Pattern SYNCHRONIZED_COLLECTIONS = Pattern.compile(
            "java/util/(concurrent/(ConcurrentHashMap|CopyOnWriteArrayList)|Collections\\$Synchronized.*)");

    private final Path base;
    private final HookTable hooks;
    private final Set<Binding> unapplied;
    private final Map<String, ClassNode> changed = new TreeMap<>();

    private JdkPatch(Path base, List<Class<?>> hookClasses) {
        this.base = base;
        this.hooks = new HookTable(hookClasses);
        this.unapplied = new HashSet<>(hooks.all());
    }

    /**
     * Returns the patched class files of a JDK, by path. This JVM may be of an older version.
     *
     * @throws MissingHookPointException if a hook could not be applied
     */
    public static Map<String, byte[]> of(Path javaHome) throws IOException {
        return of(javaHome, HOOKS);
    }

    static Map<String, byte[]> of(Path javaHome, List<Class<?>> hookClasses) throws IOException {
        try (FileSystem image =
                FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", javaHome.toString()))) {
            return new JdkPatch(image.getPath("/modules/java.base"), hookClasses).apply(hookClasses);
        }
    }

    private Map<String, byte[]> apply(List<Class<?>> hookClasses) throws IOException {
        for (String name : candidates()) {
            patch(Instructions.read(Files.readAllBytes(base.resolve(name + ".class"))));
        }
        addClassHashCode();
        List<String> missing = new ArrayList<>();
        unapplied.forEach(binding -> missing.add(binding.member()));
        InternalAccess internals = new InternalAccess(this::edit);
        for (Class<?> type :
                Stream.concat(hookClasses.stream(), OTHER_COPIES.stream()).toList()) {
            for (Class<?> member : type.getNestMembers()) {
                ClassNode copy = Instructions.read(classFile(member));
                missing.addAll(internals.implement(copy, member));
                changed.put(copy.name, copy);
            }
        }
        if (!missing.isEmpty()) {
            throw new MissingHookPointException(new TreeSet<>(missing));
        }
        Map<String, byte[]> files = new TreeMap<>();
        changed.forEach((name, type) -> files.put(name + ".class", Instructions.write(type)));
        return files;
    }

    private List<String> candidates() throws IOException {
        Set<String> owners = hooks.all().stream()
                .map(binding -> binding.member().substring(0, binding.member().indexOf('.')))
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.walk(base)) {
            return files.map(file -> base.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.substring(0, file.length() - ".class".length()))
                    .filter(name -> owners.contains(name) || USERS.matcher(name).matches())
                    .distinct()
                    .toList();
        }
    }

    private void patch(ClassNode type) {
        Consumer<Binding> applied = binding -> {
            unapplied.remove(binding);
            changed.put(type.name, type);
        };
        for (MethodNode method : type.methods) {
            if (USERS.matcher(type.name).matches()) {
                hooks.redirectUses(type.name, method, applied);
            }
            if (SYNCHRONIZED_COLLECTIONS.matcher(type.name).matches()) {
                reportMonitors(method);
                changed.put(type.name, type);
            }
            if (type.name.equals("java/util/TimerThread")) {
                removeMonitors(method);
            }
            if (method.instructions.size() > 0) {
                for (Binding binding : hooks.inside(type.name, method)) {
                    insert(binding, method);
                    applied.accept(binding);
                }
            }
        }
    }

    private static void insert(Binding binding, MethodNode method) {
        switch (binding.hook().at()) {
            case ENTRY -> method.instructions.insert(Instructions.forward(binding.method()));
            case EXIT -> Instructions.beforeReturns(method, () -> Instructions.forward(binding.method()));
            case BODY -> method.instructions.insert(conditionalBody(binding, Type.getReturnType(method.desc)));
            case USE -> throw new IllegalArgumentException(binding.member() + " is replaced where it is used");
        }
    }

    private static InsnList conditionalBody(Binding binding, Type result) {
        Method condition = Stream.of(binding.method().getDeclaringClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(binding.hook().when()))
                .findFirst()
                .orElseThrow();
        LabelNode original = new LabelNode();
        InsnList code = Instructions.forward(condition);
        code.add(new JumpInsnNode(Opcodes.IFEQ, original));
        code.add(Instructions.forward(binding.method()));
        code.add(Instructions.cast(Type.getReturnType(binding.method()), result));
        code.add(new InsnNode(result.getOpcode(Opcodes.IRETURN)));
        code.add(Instructions.list(
                original, new FrameNode(Opcodes.F_SAME, 0, null, 0, null), new InsnNode(Opcodes.NOP)));
        return code;
    }

    /** The calls are outside the ranges that release the monitor, or the JIT compilers would reject the method. */
    private static void reportMonitors(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction.getOpcode() == Opcodes.MONITORENTER) {
                method.instructions.insertBefore(
                        instruction,
                        Instructions.list(
                                new InsnNode(Opcodes.DUP),
                                Instructions.call(ThreadHooks.class, "enterMonitor", "(Ljava/lang/Object;)V")));
            } else if (instruction.getOpcode() == Opcodes.MONITOREXIT) {
                method.instructions.insertBefore(
                        Instructions.firstReal(instruction.getNext()),
                        Instructions.call(ThreadHooks.class, "exitMonitor", "()V"));
            }
        }
    }

    /** See {@link ThreadHooks#awaitTask}. */
    private static void removeMonitors(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction.getOpcode() == Opcodes.MONITORENTER || instruction.getOpcode() == Opcodes.MONITOREXIT) {
                method.instructions.set(instruction, new InsnNode(Opcodes.POP));
            }
        }
    }

    /** Identity hash codes are all equal, which would turn the JDK's own tables of classes into lists. */
    private void addClassHashCode() {
        MethodNode method = new MethodNode(Opcodes.ACC_PUBLIC, "hashCode", "()I", null, null);
        method.instructions = Instructions.list(
                new VarInsnNode(Opcodes.ALOAD, 0),
                Instructions.call(ValueHooks.class, "hashClass", "(Ljava/lang/Class;)I"),
                new InsnNode(Opcodes.IRETURN));
        edit("java/lang/Class").orElseThrow().methods.add(method);
    }

    /** Returns a class of the JDK that becomes part of the patch, or empty if the JDK has no such class. */
    private Optional<ClassNode> edit(String name) {
        Path file = base.resolve(name + ".class");
        if (!changed.containsKey(name) && Files.exists(file)) {
            try {
                changed.put(name, Instructions.read(Files.readAllBytes(file)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Optional.ofNullable(changed.get(name));
    }

    private static byte[] classFile(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }
}
