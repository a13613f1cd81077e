package orrery.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes to partitions, so that the end offset of each is the rate times the time since its origin. */
final class Traffic {
    private final List<Stream> streams = new ArrayList<>();

    /** Starts the producer's thread, which sends at each interval of the rate from {@code origin} on. */
    Traffic(String servers, long origin, long perSecond) {
        var settings = Map.<String, Object>of("bootstrap.servers", servers, "linger.ms", 2, "enable.idempotence", false);
        new Thread(() -> {
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                for (long tick = 1; ; tick++) {
                    long now = origin + tick * 1000 / perSecond;
                    sleepUntil(now);
                    synchronized (streams) {
                        streams.forEach(stream -> stream.send(producer, (now - stream.origin) * perSecond / 1000));
                    }
                }
            }
        }).start();
    }

    /** Begins to write this value to the partitions from {@code first} to before {@code end}. */
    void add(String topic, int first, int end, long origin, String value) {
        synchronized (streams) {
            streams.add(new Stream(topic, first, end, origin, value));
        }
    }

    void remove(String topic) {
        synchronized (streams) {
            streams.removeIf(stream -> stream.topic.equals(topic));
        }
    }

    private static final class Stream {
        private final String topic;
        private final int first;
        private final int end;
        private final long origin;
        private final String value;
        private long sent;

        Stream(String topic, int first, int end, long origin, String value) {
            this.topic = topic;
            this.first = first;
            this.end = end;
            this.origin = origin;
            this.value = value;
        }

        void send(KafkaProducer<String, String> producer, long endOffset) {
            for (; sent < endOffset; sent++) {
                for (int partition = first; partition < end; partition++) {
                    producer.send(new ProducerRecord<>(topic, partition, null, value));
                }
            }
        }
    }

    /** The length of a batch: at random within this percentage of {@code ms}. */
    static long varied(long ms, long percent, Random random) {
        return Math.round(ms * (1 + percent / 100.0 * (2 * random.nextDouble() - 1)));
    }

    static void sleepUntil(long time) {
        try {
            Thread.sleep(Math.max(0, time - System.currentTimeMillis()));
        } catch (InterruptedException error) {
            throw new InterruptException(error);
        }
    }
}
