package io.sunder.simulator.rewrite;

import io.sunder.simulator.hooks.Hook;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The methods with a {@link Hook} annotation in some classes, by the member that they intercept. */
final class HookTable {
    /** One hook for one member. */
    record Binding(String member, Hook hook, Method method) {
        /** Returns an instruction that calls the hook. */
        MethodInsnNode call() {
            return Instructions.call(method);
        }
    }

    private final Map<String, List<Binding>> byMember = new HashMap<>();
    private final Set<String> memberNames = new HashSet<>();

    HookTable(Collection<Class<?>> classes) {
        for (Class<?> type : classes) {
            for (Method method : type.getDeclaredMethods()) {
                Hook hook = method.getAnnotation(Hook.class);
                for (String member : hook == null ? new String[0] : hook.value()) {
                    byMember.computeIfAbsent(member, first -> new ArrayList<>()).add(new Binding(member, hook, method));
                    memberNames.add(member.replaceAll(".*\\.|\\(.*", ""));
                }
            }
        }
    }

    List<Binding> all() {
        return byMember.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the hooks at the entry, the exit or the body of a method. */
    List<Binding> inside(String owner, MethodNode method) {
        return byMember.getOrDefault(owner + "." + method.name + method.desc, List.of()).stream()
                .filter(binding -> binding.hook().at() != Hook.Point.USE)
                .sorted(Comparator.comparing(binding -> binding.hook().at()))
                .toList();
    }

    /** Replaces the calls, method references and field reads of a method that have hooks, and reports each hook. */
    void redirectUses(String user, MethodNode method, Consumer<Binding> applied) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call && call.getOpcode() != Opcodes.INVOKESPECIAL) {
                use(user, call.owner, call.name, call.desc).ifPresent(binding -> {
                    method.instructions.insertBefore(call, dropOmittedOperands(call, binding));
                    method.instructions.insert(call, callAndCast(binding, Type.getReturnType(call.desc)));
                    method.instructions.remove(call);
                    applied.accept(binding);
                });
            } else if (instruction instanceof FieldInsnNode read && read.getOpcode() == Opcodes.GETSTATIC) {
                use(user, read.owner, read.name, "").ifPresent(binding -> {
                    method.instructions.insert(read, callAndCast(binding, Type.getType(read.desc)));
                    applied.accept(binding);
                });
            } else if (instruction instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
                redirectReference(user, lambda);
            }
        }
    }

    private static InsnList dropOmittedOperands(MethodInsnNode call, Binding binding) {
        List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
        if (call.getOpcode() != Opcodes.INVOKESTATIC) {
            operands.add(0, Type.getObjectType(call.owner));
        }
        InsnList code = new InsnList();
        for (int i = operands.size() - 1; i >= binding.method().getParameterCount(); i--) {
            code.add(new InsnNode(operands.get(i).getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
        }
        return code;
    }

    /** A reference keeps its target if the hook omits parameters, since it could not be linked to that hook. */
    private void redirectReference(String user, InvokeDynamicInsnNode lambda) {
        Handle target = (Handle) lambda.bsmArgs[1];
        int operands = Type.getArgumentCount(target.getDesc()) + (target.getTag() == Opcodes.H_INVOKESTATIC ? 0 : 1);
        use(user, target.getOwner(), target.getName(), target.getDesc())
                .filter(binding -> binding.method().getParameterCount() == operands)
                .ifPresent(binding -> {
                    MethodInsnNode hook = binding.call();
                    lambda.bsmArgs[1] = new Handle(Opcodes.H_INVOKESTATIC, hook.owner, hook.name, hook.desc, false);
                    // A captured receiver must have exactly the type of the hook's first parameter.
                    if (Type.getArgumentCount(lambda.desc) == 1) {
                        lambda.desc = Type.getMethodDescriptor(
                                Type.getReturnType(lambda.desc), Type.getArgumentTypes(hook.desc)[0]);
                    }
                });
    }

    /** The final methods of {@code Object} may be called through any class. */
    private Optional<Binding> use(String user, String owner, String name, String descriptor) {
        if (!memberNames.contains(name)) {
            return Optional.empty();
        }
        return Stream.of(owner, "java/lang/Object")
                .flatMap(type -> byMember.getOrDefault(type + "." + name + descriptor, List.of()).stream())
                .filter(binding -> binding.hook().at() == Hook.Point.USE
                        && Stream.of(binding.hook().in()).anyMatch(user::startsWith))
                .filter(binding -> !Type.getInternalName(binding.method().getDeclaringClass())
                        .equals(user))
                .findFirst();
    }

    private static InsnList callAndCast(Binding binding, Type expected) {
        InsnList code = Instructions.list(binding.call());
        code.add(Instructions.cast(Type.getReturnType(binding.method()), expected));
        return code;
    }
}
