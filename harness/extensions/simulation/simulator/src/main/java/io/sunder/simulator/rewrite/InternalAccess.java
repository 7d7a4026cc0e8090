package io.sunder.simulator.rewrite;

import io.sunder.simulator.hooks.Internal;
import io.sunder.simulator.hooks.SwitchesThread;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Generates the bodies of {@link Internal} methods, and makes the members that they stand for public. */
final class InternalAccess {
    private static final Pattern MEMBER = Pattern.compile("([^.]+)\\.([^(]+)(.*)");

    private final Function<String, Optional<ClassNode>> jdk;

    /** {@code jdk} returns a class of the JDK for modification. */
    InternalAccess(Function<String, Optional<ClassNode>> jdk) {
        this.jdk = jdk;
    }

    /** Completes the copy of a class for {@code java.base}, and returns the members that the JDK lacks. */
    List<String> implement(ClassNode copy, Class<?> original) {
        List<String> missing = new ArrayList<>();
        for (Method declared : original.getDeclaredMethods()) {
            MethodNode method = find(copy, declared.getName(), Type.getMethodDescriptor(declared))
                    .orElseThrow();
            if (declared.isAnnotationPresent(SwitchesThread.class)) {
                method.visitAnnotation("Ljdk/internal/vm/annotation/ChangesCurrentThread;", true);
            }
            Internal internal = declared.getAnnotation(Internal.class);
            if (internal != null) {
                method.access &= ~Opcodes.ACC_NATIVE;
                body(internal, method.desc)
                        .ifPresentOrElse(body -> method.instructions = body, () -> missing.add(internal.value()));
            }
        }
        return missing;
    }

    private Optional<InsnList> body(Internal internal, String descriptor) {
        Matcher member = MEMBER.matcher(internal.value());
        if (!member.matches()) {
            return Optional.empty();
        }
        return jdk.apply(member.group(1))
                .flatMap(owner -> member.group(3).isEmpty()
                        ? fieldAccess(owner, member.group(2), internal.added(), descriptor)
                        : find(owner, member.group(2), member.group(3)).map(target -> call(owner, target, descriptor)))
                .map(code -> {
                    code.add(new InsnNode(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN)));
                    return code;
                });
    }

    private static Optional<MethodNode> find(ClassNode owner, String name, String descriptor) {
        return owner.methods.stream()
                .filter(method -> method.name.equals(name) && method.desc.equals(descriptor))
                .findFirst();
    }

    private static InsnList call(ClassNode owner, MethodNode target, String descriptor) {
        owner.access = published(owner.access);
        target.access = published(target.access);
        InsnList code = new InsnList();
        List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(target.desc)));
        int opcode = Opcodes.INVOKESTATIC;
        if (target.name.equals("<init>")) {
            opcode = Opcodes.INVOKESPECIAL;
            code.add(Instructions.list(new TypeInsnNode(Opcodes.NEW, owner.name), new InsnNode(Opcodes.DUP)));
        } else if ((target.access & Opcodes.ACC_STATIC) == 0) {
            opcode = Opcodes.INVOKEVIRTUAL;
            operands.add(0, Type.getObjectType(owner.name));
        }
        code.add(load(descriptor, operands));
        code.add(new MethodInsnNode(opcode, owner.name, target.name, target.desc, false));
        return code;
    }

    /** Supports instance fields. */
    private static Optional<InsnList> fieldAccess(ClassNode owner, String name, boolean added, String descriptor) {
        boolean writes = Type.getReturnType(descriptor).equals(Type.VOID_TYPE);
        if (added && owner.fields.stream().noneMatch(field -> field.name.equals(name))) {
            Type type = writes ? Type.getArgumentTypes(descriptor)[1] : Type.getReturnType(descriptor);
            owner.fields.add(new FieldNode(Opcodes.ACC_TRANSIENT, name, type.getDescriptor(), null, null));
        }
        return owner.fields.stream()
                .filter(field -> field.name.equals(name))
                .findFirst()
                .map(field -> {
                    field.access = published(field.access);
                    InsnList code = load(descriptor, List.of(Type.getObjectType(owner.name), Type.getType(field.desc)));
                    code.add(new FieldInsnNode(
                            writes ? Opcodes.PUTFIELD : Opcodes.GETFIELD, owner.name, name, field.desc));
                    return code;
                });
    }

    /** Loads the parameters of the generated method, and casts each to the type of its operand. */
    private static InsnList load(String descriptor, List<Type> operands) {
        InsnList code = new InsnList();
        Type[] parameters = Type.getArgumentTypes(descriptor);
        int slot = 0;
        for (int i = 0; i < parameters.length; i++) {
            code.add(new VarInsnNode(parameters[i].getOpcode(Opcodes.ILOAD), slot));
            code.add(Instructions.cast(parameters[i], operands.get(i)));
            slot += parameters[i].getSize();
        }
        return code;
    }

    private static int published(int access) {
        return (access & ~(Opcodes.ACC_PRIVATE | Opcodes.ACC_PROTECTED)) | Opcodes.ACC_PUBLIC;
    }
}
