package orrery.cluster;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Many Java consumers of one topic in one JVM, for cluster/record-deployments.mjs.
 *
 * <p>Takes the topic as its argument, and reads {@code start ID WORK_MS PERCENT ASSIGN_MS REVOKE_MS KEY=VALUE...},
 * {@code close ID} and {@code produce SERVERS ORIGIN PARTITIONS PER_SECOND} from stdin.
 * Prints one JSON event per line: {@code ready}, {@code assigned} when that listener
 * returns, {@code revoked} and {@code lost} when those are called, and {@code closing} and {@code closed} around
 * {@code close()}. Exits if a consumer fails.
 */
public final class ConsumerThreads {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

    private static volatile boolean hasTraffic;

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        var workers = new HashMap<String, Worker>();
        System.out.println("{\"event\":\"ready\"}");
        for (var input = new Scanner(System.in); input.hasNextLine(); ) {
            var words = List.of(input.nextLine().split(" "));
            String id = words.get(1);
            if (words.get(0).equals("start")) {
                workers.put(id, new Worker(args[0], id, words.subList(2, words.size())));
                new Thread(workers.get(id), id).start();
            } else if (words.get(0).equals("produce")) {
                hasTraffic = true;
                long origin = Long.parseLong(words.get(2));
                new Traffic(words.get(1), origin, Long.parseLong(words.get(4)))
                        .add(args[0], 0, Integer.parseInt(words.get(3)), origin, "");
            } else {
                workers.remove(id).stop.countDown();
            }
        }
        System.exit(0);
    }

    private static final class Worker implements Runnable, ConsumerRebalanceListener {
        private final CountDownLatch stop = new CountDownLatch(1);
        private final Map<String, Object> settings = new HashMap<>();
        private final String topic;
        private final String id;
        private final long workMs;
        private final long percent;
        private final long assignMs;
        private final long revokeMs;

        Worker(String topic, String id, List<String> arguments) {
            this.topic = topic;
            this.id = id;
            workMs = Long.parseLong(arguments.get(0));
            percent = Long.parseLong(arguments.get(1));
            assignMs = Long.parseLong(arguments.get(2));
            revokeMs = Long.parseLong(arguments.get(3));
            for (String setting : arguments.subList(4, arguments.size())) {
                String[] pair = setting.split("=", 2);
                settings.put(pair[0], pair[1]);
            }
        }

        @Override
        public void run() {
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(topic), this);
                // On an empty topic, it works whenever it has partitions. A stop ends the work at once.
                var random = new Random(id.hashCode());
                boolean works;
                do {
                    var records = consumer.poll(POLL_TIMEOUT);
                    works = hasTraffic ? !records.isEmpty() : !consumer.assignment().isEmpty();
                } while (!stop.await(works ? Traffic.varied(workMs, percent, random) : 0, TimeUnit.MILLISECONDS));
                emit("closing", List.of());
            } catch (InterruptedException error) {
                throw new InterruptException(error);
            }
            emit("closed", List.of());
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            sleep(assignMs * partitions.size());
            emit("assigned", partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            emit("revoked", partitions);
            sleep(revokeMs * partitions.size());
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            emit("lost", partitions);
        }

        private void emit(String event, Collection<TopicPartition> partitions) {
            var numbers = partitions.stream().map(TopicPartition::partition).sorted().toList();
            // The lock keeps the lines in the order of their times.
            synchronized (System.out) {
                System.out.println("{\"event\":\"" + event + "\",\"consumer\":\"" + id + "\",\"at\":"
                        + System.currentTimeMillis() + ",\"partitions\":" + numbers + "}");
            }
        }

        private static void sleep(long ms) {
            try {
                if (ms > 0) {
                    Thread.sleep(ms);
                }
            } catch (InterruptedException error) {
                throw new InterruptException(error);
            }
        }
    }
}
