package io.sunder.simulator.rewrite;

import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.Monitors;
import io.sunder.simulator.kernel.StaticFields;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites a class of a simulated program: its monitors, its class initializer, and the calls that have hooks. */
final class ClassRewriter {
    private static final String INITIALIZER = "<clinit>";
    private static final Pattern ATOMIC = Pattern.compile("Ljava/util/concurrent/atomic/Atomic(Integer|Long|Boolean);");

    private final HookTable hooks;
    private final Optional<PreemptionSites> sites;

    /** {@code sites} is empty for code that is never preempted. */
    ClassRewriter(HookTable hooks, Optional<PreemptionSites> sites) {
        this.hooks = hooks;
        this.sites = sites;
    }

    /** A class is {@code shared} if several processes may use it. */
    byte[] rewrite(byte[] classFile, boolean shared) {
        ClassNode type = Instructions.read(classFile);
        if ((type.version & 0xffff) < Opcodes.V1_5) {
            type.version = Opcodes.V1_5; // older class files have no class constants
        }
        if (shared) {
            reportStaticFields(type);
        }
        for (MethodNode method : type.methods) {
            if (method.instructions.size() > 0) {
                rewrite(type, method, shared);
            }
        }
        return Instructions.write(type);
    }

    private void rewrite(ClassNode type, MethodNode method, boolean shared) {
        boolean synchronizedMethod = (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
        // scalac gives lazy values this name. A class is one too: the JVM loads it from native code, where a thread
        // could not wait for the lock of a preempted one.
        boolean lazyValue = method.name.contains("$lzycompute")
                || (!shared && type.superName.endsWith("ClassLoader") && !method.name.startsWith("<"));
        if (synchronizedMethod) {
            makeMonitorExplicit(type, method);
        }
        if (!method.name.startsWith("<") && !lazyValue) {
            sites.ifPresent(found -> found.insert(type, method));
        }
        hooks.redirectUses(type.name, method, binding -> {});
        replaceMonitors(method);
        LoggingRegions.isolate(type, method);
        if (method.name.equals(INITIALIZER)) {
            String kind = shared ? "Initializer" : "ProcessInitializer";
            isolate(type, method, "enter" + kind, "exit" + kind);
        } else if (lazyValue) {
            isolate(type, method, "enterLazyValue", "exitLazyValue");
        }
    }

    private static void isolate(ClassNode type, MethodNode method, String enter, String exit) {
        Instructions.wrap(
                type,
                method,
                Instructions.list(Instructions.call(Isolation.class, enter, "()V")),
                () -> Instructions.list(Instructions.call(Isolation.class, exit, "()V")));
    }

    private static void makeMonitorExplicit(ClassNode type, MethodNode method) {
        method.access &= ~Opcodes.ACC_SYNCHRONIZED;
        AbstractInsnNode monitor = (method.access & Opcodes.ACC_STATIC) != 0
                ? new LdcInsnNode(Type.getObjectType(type.name))
                : new VarInsnNode(Opcodes.ALOAD, 0);
        Instructions.wrap(
                type,
                method,
                Instructions.list(monitor, new InsnNode(Opcodes.MONITORENTER)),
                () -> Instructions.list(exitMonitor()));
    }

    private static AbstractInsnNode exitMonitor() {
        return Instructions.call(Monitors.class, "exit", "()V");
    }

    private static void replaceMonitors(MethodNode method) {
        InsnList code = method.instructions;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction.getOpcode() == Opcodes.MONITORENTER) {
                code.set(instruction, Instructions.call(Monitors.class, "enter", "(Ljava/lang/Object;)V"));
            } else if (instruction.getOpcode() == Opcodes.MONITOREXIT) {
                code.insertBefore(instruction, new InsnNode(Opcodes.POP));
                code.set(instruction, exitMonitor());
                // The handler that javac writes covers itself. C1 rejects that once the handler contains a call.
                method.tryCatchBlocks.removeIf(block -> block.type == null && block.start.equals(block.handler));
            }
        }
    }

    /** Makes the class initializer report the static fields that a simulation can change. */
    private static void reportStaticFields(ClassNode type) {
        List<FieldNode> fields = type.fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_STATIC) != 0 && !field.name.startsWith("$SWITCH_TABLE$"))
                .filter(field -> (field.access & Opcodes.ACC_FINAL) == 0
                        || ATOMIC.matcher(field.desc).matches())
                .toList();
        if (fields.isEmpty()) {
            return;
        }
        if (type.methods.stream().noneMatch(method -> method.name.equals(INITIALIZER))) {
            type.visitMethod(Opcodes.ACC_STATIC, INITIALIZER, "()V", null, null).visitInsn(Opcodes.RETURN);
        }
        type.methods.stream()
                .filter(method -> method.name.equals(INITIALIZER))
                .forEach(initializer -> Instructions.beforeReturns(initializer, () -> report(type, fields)));
    }

    private static InsnList report(ClassNode type, List<FieldNode> fields) {
        InsnList code = new InsnList();
        for (FieldNode field : fields) {
            code.add(new LdcInsnNode(Type.getObjectType(type.name)));
            code.add(new LdcInsnNode(field.name));
            code.add(Instructions.call(StaticFields.class, "initialized", "(Ljava/lang/Class;Ljava/lang/String;)V"));
        }
        return code;
    }
}
