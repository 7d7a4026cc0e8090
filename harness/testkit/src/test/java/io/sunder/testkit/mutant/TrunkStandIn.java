package io.sunder.testkit.mutant;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Imitates Kafka's trunk with the jars of a release, without changing what the broker guarantees. It has another
 * version, a new version of Fetch, a short pause that alters the course of every simulation, and a change in code that
 * no hunt runs.
 */
final class TrunkStandIn {

    static final String VERSION = "4.5.0-SNAPSHOT";

    private static final int FETCH_VERSION = ApiKeys.FETCH.latestVersion();
    private static final Pattern FETCH_CLASSES =
            Pattern.compile(".*/(Fetch(Request|Response)Data(\\$.*)?|ApiMessageType|MetadataVersion)\\.class");

    private TrunkStandIn() {}

    /** Takes a directory to write, and {@code relabelled}, {@code changed} or {@code mutants}. */
    public static void main(String[] arguments) throws IOException {
        String source = arguments[1].equals("mutants") ? new MutatedKafka().target() : "kafka:" + MutatedKafka.VERSION;
        System.out.println(build(source, Path.of(arguments[0]), !arguments[1].equals("relabelled")));
    }

    /** Writes a Kafka home, and returns it as a target. Unless it is {@code changed}, only its version differs. */
    static String build(String source, Path home, boolean changed) throws IOException {
        Path libs = Files.createDirectories(home.resolve("libs"));
        for (Path jar : JvmTarget.parse(source).jars(CacheDirectory.find(), ClusterProgress.silent())) {
            String name = jar.getFileName().toString();
            if (name.startsWith("kafka")) {
                patch(Files.copy(jar, libs.resolve(name.replace(MutatedKafka.VERSION, VERSION))), changed);
            } else {
                Files.copy(jar, libs.resolve(name));
            }
        }
        return new ApacheKafka.Home(home).toString();
    }

    private static void patch(Path jar, boolean changed) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.toList()) {
                if (file.endsWith("kafka-version.properties")) {
                    Files.writeString(file, Files.readString(file).replace(MutatedKafka.VERSION, VERSION));
                } else if (changed && FETCH_CLASSES.matcher(file.toString()).matches()) {
                    rewrite(file, TrunkStandIn::raiseFetchVersion);
                } else if (changed && file.endsWith("kafka/server/BrokerServer.class")) {
                    rewrite(file, (type, method) -> pauseIn("startup", method));
                } else if (changed && file.endsWith("kafka/server/AclApis.class")) {
                    rewrite(file, (type, method) -> pauseIn("handleCreateAcls", method));
                }
            }
        }
    }

    private static void rewrite(Path classFile, BiConsumer<ClassNode, MethodNode> change) throws IOException {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(classFile)).accept(type, 0);
        type.methods.forEach(method -> change.accept(type, method));
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        Files.write(classFile, writer.toByteArray());
    }

    private static void pauseIn(String name, MethodNode method) {
        if (method.name.equals(name)) {
            InsnList pause = new InsnList();
            pause.add(new LdcInsnNode(3L));
            pause.add(new MethodInsnNode(Opcodes.INVOKESTATIC, "java/lang/Thread", "sleep", "(J)V"));
            AbstractInsnNode firstLine = Stream.of(method.instructions.toArray())
                    .filter(LineNumberNode.class::isInstance)
                    .findFirst()
                    .orElseThrow();
            method.instructions.insert(firstLine, pause);
        }
    }

    /** Raises the upper bounds in the message classes, and the version that followers choose. */
    private static void raiseFetchVersion(ClassNode type, MethodNode method) {
        Object constant = "";
        for (AbstractInsnNode instruction : method.instructions) {
            constant = instruction instanceof LdcInsnNode loaded ? loaded.cst : constant;
            if (instruction instanceof IntInsnNode number && number.operand == FETCH_VERSION) {
                boolean isBound = method.name.equals("highestSupportedVersion")
                        || number.getNext().getOpcode() == Opcodes.IF_ICMPLE;
                if (type.name.contains("/Fetch")
                        ? isBound
                        : constant.equals("Fetch") || method.name.equals("fetchRequestVersion")) {
                    number.operand++;
                }
            }
        }
    }
}
