package dev.millrace.broker.partition;

import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/**
 * The processes of this broker, by the random ids with which they register.
 *
 * @param wasRegistered whether the cluster's metadata has shown an earlier process with this id; metadata loop only
 */
public record Incarnations(Uuid own, Predicate<Uuid> wasRegistered) {}
