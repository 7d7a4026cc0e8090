package io.sunder.simulator.rewrite;

import io.sunder.simulator.kernel.Preemption;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds where a thread can observe another: lock acquisitions, volatile fields and atomic variables. */
final class PreemptionSites {
    private final Set<String> volatileFields = new HashSet<>();
    private final Map<String, String> superclasses = new HashMap<>();

    /** Reads the fields of the classes of one jar. A direct access to a volatile field of another jar is no site. */
    PreemptionSites(Collection<byte[]> classFiles) {
        for (byte[] classFile : classFiles) {
            ClassNode type = new ClassNode();
            new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            superclasses.put(type.name, type.superName);
            type.fields.stream()
                    // The flags of Scala's lazy values change only once.
                    .filter(field -> (field.access & Opcodes.ACC_VOLATILE) != 0 && !field.name.contains("bitmap$"))
                    .forEach(field -> volatileFields.add(type.name + "." + field.name));
        }
    }

    /** Inserts a call of {@link Preemption#reach} before each site of a method. */
    void insert(ClassNode type, MethodNode method) {
        int count = 0;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (isSite(instruction)) {
                int site = new SplittableRandom(Objects.hash(type.name, method.name, method.desc, count++)).nextInt();
                method.instructions.insertBefore(instruction, Instructions.callWith(site, Preemption.class, "reach"));
            }
        }
    }

    private boolean isSite(AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode access) {
            return Stream.iterate(access.owner, Objects::nonNull, superclasses::get)
                    .anyMatch(owner -> volatileFields.contains(owner + "." + access.name));
        }
        if (instruction instanceof MethodInsnNode call) {
            return (call.owner.startsWith("java/util/concurrent/atomic/Atomic") && !call.name.equals("<init>"))
                    || (call.owner.startsWith("java/util/concurrent/locks/")
                            && (call.name.startsWith("lock") || call.name.equals("tryLock")));
        }
        return instruction.getOpcode() == Opcodes.MONITORENTER;
    }
}
