package io.sunder.testkit.mutant;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.DirectoryTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A build of Kafka that contains every {@link Mutant}, switched off (mutant schemata; Untch, Offutt and Harrold, 1993).
 * All mutants and their controls run the same bytecode, so a simulation worker loads and compiles it only once.
 *
 * <p>The build is a Kafka home in the cache directory. It has patched copies of the jars with mutants, and links to the
 * others.
 */
public final class MutatedKafka implements DefectCatalogue.Build {
    /** The release whose bytecode the mutants name. */
    public static final String VERSION = "4.4.0";

    private static final Site PROPERTIES_LOADED = new Site("kafka.Kafka$", "getPropsFromArgs", "Utils.loadProps", 1, 1);
    private static final List<Site> CLIENTS_CONFIGURED = List.of(
            new Site(
                    "org.apache.kafka.clients.producer.KafkaProducer",
                    "<init>",
                    "ProducerConfig.appendSerializerToConfig",
                    1,
                    1),
            new Site(
                    "org.apache.kafka.clients.consumer.KafkaConsumer",
                    "<init>",
                    "ConsumerConfig.appendDeserializerToConfig",
                    1,
                    1));
    private static final String SWITCH = Type.getInternalName(MutantSwitch.class);

    private static @Nullable Path home;

    @Override
    public List<String> defects() {
        return Mutant.all().stream().map(Mutant::name).toList();
    }

    @Override
    public String target() {
        return new ApacheKafka.Home(home()).toString();
    }

    private static synchronized Path home() {
        if (home == null) {
            Path cache = CacheDirectory.find();
            List<Path> jars = new ApacheKafka.Release(VERSION).jars(cache, ClusterProgress.silent());
            home = ClusterException.wrapIo(
                    "the mutants of Kafka cannot be built", () -> build(jars, Mutant.all(), cache.resolve("mutants")));
        }
        return home;
    }

    /**
     * Returns the home with these mutants in {@code parent}, and writes it if it is missing or damaged. Its name is a
     * checksum of its contents, so several processes can share it.
     *
     * @throws IllegalArgumentException if a mutant does not fit the jars
     */
    static Path build(List<Path> jars, List<Mutant> mutants, Path parent) throws IOException {
        Map<Path, Map<String, byte[]>> patches = patches(jars, mutants);
        CRC32 checksum = new CRC32();
        patches.forEach((jar, files) -> {
            checksum.update(jar.toString().getBytes(StandardCharsets.UTF_8));
            files.values().forEach(checksum::update);
        });
        Path directory = parent.resolve("kafka-" + VERSION + "-" + Long.toHexString(checksum.getValue()));
        if (Files.exists(directory) && !isIntact(patches, directory.resolve("libs"))) {
            DirectoryTree.delete(directory);
        }
        if (!Files.exists(directory)) {
            Path draft = Files.createTempDirectory(Files.createDirectories(parent), "unfinished");
            try {
                write(patches, Files.createDirectory(draft.resolve("libs")));
                Files.move(draft, directory, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                if (!Files.exists(directory)) { // otherwise another process was faster
                    throw e;
                }
            } finally {
                DirectoryTree.delete(draft);
            }
        }
        return directory;
    }

    /** Returns whether all jars exist, and the patched ones have their checksums. */
    private static boolean isIntact(Map<Path, Map<String, byte[]>> patches, Path libs) {
        return patches.entrySet().stream().allMatch(patch -> {
            Path copy = libs.resolve(patch.getKey().getFileName());
            return patch.getValue().isEmpty() ? Files.exists(copy) : hasItsChecksums(copy);
        });
    }

    private static boolean hasItsChecksums(Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                CRC32 checksum = new CRC32();
                checksum.update(zip.getInputStream(entry).readAllBytes());
                if (checksum.getValue() != entry.getCrc()) {
                    return false;
                }
            }
            return true;
        } catch (IOException damaged) {
            return false;
        }
    }

    /** Returns the new and the changed files of each jar. */
    private static Map<Path, Map<String, byte[]>> patches(List<Path> jars, List<Mutant> mutants) throws IOException {
        List<String> configuring = Stream.concat(Stream.of(PROPERTIES_LOADED), CLIENTS_CONFIGURED.stream())
                .map(Site::classFile)
                .toList();
        TreeSet<String> missing = new TreeSet<>(configuring);
        mutants.forEach(mutant -> missing.add(mutant.site().classFile()));
        Map<Path, Map<String, byte[]>> patches = new LinkedHashMap<>();
        for (Path jar : jars) {
            Map<String, byte[]> files = new TreeMap<>();
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (String name : missing) {
                    ZipEntry entry = zip.getEntry(name);
                    if (entry != null) {
                        files.put(name, mutate(zip.getInputStream(entry).readAllBytes(), mutants));
                    }
                }
            }
            missing.removeAll(files.keySet());
            if (configuring.stream().anyMatch(files::containsKey)) {
                try (InputStream in = MutantSwitch.class.getResourceAsStream("/" + SWITCH + ".class")) {
                    files.put(SWITCH + ".class", Objects.requireNonNull(in).readAllBytes());
                }
            }
            patches.put(jar, files);
        }
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException("the mutants do not fit: no jar has " + missing);
        }
        return patches;
    }

    /** Returns a class with those of the mutants that belong to it. */
    static byte[] mutate(byte[] classFile, List<Mutant> mutants) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        String file = type.name + ".class";
        // All sites are found first, because a bridge removes a use that another site may count.
        Map<Mutant, Site.Found> sites = new LinkedHashMap<>();
        mutants.stream()
                .filter(mutant -> mutant.site().classFile().equals(file))
                .forEach(mutant -> sites.put(mutant, mutant.findIn(type)));
        sites.forEach((mutant, site) -> Bridge.insert(type, site, mutant.name(), mutant.change()));
        if (file.equals(PROPERTIES_LOADED.classFile())) {
            configureSwitch(PROPERTIES_LOADED.find(type), mutants);
        }
        CLIENTS_CONFIGURED.stream()
                .filter(site -> site.classFile().equals(file))
                .forEach(site -> configureClient(site.find(type)));

        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static void configureSwitch(Site.Found loaded, List<Mutant> mutants) {
        InsnList code = new InsnList();
        code.add(new InsnNode(Opcodes.DUP));
        code.add(new LdcInsnNode(
                String.join(",", mutants.stream().map(Mutant::name).toList())));
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC, SWITCH, "configure", "(Ljava/util/Properties;Ljava/lang/String;)V"));
        loaded.method().instructions.insert(loaded.instruction(), code);
    }

    private static void configureClient(Site.Found configured) {
        InsnList code = new InsnList();
        code.add(new InsnNode(Opcodes.DUP));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, SWITCH, "configureClient", "(Ljava/util/Map;)V"));
        configured.method().instructions.insert(configured.instruction(), code);
    }

    private static void write(Map<Path, Map<String, byte[]>> patches, Path libs) throws IOException {
        for (Map.Entry<Path, Map<String, byte[]>> patch : patches.entrySet()) {
            Path copy = libs.resolve(patch.getKey().getFileName());
            if (patch.getValue().isEmpty()) {
                Files.createSymbolicLink(copy, patch.getKey().toAbsolutePath());
                continue;
            }
            try (FileSystem jar = FileSystems.newFileSystem(Files.copy(patch.getKey(), copy))) {
                for (Map.Entry<String, byte[]> file : patch.getValue().entrySet()) {
                    Path path = jar.getPath(file.getKey());
                    Files.createDirectories(path.getParent());
                    Files.write(path, file.getValue());
                }
            }
        }
    }
}
