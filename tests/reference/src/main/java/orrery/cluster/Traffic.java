package orrery.cluster;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes to each partition of a topic, so that its end offset is the rate times the time since an origin. */
final class Traffic {
    /** Starts the producer's thread. The arguments are {@code ORIGIN PARTITIONS PER_SECOND}. */
    static void start(String servers, String topic, List<String> arguments) {
        long origin = Long.parseLong(arguments.get(0));
        int partitions = Integer.parseInt(arguments.get(1));
        long perSecond = Long.parseLong(arguments.get(2));
        var settings = Map.<String, Object>of("bootstrap.servers", servers, "linger.ms", 2, "enable.idempotence", false);
        new Thread(() -> {
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.partitionsFor(topic);
                for (long count = 1; ; count++) {
                    sleepUntil(origin + count * 1000 / perSecond);
                    for (int partition = 0; partition < partitions; partition++) {
                        producer.send(new ProducerRecord<>(topic, partition, null, ""));
                    }
                }
            }
        }).start();
    }

    static void sleepUntil(long time) {
        try {
            Thread.sleep(Math.max(0, time - System.currentTimeMillis()));
        } catch (InterruptedException error) {
            throw new InterruptException(error);
        }
    }
}
