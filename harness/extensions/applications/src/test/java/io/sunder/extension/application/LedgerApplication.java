package io.sunder.extension.application;

import java.io.IOException;
import java.lang.ref.ReferenceQueue;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Stores each record of the topic "in" in a file. The argument names a bug, or a feature of the JDK to use first. */
public final class LedgerApplication {
    /** If this survived a kill, a late commit would not duplicate anything. */
    private static final Set<String> SEEN = new HashSet<>();

    private LedgerApplication() {}

    private static final class Waits {
        static final String VALUE = CompletableFuture.supplyAsync(() -> "ready").join();
    }

    @SuppressWarnings("restricted") // loads a native library, which a simulation must refuse
    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "initializer" -> SEEN.add(Waits.VALUE);
            case "database" -> new Socket("localhost", 5432).close();
            case "native" -> System.loadLibrary("rdkafka");
            default -> useTheJdk();
        }
        Path ledger = Path.of(System.getenv("SUNDER_DATA"), "ledgerList");
        if (!Set.of("late-commit", "marker").contains(arguments[0]) && Files.exists(ledger)) {
            SEEN.addAll(Files.readAllLines(ledger));
        }
        if (Logger.getGlobal().getHandlers().length > 0) {
            throw new IllegalStateException("the log handler of an earlier process has survived");
        }
        Logger.getGlobal().addHandler(new StreamHandler());
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                "localhost:19092",
                "group.id",
                "ledger",
                "auto.offset.reset",
                "earliest",
                "session.timeout.ms",
                6000,
                "auto.commit.interval.ms",
                8_000,
                "enable.auto.commit",
                Set.of("rare-commit", "worker").contains(arguments[0]));
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("in"));
            switch (arguments[0]) {
                case "worker" -> storeInBackground(consumer, ledger);
                case "two-topics" -> awaitOnlyTheSecondSend(consumer);
                default -> {}
            }
            while (true) {
                var records = consumer.poll(Duration.ofMillis(200));
                if (!records.isEmpty() && arguments[0].equals("early-commit")) {
                    consumer.commitSync();
                }
                for (var record : records) {
                    Path marker = ledger.resolveSibling("done-" + record.value());
                    if (SEEN.add(record.value()) && !Files.exists(marker)) {
                        Files.writeString(
                                ledger, record.value() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                        switch (arguments[0]) {
                            case "marker" ->
                                Files.move(Files.write(ledger.resolveSibling("draft"), new byte[0]), marker);
                            case "commit-each" -> consumer.commitSync();
                            default -> {}
                        }
                    }
                }
                if (!records.isEmpty()
                        && !Set.of("early-commit", "commit-each", "rare-commit").contains(arguments[0])) {
                    consumer.commitSync();
                }
            }
        }
    }

    private static void storeInBackground(KafkaConsumer<String, String> consumer, Path ledger) {
        ExecutorService worker = Executors.newSingleThreadExecutor();
        while (true) {
            for (var record : consumer.poll(Duration.ofMillis(200))) {
                if (SEEN.add(record.value())) {
                    var _ = worker.submit(() -> Files.writeString(
                            ledger, record.value() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND));
                }
            }
        }
    }

    private static void awaitOnlyTheSecondSend(KafkaConsumer<String, String> consumer)
            throws InterruptedException, ExecutionException {
        Map<String, Object> properties = Map.of("bootstrap.servers", "localhost:19092");
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            while (true) {
                var records = consumer.poll(Duration.ofMillis(200));
                for (var record : records) {
                    var _ = producer.send(new ProducerRecord<>("first", record.key(), record.value()));
                    producer.send(new ProducerRecord<>("second", record.key(), record.value()))
                            .get();
                }
                if (!records.isEmpty()) {
                    consumer.commitSync();
                }
            }
        }
    }

    private static void useTheJdk() throws IOException, InterruptedException {
        CompletableFuture<Boolean> later = new CompletableFuture<>();
        Timer timer = new Timer(true);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        later.complete(true);
                    }
                },
                100);
        later.join();
        if (new ReferenceQueue<>().remove(100) != null) {
            throw new IOException("a reference has arrived");
        }
        try (ServerSocket server = new ServerSocket(Integer.parseInt(System.getenv("SUNDER_PORT")));
                Socket client = new Socket("localhost", server.getLocalPort());
                Socket accepted = server.accept()) {
            client.getOutputStream().write(7);
            if (accepted.getInputStream().read() != 7) {
                throw new IOException("the byte has changed");
            }
        }
    }
}
