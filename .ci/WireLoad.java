import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

// The load of .ci/wire: 50 records of 100 kB per second, with acks=1, to partitions on brokers 1 and 2.
// Arguments: the number of partitions, the follower's log directory, and a command to run before the load.
final int seconds = 20;
final String leader = "192.0.2.1:9092";

void main(String[] arguments) throws Exception {
    int partitions = Integer.parseInt(arguments[0]);
    Path follower = Path.of(arguments[1]);
    Map<String, Object> settings = Map.of("bootstrap.servers", leader, "acks", "1");
    try (var admin = Admin.create(Map.of("bootstrap.servers", leader));
            var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
        while (admin.describeCluster().nodes().get().size() < 2) {
            Thread.sleep(200);
        }
        var replicas = IntStream.range(0, partitions).boxed().collect(Collectors.toMap(p -> p, _ -> List.of(1, 2)));
        admin.createTopics(List.of(new NewTopic("orders", replicas))).all().get();
        producer.send(new ProducerRecord<>("orders", new byte[1])).get();
        while (recordBytes(follower) == 0) {
            Thread.sleep(200);
        }
        if (new ProcessBuilder("sh", "-c", arguments[2]).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("the command failed: " + arguments[2]);
        }

        Instant start = Instant.now();
        for (int i = 0; i < 50 * seconds; i++) {
            Thread.sleep(Duration.between(Instant.now(), start.plusMillis(20L * i)));
            producer.send(new ProducerRecord<>("orders", i % partitions, null, new byte[100_000]));
        }
        IO.println(recordBytes(follower) / seconds + " " + smallestIsr());
    }
}

/** Uses a new client, because an older one may ask the follower, which it cannot reach. */
int smallestIsr() throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", leader))) {
        var topic = admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders");
        return topic.partitions().stream().mapToInt(p -> p.isr().size()).min().orElseThrow();
    }
}

long recordBytes(Path logDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(logDirectory)) {
        return files.filter(file -> logDirectory.relativize(file).toString().matches("orders-\\d+/\\d+\\.log"))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }
}
