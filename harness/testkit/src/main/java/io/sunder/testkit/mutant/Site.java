package io.sunder.testkit.mutant;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * One call or field access in a class.
 *
 * @param type the binary name of the class
 * @param method the name of the method; it also stands for the lambdas that Java and Scala compile from its body
 * @param member the called method or the field, as {@code SimpleClassName.name}
 * @param occurrence which use of the member is meant, from 1, in the order of the class file
 * @param occurrences how many uses there must be
 */
record Site(String type, String method, String member, int occurrence, int occurrences) {
    /** An instruction, and the method that contains it. */
    record Found(MethodNode method, AbstractInsnNode instruction) {}

    String classFile() {
        return type.replace('.', '/') + ".class";
    }

    /** Throws {@link IllegalArgumentException} unless the member is used exactly as often as expected. */
    Found find(ClassNode owner) {
        List<Found> uses = new ArrayList<>();
        for (MethodNode candidate : owner.methods) {
            if (candidate.name.equals(method) || candidate.name.contains("$" + method + "$")) {
                for (AbstractInsnNode instruction : candidate.instructions) {
                    if (usesMember(instruction)) {
                        uses.add(new Found(candidate, instruction));
                    }
                }
            }
        }
        if (uses.size() != occurrences) {
            throw new IllegalArgumentException(
                    type + "." + method + " has " + uses.size() + " uses of " + member + ", not " + occurrences);
        }
        return uses.get(occurrence - 1);
    }

    private boolean usesMember(AbstractInsnNode instruction) {
        return (instruction instanceof MethodInsnNode call && isMember(call.owner, call.name))
                || (instruction instanceof FieldInsnNode field && isMember(field.owner, field.name));
    }

    private boolean isMember(String owner, String name) {
        return (owner.substring(owner.lastIndexOf('/') + 1) + "." + name).equals(member);
    }
}
