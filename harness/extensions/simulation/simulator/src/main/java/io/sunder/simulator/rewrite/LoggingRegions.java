package io.sunder.simulator.rewrite;

import io.sunder.simulator.kernel.Isolation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Marks the code that runs only if a test such as {@code log.isDebugEnabled()} is true, so that {@link Isolation} hides
 * it from the simulation. A run is then the same with and without debug logging.
 *
 * <p>A test whose result is stored in a variable or passed to a method is not recognized.
 */
final class LoggingRegions {
    /** Also matches wrappers, such as Kafka's {@code isRequestLoggingEnabled}, and their names in Scala. */
    private static final Pattern GUARD = Pattern.compile("(.*\\$)?is\\w*(Debug|Trace|Logging)Enabled");

    /** The first instructions that run if a test is true and if it is false. */
    private record Branches(AbstractInsnNode enabled, AbstractInsnNode disabled) {}

    private LoggingRegions() {}

    static void isolate(ClassNode type, MethodNode method) {
        Map<AbstractInsnNode, Branches> guards = guards(method.instructions);
        if (guards.isEmpty()) {
            return;
        }
        Set<AbstractInsnNode> always = reachableWithoutLogging(method, guards);
        Map<AbstractInsnNode, InsnList> calls = new LinkedHashMap<>();
        int region = Objects.hash(type.name, method.name, method.desc) << 1 | 1;
        Set<AbstractInsnNode> entries = new LinkedHashSet<>();
        guards.forEach((guard, branches) -> {
            if (always.contains(guard) && !always.contains(branches.enabled())) {
                entries.add(branches.enabled());
            }
        });
        for (AbstractInsnNode entry : entries) {
            calls.put(entry, Instructions.callWith(region, Isolation.class, "enterLogging"));
        }
        Set<AbstractInsnNode> exits = exits(entries, always);
        // An exception also ends logging code. A "finally" handler is left alone: it covers itself, and throws again.
        method.tryCatchBlocks.stream()
                .filter(block -> block.type != null)
                .forEach(block -> exits.add(Instructions.firstReal(block.handler)));
        if (!method.name.equals("<init>")) {
            Instructions.beforeAbruptExit(type, method, Instructions.callWith(region, Isolation.class, "exitLogging"));
        }
        for (AbstractInsnNode exit : exits) {
            calls.computeIfAbsent(exit, _ -> new InsnList())
                    .add(Instructions.callWith(region, Isolation.class, "exitLogging"));
        }
        calls.forEach((instruction, call) -> {
            // Stack frames refer to an uninitialized object by the label of its "new", so nothing may come between.
            if (instruction.getOpcode() == Opcodes.NEW) {
                method.instructions.insert(instruction, call);
            } else {
                method.instructions.insertBefore(instruction, call);
            }
        });
    }

    private static Map<AbstractInsnNode, Branches> guards(InsnList code) {
        Map<AbstractInsnNode, Branches> guards = new LinkedHashMap<>();
        for (AbstractInsnNode instruction : code) {
            if (instruction instanceof MethodInsnNode call
                    && call.desc.endsWith(")Z")
                    && call.name.endsWith("Enabled")
                    && GUARD.matcher(call.name).matches()
                    && Instructions.firstReal(call.getNext()) instanceof JumpInsnNode jump) {
                AbstractInsnNode taken = Instructions.firstReal(jump.label);
                AbstractInsnNode next = Instructions.firstReal(jump.getNext());
                if (jump.getOpcode() == Opcodes.IFEQ) {
                    guards.put(jump, new Branches(next, taken));
                } else if (jump.getOpcode() == Opcodes.IFNE) {
                    guards.put(jump, new Branches(taken, next));
                }
            }
        }
        return guards;
    }

    /** Returns the instructions that can run while all tests are false. Exception handlers are among them. */
    private static Set<AbstractInsnNode> reachableWithoutLogging(
            MethodNode method, Map<AbstractInsnNode, Branches> guards) {
        Deque<AbstractInsnNode> pending = new ArrayDeque<>();
        pending.add(Instructions.firstReal(method.instructions.getFirst()));
        method.tryCatchBlocks.forEach(block -> pending.add(Instructions.firstReal(block.handler)));
        Set<AbstractInsnNode> reached = new LinkedHashSet<>();
        while (!pending.isEmpty()) {
            AbstractInsnNode instruction = pending.pop();
            if (reached.add(instruction)) {
                Branches branches = guards.get(instruction);
                pending.addAll(branches == null ? successors(instruction) : List.of(branches.disabled()));
            }
        }
        return reached;
    }

    /** Returns where logging code returns, throws, or continues with code that always runs. */
    private static Set<AbstractInsnNode> exits(Set<AbstractInsnNode> entries, Set<AbstractInsnNode> always) {
        Set<AbstractInsnNode> exits = new LinkedHashSet<>();
        Set<AbstractInsnNode> visited = new LinkedHashSet<>();
        Deque<AbstractInsnNode> pending = new ArrayDeque<>(entries);
        while (!pending.isEmpty()) {
            AbstractInsnNode instruction = pending.pop();
            if (always.contains(instruction) || leavesMethod(instruction)) {
                exits.add(instruction);
            } else if (visited.add(instruction)) {
                pending.addAll(successors(instruction));
            }
        }
        return exits;
    }

    private static boolean leavesMethod(AbstractInsnNode instruction) {
        return Instructions.isReturn(instruction) || instruction.getOpcode() == Opcodes.ATHROW;
    }

    private static List<AbstractInsnNode> successors(AbstractInsnNode instruction) {
        List<AbstractInsnNode> targets = new ArrayList<>();
        if (instruction instanceof TableSwitchInsnNode table) {
            addCases(targets, table.labels, table.dflt);
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            addCases(targets, lookup.labels, lookup.dflt);
        } else if (!leavesMethod(instruction)) {
            if (instruction instanceof JumpInsnNode jump) {
                targets.add(jump.label);
            }
            if (instruction.getOpcode() != Opcodes.GOTO) {
                targets.add(instruction.getNext());
            }
        }
        return targets.stream().map(Instructions::firstReal).toList();
    }

    private static void addCases(List<AbstractInsnNode> targets, List<LabelNode> cases, LabelNode otherwise) {
        targets.addAll(cases);
        targets.add(otherwise);
    }
}
