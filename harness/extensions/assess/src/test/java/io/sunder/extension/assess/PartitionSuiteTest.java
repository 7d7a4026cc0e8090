package io.sunder.extension.assess;

import static io.sunder.extension.assess.Cuts.Party.A;
import static io.sunder.extension.assess.Cuts.Party.B;
import static io.sunder.extension.assess.Cuts.Party.CONTROLLER;
import static io.sunder.extension.assess.Cuts.Party.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.Cuts.Party;
import io.sunder.harness.campaign.runs.Liveness;
import io.sunder.harness.campaign.runs.ResultLine;
import io.sunder.harness.campaign.runs.RunFigures;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.ResultTable;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.link.NetworkPartitionFault.Flow;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Overrides;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PartitionSuiteTest {
    private static final List<Integer> NODES = List.of(1, 2, 3, 101);

    private record Way(int from, int to) {
        Way mirrored() {
            return new Way(other(from), other(to));
        }

        private static int other(int node) {
            return node == 2 || node == 3 ? 5 - node : node;
        }
    }

    /** Returns every set of blocked directions but the empty one, without the generator's bits. */
    private static Set<Set<Way>> universe(boolean directed) {
        List<Set<Way>> all = new ArrayList<>(List.of(Set.of()));
        for (int from : NODES) {
            for (int to : NODES) {
                for (Set<Way> smaller : from < to || (directed && from > to) ? List.copyOf(all) : List.<Set<Way>>of()) {
                    Set<Way> larger = new HashSet<>(smaller);
                    larger.addAll(List.of(new Way(from, to), directed ? new Way(from, to) : new Way(to, from)));
                    all.add(larger);
                }
            }
        }
        return Set.copyOf(all.subList(1, all.size()));
    }

    private static Set<Way> mirrored(Set<Way> ways) {
        return ways.stream().map(Way::mirrored).collect(Collectors.toSet());
    }

    /** Reads what the faults of each scenario block. */
    private static List<Set<Way>> generated(String suite, boolean withKill) {
        List<Set<Way>> partitions = new ArrayList<>();
        for (MatrixCell cell : SuiteWork.of(Suite.named(suite), List.of(), List.of(), Overrides.NONE)
                .cells()) {
            List<Fault> faults = cell.document().compile().faults().stream()
                    .map(FaultSpec::fault)
                    .toList();
            Set<Way> ways = new HashSet<>();
            for (Fault fault : faults) {
                if (fault instanceof NetworkPartitionFault pair) {
                    int side = pair.group().ids().getFirst();
                    int other = pair.other().orElseThrow().ids().getFirst();
                    ways.add(pair.flow() == Flow.IN ? new Way(other, side) : new Way(side, other));
                    ways.add(pair.flow() == Flow.OUT ? new Way(side, other) : new Way(other, side));
                }
            }
            if (faults.getLast().equals(new KillFault(new Selector.ById(1))) == withKill) {
                partitions.add(ways);
            }
        }
        return partitions;
    }

    /** By Burnside's lemma, the classes are the mean of all partitions and of those that equal their mirror image. */
    private static void assertOneOfEachClass(List<Set<Way>> generated, Set<Set<Way>> all, int count) {
        long symmetric =
                all.stream().filter(ways -> ways.equals(mirrored(ways))).count();
        Set<Set<Way>> covered = new HashSet<>(generated);
        generated.forEach(ways -> covered.add(mirrored(ways)));

        assertThat((all.size() + symmetric) / 2).isEqualTo(generated.size()).isEqualTo(count);
        assertThat(covered.equals(all)).isTrue();
    }

    @Test
    void partitionsHasEachCutOnceUpToTheFollowersAndEachBeforeAKill() {
        assertOneOfEachClass(generated("partitions", false), universe(false), 39);
        assertThat(generated("partitions", true)).hasSize(63).containsAll(universe(false));
    }

    @Test
    @Tag("ci")
    void allPartitionsHasEachSetOfDirectionsOnceUpToTheFollowers() {
        assertOneOfEachClass(generated("all-partitions", false), universe(true), 2111);
    }

    private static RunSummary valid(String scenario, boolean outage) {
        var checked = new RunOutcome.Checked(
                Verdict.Outcome.VALID,
                "",
                Map.of(),
                List.of(),
                List.of(),
                Liveness.OK,
                List.of(),
                Guarantees.NONE,
                Optional.empty(),
                Set.of(),
                new RunFigures(OptionalLong.of(outage ? 6000 : 0), outage, OptionalLong.empty(), List.of()));
        return ResultLine.fromJson(ResultLine.toJson(RunSummary.of(new RunKey(scenario, 1), checked, "")));
    }

    @Test
    void theTableGroupsEqualOutcomesAndClaimsNothingAboutOtherShards() {
        SuiteWork work = SuiteWork.of(Suite.named("partitions"), List.of(), List.of(), Overrides.NONE);
        Map<String, Coordinates> cells = work.cells().stream()
                .collect(Collectors.toMap(
                        cell -> cell.document().at("name").orElseThrow().text(), MatrixCell::coordinates));
        List<RunSummary> healed = cells.keySet().stream()
                .filter(name -> !name.endsWith("_kill"))
                .map(name -> valid(name, name.contains("LA_LB")))
                .toList();
        Function<List<RunSummary>, CampaignReport> report = results -> CampaignReport.of(
                new CampaignPlan(
                        results.stream().map(RunSummary::key).toList(),
                        "1",
                        Map.of(),
                        List.of(),
                        cells,
                        List.of(work.scope())),
                results,
                Map.of());

        ResultTable table = report.apply(healed).groupedTable();
        assertThat(table.rows()).hasSize(2);
        assertThat(table.text()).containsPattern("outage until the heal .* 12 passed");
        assertThat(table.notes().getFirst()).isEqualTo("group 1: the leader is cut from follower A and follower B");
        assertThat(report.apply(healed).table().rows()).hasSize(39);
        assertThat(report.apply(List.of(valid("cut_LA_LB", true)))
                        .groupedTable()
                        .notes())
                .singleElement()
                .asString()
                .contains("but reaches the controller");
    }

    private static List<String> describe(Cuts cuts, boolean alike, IntPredicate outcome) {
        List<Integer> all = cuts.all(EnumSet.allOf(Party.class), alike);
        return cuts.describe(
                all.stream().filter(outcome::test).map(cuts::label).collect(Collectors.toSet()),
                all.stream().map(cuts::label).collect(Collectors.toSet()));
    }

    @Test
    void aPhraseNamesOnlyTheLinksThatDecide() {
        Cuts cuts = new Cuts(true);

        assertThat(describe(
                        cuts,
                        true,
                        each -> cuts.blocks(each, LEADER, CONTROLLER) && !cuts.blocks(each, CONTROLLER, LEADER)))
                .containsExactly("the leader cannot send to the controller; the controller can send to the leader");
    }

    /** Of the runs alone, it would be true that this happens whenever follower B is cut off. */
    @Test
    void aPhraseHoldsWhicheverFollowerIsCalledA() {
        Cuts cuts = new Cuts(false);

        assertThat(describe(cuts, true, each -> cuts.blocks(each, LEADER, A) && cuts.blocks(each, LEADER, B)))
                .containsExactly("the leader is cut from follower A and follower B");
        assertThat(describe(cuts, true, each -> cuts.blocks(each, LEADER, A) || cuts.blocks(each, LEADER, B)))
                .hasSize(1);
        assertThat(describe(cuts, false, each -> cuts.blocks(each, LEADER, A) || cuts.blocks(each, LEADER, B)))
                .hasSize(2);
    }
}
