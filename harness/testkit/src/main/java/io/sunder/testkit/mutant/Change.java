package io.sunder.testkit.mutant;

import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/**
 * What a mutant does at its {@link Site}. The methods throw {@link IllegalArgumentException} if it does not fit there.
 */
sealed interface Change {
    /** Returns the instruction to replace. */
    default AbstractInsnNode instructionAt(AbstractInsnNode site) {
        return site;
    }

    /** Writes the code that runs instead of the instruction, and pushes its result. */
    void write(Bridge bridge);

    /** Leaves out a call or an assignment. A call that has a result gives {@code result}. */
    record Skip(Optional<String> result) implements Change {
        @Override
        public void write(Bridge bridge) {
            Type type = bridge.code().getReturnType();
            if (result.isPresent() == type.equals(Type.VOID_TYPE)) {
                throw new IllegalArgumentException("'returns' does not fit the result type " + type.getClassName());
            }
            bridge.tookEffect();
            result.ifPresent(constant -> bridge.push(type, constant));
        }
    }

    /** Executes a call or reads a field, but continues with a constant. */
    record Returns(String constant) implements Change {
        @Override
        public void write(Bridge bridge) {
            Type type = bridge.code().getReturnType();
            bridge.executeOriginal();
            bridge.replace(type, () -> bridge.push(type, constant));
        }
    }

    /** Continues with the result of another accessor, or with another field, of the same object. */
    record Calls(String accessor) implements Change {
        @Override
        public void write(Bridge bridge) {
            bridge.executeOriginal();
            bridge.replace(bridge.code().getReturnType(), () -> bridge.executeOn(accessor));
        }
    }

    /** Passes a constant as the argument at {@code position}, which counts from 1. */
    record Passes(int position, String constant) implements Change {
        @Override
        public void write(Bridge bridge) {
            GeneratorAdapter code = bridge.code();
            Type[] arguments = Type.getArgumentTypes(bridge.originalCall().desc);
            if (position > arguments.length) {
                throw new IllegalArgumentException("the call has only " + arguments.length + " arguments");
            }
            Type type = arguments[position - 1];
            int operand = code.getArgumentTypes().length - arguments.length + position - 1;
            code.loadArg(operand);
            bridge.replace(type, () -> bridge.push(type, constant));
            code.storeArg(operand);
            bridge.executeOriginal();
        }
    }

    /**
     * Always or never takes the first conditional jump after the site. Compilers jump over the body of an {@code if},
     * so a jump that is always taken usually makes its condition false.
     */
    record Jump(boolean taken) implements Change {
        @Override
        public AbstractInsnNode instructionAt(AbstractInsnNode site) {
            for (AbstractInsnNode next = site; next != null; next = next.getNext()) {
                if (next instanceof JumpInsnNode && next.getOpcode() != Opcodes.GOTO) {
                    return next;
                }
            }
            throw new IllegalArgumentException("no conditional jump follows");
        }

        @Override
        public void write(Bridge bridge) {
            new Returns(Boolean.toString(taken)).write(bridge);
        }
    }
}
