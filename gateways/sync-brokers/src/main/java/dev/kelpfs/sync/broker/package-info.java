/**
 * NATS and AMQP 0-9-1 message queues, using their official clients. Start at
 * {@link dev.kelpfs.sync.broker.NatsProvider} and {@link dev.kelpfs.sync.broker.AmqpProvider}.
 */
@NullMarked
package dev.kelpfs.sync.broker;

import org.jspecify.annotations.NullMarked;
