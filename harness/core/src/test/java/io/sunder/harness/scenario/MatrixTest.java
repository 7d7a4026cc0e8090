package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatrixTest {
    private static final String WAN = """
            # A far follower.
            matrix: {latency: [5ms, 40ms], buffer: [65536, 2097152]}
            properties: {replica.socket.receive.buffer.bytes: matrix(buffer)}  # of the fetcher
            faults:
              - wait: {acked: 100}
              - {delay: {from: 2, to: 1, latency: matrix(latency)}, for: 20s}
            """;

    private static List<MatrixCell> cells(String text, String... varied) {
        return Matrix.cells(
                "wan.yaml", text, Stream.of(varied).map(MatrixAxis::parse).toList());
    }

    private static List<Scenario> scenarios(String text, String... varied) {
        return cells(text, varied).stream()
                .map(cell -> cell.compile(Overrides.NONE))
                .toList();
    }

    @Test
    void eachCellIsTheFileWithItsValues() {
        List<Scenario> all = scenarios(WAN);

        assertThat(all)
                .map(Scenario::name)
                .containsExactly("wan_5ms_65536", "wan_5ms_2097152", "wan_40ms_65536", "wan_40ms_2097152");
        assertThat(ScenarioWriter.file(all.get(2))).isEqualTo("""
                # A far follower.
                properties: {replica.socket.receive.buffer.bytes: 65536}  # of the fetcher
                faults:
                  - wait: {acked: 100}
                  - {delay: {from: 2, to: 1, latency: 40ms}, for: 20s}
                name: wan_40ms_65536
                """);
    }

    @Test
    void aNameStandsForAWholeFaultAKeyOrAPartOfAText() {
        List<Scenario> all = scenarios("""
                matrix:
                  fault:
                    - {at: 1s, kill: 1}
                    - at: 2s
                      pause: 2
                      for: 1s
                  release: [4.3.1]
                  setting: [num.io.threads]
                target: kafka:matrix(release)
                properties: {matrix(setting): 3}
                faults:
                  - matrix(fault)
                """);

        assertThat(all)
                .map(one -> one.faults().getFirst().fault().kind().name())
                .containsExactly("kill", "pause");
        assertThat(all).allSatisfy(one -> {
            assertThat(one.namedTarget().name()).isEqualTo("kafka:4.3.1");
            assertThat(one.cluster().properties()).containsEntry("num.io.threads", "3");
            assertThat(ScenarioWriter.text(ScenarioFile.parse("saved", ScenarioWriter.file(one))))
                    .isEqualTo(ScenarioWriter.text(one));
        });
    }

    @Test
    void varySetsAnyKeyAndReplacesTheValuesOfAName() {
        List<Scenario> all = scenarios(
                WAN,
                "latency=7ms",
                "buffer=65536",
                "target=kafka:3.9.1,kafka:4.4.0",
                "faults[0]={wait: 1s},{wait: {acked: 5}}");

        assertThat(all).hasSize(4);
        assertThat(all.getLast().name()).isEqualTo("wan_7ms_65536_kafka-4.4.0_wait-acked-5");
        assertThat(all.getLast().document().text()).contains("latency: 7ms", "target: kafka:4.4.0", "{acked: 5}");
    }

    @Test
    void namesAreValidAndDifferentWhateverTheValues() {
        String values = "a b,a-b,A-b,'/',\u00e9," + "x".repeat(200) + "1," + "x".repeat(200) + "2";

        assertThat(scenarios("{}", "workload.producer.client.id=" + values))
                .map(one -> one.name().toLowerCase(Locale.ROOT))
                .hasSize(7)
                .doesNotHaveDuplicates();
    }

    @Test
    void aFileWithoutAMatrixKeepsSuchWordsInItsTexts() {
        assertThat(scenarios("about: inverts matrix(a)", "brokers=3,5"))
                .map(Scenario::about)
                .containsOnly("inverts matrix(a)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {matrix: {a: [1], b: [2]}, brokers: matrix(a)}    | seed=1 | wan.yaml:1:19: scenario.matrix.b: is never used
            {matrix: {a: [1]}, brokers: matrix(b)}            | seed=1 | wan.yaml:1:29: scenario.brokers: 'matrix' has no
            {properties: {x: matrix(b)}}                      | seed=1 | has no name 'b'
            {matrix: {a: [3, 3]}, brokers: matrix(a)}         | seed=1 | wan.yaml:1:18: scenario.matrix.a[1]: this value
            {matrix: {a: []}, brokers: matrix(a)}             | seed=1 | wan.yaml:1:14
            {matrix: {}}                                      | seed=1 | names with their values
            {matrix: {a: [[1]]}, about: x matrix(a)}          | seed=1 | cannot be a list
            {matrix: {a: [matrix(a)]}, about: matrix(a)}      | seed=1 | cannot contain
            {matrix: {a: [x]}, properties: {ssl.key.password: matrix(a)}} | seed=1 | a secret cannot be varied
            {}                                | properties.sasl.jaas.config=x,y | a secret cannot be varied
            {}                                | workload.producer={ssl.key.password: x} | a secret cannot be varied
            {}                                | workload.env.DB_PASSWORD=d,e | a secret cannot be varied
            {}                                | brokers=3,3 | twice
            {}                                | brokers=    | at least one
            {}                                | brokers     | KEY=A,B
            """)
    void refuses(String text, String varied, String message) {
        assertThatThrownBy(() -> cells(text, varied))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void refusesTooManyCellsAndAKeyThatIsVariedTwice() {
        String ten = "=1,2,3,4,5,6,7,8,9,10";

        assertThatThrownBy(() -> cells("{}", "a" + ten, "b" + ten, "c" + ten, "d=1,2"))
                .hasMessageContaining("more than 1000 cells");
        assertThatThrownBy(() -> cells("{}", "brokers=3", "brokers=5")).hasMessageContaining("twice");
    }

    @Test
    void anErrorNamesItsPositionAndItsFirstCellOnce() {
        List<MatrixCell> cells = cells(WAN.replace("40ms", "far"));

        assertThatThrownBy(() -> MatrixCell.forEach(cells, cell -> cell.compile(Overrides.NONE)))
                .hasMessageStartingWith("wan.yaml:2:25: scenario.faults[1].delay.latency: 'far'")
                .hasMessageEndingWith("(in the cell latency=far, buffer=65536, and 1 more cell)")
                .hasMessageNotContaining("\n");
    }

    @Test
    void whatNeedsOneScenarioRefusesAMatrix() {
        Overrides rate = Overrides.NONE.set("--rate", "workload.rate", 5);

        assertThatThrownBy(() -> ScenarioFile.parse("wan.yaml", WAN)).hasMessageContaining("--vary NAME=VALUE");
        assertThatThrownBy(() -> rate.parse("wan.yaml", WAN + "workload: matrix(buffer)"))
                .hasMessageContaining("--vary NAME=VALUE");
    }
}
