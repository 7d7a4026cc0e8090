package io.sunder.simulator.rewrite;

import java.lang.reflect.Method;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Builds and inserts sequences of instructions. None of them adds a local variable, so stack frames stay valid. */
final class Instructions {
    private Instructions() {}

    static ClassNode read(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        return type;
    }

    static byte[] write(ClassNode type) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    static InsnList list(AbstractInsnNode... instructions) {
        InsnList list = new InsnList();
        Stream.of(instructions).forEach(list::add);
        return list;
    }

    static MethodInsnNode call(Method method) {
        return call(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method));
    }

    static MethodInsnNode call(Class<?> owner, String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(owner), name, descriptor, false);
    }

    /** Returns the instructions that call a static method with one constant argument. */
    static InsnList callWith(int argument, Class<?> owner, String name) {
        return list(new LdcInsnNode(argument), call(owner, name, "(I)V"));
    }

    /** Returns the instructions that call a static method with the first local variables as its arguments. */
    static InsnList forward(Method method) {
        InsnList code = new InsnList();
        int slot = 0;
        for (Type parameter : Type.getArgumentTypes(method)) {
            code.add(new VarInsnNode(parameter.getOpcode(Opcodes.ILOAD), slot));
            slot += parameter.getSize();
        }
        code.add(call(method));
        return code;
    }

    static InsnList cast(Type actual, Type expected) {
        return actual.equals(expected) ? list() : list(new TypeInsnNode(Opcodes.CHECKCAST, expected.getInternalName()));
    }

    static boolean isReturn(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.IRETURN && instruction.getOpcode() <= Opcodes.RETURN;
    }

    /** Returns the first instruction from a node on, without labels, line numbers and frames. */
    static AbstractInsnNode firstReal(AbstractInsnNode from) {
        AbstractInsnNode node = from;
        while (node.getOpcode() < 0) {
            node = node.getNext();
        }
        return node;
    }

    static void beforeReturns(MethodNode method, Supplier<InsnList> code) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (isReturn(instruction)) {
                method.instructions.insertBefore(instruction, code.get());
            }
        }
    }

    /** Turns the body of a method into {@code enter; try { body } finally { exit }}. */
    static void wrap(ClassNode owner, MethodNode method, InsnList enter, Supplier<InsnList> exit) {
        beforeReturns(method, exit);
        beforeAbruptExit(owner, method, exit.get());
        method.instructions.insert(enter);
    }

    /** Runs code whenever an exception leaves a method, which must not be a constructor. */
    static void beforeAbruptExit(ClassNode owner, MethodNode method, InsnList code) {
        LabelNode start = new LabelNode();
        LabelNode handler = new LabelNode();
        method.instructions.insert(start);
        method.instructions.add(handler);
        if ((owner.version & 0xffff) >= Opcodes.V1_6) {
            method.instructions.add(
                    new FrameNode(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"}));
        }
        method.instructions.add(code);
        method.instructions.add(new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
    }
}
