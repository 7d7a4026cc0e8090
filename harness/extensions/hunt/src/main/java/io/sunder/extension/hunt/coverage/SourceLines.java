package io.sunder.extension.hunt.coverage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.text.diff.CommandVisitor;
import org.apache.commons.text.diff.StringsComparator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The code of a source file, line by line, as its class files have it. It omits what changes although the source does
 * not: line numbers, the slots of variables, and the numbers of lambdas. It also omits packages, because classes often
 * move.
 */
final class SourceLines {

    /** A shorter run of lines that occurs elsewhere in the other version was reordered, and not just moved. */
    private static final int MIN_MOVED_LINES = 3;

    private static final Pattern INCIDENTAL = Pattern.compile("([a-z]\\w*/)+|(?<=\\$)\\d+");

    /** A line can have code in several methods, such as a call and its lambda. Their order is not significant. */
    private final SortedMap<Integer, SortedSet<String>> byNumber = new TreeMap<>();

    /**
     * The same with jumps and modifiers. Those change with their surroundings, so they count only if nothing else
     * differs.
     */
    private final SortedMap<Integer, SortedSet<String>> withControlFlow = new TreeMap<>();

    void add(ClassNode type) {
        for (MethodNode method : type.methods) {
            add(byNumber, method, instruction -> operands(instruction, method));
            add(
                    withControlFlow,
                    method,
                    instruction -> operands(instruction, method) + " " + controlFlow(instruction, method, type));
        }
    }

    private static void add(
            Map<Integer, SortedSet<String>> lines, MethodNode method, Function<AbstractInsnNode, Object> operands) {
        Map<Integer, StringBuilder> own = new HashMap<>();
        StringBuilder line = new StringBuilder();
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LineNumberNode number) {
                line = own.computeIfAbsent(number.line, _ -> new StringBuilder());
            } else if (instruction.getOpcode() >= 0) {
                line.append(instruction.getOpcode())
                        .append(' ')
                        .append(operands.apply(instruction))
                        .append(';');
            }
        }
        own.forEach((number, code) -> lines.computeIfAbsent(number, _ -> new TreeSet<>())
                .add(INCIDENTAL.matcher(code).replaceAll("")));
    }

    /** Describes where an instruction jumps, which exceptions are caught, and how it is synchronized. */
    private static String controlFlow(AbstractInsnNode instruction, MethodNode method, ClassNode type) {
        InsnList code = method.instructions;
        int at = code.indexOf(instruction);
        StringBuilder text = new StringBuilder().append(method.access & Opcodes.ACC_SYNCHRONIZED);
        method.tryCatchBlocks.stream()
                .filter(block -> code.indexOf(block.start) <= at && at < code.indexOf(block.end))
                .forEach(block -> text.append(" catch ").append(block.type));
        if (instruction instanceof JumpInsnNode jump) {
            int target = code.indexOf(jump.label);
            text.append(" skip ")
                    .append(IntStream.range(Math.min(at, target), Math.max(at, target))
                            .filter(index -> code.get(index).getOpcode() >= 0)
                            .count());
        } else if (instruction instanceof FieldInsnNode use && use.owner.equals(type.name)) {
            type.fields.stream()
                    .filter(field -> field.name.equals(use.name) && (field.access & Opcodes.ACC_VOLATILE) != 0)
                    .forEach(field -> text.append(" volatile"));
        }
        return text.toString();
    }

    private static Object operands(AbstractInsnNode instruction, MethodNode method) {
        return switch (instruction) {
            case MethodInsnNode call -> call.owner + "." + call.name + call.desc;
            case FieldInsnNode field -> field.owner + "." + field.name;
            case InvokeDynamicInsnNode call -> Arrays.toString(call.bsmArgs);
            case VarInsnNode variable -> variableName(variable, method);
            case LdcInsnNode constant -> constant.cst;
            case IntInsnNode number -> number.operand;
            case IincInsnNode increment -> increment.incr;
            case LookupSwitchInsnNode choice -> choice.keys;
            case TableSwitchInsnNode choice -> choice.min + ".." + choice.max;
            case TypeInsnNode type -> type.desc;
            default -> "";
        };
    }

    /** The scope of a variable starts after the instruction that assigns it. */
    private static String variableName(VarInsnNode use, MethodNode method) {
        int at = method.instructions.indexOf(use);
        return Stream.ofNullable(method.localVariables)
                .flatMap(List::stream)
                .filter(variable -> variable.index == use.var
                        && method.instructions.indexOf(variable.start) <= at + 1
                        && at < method.instructions.indexOf(variable.end))
                .map(variable -> variable.name)
                .findFirst()
                .orElse("");
    }

    /** Returns the numbers of the lines that are new or changed. Where lines were only removed, the next one counts. */
    SortedSet<Integer> changedSince(SourceLines earlier) {
        SortedSet<Integer> changed = changed(earlier.byNumber, byNumber);
        return changed.isEmpty() ? changed(earlier.withControlFlow, withControlFlow) : changed;
    }

    private static SortedSet<Integer> changed(
            SortedMap<Integer, SortedSet<String>> earlier, SortedMap<Integer, SortedSet<String>> later) {
        Map<Set<String>, Character> symbols = new HashMap<>();
        String before = asText(earlier, symbols);
        String after = asText(later, symbols);
        List<Integer> numbers = List.copyOf(later.keySet());
        SortedSet<Integer> changed = new TreeSet<>();
        for (Hunk hunk : Hunk.between(before, after)) {
            if (!hunk.added.isEmpty() && !isMoved(hunk.added, before)) {
                changed.addAll(numbers.subList(hunk.start, hunk.start + hunk.added.length()));
            } else if (!hunk.removed.isEmpty() && !isMoved(hunk.removed, after) && !numbers.isEmpty()) {
                changed.add(numbers.get(Math.min(hunk.start, numbers.size() - 1)));
            }
        }
        return changed;
    }

    private static boolean isMoved(CharSequence lines, String otherVersion) {
        return lines.length() >= MIN_MOVED_LINES && otherVersion.contains(lines);
    }

    /** Returns one character for each line, so that two versions can be compared as strings. */
    private static String asText(SortedMap<Integer, SortedSet<String>> lines, Map<Set<String>, Character> symbols) {
        StringBuilder text = new StringBuilder();
        lines.values().forEach(code -> text.append(symbols.computeIfAbsent(code, _ -> (char) symbols.size())));
        return text.toString();
    }

    /** The lines that replace others at one place. {@code start} is their index in the later version. */
    private record Hunk(int start, StringBuilder removed, StringBuilder added) {

        static List<Hunk> between(String before, String after) {
            List<Hunk> hunks = new ArrayList<>(List.of(new Hunk(0, new StringBuilder(), new StringBuilder())));
            new StringsComparator(before, after).getScript().visit(new CommandVisitor<>() {
                @Override
                public void visitKeepCommand(Character line) {
                    Hunk last = hunks.getLast();
                    hunks.add(new Hunk(last.start + last.added.length() + 1, new StringBuilder(), new StringBuilder()));
                }

                @Override
                public void visitInsertCommand(Character line) {
                    hunks.getLast().added.append(line);
                }

                @Override
                public void visitDeleteCommand(Character line) {
                    hunks.getLast().removed.append(line);
                }
            });
            return hunks;
        }
    }
}
