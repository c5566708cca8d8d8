package dev.kelpfs.sync.kafka;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.Notification;
import dev.kelpfs.sync.notify.NotificationQueue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes each change to a Kafka topic in SeaweedFS's format: the key is the path and the value is the protobuf
 * event. Changes to one path go to one partition, in order, and all in-sync replicas acknowledge a change before the
 * next one for that path is sent. Other messages are sent the same way, as JSON.
 */
final class KafkaQueue implements NotificationQueue, MessageQueue {
    private static final int PARALLELISM = 256;
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final String topic;
    private final Map<String, Object> settings;
    /** Created lazily on the first send, because broker host names may not resolve yet at startup. */
    private @Nullable KafkaProducer<String, byte[]> producer;

    /**
     * Creates a queue.
     *
     * @param settings Kafka producer properties
     * @throws KafkaException if the Kafka client rejects them
     */
    KafkaQueue(String topic, Map<String, String> settings) {
        this.topic = topic;
        Map<String, Object> all = new HashMap<>(settings);
        all.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) DELIVERY_TIMEOUT.toMillis());
        all.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) DELIVERY_TIMEOUT.toMillis() / 2);
        all.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_TIMEOUT.toMillis());
        all.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        all.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        new ProducerConfig(all);
        this.settings = Map.copyOf(all);
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public int parallel() {
        return PARALLELISM;
    }

    private synchronized KafkaProducer<String, byte[]> producer() {
        if (producer == null) producer = KafkaProvider.withModuleClassLoader(() -> new KafkaProducer<>(settings));
        return producer;
    }

    @Override
    public void send(Notification change) throws IOException {
        send(change.key(), change.message().toByteArray());
    }

    @Override
    public void send(String key, String json) throws IOException {
        send(key, json.getBytes(StandardCharsets.UTF_8));
    }

    private void send(String key, byte[] value) throws IOException {
        try {
            producer()
                    .send(new ProducerRecord<>(topic, key, value))
                    .get(2 * DELIVERY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while sending a change");
        } catch (TimeoutException e) {
            throw new IOException("timed out sending to topic " + topic, e);
        } catch (ExecutionException e) {
            throw failure(key, e.getCause() == null ? e : e.getCause());
        } catch (KafkaException e) {
            throw failure(key, e);
        }
    }

    /**
     * Classifies a send failure. Only an oversized record is specific to the change; all other errors concern the
     * brokers or the topic, which an operator can fix.
     */
    private IOException failure(String key, Throwable cause) {
        if (cause instanceof RecordTooLargeException) {
            return new RejectedException(
                    "topic " + topic + " rejected the change to " + key + ": " + cause.getMessage());
        }
        Throwable root = cause;
        while (root.getCause() != null) root = root.getCause();
        return new IOException("cannot send to topic " + topic + ": " + root.getMessage(), cause);
    }

    /** Closes the producer. Unsent changes are sent after the next startup. */
    @Override
    public synchronized void close() {
        if (producer != null) producer.close(CLOSE_TIMEOUT);
    }
}
