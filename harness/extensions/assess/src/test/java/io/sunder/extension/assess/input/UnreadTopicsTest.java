package io.sunder.extension.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreadTopicsTest extends InputFixture {

    private static final String CREATE = "kafka-topics.sh --create --topic a --replication-factor 3";

    @ParameterizedTest
    @CsvSource(delimiter = '^', quoteCharacter = '~', textBlock = """
            tools      ^ sh -c "CREATE && python3 more.py"                                          ^ 1
            tools      ^ bash -ec 'kafka-acls.sh --add --topic a && ./bootstrap'                    ^ 1
            tools      ^ CREATE; kafka-reassign-partitions --reassignment-json-file p --execute     ^ 1
            tools      ^ CREATE; kafka-configs --alter --add-config retention.ms=60000              ^ 1
            tools      ^ CREATE; kafka-configs --alter --add-config retention.ms=-1                 ^ 0
            tools      ^ sh -c "CREATE 2>&1 | grep -E 'a|b'; echo 'done; bye'"                      ^ 0
            tools      ^ /bin/connect-mirror-maker.sh mm2.properties                                ^ 1
            ksqldb-cli ^ ksql http://ksql -e "CREATE STREAM a WITH (KAFKA_TOPIC='a');"              ^ 1
            ksqldb-cli ^ /bin/sh                                                                    ^ 0
            curl       ^ -d @a.json http://rest/v3/clusters/c/topics                                ^ 1
            curl       ^ curl http://rest/v3/clusters/c/topics                                      ^ 0
            terraform  ^ apply -auto-approve                                                        ^ 1
            shop       ^ sh -c "until kafka-topics --list; do sleep 1; done; java -jar shop.jar"    ^ 0
            """)
    void aServiceIsJudgedByEachCommand(String image, String command, int notes) throws IOException {
        String text = command.replaceFirst("CREATE(?! STREAM)", CREATE);
        add("compose.yaml", THREE_NODES + "  x:\n    image: " + image + "\n    command: |\n      " + text);

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '^', quoteCharacter = '~', textBlock = """
            busybox          ^ sh -c "until nc -z kafka 9092; do sleep 1; done" ^ 0
            edenhill/kcat:1  ^ -b kafka:9092 -L                                 ^ 0
            flyway/flyway:10 ^ migrate                                          ^ 0
            busybox          ^ wait-for-it.sh kafka:9092 -- /prepare            ^ 1
            busybox          ^ sh -c "wget -O- http://files/prepare | sh"       ^ 1
            acme/admin       ^ migrate                                          ^ 1
            acme/admin       ^ --verbose                                        ^ 1
            busybox          ^ sh -c "nc -z kafka 9092 && /prepare"             ^ 1
            """)
    void aJobThatRefersToKafkaMayRunOnlyHarmlessCommands(String image, String command, int notes) throws IOException {
        add("compose.yaml", THREE_NODES + """
                  shop: {depends_on: {job: {condition: service_completed_successfully}}}
                  job:
                    image: %s
                    environment: [KAFKA_HOST=k]
                    command: %s
                """.formatted(image, command));

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource({"./more.sh, 1", "N=$(python3 more.py), 1", "sh /s/setup.sh, 0", "log bye, 0"})
    void aMountedScriptIsJudgedByEachCommand(String last, int notes) throws IOException {
        write("setup.sh", """
                #!/bin/bash
                set -euo pipefail
                log() { echo "$(date): $1; ok" >&2; }
                cat > admin.properties <<EOF
                some text
                EOF
                for i in $(seq 1 $((2 * 5))); do
                  if [[ -n $A && $i > 1 ]]; then break; fi
                done
                case $A in
                  a|b) log a ;;
                  *) log other ;;
                esac
                """ + CREATE + " \\\n --partitions 1\n" + last);
        add("compose.yaml", THREE_NODES + "  x: {volumes: [./setup.sh:/s/setup.sh], command: sh /s/setup.sh}");

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            terraform apply                   | main.tf          | resource "kafka_topic" "a" {}   | 1
            terraform apply                   | main.tf          | resource "aws_s3_bucket" "a" {} | 0
            connect-mirror-maker m.properties | m.properties     | clusters=a,b                    | 1
            connect-mirror-maker m.properties | m.properties     | replication.factor=3            | 0
            """)
    void theFilesOfAToolCanShowThatItIsHarmless(String command, String file, String text, int notes)
            throws IOException {
        write("files/" + file, text);
        add("compose.yaml", THREE_NODES + "  x: {volumes: [./files:/files], command: " + command + "}");

        assertThat(untested(read())).hasSize(notes);
    }
}
