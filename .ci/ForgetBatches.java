import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Plants a bug in Kafka's storage jar, for {@code nights-test}: the broker keeps each producer's state, but recognizes
 * no retried batch. The producer then bumps its epoch and resends, as it does after Kafka's known bugs.
 */
final class ForgetBatches {
    private static final String CLASS = "org/apache/kafka/storage/internals/log/ProducerStateEntry.class";

    private ForgetBatches() {}

    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]))) {
            ClassNode type = new ClassNode();
            new ClassReader(Files.readAllBytes(jar.getPath(CLASS))).accept(type, ClassReader.SKIP_DEBUG);
            MethodNode method = type.methods.stream()
                    .filter(candidate -> candidate.name.equals("findDuplicateBatch"))
                    .findFirst()
                    .orElseThrow();
            method.instructions = new InsnList();
            method.instructions.add(
                    new MethodInsnNode(Opcodes.INVOKESTATIC, "java/util/Optional", "empty", "()Ljava/util/Optional;"));
            method.instructions.add(new InsnNode(Opcodes.ARETURN));
            ClassWriter writer = new ClassWriter(0);
            type.accept(writer);
            Files.write(jar.getPath(CLASS), writer.toByteArray());
        }
    }
}
