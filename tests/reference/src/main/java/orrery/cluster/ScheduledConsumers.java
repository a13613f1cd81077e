package orrery.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Scanner;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Auto-committing Java consumers in one JVM, for cluster/record-schedules.mjs.
 *
 * <p>Takes the bootstrap servers as its argument, and prints one JSON event per line. Reads these commands from stdin:
 * {@code start ID TOPIC WORK_MS PERCENT USES_PATTERN KEY=VALUE...}, {@code close ID}, {@code stall ID MS},
 * {@code traffic ORIGIN PER_SECOND}, {@code produce TOPIC FIRST END ORIGIN VALUE} and {@code halt TOPIC}.
 * A consumer finishes its records before it stalls or closes. If {@code poll} throws, it closes.
 */
public final class ScheduledConsumers {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    /** The work on one poll's records is done in steps of about this length, each with its share of every partition. */
    private static final long STEP_MS = 100;

    private static String servers;
    private static Traffic traffic;

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        servers = args[0];
        var workers = new HashMap<String, Worker>();
        for (var input = new Scanner(System.in); input.hasNextLine(); ) {
            var words = List.of(input.nextLine().split(" "));
            String id = words.get(1);
            switch (words.get(0)) {
                case "start" -> {
                    workers.put(id, new Worker(id, words.subList(2, words.size())));
                    new Thread(workers.get(id), id).start();
                }
                case "close" -> workers.get(id).closes = true;
                case "stall" -> workers.get(id).stallMs.set(Long.parseLong(words.get(2)));
                case "traffic" -> traffic = new Traffic(servers, Long.parseLong(id), Long.parseLong(words.get(2)));
                case "produce" -> traffic.add(id, Integer.parseInt(words.get(2)), Integer.parseInt(words.get(3)),
                        Long.parseLong(words.get(4)), words.get(5));
                case "halt" -> traffic.remove(id);
                default -> throw new IllegalArgumentException(words.get(0));
            }
        }
        System.exit(0);
    }

    private static final class Worker implements Runnable, ConsumerRebalanceListener {
        private final Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", servers));
        private final AtomicLong stallMs = new AtomicLong();
        private final String id;
        private final String topic;
        private final long workMs;
        private final long percent;
        private final Random random;
        private final boolean usesPattern;
        private volatile boolean closes;

        Worker(String id, List<String> arguments) {
            this.id = id;
            topic = arguments.get(0);
            workMs = Long.parseLong(arguments.get(1));
            percent = Long.parseLong(arguments.get(2));
            random = new Random(id.hashCode());
            usesPattern = Boolean.parseBoolean(arguments.get(3));
            for (String setting : arguments.subList(4, arguments.size())) {
                String[] pair = setting.split("=", 2);
                settings.put(pair[0], pair[1]);
            }
        }

        @Override
        public void run() {
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                if (usesPattern) {
                    consumer.subscribe(Pattern.compile("." + topic.substring(1)), this);
                } else {
                    consumer.subscribe(List.of(topic), this);
                }
                consume(consumer);
            }
            emit("closed", "");
        }

        private void consume(KafkaConsumer<String, String> consumer) {
            try {
                while (!closes) {
                    process(consumer.poll(POLL_TIMEOUT));
                    long ms = stallMs.getAndSet(0);
                    if (ms > 0) {
                        emit("stall", "");
                        Traffic.sleepUntil(System.currentTimeMillis() + ms);
                        emit("resume", "");
                    }
                }
                emit("close", "");
            } catch (KafkaException error) {
                emit("failed", ",\"error\":\"" + error.getClass().getSimpleName() + "\"");
            }
        }

        private void process(ConsumerRecords<String, String> records) {
            long start = System.currentTimeMillis();
            long batchMs = Traffic.varied(workMs, percent, random);
            int steps = records.isEmpty() ? 0 : (int) Math.max(1, batchMs / STEP_MS);
            // A record's value tells a recreated topic from the one before.
            var logs = new HashMap<String, List<Long>>();
            records.forEach(one -> logs.computeIfAbsent(one.value() + "/" + one.partition(), key -> new ArrayList<>()).add(one.offset()));
            for (int step = 0; step < steps; step++) {
                Traffic.sleepUntil(start + batchMs * (step + 1) / steps);
                var offsets = new StringJoiner(",", ",\"records\":{", "}");
                for (var log : logs.entrySet()) {
                    var own = log.getValue();
                    offsets.add("\"" + log.getKey() + "\":" + own.subList(own.size() * step / steps, own.size() * (step + 1) / steps));
                }
                emit("processed", offsets.toString());
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            emitChange("assigned", partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            emitChange("revoked", partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            emitChange("lost", partitions);
        }

        private void emitChange(String event, Collection<TopicPartition> partitions) {
            emit(event, ",\"partitions\":" + partitions.stream().map(TopicPartition::partition).sorted().toList());
        }

        private void emit(String event, String fields) {
            System.out.println("{\"event\":\"" + event + "\",\"id\":\"" + id + "\",\"at\":" + System.currentTimeMillis() + fields + "}");
        }
    }
}
