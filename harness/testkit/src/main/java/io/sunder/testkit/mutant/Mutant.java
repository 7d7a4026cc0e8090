package io.sunder.testkit.mutant;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;

/**
 * A mistake that can be switched on in the {@link MutatedKafka}. Its declaration is described in
 * docs/contributing/testing.md.
 */
public final class Mutant {
    /** The areas in which every mistake has a step that Sunder can observe. */
    private static final Set<String> REPLICATION = Set.of("replication", "controller");

    /** The mutants with which the search may be tuned. */
    public static final List<Mutant> TUNING = read("tuning");

    /** The mutants that are reserved for a final measurement. Their names say nothing about them. */
    public static final List<Mutant> HELD_OUT = read("held-out");

    /** The mutants that only test the recognizers of known bugs. */
    private static final List<Mutant> NEIGHBOURS = read("neighbours");

    /** The mutants that only show the kinds of anomaly that no other run has. */
    private static final List<Mutant> KINDS = read("kinds");

    private final String directory;
    private final String name;
    private final Optional<String> beside;
    private final Set<AnomalyKind> anomalies;
    private final Optional<AnomalyKind> step;
    private final Site site;
    private final Change change;

    Mutant(String directory, YamlValue declaration) {
        Entries entries = declaration.entries(
                "name",
                "area",
                "about",
                "reverts",
                "beside",
                "breaks",
                "step",
                "in",
                "at",
                "use",
                "of",
                "skip",
                "returns",
                "calls",
                "argument",
                "passes",
                "jump");
        this.directory = directory;
        this.name = entries.text("name");
        this.beside = entries.find("beside").map(YamlValue::text);
        this.anomalies = entries.required("breaks").list().stream()
                .flatMap(guarantee -> guarantee.constant(AnomalyFamily.class).anomalies().stream())
                .collect(Collectors.toUnmodifiableSet());
        boolean replicates = entries.find("area")
                .map(YamlValue::text)
                .filter(REPLICATION::contains)
                .isPresent();
        this.step = (replicates ? Optional.of(entries.required("step")) : entries.find("step"))
                .map(kind ->
                        AnomalyKind.named(kind.text()).orElseThrow(() -> kind.error("a kind of anomaly was expected")));
        String method = entries.text("in");
        int dot = method.lastIndexOf('.');
        int uses = entries.find("of").map(count -> count.integer(1, 99)).orElse(1);
        int use = uses == 1 ? 1 : entries.required("use").integer(1, uses);
        this.site = new Site(method.substring(0, dot), method.substring(dot + 1), entries.text("at"), use, uses);
        this.change = change(entries);
    }

    private static Change change(Entries entries) {
        Optional<String> result = entries.find("returns").map(YamlValue::text);
        List<Change> changes = Stream.<Optional<? extends Change>>of(
                        entries.flag("skip") ? Optional.of(new Change.Skip(result)) : result.map(Change.Returns::new),
                        entries.find("calls").map(accessor -> new Change.Calls(accessor.text())),
                        entries.find("passes")
                                .map(constant -> new Change.Passes(
                                        entries.required("argument").integer(1, 99), constant.text())),
                        entries.find("jump").map(taken -> new Change.Jump(taken.bool())))
                .<Change>flatMap(Optional::stream)
                .toList();
        if (changes.size() != 1) {
            throw entries.owner().error("exactly one of skip, returns, calls, passes and jump was expected");
        }
        return changes.get(0);
    }

    private static List<Mutant> read(String directory) {
        String file = directory + "/mutants.yaml";
        return YamlValue.parse(file, resource(file)).entries("mutants").required("mutants").list().stream()
                .map(declaration -> new Mutant(directory, declaration))
                .toList();
    }

    private static String resource(String file) {
        try (InputStream in = Mutant.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("the test kit is incomplete: " + file + " is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the mutants of all sets. */
    public static List<Mutant> all() {
        return Stream.of(TUNING, HELD_OUT, NEIGHBOURS, KINDS)
                .flatMap(List::stream)
                .toList();
    }

    public static Optional<Mutant> named(String name) {
        return all().stream().filter(mutant -> mutant.name.equals(name)).findFirst();
    }

    /** Returns the argument of {@code --defect}. */
    public String name() {
        return name;
    }

    /** Returns the ticket of the recognized bug whose method this mutant changes, if there is one. */
    public Optional<String> beside() {
        return beside;
    }

    /** Returns the anomaly that names the faulty step itself. Every mutant of replication has one. */
    public Optional<AnomalyKind> step() {
        return step;
    }

    /** Returns the YAML of a scenario that exposes this mutant in simulation. */
    public String scenarioText() {
        return resource(directory + "/" + name + ".yaml");
    }

    /** Returns whether the anomaly belongs to a guarantee that this mutant breaks. */
    public boolean canCause(AnomalyKind anomaly) {
        return anomalies.contains(anomaly);
    }

    /** Returns whether a node or a client of a run has recorded that this mutant changed its behaviour. */
    public boolean tookEffectIn(RunDirectory run) {
        if (!Files.isDirectory(run.nodes())) { // the run failed before any node started
            return false;
        }
        try (Stream<Path> nodes = Files.list(run.nodes())) {
            for (Path log : Stream.concat(nodes.map(node -> new NodeFiles(node).log()), Stream.of(run.log()))
                    .toList()) {
                if (Files.exists(log)
                        && Files.readString(log, StandardCharsets.ISO_8859_1)
                                .contains(MutantSwitch.TOOK_EFFECT + name + "\n")) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Site site() {
        return site;
    }

    Change change() {
        return change;
    }

    /** Throws {@link IllegalArgumentException} if the class does not have the site. */
    Site.Found findIn(ClassNode type) {
        try {
            return site.find(type);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the mutant " + name + " does not fit: " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
