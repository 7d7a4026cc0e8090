package io.sunder.testkit.cli;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds the texts that a Java file can build from its string literals. */
final class SourceTexts extends TreeScanner<Void, Void> {
    /** Stands for a part that is known only at run time. */
    static final String VALUE = "VALUE";

    /** The method that puts the name of the launcher in front of its argument. */
    private static final String COMMAND_BUILDER = "NextCommands.command";

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Shared, because each new one opens all jars of the class path. */
    private static final StandardJavaFileManager FILES =
            COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8);

    private final List<String> texts = new ArrayList<>();

    private SourceTexts() {}

    /** Returns each literal or concatenation, once for each choice of its conditional parts. */
    static List<String> of(Path file) throws IOException {
        SourceTexts scanner = new SourceTexts();
        JavacTask task = (JavacTask)
                COMPILER.getTask(null, FILES, null, List.of("-proc:none"), null, FILES.getJavaFileObjects(file));
        for (CompilationUnitTree unit : task.parse()) {
            scanner.scan(unit, null);
        }
        return scanner.texts;
    }

    @Override
    public Void scan(Tree tree, Void unused) {
        if (tree instanceof ExpressionTree expression && isText(expression)) {
            texts.addAll(values(expression));
            return null;
        }
        return super.scan(tree, null);
    }

    /** A {@code NextCommand} has a verb and options, between which the name of a run is inserted. */
    @Override
    public Void visitNewClass(NewClassTree creation, Void unused) {
        if (creation.getIdentifier().toString().equals("NextCommand")) {
            List<String> start =
                    joined(List.of("sunder "), values(creation.getArguments().get(1)));
            texts.addAll(joined(
                    joined(start, List.of(" latest")),
                    values(creation.getArguments().get(2))));
        }
        return super.visitNewClass(creation, null);
    }

    private static boolean isText(ExpressionTree expression) {
        return expression.getKind() == Tree.Kind.STRING_LITERAL
                || expression.getKind() == Tree.Kind.PLUS
                || (expression instanceof MethodInvocationTree call
                        && COMMAND_BUILDER.equals(call.getMethodSelect().toString()));
    }

    private List<String> values(ExpressionTree expression) {
        if (expression instanceof ParenthesizedTree inner) {
            return values(inner.getExpression());
        } else if (expression instanceof ConditionalExpressionTree choice) {
            return Stream.concat(
                            values(choice.getTrueExpression()).stream(), values(choice.getFalseExpression()).stream())
                    .toList();
        } else if (!isText(expression)) {
            scan(expression, null);
            return List.of(VALUE);
        } else if (expression instanceof BinaryTree sum) {
            return joined(values(sum.getLeftOperand()), values(sum.getRightOperand()));
        } else if (expression instanceof MethodInvocationTree call) {
            return joined(List.of("sunder "), values(call.getArguments().get(0)));
        }
        return List.of(((LiteralTree) expression).getValue().toString());
    }

    private static List<String> joined(List<String> starts, List<String> ends) {
        return starts.stream()
                .flatMap(start -> ends.stream().map(start::concat))
                .toList();
    }
}
