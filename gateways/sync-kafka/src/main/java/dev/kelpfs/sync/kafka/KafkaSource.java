package dev.kelpfs.sync.kafka;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Consumes the changes that {@link KafkaQueue} published to a topic. Kafka stores each reader's offsets. */
final class KafkaSource implements ChangeQueue {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaSource.class);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_CHANGES = 500;

    private final String topic;
    private final KafkaConsumer<String, byte[]> consumer;

    /**
     * Creates a consumer.
     *
     * @param reader the Kafka consumer group
     * @param settings Kafka consumer properties
     */
    KafkaSource(String topic, String reader, Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(ConsumerConfig.GROUP_ID_CONFIG, reader);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_CHANGES);
        // Disable the poll timeout: processing blocks while the target is down, and a rebalance would deliver the same
        // changes to another consumer.
        all.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, Integer.MAX_VALUE);
        this.topic = topic;
        this.consumer = new KafkaConsumer<>(all, new StringDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
    }

    @Override
    public String name() {
        return "topic " + topic;
    }

    @Override
    public List<Change> next() throws IOException {
        List<Change> changes = new ArrayList<>();
        try {
            for (ConsumerRecord<String, byte[]> message : consumer.poll(POLL_TIMEOUT))
                change(message).ifPresent(changes::add);
            if (changes.isEmpty()) probeBrokers();
            return changes;
        } catch (InterruptException | WakeupException e) {
            throw new InterruptedIOException("interrupted while waiting for changes");
        } catch (KafkaException e) {
            throw new IOException("cannot read " + name() + ": " + e.getMessage(), e);
        }
    }

    /** Probes the brokers, because an outage otherwise looks like an empty topic. */
    private void probeBrokers() {
        Set<TopicPartition> partitions = consumer.assignment();
        if (partitions.isEmpty()) consumer.listTopics(PROBE_TIMEOUT);
        else consumer.endOffsets(partitions, PROBE_TIMEOUT);
    }

    private Optional<Change> change(ConsumerRecord<String, byte[]> message) {
        @Nullable String path = message.key();
        byte @Nullable [] event = message.value();
        try {
            if (path != null && path.startsWith("/") && event != null) {
                return Change.of(SubscribeMetadataResponse.newBuilder()
                        .setDirectory(path.substring(0, Math.max(1, path.lastIndexOf('/'))))
                        .setEventNotification(EventNotification.parseFrom(event))
                        .setTsNs(TimeUnit.MILLISECONDS.toNanos(message.timestamp()))
                        .build());
            }
        } catch (InvalidProtocolBufferException e) {
            // Not a filer event; probably written by another producer. Logged below.
        }
        LOG.warn(
                "{}: the message at offset {} of partition {} is not a file change",
                name(),
                message.offset(),
                message.partition());
        return Optional.empty();
    }

    @Override
    public void acknowledge() throws IOException {
        try {
            consumer.commitSync();
        } catch (InterruptException | WakeupException e) {
            throw new InterruptedIOException("interrupted while committing offsets");
        } catch (KafkaException e) {
            throw new IOException("failed to commit offsets for " + name() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        // The consumer cannot be closed on an interrupted thread.
        boolean isInterrupted = Thread.interrupted();
        consumer.close();
        if (isInterrupted) Thread.currentThread().interrupt();
    }
}
