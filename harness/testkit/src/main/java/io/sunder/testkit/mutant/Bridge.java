package io.sunder.testkit.mutant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A static method that takes the place of one instruction. Its parameters are the instruction's operands. It executes
 * the instruction if its mutant is off, and otherwise the code of a {@link Change}. All branches are inside the bridge,
 * so the stack frames of the mutated method stay valid.
 */
final class Bridge {
    private static final Type SWITCH = Type.getType(MutantSwitch.class);
    private static final Type OBJECT = Type.getType(Object.class);

    private final String mutant;
    private final AbstractInsnNode original;
    private final GeneratorAdapter code;

    private Bridge(String mutant, AbstractInsnNode original, MethodNode method) {
        this.mutant = mutant;
        this.original = original;
        this.code = new GeneratorAdapter(method, method.access, method.name, method.desc);
    }

    /** Replaces the instruction that a change selects at a site with the call of a new bridge. */
    static void insert(ClassNode owner, Site.Found site, String mutant, Change change) {
        AbstractInsnNode original = change.instructionAt(site.instruction());
        MethodNode method = new MethodNode(
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
                "mutant$" + mutant.replace('-', '_'),
                descriptor(owner, original),
                null,
                null);
        new Bridge(mutant, original, method).write(change);
        owner.methods.add(method);
        MethodInsnNode call = new MethodInsnNode(Opcodes.INVOKESTATIC, owner.name, method.name, method.desc);
        site.method().instructions.set(original, call);
        if (original instanceof JumpInsnNode jump) {
            site.method().instructions.insert(call, new JumpInsnNode(Opcodes.IFNE, jump.label));
        }
    }

    /** The result of a conditional jump is whether it is taken. */
    private static String descriptor(ClassNode owner, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
            if (opcode != Opcodes.INVOKESTATIC) {
                operands.add(0, Type.getObjectType(opcode == Opcodes.INVOKESPECIAL ? owner.name : call.owner));
            }
            return Type.getMethodDescriptor(Type.getReturnType(call.desc), operands.toArray(Type[]::new));
        }
        if (instruction instanceof FieldInsnNode field) {
            String receiver = opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD ? "L" + field.owner + ";" : "";
            return opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC
                    ? "(" + receiver + ")" + field.desc
                    : "(" + receiver + field.desc + ")V";
        }
        return switch (opcode) {
            case Opcodes.IFNULL, Opcodes.IFNONNULL -> "(" + OBJECT + ")Z";
            case Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE -> "(" + OBJECT + OBJECT + ")Z";
            default -> opcode >= Opcodes.IF_ICMPEQ ? "(II)Z" : "(I)Z";
        };
    }

    private void write(Change change) {
        Label mutated = code.newLabel();
        code.push(mutant);
        code.invokeStatic(SWITCH, Method.getMethod("boolean isOn(String)"));
        code.ifZCmp(GeneratorAdapter.NE, mutated);
        executeOriginal();
        code.returnValue();
        code.mark(mutated);
        code.visitFrame(Opcodes.F_NEW, operandFrame().length, operandFrame(), 0, new Object[0]);
        change.write(this);
        code.returnValue();
    }

    /** Executes the original instruction with its operands, and pushes its result. */
    void executeOriginal() {
        code.loadArgs();
        if (original instanceof JumpInsnNode) {
            Label taken = code.newLabel();
            Label end = code.newLabel();
            code.visitJumpInsn(original.getOpcode(), taken);
            code.push(false);
            code.goTo(end);
            code.mark(taken);
            code.visitFrame(Opcodes.F_NEW, operandFrame().length, operandFrame(), 0, new Object[0]);
            code.push(true);
            code.mark(end);
            code.visitFrame(Opcodes.F_NEW, operandFrame().length, operandFrame(), 1, new Object[] {Opcodes.INTEGER});
        } else {
            original.clone(Map.of()).accept(code);
        }
    }

    /** Executes the original call or field access on another member of the same class, and pushes its result. */
    void executeOn(String member) {
        code.loadArgs();
        if (original instanceof FieldInsnNode field) {
            code.visitFieldInsn(field.getOpcode(), field.owner, member, field.desc);
        } else {
            MethodInsnNode call = originalCall();
            code.visitMethodInsn(call.getOpcode(), call.owner, member, call.desc, call.itf);
        }
    }

    private Object[] operandFrame() {
        return List.of(code.getArgumentTypes()).stream()
                .map(type -> switch (type.getSort()) {
                    case Type.OBJECT, Type.ARRAY -> type.getInternalName();
                    case Type.LONG -> Opcodes.LONG;
                    case Type.FLOAT -> Opcodes.FLOAT;
                    case Type.DOUBLE -> Opcodes.DOUBLE;
                    default -> Opcodes.INTEGER;
                })
                .toArray();
    }

    /** Returns the original instruction, or throws {@link IllegalArgumentException} if it is not a call. */
    MethodInsnNode originalCall() {
        if (original instanceof MethodInsnNode call) {
            return call;
        }
        throw new IllegalArgumentException("this change needs a call, not a field");
    }

    GeneratorAdapter code() {
        return code;
    }

    /** Records an effect. */
    void tookEffect() {
        code.push(mutant);
        code.invokeStatic(SWITCH, Method.getMethod("void tookEffect(String)"));
    }

    /**
     * Replaces the value on the stack with the one that {@code mutated} pushes, and records an effect if they differ.
     */
    void replace(Type type, Runnable mutated) {
        code.valueOf(type);
        mutated.run();
        code.valueOf(type);
        code.push(mutant);
        code.invokeStatic(SWITCH, Method.getMethod("Object replace(Object, Object, String)"));
        code.unbox(type);
    }

    /** Pushes a boolean, an integer, or the static field of {@code type} that has this name. */
    void push(Type type, String constant) {
        switch (type.getSort()) {
            case Type.OBJECT -> code.getStatic(type, constant, type);
            case Type.LONG -> code.push(Long.parseLong(constant));
            case Type.INT, Type.SHORT -> code.push(Integer.parseInt(constant));
            default -> {
                if (type.getSort() != Type.BOOLEAN || !List.of("true", "false").contains(constant)) {
                    throw new IllegalArgumentException("'" + constant + "' is not a " + type.getClassName());
                }
                code.push(Boolean.parseBoolean(constant));
            }
        }
    }
}
