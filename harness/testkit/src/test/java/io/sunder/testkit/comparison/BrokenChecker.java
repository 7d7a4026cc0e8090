package io.sunder.testkit.comparison;

import io.sunder.histories.check.rule.Ruling;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Loads a second copy of Sunder in which the checker's rules have a mistake. */
final class BrokenChecker extends ClassLoader {
    private static final String RULING = Type.getInternalName(Ruling.class);

    private final BiConsumer<InsnList, AbstractInsnNode> mistake;

    private BrokenChecker(BiConsumer<InsnList, AbstractInsnNode> mistake) {
        super(BrokenChecker.class.getClassLoader());
        this.mistake = mistake;
    }

    /** Returns a checker whose rules take {@code unclean.leader.election.enable} to be false. */
    static BrokenChecker ignoringUncleanElections() {
        return new BrokenChecker((code, instruction) -> {
            if (instruction instanceof MethodInsnNode call
                    && call.name.equals("uncleanLeaderElection")
                    && call.desc.endsWith(")Z")) {
                code.insert(call, new InsnNode(Opcodes.IAND));
                code.insert(call, new InsnNode(Opcodes.ICONST_0));
            }
        });
    }

    /** Returns a checker whose rules permit what they should forbid. */
    static BrokenChecker excusingEverything() {
        return new BrokenChecker((code, instruction) -> {
            if (instruction instanceof FieldInsnNode field
                    && field.getOpcode() == Opcodes.GETSTATIC
                    && field.owner.equals(RULING)
                    && field.name.equals("FORBIDDEN")) {
                String compaction = Ruling.class.getPackageName().replace('.', '/') + "/Compaction";
                code.set(field, new FieldInsnNode(Opcodes.GETSTATIC, compaction, "SUPERSEDED", field.desc));
            }
        });
    }

    /** Returns the {@link RunComparison#disagreements} of this checker with the oracle. */
    List<String> disagreements(Path run) throws ReflectiveOperationException {
        Class<?> type = loadClass(RunComparison.class.getName());
        List<?> lines = (List<?>) type.getMethod("disagreements")
                .invoke(type.getConstructor(Path.class).newInstance(run));
        return lines.stream().map(String::valueOf).toList();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.sunder.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] original = Objects.requireNonNull(in, name).readAllBytes();
            byte[] classFile = name.startsWith(Ruling.class.getPackageName()) ? withMistake(original) : original;
            return defineClass(name, classFile, 0, classFile.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] withMistake(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        type.methods.forEach(method -> List.of(method.instructions.toArray())
                .forEach(instruction -> mistake.accept(method.instructions, instruction)));
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }
}
