import io.sunder.histories.Histories;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;

public class CheckHistory {
    public static void main(String[] args) {
        Verdict verdict = Histories.check(Path.of(args[0]));
        System.out.println(verdict.outcome());
        for (Findings findings : verdict.findings()) {
            System.out.println(findings.count() + " " + findings.kind() + " " + findings.anomalyClass());
        }
        verdict.unknown().forEach(reason -> System.out.println(reason.kind() + ": " + reason.message()));
        System.exit(verdict.outcome().exitCode());
    }
}
