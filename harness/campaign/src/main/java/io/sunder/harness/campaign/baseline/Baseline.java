package io.sunder.harness.campaign.baseline;

import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.histories.history.Provenance;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The known findings of a job. A violation that matches an entry keeps its run {@code invalid}, but does not fail the
 * job.
 *
 * @param entries the first entry that matches provides the ticket
 */
public record Baseline(List<BaselineEntry> entries) {
    /** The baseline under which every finding is new. */
    public static final Baseline NONE = new Baseline(List.of());

    /** The name of the baseline that is shipped for the releases of Apache Kafka. */
    public static final String KAFKA = BaselineFile.SHIPPED;

    private static final Baseline SHIPPED = new Baseline(BaselineEntry.ofKnownBugs());

    public Baseline {
        entries = List.copyOf(entries);
    }

    /**
     * Returns the known bugs of the releases of Apache Kafka, or throws a {@link UsageException} without their
     * extension.
     */
    public static Baseline kafka() {
        BundledExtensions.require(Term.OPTION, "--baseline=" + KAFKA);
        return SHIPPED;
    }

    /**
     * Reads a baseline file.
     *
     * @throws ScenarioException if it is missing or invalid
     */
    public static Baseline read(Path file) {
        return new Baseline(BaselineFile.read(file));
    }

    /** Returns the groups of a run with the tickets of this baseline, in place of any that they had. */
    public List<ViolationGroup> classify(List<ViolationGroup> groups, String scenario, Optional<Provenance> tested) {
        return groups.stream()
                .map(group -> group.withTicket(ticket(group.signature(), scenario, tested)))
                .toList();
    }

    /** A violation that several known bugs cover has a ticket such as {@code KAFKA-17754 or KAFKA-20734}. */
    private Optional<String> ticket(Signature signature, String scenario, Optional<Provenance> tested) {
        return entries.stream()
                .filter(entry -> entry.describes(signature) && entry.appliesTo(signature, scenario, tested))
                .map(BaselineEntry::ticket)
                .distinct()
                .limit(Math.max(1, signature.bugs().size()))
                .reduce((one, other) -> one + " or " + other);
    }

    /** Returns the known bug, of this baseline or the shipped one, that has the signature of a new finding. */
    public Optional<String> resemblance(Signature signature, String scenario, Optional<Provenance> tested) {
        return Stream.concat(entries.stream(), SHIPPED.entries.stream())
                .filter(entry -> entry.describes(signature))
                .min(Comparator.comparing(entry -> !entry.appliesTo(signature, scenario, tested)))
                .map(entry -> entry.appliesTo(signature, scenario, tested)
                        ? "matches " + entry.ticket() + "; '--baseline " + KAFKA + "' accepts it"
                        : "has the signature of " + entry.ticket() + ", which is known only for "
                                + entry.describeScope());
    }
}
