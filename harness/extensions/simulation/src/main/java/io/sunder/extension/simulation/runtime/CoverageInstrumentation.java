package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.simulator.rewrite.Instrumentation;
import java.io.IOException;
import java.util.function.Predicate;
import org.jacoco.core.JaCoCo;
import org.jacoco.core.instr.Instrumenter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Adds {@link CoverageProbes} to a target's server classes. Every simulation has them, whether or not it reports
 * its coverage, so that a hunt and a replay of its episode run the same code.
 */
final class CoverageInstrumentation implements Instrumentation {
    /** A long, a reference and an int. */
    private static final int STACK_SLOTS = 4;

    private final JvmTarget target;
    private final Predicate<String> selected;

    CoverageInstrumentation(JvmTarget target) {
        this.target = target;
        this.selected = InstrumentedJar.selection(target);
    }

    @Override
    public String key() {
        return JaCoCo.VERSION + target.serverClasses();
    }

    @Override
    public byte[] apply(String path, byte[] classFile) throws IOException {
        return selected.test(path)
                ? new Instrumenter(CoverageInstrumentation::loadProbes).instrument(classFile, path)
                : classFile;
    }

    private static int loadProbes(long classId, String className, int count, MethodVisitor code) {
        code.visitLdcInsn(classId);
        code.visitLdcInsn(className);
        code.visitLdcInsn(count);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(CoverageProbes.class),
                "of",
                "(JLjava/lang/String;I)[Z",
                false);
        return STACK_SLOTS;
    }
}
