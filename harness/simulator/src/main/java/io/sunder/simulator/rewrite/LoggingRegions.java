package io.sunder.simulator.rewrite;

import io.sunder.simulator.kernel.Isolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Marks the code that a test such as {@code if (log.isDebugEnabled())} guards, so that {@link Isolation} hides it from
 * the simulation. A run is then the same at every log level.
 */
final class LoggingRegions {
    private static final Set<String> GUARDS = Set.of("isDebugEnabled", "isTraceEnabled");

    private LoggingRegions() {}

    static void isolate(ClassNode type, MethodNode method) {
        int count = 0;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call
                    && GUARDS.contains(call.name)
                    && call.desc.equals("()Z")
                    && call.getNext() instanceof JumpInsnNode skip
                    && skip.getOpcode() == Opcodes.IFEQ
                    && method.instructions.indexOf(skip.label) > method.instructions.indexOf(skip)) {
                isolate(method.instructions, skip, Objects.hash(type.name, method.name, method.desc, count++) << 1 | 1);
            }
        }
    }

    /** The region lies between a jump and its target. It is left at that target, by another jump, or by a return. */
    private static void isolate(InsnList code, JumpInsnNode skip, int region) {
        int first = code.indexOf(skip);
        int last = code.indexOf(skip.label);
        List<AbstractInsnNode> exits = new ArrayList<>(List.of(Instructions.firstReal(skip.label)));
        for (AbstractInsnNode inside = skip.getNext(); !inside.equals(skip.label); inside = inside.getNext()) {
            if (Instructions.isReturn(inside) || inside.getOpcode() == Opcodes.ATHROW) {
                exits.add(inside);
            } else if (inside instanceof JumpInsnNode jump
                    && (code.indexOf(jump.label) < first || code.indexOf(jump.label) > last)) {
                exits.add(Instructions.firstReal(jump.label));
            }
        }
        code.insert(skip, Instructions.callWith(region, Isolation.class, "enterLogging"));
        for (AbstractInsnNode exit : exits) {
            InsnList call = Instructions.callWith(region, Isolation.class, "exitLogging");
            // Stack frames refer to an uninitialized object by the label of its "new", so nothing may come between.
            if (exit.getOpcode() == Opcodes.NEW) {
                code.insert(exit, call);
            } else {
                code.insertBefore(exit, call);
            }
        }
    }
}
