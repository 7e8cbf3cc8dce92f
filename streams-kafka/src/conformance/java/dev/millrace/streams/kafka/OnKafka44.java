package dev.millrace.streams.kafka;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks tests that need the second run of the profile {@code long}, with Kafka 4.4, Spring Boot and the jars of other releases. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@EnabledIfSystemProperty(named = OnKafka44.JARS, matches = ".+")
public @interface OnKafka44 {

    /** The property that names the folder with the jars of other releases. */
    String JARS = "millrace.kafka.jars";
}
