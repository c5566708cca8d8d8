/**
 * Kafka as a change queue. {@link dev.kelpfs.sync.kafka.KafkaProvider} opens it both for a filer, which publishes its
 * changes, and for the process that applies them elsewhere.
 */
@NullMarked
package dev.kelpfs.sync.kafka;

import org.jspecify.annotations.NullMarked;
