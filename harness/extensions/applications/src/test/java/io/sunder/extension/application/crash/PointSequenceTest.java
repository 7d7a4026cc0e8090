package io.sunder.extension.application.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.application.crash.SweepSchedule.Phase;
import io.sunder.extension.application.crash.SweepSchedule.Situation;
import io.sunder.extension.application.crash.WindowSearch.Window;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.deployment.CrashPointLog.Occurrence;
import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.cluster.ProgramEffect.Kind;
import io.sunder.workloads.application.Application.Launch;
import io.sunder.workloads.application.Application.Program;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class PointSequenceTest {

    private static final int INPUTS = 20;
    private static final Launch LAUNCH = new Launch(Optional.of("run"), Optional.empty(), Map.of(), Optional.empty());

    private final List<CrashPoint> points = new ArrayList<>();
    private final Map<CrashPoint, Phase> phases = new HashMap<>();
    private final Map<String, Integer> occurrences = new HashMap<>();
    private final Set<CrashPoint> undecided = new HashSet<>();
    private int inputs;

    /**
     * Adds the effects of each of some inputs. Each is an instance and a name, such as {@code 1commit} or
     * {@code 1db@7}.
     */
    private void add(Phase phase, String cycle) {
        for (int i = 0; i < INPUTS; i++) {
            inputs++;
            boolean fetched = false;
            String previous = "";
            int row = 0;
            for (String word : cycle.split(" ", -1)) {
                row = word.equals(previous) ? row + 1 : 1;
                previous = word;
                String place = cycle.contains("commit") ? row + " since another" : "";
                for (boolean after : word.equals("fetch") ? List.<Boolean>of() : List.of(false, true)) {
                    List<String> parts = List.of(word.substring(1).split("@", -1));
                    Kind kind = parts.get(0).equals("send") ? Kind.PRODUCE : Kind.REQUEST;
                    CrashPoint point = new CrashPoint(
                            points.size() + 1,
                            9,
                            word.charAt(0) - '0',
                            new ProgramEffect(kind, parts.get(0)),
                            after,
                            occurrences.merge(word.charAt(0) + parts.get(0) + after, 1, Integer::sum),
                            place,
                            fetched && !after,
                            true,
                            inputs,
                            0,
                            parts.subList(1, parts.size()));
                    points.add(point);
                    phases.put(point, phase);
                }
                fetched = word.equals("fetch");
            }
        }
    }

    private PointSequence sequence() {
        return new PointSequence(
                points,
                point -> true,
                point -> new Situation(phases.get(point), 0),
                instance -> new Program("program-" + instance, LAUNCH, 1));
    }

    private List<CrashPoint> chosen(boolean exact) {
        return sequence().choose(exact);
    }

    private static List<String> names(List<CrashPoint> points) {
        return points.stream()
                .map(point -> point.describe() + String.join("", point.callSite()))
                .toList();
    }

    @Test
    void eachCallSiteOfOneEffectIsTried() {
        add(Phase.STEADY, "1send@1 1send@2 1send@3 1commit");

        assertThat(names(chosen(true)))
                .hasSize(8)
                .contains("after send3", "before send3", "after send2", "after commit");
    }

    @Test
    void requestsThatLookAlikeAreTriedInARowAsOftenAsAnInputHasThem() {
        add(Phase.STEADY, "1db 1db 1db");

        List<Integer> numbers = chosen(false).stream().map(CrashPoint::number).toList();

        assertThat(numbers).hasSize(6);
        assertThat(numbers.get(5) - numbers.get(0)).isEqualTo(5);
    }

    @Test
    void inputsThatAreFilteredOutDoNotHideTheStatementsOfTheOthers() {
        add(Phase.STEADY, "1db 1db 1db 1db 1commit");
        inputs += 3 * INPUTS;
        add(Phase.STEADY, "1commit");

        assertThat(chosen(false).stream().filter(point -> point.describe().equals("after db")))
                .extracting(CrashPoint::place)
                .contains("1 since another", "2 since another", "3 since another", "4 since another");
    }

    @Test
    void theBatchesOfABacklogAreNotTakenForStatements() {
        add(Phase.STEADY, "1db 1db 1commit");
        inputs += 10 * INPUTS;
        add(Phase.REST, "1db ".repeat(10) + "1commit");

        assertThat(names(chosen(false))).filteredOn("after db"::equals).hasSize(2);
    }

    @Test
    void aRunWithALongerStartMeetsTheSameStepOfTheSameInput() {
        occurrences.put("1dbfalse", 30);
        add(Phase.STEADY, "1db 1db 1db");
        CrashPoint secondOfFifthInput = points.get(2 * (4 * 3 + 1));

        Occurrence occurrence = sequence().occurrence(secondOfFifthInput);

        assertThat(occurrence.sinceFirstStart(30)).isEqualTo(secondOfFifthInput.occurrence());
        // There, the schedule starts in the middle of input 101.
        assertThat(occurrence.sinceFirstStart(301)).isEqualTo(300 + 4 * 3 + 2);
    }

    @Test
    void programsDoNotStandForEachOther() {
        add(Phase.STEADY, "1db 2db");

        assertThat(chosen(true)).extracting(CrashPoint::instance).containsExactlyInAnyOrder(1, 1, 2, 2);
    }

    @Test
    void theFirstRecordOfABatchDoesNotStandForTheSecond() {
        add(Phase.STEADY, "fetch 1send 1commit");
        add(Phase.BACKLOG, "1send 1commit");

        assertThat(names(chosen(true).stream()
                        .filter(point -> phases.get(point) == Phase.BACKLOG)
                        .toList()))
                .containsExactly("before send", "after send");
    }

    @Test
    void aCommitIsTriedAgainWhileSendsAreSlow() {
        add(Phase.STEADY, "1send 1commit");
        add(Phase.SLOW_SENDS, "1send 1commit");

        assertThat(names(chosen(true).stream()
                        .filter(point -> phases.get(point) == Phase.SLOW_SENDS)
                        .toList()))
                .containsExactly("after commit");
    }

    @Test
    void aCallSiteThatOnlyAFaultReachesIsTried() {
        add(Phase.STEADY, "1send@1");
        add(Phase.SLOW_SENDS, "1send@1 1send@9");

        assertThat(names(chosen(false))).contains("before send9", "after send9");
    }

    /** Searches with the given outcomes, and checks that each window's ends and their neighbours were tried. */
    private List<Window> windows(Predicate<CrashPoint> unsafe) throws InterruptedException {
        Set<CrashPoint> tried = new HashSet<>(chosen(true));
        List<Window> windows = new WindowSearch(sequence(), new WindowSearch.Crashes() {
                    @Override
                    public boolean wasTried(CrashPoint point) {
                        return tried.contains(point);
                    }

                    @Override
                    public boolean isUndecided(CrashPoint point) {
                        return undecided.contains(point);
                    }

                    @Override
                    public String consequence(CrashPoint point) {
                        tried.add(point);
                        return unsafe.test(point) ? "loses results" : "";
                    }
                })
                .around(chosen(true));
        windows.stream()
                .filter(Window::bounded)
                .forEach(window -> assertThat(tried)
                        .contains(
                                window.first(),
                                window.last(),
                                points.get(window.first().number() - 2),
                                points.get(window.last().number())));
        assertThat(tried).hasSizeLessThan(points.size() / 3);
        return windows;
    }

    @Test
    void aWindowAcrossTheEdgeOfTheChosenCycleHasBothEnds() throws InterruptedException {
        add(Phase.STEADY, "1send 1mark 1commit");
        Set<String> unsafe = Set.of("after commit", "before send");

        assertThat(windows(point -> unsafe.contains(point.describe())))
                .singleElement()
                .satisfies(window -> assertThat(names(window.points())).containsExactly("after commit", "before send"));
    }

    @Test
    void theEndOfALongWindowIsFoundWithoutTryingAllItsPoints() throws InterruptedException {
        for (int batch = 0; batch < 4; batch++) {
            add(Phase.STEADY, "1send");
            points.subList(points.size() - 2, points.size()).replaceAll(PointSequenceTest::asCommit);
        }
        points.forEach(point -> phases.put(point, Phase.STEADY));

        List<Window> windows = windows(point -> point.number() % (2 * INPUTS) > 1);

        assertThat(windows.get(0).bounded()).isTrue();
        assertThat(names(List.of(windows.get(0).first(), windows.get(0).last())))
                .containsExactly("after send", "before commit");
    }

    private static CrashPoint asCommit(CrashPoint point) {
        ProgramEffect commit = new ProgramEffect(Kind.REQUEST, "commit");
        return new CrashPoint(
                point.number(), 9, 1, commit, point.after(), 1, "", false, true, point.inputs(), 0, List.of());
    }

    @Test
    void aWindowWithoutASafePointIsNotBounded() throws InterruptedException {
        add(Phase.STEADY, "1db 1db");

        assertThat(windows(point -> true)).singleElement().matches(window -> !window.bounded());
    }

    @Test
    void anUndecidedNeighbourIsNotAnObservedEnd() throws InterruptedException {
        add(Phase.STEADY, "1mark 1pay");
        Predicate<CrashPoint> unsafe = point -> point.describe().equals("after mark");
        assertThat(windows(unsafe)).extracting(Window::bounded).containsExactly(true);

        points.stream().filter(point -> point.describe().equals("before pay")).forEach(undecided::add);

        assertThat(windows(unsafe)).extracting(Window::bounded).containsExactly(false);
    }
}
