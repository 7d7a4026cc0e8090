package io.sunder.histories.verdict;

import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says who must act on a violation: the user, whose settings allow it, or the developers of the broker. */
final class Responsibility {
    private static final Set<Guarantee> BY_DEFAULT = Set.of(Guarantee.DURABILITY, Guarantee.MONOTONIC_READS);

    private Responsibility() {}

    /** See {@link Verdict#responsibility}. */
    static Optional<String> of(Verdict verdict) {
        List<String> permissions = GuaranteeText.permissions(verdict.breaches().stream()
                .filter(found -> !found.onlyRequired().isEmpty())
                .toList());
        List<AnomalyKind> forbidden = verdict.breaches().stream()
                .filter(found -> found.classByContract() == AnomalyClass.VIOLATION)
                .map(Findings::kind)
                .toList();
        String allowedBy = String.join("; ", permissions);
        if (forbidden.stream().map(AnomalyKind::guarantee).anyMatch(BY_DEFAULT::contains)) {
            return Optional.of(brokenPromise(verdict)
                    + (permissions.isEmpty() ? "" : "; only a part is allowed, by " + allowedBy));
        }
        if (permissions.isEmpty()) {
            return Optional.empty();
        }
        String others = forbidden.stream().map(AnomalyKind::json).collect(Collectors.joining(", "));
        return Optional.of(
                "Your settings allow this: " + allowedBy + (others.isEmpty() ? "" : "; they do not allow " + others));
    }

    /**
     * Describes a violation of the contract. It blames the broker alone only if the settings and the client are known
     * to be right.
     */
    private static String brokenPromise(Verdict verdict) {
        if (!verdict.requirements().assumed().isEmpty()) {
            return "The assumed settings forbid this: "
                    + verdict.requirements().assumed().entrySet().stream()
                            .map(setting -> ContractJson.withKafkaName(setting.toString()))
                            .collect(Collectors.joining(", "));
        }
        return verdict.provenance()
                .map(tested -> (tested.builtInClient() ? "The broker" : "The broker or the client")
                        + " broke its promise: your settings forbid this")
                .orElse(
                        "The broker broke its promise, unless the history misstates your settings; --contract corrects them");
    }
}
