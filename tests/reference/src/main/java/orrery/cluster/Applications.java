package orrery.cluster;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * A producer and any number of consumers in one JVM. The argument is the bootstrap address.
 *
 * <p>Commands on stdin and events on stdout are lines of tab-separated fields:
 *
 * <pre>
 * send KEY TOPIC PARTITION BYTES       sent KEY, or failed KEY ERROR
 * consume NAME TOPIC SETTING=VALUE...  read NAME KEY, for each record
 * stream NAME TOPIC SETTING=VALUE...   the same, from Kafka Streams
 * close NAME                           closed NAME
 * refresh producer
 * </pre>
 */
public final class Applications {
    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        var producer = producer(args[0]);
        Map<String, CountDownLatch> stops = new HashMap<>();
        var input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) {
            var fields = List.of(line.split("\t"));
            String name = fields.get(1);
            switch (fields.get(0)) {
                case "send" -> {
                    String value = "x".repeat(Integer.parseInt(fields.get(4)));
                    var record = new ProducerRecord<>(fields.get(2), Integer.valueOf(fields.get(3)), name, value);
                    producer.send(record, (metadata, error) -> {
                        if (error == null) emit("sent", name);
                        else emit("failed", name, error.getClass().getSimpleName());
                    });
                }
                case "consume", "stream" -> {
                    var settings = settings(args[0], fields.subList(3, fields.size()));
                    var stop = new CountDownLatch(1);
                    stops.put(name, stop);
                    new Thread(() -> {
                        if (fields.get(0).equals("stream")) stream(name, fields.get(2), settings, stop);
                        else consume(name, fields.get(2), settings, stop);
                        emit("closed", name);
                    }).start();
                }
                case "refresh" -> {
                    producer.close();
                    producer = producer(args[0]);
                }
                case "close" -> stops.remove(name).countDown();
                default -> throw new IllegalArgumentException(line);
            }
        }
        System.exit(0);
    }

    private static KafkaProducer<String, String> producer(String address) {
        return new KafkaProducer<>(settings(address, List.of()), new StringSerializer(), new StringSerializer());
    }

    /** Without automatic commits, it commits only the partitions that gave records. */
    private static void consume(String name, String topic, Properties settings, CountDownLatch stop) {
        boolean manual = "false".equals(settings.get("enable.auto.commit"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (stop.getCount() > 0) {
                var records = consumer.poll(Duration.ofMillis(300));
                records.forEach(record -> emit("read", name, record.key()));
                var offsets = new HashMap<>(records.nextOffsets());
                offsets.keySet().retainAll(records.partitions());
                if (manual && !offsets.isEmpty()) consumer.commitAsync(offsets, null);
            }
        }
    }

    private static void stream(String name, String topic, Properties settings, CountDownLatch stop) {
        var builder = new StreamsBuilder();
        builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> emit("read", name, key));
        try (var streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            stop.await();
        } catch (InterruptedException error) {
            throw new IllegalStateException(error);
        }
    }

    private static Properties settings(String address, List<String> pairs) {
        var settings = new Properties();
        settings.put("bootstrap.servers", address);
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        return settings;
    }

    private static void emit(String... fields) {
        System.out.println(String.join("\t", fields));
    }
}
