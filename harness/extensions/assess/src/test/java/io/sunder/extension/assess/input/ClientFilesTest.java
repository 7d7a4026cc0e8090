package io.sunder.extension.assess.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.error.ScenarioException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientFilesTest extends InputFixture {

    private void addClient(String name, String lines) throws IOException {
        add("compose.yaml", THREE_NODES);
        add(name, lines.replace(";", "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            acks=all;request.timeout.ms=180000 | acks=all request.timeout.ms=180000 /
            retries=0 | retries=0 /
            group.id=a;auto.offset.reset=latest | / auto.offset.reset=latest enable.auto.commit=true
            group.protocol=consumer;enable.auto.commit=false | / auto.offset.reset=latest enable.auto.commit=false group.protocol=consumer
            request.required.acks=1 | acks=1 delivery.timeout.ms=300000 enable.idempotence=false max.in.flight.requests.per.connection=1000000 /
            message.timeout.ms=5000;enable.idempotence=true | delivery.timeout.ms=5000 enable.idempotence=true request.timeout.ms=4995 /
            auto.offset.reset=smallest;partition.assignment.strategy=range | / auto.offset.reset=earliest enable.auto.commit=true isolation.level=read_committed
            spring.kafka.producer.acks=${ACKS:1};spring.kafka.producer.batchSize=16KB | acks=1 batch.size=16384 /
            spring.kafka.producer.properties[acks]=0;spring.kafka.producer.acks=1;spring.kafka.properties.acks=all | acks=0 /
            spring.kafka.consumer.isolation-level=READ-COMMITTED;spring.kafka.consumer.fetch-max-wait=2s | / auto.offset.reset=latest enable.auto.commit=false fetch.max.wait.ms=2000 isolation.level=read_committed
            mp.messaging.outgoing.paid.acks=1;mp.messaging.outgoing.paid.retries=2;http.retries=0 | acks=1 retries=2 /
            mp.messaging.outgoing.paid.connector=smallrye-kafka | acks=1 /
            spring.cloud.stream.kafka.binder.brokers=k | acks=1 /
            spring.cloud.stream.kafka.binder.required-acks=-1 | acks=-1 /
            spring.kafka.producer.acks=1;#---;spring.kafka.producer.acks=all | acks=1 /
            spring.kafka.producer.acks=1;spring.kafka.streams.properties.acks=all | acks=1 /
            """)
    void eachLibraryHasItsNamesAndDefaults(String lines, String clients) throws IOException {
        addClient("a.properties", lines);

        Configuration read = read();

        assertThat(clients(read)).isEqualTo(clients);
        assertThat(read.has(Property.DEFAULT_CLIENT)).isEqualTo(clients.startsWith("/"));
        assertThat(untested(read)).isEmpty();
    }

    @Test
    void theWeakestProfileOfSpringIsTested() throws IOException {
        addClient(
                "application.yml",
                "spring: {kafka: {producer: {acks: all, retries: 5}}};---;spring.kafka.producer.acks: 1");

        assertThat(clients(read())).isEqualTo("acks=1 retries=5 /");
        assertThat(notes(read())).anyMatch(note -> note.startsWith("the producers differ"));
        assertThat(untested(read())).isEmpty();
    }

    @Test
    void filesOfTheProjectWithoutSettingsOfKafkaLeaveTheDefaultClient() throws IOException {
        addClient("application.yaml", "spring: {application: {name: shop}};kafka: {hosts: 'localhost:9092'}");
        add("common.yml", "version: '3.7'\nnetworks: {shop: {driver: bridge}}");

        assertThat(read().properties()).containsExactly(Property.DEFAULT_CLIENT);
    }

    @Test
    void aWeaknessOfAnotherProducerIsUntested() throws IOException {
        addClient("a.properties", "acks=1");
        add("b.properties", "enable.idempotence=false\ndelivery.timeout.ms=40000");

        assertThat(clients(read())).isEqualTo("acks=1 /");
        assertThat(untested(read())).singleElement().asString().matches("delivery.timeout.ms at .*b.properties:2 .*");
    }

    @ParameterizedTest
    @CsvSource({
        "transactional.id=CANARY;transaction.timeout.ms=9000, true, transaction.timeout.ms=9000 /",
        "spring.kafka.producer.transaction-id-prefix=CANARY, true, /",
        "application.id=a;processing.guarantee=exactly_once_v2, true, /",
        "application.id=a;processing.guarantee=at_least_once, false, /",
        "bootstrap.servers=a:1, false, /"
    })
    void transactionsAreFoundAndTheirLogFitsTheBrokers(String lines, boolean used, String clients) throws IOException {
        add("server.properties", "process.roles=broker,controller");
        add("a.properties", lines.replace(";", "\n"));

        Configuration read = read();

        assertThat(read.properties()).containsExactly(used ? Property.TRANSACTIONS : Property.DEFAULT_CLIENT);
        assertThat(clients(read)).isEqualTo(clients);
        assertThat(read.scenario().cluster().properties().get("transaction.state.log.min.isr"))
                .isEqualTo(used ? "1" : null);
    }

    @ParameterizedTest
    @CsvSource({
        "linger.ms=1;delivery.timeout.ms=8000, 2",
        "linger.ms=1;acks=1;enable.idempotence=true, 2",
        "linger.ms=1;compression.type=rar, 2",
        "acks=1;transactional.id=a, 1",
        "group.protocol=consumer;session.timeout.ms=9000, 2"
    })
    void whatTheClientRejectsIsAnErrorOfTheInput(String lines, int line) throws IOException {
        addClient("a.properties", lines);

        assertThatThrownBy(this::read)
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("a.properties:" + line + ": Kafka's Java client rejects");
    }

    @Test
    void theReplicationFactorOfAManagedServiceIsNotGuessed() throws IOException {
        add("msk.properties", "auto.create.topics.enable=true\nnum.partitions=50");

        assertThatThrownBy(this::read)
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("add default.replication.factor");
    }

    @Test
    void manyBlankLinesAreRead() throws IOException {
        addClient("a.properties", "linger.ms=5" + ";".repeat(500_000) + "acks=1");

        assertThat(read().origins().get("acks")).endsWith(":500001");
    }
}
